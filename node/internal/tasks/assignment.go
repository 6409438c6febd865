package tasks

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of a worker (I16).
const (
	maxQueuedPerUser = limits.QueuedJobsPerUser
	maxAnswered      = limits.AnsweredJobs // finished jobs, kept for downloads, bisections and lost replies
	maxMemory        = limits.JobBytes     // of the queued and of the finished jobs, each
	maxPasses        = 64
)

// workerState is the part of the layer that computes.
type workerState struct {
	queue     []*assignment // unfinished, by priority and then arrival
	answered  []*assignment // finished, oldest first
	jobs      map[uint64]*assignment
	passes    []string // recently verified: space, user and signature
	awaitsOps bool     // a local job waits for operations
	sleep     lastSleep
}

// assignment is an attempt as its worker sees it.
type assignment struct {
	space    *space
	peer     step.Addr // the requester; 0 for a job of the node's own
	conn     step.Conn // on which the requester was last heard
	id       uint64
	user     op.Key
	job      job
	priority uint8
	lease    time.Duration
	expires  time.Duration

	expiresByWall time.Duration // see sleep.go

	channel *Channel // to the requester, in a sealed space
	reader  op.Key   // in a sealed space, the user for whom the job was decrypted

	operand    *content.Operand // nil if the job has none
	operandKey hash

	input    *download
	states   [][]byte // the input once it has arrived, then the state after each step
	begun    bool     // its device has started on it
	running  bool
	fetching bool // the running job downloads the model

	result *message
	tree   tree
	upload upload
}

func (ts *Tasks) findAssignment(s *space, peer step.Addr, id uint64) *assignment {
	for _, list := range [...][]*assignment{ts.queue, ts.answered} {
		for _, a := range list {
			if a.id == id && a.peer == peer && a.space == s {
				return a
			}
		}
	}
	return nil
}

func (ts *Tasks) reply(a *assignment, m message) {
	ts.replaceClosedLink(a)
	if !ts.hold(heldMessage{assignment: a, conn: a.conn, message: &m}) {
		ts.replyNow(a, &m)
	}
}

func (ts *Tasks) replyNow(a *assignment, m *message) {
	if ts.requesterRemoved(a) {
		m = &message{Type: msgDecline, Reason: declineRights}
	}
	m.ID = a.id
	ts.send(a.conn, a.space, a.channel, m)
}

// replaceClosedLink moves an assignment to another link to its requester. A repetition may have arrived late on a link that the
// requester has given up, and it would not ask again. Requesters of every release accept an answer on any link to the worker.
func (ts *Tasks) replaceClosedLink(a *assignment) {
	if ts.cfg.Overlay.Link(a.conn) != nil {
		return
	}
	for _, l := range ts.cfg.Overlay.Links() {
		if l.Peer == a.peer && l.Open(a.space.log.ID) {
			a.conn = l.Conn
		}
	}
}

// onAssign queues a job, or declines it. A repeated assignment means that the requester has lost a link.
func (ts *Tasks) onAssign(s *space, l *overlay.Link, m *message) {
	if a := ts.findAssignment(s, l.Peer, m.ID); a != nil {
		if a.conn = l.Conn; a.result != nil {
			ts.reply(a, *a.result)
		} else if a.input != nil {
			a.input.rewind()
			ts.loadInput(a)
		} else {
			ts.confirm(a, l)
		}
		return
	}
	var channel *Channel
	if s.sealed {
		c, plain, reason := ts.openAssignment(s, m)
		if reason != "" {
			ts.send(l.Conn, s, nil, &message{Type: msgDecline, ID: m.ID, Reason: reason})
			return
		}
		channel = c
		m = plain
	}
	a := &assignment{
		space: s, peer: l.Peer, conn: l.Conn, id: m.ID, user: m.User, job: m.Job, channel: channel, reader: ts.user(),
		priority: min(m.Priority, ts.highestPriority()), lease: min(milliseconds(m.Lease), maxLease<<maxLeaseDoublings),
	}
	if reason := ts.admission(a, m); reason != "" {
		ts.reply(a, message{Type: msgDecline, Reason: reason})
		return
	}
	a.input = ts.newDownload(a.peer, a.job.Input, a.job.Size, m.Data)
	for _, other := range ts.queue { // the requester has restarted, and the old attempt has part of the input
		if a.input.sameAs(other.input) && len(other.input.data) > len(a.input.data) {
			a.input.data = bytes.Clone(other.input.data)
		}
	}
	ts.enqueue(a)
	ts.confirm(a, l)
	ts.loadInput(a)
	ts.fetchOperand(a)
}

// admission returns the reason for declining a new job, or "".
func (ts *Tasks) admission(a *assignment, m *message) string {
	info, local := ts.kernel(a.job.Name)
	switch j := a.job; {
	case m.To != ts.device() || info.Kind == "" || !local && ts.cfg.Profile == "":
		return declineUnknown
	case j.Size > MaxBytes || j.Steps == 1 || j.Steps > maxSteps || j.Steps > 0 && !info.Iterable || j.memory() > MaxStepBytes+MaxBytes:
		return declineUnknown
	}
	if reason := ts.refusal(a); reason != "" {
		return reason
	}
	switch {
	case !ts.validPass(a.space, m):
		return declineRights
	case !ts.cfg.Limits.Allows(limits.QueuedJobsLimit, ts.queuedFor(nil)+1):
		return declineBusy
	case ts.queuedFor(&a.user) >= maxQueuedPerUser || memoryOf(ts.queue)+a.job.memory() > maxMemory:
		return declineBusy
	}
	return ts.admitOperand(a, m.Operand)
}

// refusal returns the reason why the host may not work on another node's job now, or "".
func (ts *Tasks) refusal(a *assignment) string {
	s := a.space
	info, _ := ts.kernel(a.job.Name)
	switch {
	case s.own == nil || ts.cfg.Compute.Slots(s.log) == 0:
		return declineConsent
	case !ts.withinTerms(s.own, info.Kind):
		return declineLimits
	case !ts.cfg.Host.May(s.log, a.user, op.ComputeTask):
		return declineRights
	case ts.locked(a):
		return declineKeys
	}
	return ""
}

func (ts *Tasks) validPass(s *space, m *message) bool {
	key := string(slices.Concat(s.log.ID[:], m.User[:], m.Pass))
	if slices.Contains(ts.passes, key) {
		return true
	}
	if !ts.verify(m.User, passText(s, ts.device()), m.Pass) {
		return false
	}
	if ts.passes = append(ts.passes, key); len(ts.passes) > maxPasses {
		ts.passes = slices.Delete(ts.passes, 0, 1)
	}
	return true
}

// queuedFor counts the queued jobs of one user or, for nil, of all other nodes.
func (ts *Tasks) queuedFor(user *op.Key) (n int) {
	for _, a := range ts.queue {
		if a.peer != 0 && (user == nil || a.user == *user) {
			n++
		}
	}
	return n
}

func memoryOf(list []*assignment) (n int64) {
	for _, a := range list {
		if n += a.job.memory(); a.result != nil {
			n += int64(a.result.Claim.Size)
		}
	}
	return n
}

func (ts *Tasks) enqueue(a *assignment) {
	ts.startLease(a)
	i := len(ts.queue)
	for i > 0 && ts.queue[i-1].priority < a.priority {
		i--
	}
	ts.queue = slices.Insert(ts.queue, i, a)
}

// loadInput requests more of the input, or checks it once it is whole.
func (ts *Tasks) loadInput(a *assignment) {
	switch d := a.input; {
	case !d.ended():
		ts.pull(d, a.conn, a.id, func(offset uint32) { ts.reply(a, message{Type: msgWantInput, Offset: offset}) })
	case ts.intact(d):
		a.states, a.input = [][]byte{d.data}, nil
	default:
		ts.decline(a, declineFailed)
	}
}

// fromRequester handles a message about a job that was assigned earlier.
func (ts *Tasks) fromRequester(s *space, l *overlay.Link, m *message) {
	a := ts.findAssignment(s, l.Peer, m.ID)
	if a == nil {
		if m.Type != msgCancel && m.Type != msgInput {
			ts.send(l.Conn, s, nil, &message{Type: msgDecline, ID: m.ID, Reason: declineUnknown})
		}
		return
	}
	m = ts.unwrap(s, a.channel, m)
	if m == nil {
		return
	}
	a.conn = l.Conn
	switch {
	case m.Type == msgCancel:
		ts.forget(a)
	case m.Type == msgInput && a.input.add(m):
		ts.startLease(a)
		ts.loadInput(a)
	case a.result == nil:
	case m.Type == msgWantOutput:
		if chunk, _ := a.upload.chunk(a.stateWith(m.Hash), m.Offset); chunk != nil {
			ts.reply(a, message{Type: msgOutput, Hash: m.Hash, Offset: m.Offset, Data: chunk})
		}
	case m.Type == msgBisect && m.Node >= 1 && m.Node < uint32(len(a.tree)/2):
		ts.reply(a, message{Type: msgHalves, Node: m.Node, Proof: a.tree[2*m.Node : 2*m.Node+2]})
	case m.Type == msgOpen && m.Step >= 1 && m.Step <= a.job.Steps:
		leaf, state := leafOf(m.Step, a.job.Steps), a.states[m.Step]
		ts.reply(a, message{Type: msgOpened, Step: m.Step, Hash: a.tree[leaf], Size: uint32(len(state)), Data: inline(state), Proof: a.tree.proof(leaf)})
	}
}

// stateWith returns the output or the intermediate state that has the given hash, or nil.
func (a *assignment) stateWith(h hash) []byte {
	if h == a.result.Claim.Output {
		return a.states[len(a.states)-1]
	}
	for i := uint32(1); i <= a.job.Steps; i++ {
		if a.tree[leafOf(i, a.job.Steps)] == h {
			return a.states[i]
		}
	}
	return nil
}

// forget drops an assignment. A job that is running keeps its slot until it ends.
func (ts *Tasks) forget(a *assignment) {
	ts.queue, ts.answered = without(ts.queue, a), without(ts.answered, a)
	ts.park(a.input)
	ts.dropHeldOutput(a)
	a.input = nil
}

func (ts *Tasks) decline(a *assignment, reason string) {
	ts.forget(a)
	if a.peer != 0 {
		ts.reply(a, message{Type: msgDecline, Reason: reason})
	} else if own := ts.attempts[a.id]; own != nil {
		ts.onOwnDecline(own, reason)
	}
}

// expireAssignments drops the jobs that are abandoned. One that is running may still give a late result.
func (ts *Tasks) expireAssignments() {
	for _, a := range slices.Clone(ts.queue) {
		if a.peer != 0 && !a.running && ts.isAbandoned(a) {
			ts.forget(a)
		}
	}
}
