package node

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of the inquiries in one space.
const (
	inquiryTimeout = timing.QuorumRound / 2
	maxInquiries   = 4
)

// inquiry collects the keys and nonces of the beacons that an owner is about to make voters.
type inquiry struct {
	silent   []step.Addr
	answers  []voting.Introduction
	askAt    time.Duration
	deadline time.Duration
	done     func([]voting.Introduction)
}

func (h host) Inquire(log *journal.Log, beacons []step.Addr, done func([]voting.Introduction)) error {
	s := h.n.checkpointed(log)
	if len(s.inquiries) >= maxInquiries {
		return step.DenyLimit.Errorf("%d such requests are waiting for the beacons; wait for their replies", maxInquiries)
	}
	q := &inquiry{silent: slices.Clone(beacons), deadline: h.Now() + inquiryTimeout, done: done}
	if s.voter != nil {
		q.record(h.n.cfg.Replication.Beacon, s.voter.Status(h.n.now))
	}
	s.inquiries = append(s.inquiries, q)
	return nil
}

// record takes the first answer of a beacon that was asked.
func (q *inquiry) record(peer step.Addr, status voting.Status) {
	i := slices.Index(q.silent, peer)
	if i >= 0 {
		q.silent = slices.Delete(q.silent, i, i+1)
		q.answers = append(q.answers, voting.Introduction{Addr: peer, Status: status})
	}
}

// advanceInquiries repeats or ends the inquiries. It returns when it must be called again, or 0.
func (n *Node) advanceInquiries(s *checkpointedSpace) (wakeAt time.Duration) {
	now := n.now.Mono
	s.inquiries = slices.DeleteFunc(s.inquiries, func(q *inquiry) bool {
		if len(q.silent) == 0 || now >= q.deadline {
			q.done(q.answers)
			return true
		}
		if now >= q.askAt {
			q.askAt = now + replica.Pace
			for _, peer := range q.silent {
				n.sendToVoter(peer, s.log, voting.Message{Inquiry: true}.Encode())
			}
		}
		wakeAt = now + replica.Pace
		return false
	})
	return wakeAt
}
