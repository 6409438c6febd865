package delivery

import (
	"slices"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// commitQueue counts a host's commits since its last boot. The disk completes them in the order of issue.
type commitQueue struct {
	issued, done int
	requestStep  sim.Key          // the step that received the last request
	failed       bool             // the last completed commit failed
	everFailed   bool             // some commit has; until then, open is sorted by lastCommit, apart from writes that wait
	retryStep    sim.Key          // the last step that learned of a failed commit, or of the commit after one
	open         []*pendingReply  // in the order of the requests
	own          *model.OwnWrites // nil until a write may have to wait for earlier ones
	ownCommits   []ownCommit      // those issued since then
}

// ownCommit is a commit of a step that has signed an operation.
type ownCommit struct {
	number int
	at     time.Duration
}

// pendingReply is a request and the commits that its first reply may wait for: those issued before the request, and
// those issued by the step that received it. A write that waits for earlier ones may also wait for their commits, and its own.
type pendingReply struct {
	*model.Request
	lastCommit int           // the number of the last of these commits
	due        time.Duration // when the node learned that it had completed; -1 before that

	waitsIn *commitQueue // nil unless it is a write that may still be waiting
	counted int          // how many of that queue's ownCommits lastCommit accounts for
}

// onRequest starts to wait for a reply.
func (d *Checker) onRequest(e *sim.Event) {
	r := d.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]
	q := d.commitQueues[e.Host]
	if r == nil || q == nil || r.At != e.Key.At {
		return
	}
	p := &pendingReply{Request: r, lastCommit: q.issued, due: -1}
	d.replies = append(d.replies, p)
	q.requestStep, q.open = e.Key, append(q.open, p)
	if r.MayWait {
		p.waitsIn, p.counted = q, len(q.ownCommits)
		q.own = d.History.OwnWritesOf(e.Host)
	}
	q.markDue(r.At)
}

// extendWait lets a waiting write wait for the commits of the operations that were signed until it was decided. A write that was
// due earlier stays late, so the disk must have been busy throughout. Call it before using lastCommit or due. Doing it for all
// writes at each commit would cost the square of a burst's size.
func (p *pendingReply) extendWait() {
	if p.waitsIn == nil || p.counted == len(p.waitsIn.ownCommits) {
		return
	}
	commits := p.waitsIn.ownCommits[p.counted:]
	p.counted += len(commits)
	if p.Decided {
		commits = commits[:sort.Search(len(commits), func(i int) bool { return commits[i].at > p.DecidedAt })]
	}
	switch {
	case len(commits) == 0, p.Decided && !p.Waited, p.due >= 0 && p.due < commits[0].at:
		p.waitsIn = nil
	default:
		p.lastCommit, p.due = commits[len(commits)-1].number, -1
	}
}

// onCommit records an issued commit. While commits fail, it may be a retry for the requests that are still unanswered.
func (q *commitQueue) onCommit(step sim.Key) {
	q.issued++
	if q.own != nil && q.own.LastSigned == step {
		q.ownCommits = append(q.ownCommits, ownCommit{q.issued, step.At})
	}
	open := q.open
	if q.retryStep != step {
		open = open[max(len(open)-1, 0):]
	}
	for i, p := range open {
		p.extendWait()
		if i == len(open)-1 && q.requestStep == step || p.FirstStatus == 0 && q.retryStep == step {
			p.lastCommit, p.due = q.issued, -1
		}
	}
}

// onCommitted records a completed commit. A failed one aborts those behind it, so a retry must wait for them too.
func (q *commitQueue) onCommitted(step sim.Key, failed bool) {
	if q.done++; failed || q.failed {
		q.retryStep = step
	}
	if q.failed = failed; failed {
		q.everFailed = true
		for _, p := range q.open {
			p.extendWait()
			if p.FirstStatus == 0 && p.due < 0 {
				p.lastCommit = q.issued
			}
		}
	}
	q.markDue(step.At)
}

// markDue makes the replies due whose commits have all completed. Thousands may wait for a busy disk, so it looks only at
// the front of the queue if it can.
func (q *commitQueue) markDue(at time.Duration) {
	n := 0
	for _, p := range q.open {
		p.extendWait()
		if p.lastCommit > q.done && !q.everFailed {
			break
		}
		if n++; p.due < 0 && p.lastCommit <= q.done {
			p.due = at
		}
	}
	kept := slices.DeleteFunc(q.open[:n], func(p *pendingReply) bool { return p.due >= 0 && p.FirstStatus != 0 })
	q.open = q.open[n-len(kept):]
	copy(q.open, kept)
}

// checkReplies checks that the first reply to each local request came in the step that received the request, or in the
// step that learned of the last commit that it may wait for. It returns the times to the first reply.
//
// The check needs no bound for the disk or the CPU: the disk's time is observed, and an input that waited for the CPU
// is observed when it is processed. So a reply that waits for another host is late, however near that host is. A
// watch_text request is exempt, because there may be nothing to show yet.
func (d *Checker) checkReplies(end sim.End) (replyTimes []delays.Sample) {
	answered, local := d.props.requestsAnswered, d.props.localReplies
	for _, r := range d.replies {
		if r.Kind == "watch_text" || r.IsRemote() {
			continue
		}
		r.extendWait()
		if r.FirstStatus == 0 {
			d.Miss("time to first reply", r.Work(), d.History.WhyUnfinished(r.Request))
		}
		switch {
		case r.FirstStatus != 0:
			d.Checked++
			answered.Check()
			local.Check()
			replyTimes = append(replyTimes, r.Work().EndingAt(r.RepliedAt))
			if r.due >= 0 && r.RepliedAt > r.due {
				v := report.At(r.RepliedAt, r.Host).Event(r.Event).Request(r.ID).SlowReply()
				local.Fail(v.Want("at most %v", max(r.due-r.At, 0)).Got("%v", r.RepliedAt-r.At),
					"host %d answered request %d (%s) later than its own disk and CPU explain", r.Host, r.ID, r.Kind)
			}
		case r.HostDown:
			answered.Skip(skipHostDown)
		case end.Cut != "":
			answered.Skip(skipCutShort)
		case r.due < 0:
			answered.Skip("commit in progress")
		default:
			answered.Check()
			answered.Fail(report.At(r.due, r.Host).Event(r.Event).Request(r.ID).SlowReply(),
				"host %d never answered request %d (%s), made at %v", r.Host, r.ID, r.Kind, r.At)
		}
	}
	return replyTimes
}
