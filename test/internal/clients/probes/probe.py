"""Writes, watches and keeps a lease with the client of the manual's example, which precedes this file."""
import os
import sys
import threading
import time

KEY = sys.argv[1]
GATEWAY = type(client).__module__.startswith("etcd3gw")
lease = None


def report(*words: object) -> None:
    os.write(1, (" ".join(" ".join(map(str, words)).split()) + "\n").encode())


def repeat(step, pause: float) -> None:
    while True:
        try:
            step()
        except Exception as error:
            report("error", repr(error), error.__context__ or "")
        time.sleep(pause)


def write() -> None:
    began = time.monotonic()
    client.put(KEY, "x")
    report("write", time.monotonic() - began)


def watch() -> None:
    events, _ = client.watch(KEY)
    for _ in events:
        report("watch")


def keep_lease() -> None:
    global lease
    if lease is None or (lease.refresh() if GATEWAY else lease.refresh()[0].TTL) <= 0:
        granted = client.lease(15)
        client.put(KEY + "/lease", "x", lease=granted)
        lease = granted


report("member", client.status()["header"]["member_id"] if GATEWAY else client.put(KEY, "x").header.member_id)
sys.stdin.readline()
keep_lease()
threading.Thread(target=repeat, args=(watch, 0.2), daemon=True).start()
threading.Thread(target=repeat, args=(keep_lease, 5), daemon=True).start()
repeat(write, 0.2)
