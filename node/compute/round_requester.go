package compute

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// tryClose closes the round of an own task if it has the commitments that it waits for, and reports whether it has. A
// close that cannot be signed is retried at each timeout, like an acceptance.
//
// A task of an earlier boot is left open if the disk was damaged or holds a close that waits for its parents: its
// outputs may be public already. Its client is gone in any case.
func (c *Compute) tryClose(t *task) bool {
	if c.answered[t.id] || t.request == 0 && c.cfg.Damaged != nil && c.cfg.Damaged() > 0 {
		return false
	}
	ids := c.firstCommitments(t)
	if len(ids) < t.round.wanted {
		return false
	}
	a := op.Closing{Task: t.id, Commitments: ids}
	t.idleTimeouts = 0
	c.author(t, op.Draft{Kind: op.ComputeClose, Args: a.Args(), About: ids})
	return true
}

// firstCommitments returns the ids, ascending, of each identity's first valid commitment from a selected device. An
// identity with two could choose which one to open.
func (c *Compute) firstCommitments(t *task) (ids []op.ID) {
	l, counted := t.space.log, map[op.Key]bool{}
	for _, i := range t.round.commitments {
		e := l.Entries[i]
		if who := *l.Author(e); t.winners[e.Op.Device] && !counted[who] && !c.cfg.Verdicts.IsVoid(l, i) && len(ids) < maxCommitments {
			counted[who], ids = true, append(ids, e.Op.ID)
		}
	}
	slices.SortFunc(ids, op.ID.Compare)
	return ids
}

// lowerWanted is called at a timeout. While candidates are left the requester asks them, so that silent workers do not
// cost it its spare commitments. After that it settles for a safe number, and at its last timeout for a bare quorum.
func (c *Compute) lowerWanted(t *task) {
	candidates := t.space.offers.candidates(t.space.log, c.device, c.effective(t.space))
	if slices.ContainsFunc(candidates, func(d op.Key) bool { return !t.winners[d] }) {
		return
	}
	wanted := safeCommitments(t.quorum)
	if t.idleTimeouts+1 >= c.cfg.Tries {
		wanted = t.quorum
	}
	t.round.wanted = min(t.round.wanted, wanted)
}

// committedInTime reports whether a result needs no commitment, or opens a valid one that the close names.
func (t *task) committedInTime(result *journal.Entry, void func(entry uint32) bool) bool {
	if t.round == nil {
		return true
	}
	a, _ := op.RevealOf(result.Op.Args)
	commitment := t.countedCommitment(result.Op.Device)
	return opens(&a, result.Op.Device, commitment) && !void(commitment.Index)
}
