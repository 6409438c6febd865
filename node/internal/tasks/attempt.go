package tasks

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// maxLeaseDoublings limits how often a lease doubles with a task's failures. The job may just be long.
const maxLeaseDoublings = 3

// attempt is one job given to one host, as the requester sees it.
type attempt struct {
	id     uint64
	task   *task
	worker *worker // nil for the node's own device
	job    job
	input  []byte
	known  *knownAnswer // for a spot check

	channel *Channel // in a sealed space; nil if a key is missing

	question    *message  // what the worker has yet to answer; nil if nothing
	conn        step.Conn // on which it was sent
	lease       time.Duration
	expires     time.Duration
	upload      upload
	operandSent int       // bytes that its worker has asked for
	download    *download // of the output, or of the state that a dispute needs

	confirmBy time.Duration // when it is replaced unless its worker has shown a sign of life; 0 if it is not
	request   flow.Request  // the assignment, if it awaits that sign on a link

	late *lateness // nil unless it is in requesterState.late

	claim    *claim
	output   []byte
	answered bool
	audited  bool // its result is not accepted without a check
}

// launch starts an attempt.
func (ts *Tasks) launch(a *attempt, event string) {
	t := a.task
	for a.id == 0 || ts.attempts[a.id] != nil {
		a.id = uint64(ts.rand().Int64())
	}
	ts.attempts[a.id] = a
	n := ts.note(event, t.id)
	n.N = int64(a.id)
	w := a.worker
	if w == nil {
		ts.enqueue(&assignment{
			space: t.space, id: a.id, job: a.job, priority: t.priority, states: [][]byte{a.input}, reader: t.user,
			operand: t.operand, operandKey: t.operandKey,
		})
		return
	}
	if n.Peer = w.terms.Addr; w.passOf != t.user {
		w.passOf, w.pass = t.user, ts.sign(ts.cfg.Host.UserKey(), passText(t.space, w.op.Device))
	}
	if t.space.sealed {
		a.channel = ts.newChannel(t.space, t.user, w.owner.identity, a.epochs())
	}
	ts.expectConfirmation(a)
	a.lease = milliseconds(t.spec.Lease) << min(t.failures, maxLeaseDoublings)
	ts.ask(a, message{
		Type: msgAssign, To: w.op.Device, User: t.user, Pass: w.pass, Job: a.job, Data: inline(a.input),
		Priority: t.priority, Lease: uint32(a.lease / time.Millisecond), Operand: t.operandRef(),
	})
}

// epochs returns the key epochs from which the job derives. A spot check repeats the job of an earlier task.
func (a *attempt) epochs() Epochs {
	if a.known != nil {
		return a.known.ruling.task.epochs
	}
	return a.task.epochs
}

// tell sends a message to an attempt's worker.
func (ts *Tasks) tell(a *attempt, m *message) {
	if !ts.hold(heldMessage{attempt: a, conn: a.conn, message: m}) {
		ts.tellNow(a, m)
	}
}

func (ts *Tasks) tellNow(a *attempt, m *message) {
	if !hasContent(m.Type) || !ts.workerRemoved(a) {
		ts.send(a.conn, a.task.space, a.channel, m)
	}
}

// ask sends a worker a question, which it must answer within the lease.
func (ts *Tasks) ask(a *attempt, m message) {
	m.ID = a.id
	ts.await(a, &m)
	a.conn = 0
	ts.connect(a)
}

// await starts the lease for the answer to a question.
func (ts *Tasks) await(a *attempt, question *message) {
	if a.question == nil {
		ts.awaited = append(ts.awaited, a)
		if a.worker.load++; a.worker.load == 1 {
			ts.busyWorkers++
		}
	}
	a.question, a.expires = question, ts.now.Mono+a.lease
}

// stopWaiting records that no answer is due.
func (ts *Tasks) stopWaiting(a *attempt) {
	if a.question == nil {
		return
	}
	ts.park(a.download)
	ts.dropHeldInput(a)
	a.question, a.download = nil, nil
	ts.awaited, ts.canDispatch = without(ts.awaited, a), true
	if a.worker.load--; a.worker.load == 0 {
		ts.busyWorkers--
	}
}

// connect keeps a link to the worker, and sends the question unless that was done on a link that is still open.
func (ts *Tasks) connect(a *attempt) {
	l := ts.cfg.Overlay.Await(a.worker.terms.Addr, ts.out)
	if l != nil && l.Version >= wire.V3 && l.Open(a.task.space.log.ID) && (a.conn == 0 || ts.cfg.Overlay.Link(a.conn) == nil) {
		if l.Version < wire.V5 { // older workers confirm nothing
			a.confirmBy = 0
		} else if a.conn == 0 && a.confirmBy != 0 {
			ts.expectConfirmation(a)
			a.request = l.Upload().Send(attemptKey(a.id), len(a.question.Data), ts.now.Mono)
		}
		a.conn = l.Conn
		ts.tell(a, a.question)
	}
}

// checkAttempts ends the attempts whose lease has run out, and reconnects the others.
func (ts *Tasks) checkAttempts() {
	for _, a := range slices.Clone(ts.awaited) {
		switch {
		case a.question == nil: // ended with another attempt's dispute
		case ts.workerRemoved(a):
			ts.fail(a, false)
		case ts.now.Mono >= a.expires:
			ts.endLease(a)
		case ts.outOfReach(a):
			ts.replace(a)
		default:
			ts.connect(a)
		}
	}
	ts.keepLateLinks()
	for _, t := range ts.waiting {
		if t.wantsReferee { // the last validator may have gone
			ts.touch(t)
		}
	}
}

// release ends an attempt, and tells the worker if it may still hold something for it.
func (ts *Tasks) release(a *attempt) {
	if ts.attempts[a.id] != a {
		return
	}
	delete(ts.attempts, a.id)
	ts.late, a.late = without(ts.late, a), nil
	ts.stopWaiting(a)
	if a.worker == nil {
		if own := ts.findAssignment(a.task.space, 0, a.id); own != nil {
			ts.forget(own)
		}
	} else if a.claim == nil || a.claim.needsRelease() {
		ts.tell(a, &message{Type: msgCancel, ID: a.id})
	}
}

// fail removes an attempt from its task, with its result if it has one. counts says whether that uses up a retry.
func (ts *Tasks) fail(a *attempt, counts bool) {
	ts.release(a)
	ts.detach(a, counts)
}

// detach is fail without ending the attempt.
func (ts *Tasks) detach(a *attempt, counts bool) {
	t := a.task
	switch {
	case a == t.referee:
		t.referee = nil
	case slices.Contains(t.attempts, a):
		if !slices.Contains(t.tried, a.worker.owner) {
			t.tried = append(t.tried, a.worker.owner)
		}
		if t.attempts = without(t.attempts, a); t.dispute != nil && t.dispute.sideOf(a) != nil {
			ts.dropDispute(t)
		}
	default:
		return // a spot check
	}
	if counts {
		t.failures++
	}
	ts.touch(t)
}

// reject fails an attempt whose worker has broken the protocol. That proves nothing to others, so it convicts nobody.
func (ts *Tasks) reject(a *attempt) {
	a.worker.refusal = ""
	a.worker.retryAt = ts.now.Mono + timing.TaskSilent
	ts.fail(a, true)
}

// fromWorker handles a message about an attempt.
func (ts *Tasks) fromWorker(a *attempt, m *message) {
	m = ts.unwrap(a.task.space, a.channel, m)
	if a.late != nil && m != nil {
		ts.fromLateWorker(a, m)
		return
	}
	if a.question == nil || m == nil {
		return
	}
	a.worker.silent = false
	a.confirmBy = 0
	ts.markPresent(a.worker.terms.Addr)
	switch asked := a.question.Type; {
	case m.Type == msgDecline:
		ts.onDecline(a, m.Reason)
	case m.Type == msgWantInput && asked == msgAssign:
		chunk, progress := a.upload.chunk(a.input, m.Offset)
		if progress {
			a.expires = ts.now.Mono + a.lease
		}
		if chunk != nil {
			ts.tell(a, &message{Type: msgInput, ID: a.id, Offset: m.Offset, Data: chunk})
		}
	case m.Type == msgResult && asked == msgAssign:
		ts.onResult(a, m)
	case m.Type == msgOutput && a.download != nil && m.Hash == a.download.hash && a.download.add(m):
		a.expires = ts.now.Mono + a.lease
		ts.continueDownload(a)
	case m.Type == msgHalves && asked == msgBisect && m.Node == a.question.Node:
		ts.onHalves(a, m)
	case m.Type == msgOpened && asked == msgOpen && m.Step == a.question.Step:
		ts.onOpened(a, m)
	}
}

// onResult checks a worker's claim and fetches its output.
func (ts *Tasks) onResult(a *attempt, m *message) {
	c := m.Claim
	if c == nil || c.Job != a.job || c.Device != a.worker.op.Device || c.Size > MaxBytes || !ts.signed(a.task.space, c) ||
		c.Job.Steps > 0 && !c.proves(c.Job.Steps, c.Output, m.Proof) {
		ts.reject(a)
		return
	}
	a.claim = c
	ts.startDownload(a, c.Output, c.Size, m.Data)
}

// startDownload fetches bytes that a worker has named. After a lost link it names them again, and the download resumes.
// It may not name others then, or it could renew its lease for ever.
func (ts *Tasks) startDownload(a *attempt, h hash, size uint32, inlined []byte) {
	if a.download == nil {
		a.download = ts.newDownload(a.worker.terms.Addr, h, size, inlined)
	} else if a.download.hash != h || a.download.size != size {
		ts.reject(a)
		return
	}
	a.download.rewind()
	ts.continueDownload(a)
}

func (ts *Tasks) continueDownload(a *attempt) {
	switch d := a.download; {
	case !d.ended():
		ts.pull(d, a.conn, a.id, func(offset uint32) {
			ts.tell(a, &message{Type: msgWantOutput, ID: a.id, Hash: d.hash, Offset: offset})
		})
	case !ts.intact(d):
		ts.reject(a)
	case a.question.Type == msgOpen:
		ts.onState(a, d.data)
	default:
		ts.onOutput(a, d.data)
	}
}

// onOutput takes the output that belongs to an attempt's claim.
func (ts *Tasks) onOutput(a *attempt, output []byte) {
	t := a.task
	a.output, a.answered = output, true
	if ts.stopWaiting(a); t.spec.Verify != Bisection { // a bisection has more questions
		ts.release(a)
	}
	switch {
	case a.known != nil:
		ts.markProbe(a)
		return
	case a != t.referee:
		a.audited = a.audited || ts.audits(a)
	}
	ts.touch(t)
}
