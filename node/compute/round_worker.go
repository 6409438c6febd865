package compute

import (
	"crypto/hmac"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// salt returns this device's salt for a task, which keeps others from trying likely outputs against its commitment. It
// derives from the device key, so a worker that restarts needs nothing but the log to reveal.
func (c *Compute) salt(task op.ID) [32]byte {
	mac := hmac.New(sha256.New, c.cfg.Secret)
	mac.Write([]byte("lgos-salt-1"))
	mac.Write(task[:])
	return [32]byte(mac.Sum(nil))
}

// needsOutput reports whether this worker has a use for a task's output now: to give it, to commit to it or to reveal it.
func (c *Compute) needsOutput(t *task) bool {
	switch r := t.round; {
	case r == nil:
		return true
	case r.closed:
		return !r.revealed && t.countedCommitment(c.device) != nil
	default:
		return len(r.commitments) == 0
	}
}

// commitOrReveal signs what the round allows for a computed output. Between the two, the output stays in memory.
func (c *Compute) commitOrReveal(t *task, out *step.Effects) {
	if t.output == nil {
		t.output = []byte{} // nil means not computed
	}
	r, reveal := t.round, op.Reveal{Task: t.id, Output: t.output, Salt: c.salt(t.id)}
	out.Cost += op.HashCost(len(t.output))
	switch {
	case !r.closed && len(r.commitments) == 0:
		a := op.Commitment{Task: t.id, Digest: reveal.Digest(c.device)}
		if !c.author(t, op.Draft{Kind: op.ComputeCommitment, Args: a.Args()}) {
			c.deferPublish(t)
		}
	case !r.closed: // the commitment of an earlier boot came back from a peer
	case r.revealed || !opens(&reveal, c.device, t.countedCommitment(c.device)): // too late, or a second run gave other bits
		t.output = nil
	case c.author(t, op.Draft{Kind: op.ComputeReveal, Args: reveal.Args(), About: []op.ID{r.closeID}}):
		out.Note(step.NoteResult).Op = t.id
	default:
		c.deferPublish(t)
	}
}

// queueReveal queues a task once the close names this worker's commitment. If the output is no longer in memory, the
// task runs again.
func (c *Compute) queueReveal(t *task) {
	switch {
	case !t.round.closed:
	case t.work == running || t.commitRequest != 0 || slices.Contains(c.unpublished, t): // it continues from there
	case !c.needsOutput(t):
		t.output = nil
	default:
		if t.work, c.dirty = waiting, true; !slices.Contains(c.queue, t) {
			c.queue = append(c.queue, t)
		}
	}
}

// revealHeld reveals the outputs that queued tasks still have in memory. That needs consent, but no job slot.
func (c *Compute) revealHeld(out *step.Effects) {
	for _, t := range c.queue {
		held := t.round != nil && t.work == waiting && t.output != nil
		if held && t.space.consent && !t.closed && !c.cfg.Verdicts.IsVoid(t.space.log, t.entry) {
			t.work = finished
			c.commitOrReveal(t, out)
		}
	}
}
