package writeback

import (
	"sync/atomic"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Progress counts the keys of a restore or a rollback. A key that turns out to be a conflict counts as done.
// A nil Progress counts nothing.
type Progress struct{ done, total atomic.Int64 }

// ExpectSteps adds the steps that write a key to the total.
func (p *Progress) ExpectSteps(steps []Step) {
	count := 0
	for _, step := range steps {
		if step.Writes() && !step.Terminating {
			count++
		}
	}
	p.Expect(count)
}

// Expect adds keys to the total.
func (p *Progress) Expect(count int) {
	if p != nil {
		p.total.Add(int64(count))
	}
}

// Advance counts one key as done.
func (p *Progress) Advance() {
	if p != nil {
		p.done.Add(1)
	}
}

// Report returns the counts.
func (p *Progress) Report() task.Progress {
	return task.Progress{Read: p.done.Load(), Total: p.total.Load()}
}
