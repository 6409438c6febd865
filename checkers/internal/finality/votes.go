package finality

import (
	"bytes"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The topic of the voters' frames, and the key of their records, which a space's id in hexadecimal follows.
const (
	topic        = "checkpoint"
	recordPrefix = "beacon/votes/"
)

// message is the body of a frame.
type message struct {
	Status *struct {
		Votes votes `cbor:"5,keyasint"`
	} `cbor:"0,keyasint"`
}

// votes is what a voter says about the successor of a checkpoint.
type votes struct {
	Previous  decode.Key `cbor:"0,keyasint"`
	Height    uint64     `cbor:"1,keyasint"`
	Round     uint64     `cbor:"2,keyasint"`
	Prevote   *prevote   `cbor:"4,keyasint"`
	Lock      *lock      `cbor:"5,keyasint"`
	Precommit []byte     `cbor:"6,keyasint"`
}

type prevote struct {
	_          struct{} `cbor:",toarray"`
	Voter      decode.Key
	Checkpoint decode.Key
	Signature  []byte
}

// lock is a quorum's prevotes.
type lock struct {
	_        struct{} `cbor:",toarray"`
	Round    uint64
	Proposal []byte
	Prevotes []prevote
}

// checkpoint returns the id of what was prevoted.
func (l *lock) checkpoint() (id decode.Key) {
	if l != nil && len(l.Prevotes) > 0 {
		return l.Prevotes[0].Checkpoint
	}
	return id
}

type voterKey struct {
	host  sim.HostID
	space *model.Space
}

// voter is what one honest beacon has stored and sent in one space, in all its boots.
type voter struct {
	record         []byte        // the last that its disk has stored strictly
	unacknowledged [][]byte      // the records of later strict commits, which a crash may have left on the disk
	storedAt       time.Duration // when the disk last acknowledged one; 0 if it never has
	promised       *votes        // the last stored votes with a precommit; nil once a lock on another checkpoint has freed it
	lastSent       []byte
	cast           map[ballotKey]decode.Key    // the checkpoint of each vote
	locked         map[decode.Key]precommitted // by the previous checkpoint: the precommit of the highest round
}

// ballotKey names one vote that a voter may cast.
type ballotKey struct {
	previous decode.Key
	round    uint64
	step     string
}

type precommitted struct {
	round      uint64
	checkpoint decode.Key
}

type commitKey struct {
	host sim.HostID
	life uint32
	id   uint64
}

// pendingRecord is a voter's record in a strict commit.
type pendingRecord struct {
	voter *voter
	value []byte
}

func (c *Checker) voter(h sim.HostID, s *model.Space) *voter {
	key := voterKey{h, s}
	if c.voters[key] == nil {
		c.voters[key] = &voter{cast: map[ballotKey]decode.Key{}, locked: map[decode.Key]precommitted{}}
	}
	return c.voters[key]
}

// observeVoter follows the commits and the frames of an honest beacon.
func (c *Checker) observeVoter(e *sim.Event) {
	switch e.Kind {
	case sim.OnCommit:
		c.onCommit(e, e.Effect.(*step.Commit))
	case sim.OnCommitted:
		in := e.Input.(*step.Committed)
		key := commitKey{e.Host, e.Life, in.ID}
		pending, isRecord := c.commits[key]
		delete(c.commits, key)
		if isRecord && in.Err == 0 {
			c.noteStored(pending.voter, pending.value)
			pending.voter.storedAt = e.Key.At
		}
	case sim.OnSend:
		frame := e.Effect.(*step.Send).Bytes
		if decode.IsDirectFrame(frame) {
			c.onFrame(e, decode.OpenDirectFrame(frame))
		}
	}
}

func (c *Checker) onCommit(e *sim.Event, out *step.Commit) {
	for _, r := range out.Put {
		name, isRecord := strings.CutPrefix(r.Key, recordPrefix)
		if !isRecord || !out.Strict {
			continue
		}
		for _, s := range c.History.Spaces {
			if strings.HasPrefix(hex.EncodeToString(s.ID[:]), name) && !c.awaitsNonce(e.Host, s, r.Value) {
				v := c.voter(e.Host, s)
				v.unacknowledged = append(v.unacknowledged, r.Value)
				c.commits[commitKey{e.Host, e.Life, out.ID}] = pendingRecord{v, r.Value}
			}
		}
	}
}

// noteStored takes a value that the voter's disk has. It counts if a strict commit wrote it as the voter's record.
func (c *Checker) noteStored(v *voter, value []byte) {
	i := slices.IndexFunc(v.unacknowledged, func(record []byte) bool { return bytes.Equal(record, value) })
	if i < 0 {
		return
	}
	v.record = v.unacknowledged[i]
	v.unacknowledged = v.unacknowledged[i+1:]
	var record struct {
		Votes votes `cbor:"2,keyasint"`
	}
	_, err := c.History.CBOR.UnmarshalFirst(v.record, &record) // a checksum follows
	switch {
	case err != nil || record.Votes.Lock == nil:
	case record.Votes.Precommit != nil:
		v.promised = &record.Votes
	case v.promised != nil && v.promised.Lock.checkpoint() != record.Votes.Lock.checkpoint():
		v.promised = nil
	}
}

// noteRecordsAtBoot finds the records whose commits succeeded, although their host went down before it was told.
func (c *Checker) noteRecordsAtBoot(h sim.HostID, disk []step.Record) {
	for _, s := range c.History.Spaces {
		v := c.voters[voterKey{h, s}]
		if v == nil {
			continue
		}
		for _, r := range disk {
			c.noteStored(v, r.Value)
		}
	}
}

// awaitsNonce reports whether a beacon that has had a record stores only a nonce. That does not give it back its vote.
func (c *Checker) awaitsNonce(h sim.HostID, s *model.Space, value []byte) bool {
	var record struct {
		Nonce []byte `cbor:"3,keyasint"`
	}
	_, err := c.History.CBOR.UnmarshalFirst(value, &record) // a checksum follows
	return err == nil && record.Nonce != nil && s.HasCheckpoints() && c.voter(h, s).storedAt > 0
}

func (c *Checker) onFrame(e *sim.Event, f decode.DirectFrame) {
	s := c.History.SpaceByID[f.Space]
	if f.Topic != topic || s == nil {
		return
	}
	v := c.voter(e.Host, s)
	var m message
	if bytes.Equal(f.Body, v.lastSent) || c.History.CBOR.Unmarshal(f.Body, &m) != nil || m.Status == nil {
		return
	}
	v.lastSent = f.Body
	sent := sentVotes{m.Status.Votes, report.On(e, e.Host).Space(s.ID), e.Host, s}
	if sent.Prevote != nil {
		c.checkVote(v, sent, "prevote", sent.Prevote.Checkpoint, sent.Prevote.Signature)
		c.checkLock(v, sent)
	}
	if sent.Precommit != nil {
		c.checkVote(v, sent, "precommit", sent.Lock.checkpoint(), sent.Precommit)
		c.precommits = append(c.precommits, sent)
		v.locked[sent.Previous] = precommitted{sent.Round, sent.Lock.checkpoint()}
	}
}

// sentVotes is the votes in one frame.
type sentVotes struct {
	votes
	where report.Violation
	host  sim.HostID
	space *model.Space
}

// checkVote checks that a vote is stored, and the voter's only one of its sort in the round.
func (c *Checker) checkVote(v *voter, sent sentVotes, sort string, checkpoint decode.Key, signature []byte) {
	key := ballotKey{sent.Previous, sent.Round, sort}
	first, hasVoted := v.cast[key]
	if hasVoted && first == checkpoint {
		return
	}
	v.cast[key] = checkpoint
	c.props.oneVote.Check()
	if hasVoted {
		c.props.oneVote.Fail(sent.where.Want("%s", decode.ShortID(first)).Got("%s", decode.ShortID(checkpoint)),
			"host %d sent a second %s in round %d of height %d", sent.host, sort, sent.Round, sent.Height)
	}
	c.props.storedVotes.Check()
	if !bytes.Contains(v.record, signature) {
		c.props.storedVotes.Fail(sent.where,
			"host %d sent its %s of round %d of height %d before its disk had it strictly", sent.host, sort, sent.Round, sent.Height)
	}
}

// checkLock checks a prevote against the voter's last precommit.
func (c *Checker) checkLock(v *voter, sent sentVotes) {
	held, isLocked := v.locked[sent.Previous]
	if !isLocked || sent.Round <= held.round {
		return
	}
	c.props.lockRespected.Check()
	voted := sent.Prevote.Checkpoint
	// The lock that allows the prevote is of a round between the two, but one of this round may have replaced it since.
	hasLaterLock := sent.Lock != nil && sent.Lock.Round > held.round && sent.Round > held.round+1
	// A lock of this round allows it too, if the other voters have made that without it.
	isOwn := func(p prevote) bool { return p.Voter == sent.Prevote.Voter }
	followsOthers := sent.Lock != nil && sent.Lock.Round == sent.Round && !slices.ContainsFunc(sent.Lock.Prevotes, isOwn)
	if voted != held.checkpoint && !hasLaterLock && !followsOthers {
		c.props.lockRespected.Fail(sent.where.Want("%s", decode.ShortID(held.checkpoint)).Got("%s", decode.ShortID(voted)),
			"host %d precommitted in round %d of height %d, and prevoted for another checkpoint in round %d without a later lock",
			sent.host, held.round, sent.Height, sent.Round)
	}
}

// checkPrevoted checks the lock behind a precommit.
func (c *Checker) checkPrevoted(sent sentVotes) {
	all := sent.space.Checkpoints
	i := slices.IndexFunc(all, func(x *model.Checkpoint) bool { return x.ElectionIn(sent.space.ID) == sent.Previous })
	if i < 0 {
		c.props.provenLocks.Skip("previous checkpoint unknown")
		return
	}
	previous := all[i]
	prevoted := map[decode.Key]bool{}
	if sent.Lock != nil && sent.Lock.Round == sent.Round {
		for _, p := range sent.Lock.Prevotes {
			if p.Checkpoint == sent.Lock.checkpoint() && previous.Voters.Has(p.Voter) {
				prevoted[p.Voter] = true
			}
		}
	}
	c.props.provenLocks.Check()
	if len(prevoted) < previous.Voters.Quorum {
		c.props.provenLocks.Fail(sent.where.Want("%d", previous.Voters.Quorum).Got("%d", len(prevoted)),
			"host %d precommitted in round %d of height %d with too few prevotes", sent.host, sent.Round, sent.Height)
	}
}
