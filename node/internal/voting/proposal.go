package voting

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// This file decides when a checkpoint is due and what it says. The methods draft, approves and stores implement policy.

const (
	maxUrgent      = 64               // entries that a voter remembers as urgent; any checkpoint covers others too
	maxErasureWait = 10 * time.Minute // between two looks at the clocks while an erasure is scheduled
)

// urgentEntry is a rights operation, or one for which a user waits.
type urgentEntry struct {
	entry  uint32
	waiter step.Addr // or 0
}

// hurry marks an entry as urgent.
func (v *Voter) hurry(entry uint32, waiter step.Addr) {
	isOpen := v.cfg.Index.Covering(entry) == nil && finality.NeedsCover(v.cfg.Log.Op(entry))
	urgent := urgentEntry{entry, waiter}
	if isOpen && len(v.urgent) < maxUrgent && !slices.Contains(v.urgent, urgent) {
		v.urgent = append(v.urgent, urgent)
		v.dirty = true
	}
}

// finishUrgent forgets the urgent entries that are covered. The signer of the certificate offers it to those who wait,
// since gossip may take a second longer.
func (v *Voter) finishUrgent() {
	isSigner := *v.cfg.Log.Author(v.cfg.Log.Entry(v.tip.Entry)) == op.KeyOf(v.cfg.Key)
	var offered []step.Addr
	v.urgent = slices.DeleteFunc(v.urgent, func(u urgentEntry) bool {
		if v.cfg.Index.Covering(u.entry) == nil {
			return false
		}
		isPeer := u.waiter != 0 && u.waiter != v.cfg.Self
		if isSigner && isPeer && !slices.Contains(offered, u.waiter) {
			offered = append(offered, u.waiter)
			v.cfg.Compare(u.waiter)
		}
		return true
	})
}

// wantsCheckpoint reports whether a checkpoint is due. In an idle space one is only if it erases something.
func (v *Voter) wantsCheckpoint() bool {
	if v.ballot.own.Lock != nil {
		return true
	}
	if len(v.urgent) > 0 || v.tip.Upgrade || v.hasVotersWork() || v.isErasureDue() {
		return v.reached(v.earliestAt)
	}
	if !v.cfg.Index.HasOpen() {
		return false
	}
	v.dueAt = cmp.Or(v.dueAt, v.now.Mono+timing.CheckpointPeriod)
	return v.reached(v.dueAt)
}

// isErasureDue reports whether a checkpoint would erase something now. If not, it has Advance called when one may.
func (v *Voter) isErasureDue() bool {
	if v.cfg.Erasure == nil || v.cfg.Erasure() == 0 {
		return false
	}
	waitMS := min(v.cfg.Erasure()-v.leastTime(), maxErasureWait.Milliseconds())
	return waitMS <= 0 || v.reached(v.now.Mono+time.Duration(waitMS)*time.Millisecond)
}

// erases reports whether a checkpoint erases something.
func (v *Voter) erases(c *op.Checkpoint) bool {
	return v.cfg.Erasure != nil && v.cfg.Erasure() != 0 && v.cfg.Erasure() <= c.TimeMS
}

func (v *Voter) peerWantsCheckpoint() bool {
	return slices.ContainsFunc(v.tip.Voters.Members, func(m op.Voter) bool {
		h := v.current(m.Addr)
		return h != nil && h.Wants && v.now.Mono < h.at+wantsLasts
	})
}

// hasVotersWork reports whether a beacon waits for a checkpoint before it may vote, or one should no longer vote.
func (v *Voter) hasVotersWork() bool { return len(v.nonces()) > 0 || !v.nextVoters().IsZero() }

// nonces returns those of the beacons that wait for one in the next checkpoint.
func (v *Voter) nonces() (nonces [][16]byte) {
	peers := slices.Clone(v.cfg.Placement().Beacons)
	for _, m := range v.tip.Voters.Members {
		if !slices.Contains(peers, m.Addr) {
			peers = append(peers, m.Addr)
		}
	}
	for _, peer := range peers {
		h := v.current(peer)
		if h != nil && h.Nonce != nil && len(nonces) < op.MaxVoters {
			nonces = append(nonces, *h.Nonce)
		}
	}
	return nonces
}

// keyAt returns the key of a voter, or of a beacon that has introduced itself.
func (v *Voter) keyAt(peer step.Addr) (key op.Key, known bool) {
	voter := indexOf(v.tip.Voters, peer)
	switch {
	case voter >= 0:
		return v.tip.Voters.Members[voter].Key, true
	case v.hasIntroduced(peer):
		return v.heard[peer].Key, true
	}
	return key, false
}

// nextVoters returns the beacons of the newest placement whose keys are known. It returns none if they are the voters
// already, or too few for its quorum.
func (v *Voter) nextVoters() op.Voters {
	placement := v.cfg.Placement()
	var members []op.Voter
	for _, peer := range placement.Beacons {
		key, known := v.keyAt(peer)
		if known {
			members = append(members, op.Voter{Key: key, Addr: peer})
		}
	}
	next := votersOf(members, placement.Acks)
	if next.Quorum == v.tip.Voters.Quorum && slices.Equal(next.Members, v.tip.Voters.Members) {
		return op.Voters{}
	}
	return next
}

// votersOf sorts some beacons into a set. It returns none if they are no quorum, or two claim one key.
func votersOf(members []op.Voter, quorum int) op.Voters {
	slices.SortFunc(members, func(a, b op.Voter) int { return a.Key.Compare(b.Key) })
	for i := 1; i < len(members); i++ {
		if members[i-1].Key == members[i].Key {
			return op.Voters{}
		}
	}
	if len(members) < quorum {
		return op.Voters{}
	}
	return op.Voters{Members: members, Quorum: quorum}
}

func (v *Voter) draft(round uint64) *op.Checkpoint {
	if round == 0 && v.awaitsClocks() {
		return nil
	}
	c := &op.Checkpoint{
		Height: v.tip.Height + 1, Previous: v.tip.ID,
		Heads: openHeads(v.cfg.Log, v.cfg.Index), TimeMS: v.proposedTime(), Nonces: v.nonces(),
	}
	hasOpen := v.cfg.Index.HasOpen()
	if round%2 == 0 || !hasOpen { // if the voters disagree about their successors, the other rounds still certify work
		c.Next = v.nextVoters()
	}
	if !hasOpen && c.Next.IsZero() && len(c.Nonces) == 0 && !v.erases(c) {
		return nil
	}
	return c
}

func (v *Voter) approves(c *op.Checkpoint) bool {
	hasWork := v.cfg.Index.HasOpen() || v.hasVotersWork() || v.erases(c)
	return hasWork && v.isPlausibleTime(c.TimeMS) && (c.Next.IsZero() || v.followsPlacement(c.Next))
}

// followsPlacement reports whether some voters are beacons of the newest placement, with their keys and its quorum.
func (v *Voter) followsPlacement(next op.Voters) bool {
	placement := v.cfg.Placement()
	isStranger := func(m op.Voter) bool {
		key, known := v.keyAt(m.Addr)
		return !known || key != m.Key || !slices.Contains(placement.Beacons, m.Addr)
	}
	return next.Quorum == placement.Acks && !slices.ContainsFunc(next.Members, isStranger)
}

func (v *Voter) stores(c *op.Checkpoint) bool {
	previous := v.cfg.Index.Point(c.Previous)
	if previous == nil || previous.Election() != v.tip.Election() {
		return false
	}
	hasPrevious := previous.Height == 0 || int(previous.Entry) < v.seen.stored
	return hasPrevious && !slices.ContainsFunc(c.Heads, func(id op.ID) bool {
		entry, held := v.cfg.Log.Number(id)
		return !held || int(entry) >= v.seen.stored
	})
}
