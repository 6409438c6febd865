package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// queue counts the commits of one life of a host, which its disk completes in the order issued.
type queue struct {
	issued, done int
	step         sim.Key  // the step that took the last request
	failed       bool     // the last commit that was done
	retry        sim.Key  // the last step that was told of a failed commit, or of the one after it
	open         []*reply // in the order asked
}

// reply is a request and all that its first reply may wait for: the disk's turn at what was issued before, and at what the
// step that took the request issued itself.
type reply struct {
	*model.Request
	commits int           // the number of the last of these
	due     time.Duration // when it was taken up; -1 before that
}

// begin begins to wait for a reply.
func (d *Checker) begin(e *sim.Event) {
	r, q := d.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}], d.queues[e.Host]
	if r == nil || q == nil || r.At != e.Key.At {
		return
	}
	p := &reply{Request: r, commits: q.issued, due: -1}
	d.replies = append(d.replies, p)
	q.step, q.open = e.Key, append(q.open, p)
	q.settle(r.At)
}

// commit takes a commit that is issued. While commits fail it may be a second try, for those who still wait.
func (q *queue) commit(step sim.Key) {
	q.issued++
	for i, p := range q.open {
		if i == len(q.open)-1 && q.step == step || p.FirstStatus == 0 && q.retry == step {
			p.commits, p.due = q.issued, -1
		}
	}
}

// committed takes a commit that is done. One that failed aborts those behind it, so that a second try must wait for these.
func (q *queue) committed(step sim.Key, failed bool) {
	if q.done++; failed || q.failed {
		q.retry = step
	}
	q.failed = failed
	for _, p := range q.open {
		if failed && p.FirstStatus == 0 && p.due < 0 {
			p.commits = q.issued
		}
	}
	q.settle(step.At)
}

// settle says what is due now.
func (q *queue) settle(at time.Duration) {
	for _, p := range q.open {
		if p.due < 0 && p.commits <= q.done {
			p.due = at
		}
	}
	q.open = slices.DeleteFunc(q.open, func(p *reply) bool { return p.due >= 0 && p.FirstStatus != 0 })
}

// answers judges that the first reply to each request came in the step that took it up, or in the one that took up the last
// commit which it may wait for. Neither the disk nor the CPU needs a figure: how long they took is seen, and an input that
// waited for the CPU is observed when it is taken up. So whatever waits for another host is late, however near that is. A host
// that went down in between owes nothing, nor does a watched text of which there is nothing to show yet.
func (d *Checker) answers(end sim.End) (waits []time.Duration) {
	for _, r := range d.replies {
		switch {
		case r.Kind == "watch_text", r.IsRemote():
		case r.FirstStatus != 0:
			d.Checked++
			waits = append(waits, r.RepliedAt-r.At)
			if r.due >= 0 && r.RepliedAt > r.due {
				d.Fail(r.RepliedAt, r.Event, "host %d answered request %d (%s) after %v; its own disk and CPU explain %v", r.Host, r.ID, r.Kind, r.RepliedAt-r.At, max(r.due-r.At, 0))
			}
		case !r.HostDown && end.Cut == "" && r.due >= 0:
			d.Fail(r.due, r.Event, "host %d never answered request %d (%s) of %v", r.Host, r.ID, r.Kind, r.At)
		}
	}
	return waits
}
