package voting

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Introduction is a beacon's answer to an inquiry.
type Introduction struct {
	Addr step.Addr
	Status
}

// Force drafts the certificate with which an owner replaces the voters, after too many of them were lost or a quorum has
// signed twice. It follows the latest checkpoint that the log proves. ok is false if the
// beacons are no quorum, or one of them has a later checkpoint, which the forced one would undo.
func Force(log *journal.Log, index *finality.Index, beacons []Introduction, quorum int) (d op.Draft, ok bool) {
	known := index.Now()
	c := op.Certified{Checkpoint: op.Checkpoint{
		Height: known.Latest.Height + 1, Previous: known.Latest.ID, Heads: openHeads(log, index), Term: known.Term() + 1,
	}}
	var clocks []int64
	for _, b := range beacons {
		if b.Votes.Height > c.Height {
			return d, false
		}
		clocks = append(clocks, b.ClockMS)
	}
	members, nonces := introduce(beacons)
	c.Nonces = nonces
	c.Next = votersOf(members, quorum)
	if c.Next.IsZero() {
		return d, false
	}
	c.TimeMS = forcedTime(log, index, clocks)
	return draftOf(&c), true
}

// introduce returns some beacons as voters, and the nonces for which they wait.
func introduce(beacons []Introduction) (members []op.Voter, nonces [][16]byte) {
	for _, b := range beacons {
		members = append(members, op.Voter{Key: b.Key, Addr: b.Addr})
		if b.Nonce != nil {
			nonces = append(nonces, *b.Nonce)
		}
	}
	return members, nonces
}

// draftOf drafts a certificate, which must follow the checkpoint's heads.
func draftOf(c *op.Certified) op.Draft {
	return op.Draft{Kind: op.RightsCheckpoint, Args: c.Args(), About: c.Heads}
}

// maxHeads leaves a certificate room for the two parents that any operation may need: see journal.Bursar.
const maxHeads = op.MaxDeps - 2

// openHeads returns the heads that no checkpoint covers.
func openHeads(log *journal.Log, index *finality.Index) []op.ID {
	return oldestHeads(log, func(entry uint32) bool { return index.Covering(entry) == nil })
}

// oldestHeads returns the heads that match, ascending by id. If they are too many, it takes the oldest.
func oldestHeads(log *journal.Log, matches func(entry uint32) bool) (heads []op.ID) {
	var entries []uint32
	for _, id := range log.Heads() {
		entry, _ := log.Number(id)
		if matches(entry) {
			entries = append(entries, entry)
		}
	}
	slices.Sort(entries)
	for _, entry := range entries[:min(len(entries), maxHeads)] {
		heads = append(heads, log.Op(entry).ID)
	}
	slices.SortFunc(heads, op.ID.Compare)
	return heads
}
