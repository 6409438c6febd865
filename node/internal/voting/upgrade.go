package voting

import (
	"crypto/ed25519"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Candidate is a beacon's part in a space that has no checkpoints yet. It introduces itself to an owner who is about to upgrade.
//
// It cannot know that it has never voted, since its disk may be a backup from before an upgrade. So it waits for its nonce like
// a Voter that has forgotten its votes. It stores the nonce before it tells it, or a restart could keep it from ever voting.
type Candidate struct {
	space    op.SpaceID
	key      op.Key
	commitID uint64

	record  record
	stored  bool
	storing bool
}

// NewCandidate returns a beacon's Candidate. The nonce is new at each boot.
func NewCandidate(space op.SpaceID, key ed25519.PrivateKey, nonce [16]byte, commitID uint64, disk []step.Record) *Candidate {
	c := &Candidate{space: space, key: op.KeyOf(key), commitID: commitID}
	c.record, c.stored = findRecord(disk, space)
	if !c.stored {
		c.record.Nonce = &nonce
	}
	return c
}

// Status returns the answer to an inquiry. It returns nil while the nonce is being stored, and the owner asks again.
func (c *Candidate) Status(now step.Now, out *step.Effects) *Status {
	if c.stored {
		return &Status{Key: c.key, Nonce: c.record.Nonce, ClockMS: now.Wall.Milliseconds()}
	}
	if !c.storing {
		c.storing = true
		out.Commit(c.commitID, true, []step.Record{c.record.onDisk(c.space)}, nil)
	}
	return nil
}

// Committed handles the result of any commit.
func (c *Candidate) Committed(in *step.Committed) {
	if in.ID == c.commitID {
		c.storing = false
		c.stored = in.Err == 0
	}
}

// Disk returns the records with which its Voter begins.
func (c *Candidate) Disk() []step.Record {
	if !c.stored {
		return nil
	}
	return []step.Record{c.record.onDisk(c.space)}
}

// Upgrade drafts an upgrade that makes some beacons, or none, the voters. ok is false if one of them has an upgrade already, or
// they are no valid set.
func Upgrade(log *journal.Log, beacons []Introduction, quorum int, retentionMS uint64) (d op.Draft, ok bool) {
	if slices.ContainsFunc(beacons, func(b Introduction) bool { return b.Votes.Height > 0 }) {
		return d, false
	}
	members, nonces := introduce(beacons)
	u := op.Upgrade{
		Heads:  oldestHeads(log, func(uint32) bool { return true }),
		Voters: votersOf(members, quorum), Nonces: nonces, RetentionMS: retentionMS,
	}
	return op.Draft{Kind: op.RightsCheckpoint, Args: u.Args(), About: u.Heads}, len(u.Voters.Members) == len(beacons)
}
