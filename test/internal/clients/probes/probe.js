// Writes, watches and keeps a lease with the client of the manual's example, which precedes this file.
const { once } = require('events');
const { setTimeout: sleep } = require('timers/promises');

const key = process.argv[2];
const reportError = (error) => console.log('error', String(error).replace(/\s+/g, ' '));
process.on('unhandledRejection', reportError);

async function repeat(step) {
  for (;;) {
    await step().catch(reportError);
    await sleep(200);
  }
}

async function write() {
  const began = performance.now();
  await client.put(key).value('x');
  console.log('write', (performance.now() - began) / 1000);
}

async function watch() {
  const watcher = await client.watch().key(key).create();
  watcher.on('put', () => console.log('watch'));
  await once(watcher, 'end');
}

async function keepLease() {
  const lease = client.lease(15);
  const lost = once(lease, 'lost');
  await lease.put(`${key}/lease`).value('x');
  throw (await lost)[0];
}

client.put(key).value('x').then(async ({ header }) => {
  console.log('member', header.member_id);
  await once(process.stdin, 'data');
  [keepLease, watch, write].forEach(repeat);
});
