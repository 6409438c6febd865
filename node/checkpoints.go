package node

import (
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// checkpoints is what a node keeps for the spaces that have checkpoints.
type checkpoints struct {
	spaces     []*checkpointedSpace
	candidates []candidate
	inquiries  []*inquiry
	wantFinal  map[uint64]*journal.Log // requests that asked for the reply final, and are not durable yet
	wakeAt     time.Duration           // of the timer that is set, or 0
}

// checkpointedSpace is one of these spaces.
type checkpointedSpace struct {
	log   *journal.Log
	index *finality.Index
	voter *voting.Voter // nil unless the node is a beacon

	latest   *finality.Point // at the end of the last step
	user     op.Key          // who was signed in when the awaited writes were last examined
	stallsAt time.Duration   // unless a checkpoint comes first; 0 while all is final
	awaited  []awaitedWrite

	awaitsKeys bool // one of them is covered, but the node cannot read all that decides it
	entries    int  // at the end of the last step
}

// bootCheckpoints must follow the creation of the beacon.
func (n *Node) bootCheckpoints(disk []step.Record) {
	for _, log := range n.journal.Logs() {
		switch {
		case !log.Charter().Voters.IsZero():
			n.startCheckpoints(log, disk)
		case n.mayVote(log) && !feature.Checkpoints.InCharter(log.Op(0).Charter.Version):
			n.addCandidate(log, disk)
		}
	}
}

// mayVote reports whether the node is a beacon that could be a voter of a space.
func (n *Node) mayVote(log *journal.Log) bool {
	return n.beacon != nil && n.cfg.Replication.VoterIdentity != nil && n.quorums.Placements(log.ID) != nil
}

func (n *Node) startCheckpoints(log *journal.Log, disk []step.Record) {
	s := &checkpointedSpace{log: log, index: n.rights.Checkpoints(log)}
	if n.mayVote(log) {
		n.keys.signIn(n.cfg.Replication.VoterIdentity)
		s.voter = voting.New(n.voterConfig(s), n.cfg.Replication.FirstStart, disk)
	}
	n.checkpoints.spaces = append(n.checkpoints.spaces, s)
}

// voterNonce is new at each boot.
func (n *Node) voterNonce(log *journal.Log) [16]byte {
	secret := host{n}.BootSecret("voter " + log.ID.String())
	return [16]byte(secret[:])
}

func (n *Node) voterConfig(s *checkpointedSpace) voting.Config {
	return voting.Config{
		Log: s.log, Index: s.index, Key: ed25519.NewKeyFromSeed(n.cfg.Replication.VoterIdentity), Self: n.cfg.Replication.Beacon,
		Nonce: n.voterNonce(s.log), CommitID: voting.CommitTag | uint64(len(n.checkpoints.spaces)),
		Placement: func() replica.Placement { return n.quorums.Newest(s.log.ID) },
		Store:     n.cfg.Store,
		Erasure:   func() int64 { return n.rights.Erasures(s.log).NextDue() },
		Stored:    func() int { return n.beacon.Stored(s.log.ID) },
		Send:      func(peer step.Addr, body []byte) { n.sendToVoter(peer, s.log, body) },
		Compare: func(peer step.Addr) {
			l := n.overlay.Reach(peer, n.out)
			if l != nil && l.Open(s.log.ID) {
				n.reconciler.Greet(l, s.log.ID, n.now.Mono, n.out)
			}
		},
		Sign: func(d op.Draft) {
			if len(n.journal.Pending(s.log)) == 0 {
				_ = n.author(s.log.ID, &d, replica.Unasked) // the voter tries again
			}
		},
	}
}

func (n *Node) sendToVoter(peer step.Addr, log *journal.Log, body []byte) (sent bool) {
	return host{n}.SendDirect(peer, log, voting.Topic, step.Reliable, body)
}

// checkpointed returns the state of a space, or nil if it has no checkpoints.
func (n *Node) checkpointed(log *journal.Log) *checkpointedSpace {
	i := slices.IndexFunc(n.checkpoints.spaces, func(s *checkpointedSpace) bool { return s.log == log })
	if i < 0 {
		return nil
	}
	return n.checkpoints.spaces[i]
}

// onVotingFrame handles a direct frame of voting.Topic.
func (n *Node) onVotingFrame(peer step.Addr, log *journal.Log, body []byte) (wellFormed bool) {
	m, err := voting.Decode(body)
	if err != nil {
		return false
	}
	for _, q := range n.checkpoints.inquiries {
		if m.Status != nil && q.log == log {
			q.record(peer, *m.Status)
		}
	}
	s := n.checkpointed(log)
	switch {
	case s != nil && s.voter != nil:
		s.voter.Receive(peer, m, n.now)
	case m.Inquiry:
		status := n.ownStatus(log)
		if status != nil {
			n.sendToVoter(peer, log, voting.Message{Status: status}.Encode())
		}
	}
	return true
}

// advanceCheckpoints runs at the end of every step, after the beacon has advanced.
func (n *Node) advanceCheckpoints(in step.Input) {
	c := &n.checkpoints
	done, isCommit := in.(*step.Committed)
	for i := 0; isCommit && i < len(c.candidates); i++ {
		c.candidates[i].Committed(done)
	}
	n.wakeCheckpointsAt(n.advanceInquiries())
	for _, s := range c.spaces {
		n.followCheckpoints(s)
		if s.voter == nil {
			continue
		}
		if isCommit {
			s.voter.Committed(done, n.now)
		}
		n.wakeCheckpointsAt(s.voter.Advance(n.now, n.out))
	}
}

// wakeCheckpointsAt causes a step at a time, unless that is 0 or an earlier one is due.
func (n *Node) wakeCheckpointsAt(t time.Duration) {
	c := &n.checkpoints
	if t != 0 && (c.wakeAt == 0 || t < c.wakeAt) {
		c.wakeAt = t
		n.scheduler.Reschedule(advanceVotes, t-n.now.Mono, n.out)
	}
}

// followCheckpoints answers the writes that a new checkpoint covers, and notes how long the others have waited.
func (n *Node) followCheckpoints(s *checkpointedSpace) {
	latest := s.index.Now().Latest
	switch {
	case latest != s.latest:
		s.latest = latest
		s.stallsAt = 0
		n.answerFinal(s)
	case len(s.awaited) > 0 && s.user != n.keys.Identity(), s.awaitsKeys && s.entries != s.log.Count():
		n.answerFinal(s)
	}
	s.entries = s.log.Count()
	if s.stallsAt == 0 && s.index.HasOpen() {
		s.stallsAt = n.now.Mono + timing.CheckpointStall
	}
}

func (h host) Finality(log *journal.Log) (index *finality.Index, stalled bool) {
	s := h.n.checkpointed(log)
	if s == nil {
		return nil, false
	}
	return s.index, s.stallsAt != 0 && h.Now() >= s.stallsAt
}

func (h *readOnlyHost) LacksEffect(log *journal.Log, entry uint32) bool {
	return h.n.isVoid(log, entry)
}

func (h *readOnlyHost) Finality(log *journal.Log) (*finality.Index, bool) {
	return host{h.n}.Finality(log)
}
