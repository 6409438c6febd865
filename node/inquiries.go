package node

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of the inquiries of one node.
const (
	inquiryTimeout = timing.QuorumRound / 2
	maxInquiries   = 4
)

// inquiry collects the keys and nonces of the beacons that an owner is about to make voters.
type inquiry struct {
	log      *journal.Log
	silent   []step.Addr
	answers  []voting.Introduction
	askAt    time.Duration
	deadline time.Duration
	done     func([]voting.Introduction)
}

func (h host) Inquire(log *journal.Log, beacons []step.Addr, done func([]voting.Introduction)) error {
	c := &h.n.checkpoints
	if len(c.inquiries) >= maxInquiries {
		return step.DenyLimit.Errorf("%d such requests are waiting for the beacons; wait for their replies", maxInquiries)
	}
	c.inquiries = append(c.inquiries, &inquiry{log: log, silent: slices.Clone(beacons), deadline: h.Now() + inquiryTimeout, done: done})
	return nil
}

// ownStatus returns the node's answer to an inquiry. It is nil unless the node is a beacon, and ready to answer.
func (n *Node) ownStatus(log *journal.Log) *voting.Status {
	s, c := n.checkpointed(log), n.candidate(log)
	switch {
	case s != nil && s.voter != nil:
		status := s.voter.Status(n.now)
		return &status
	case c != nil:
		return c.Status(n.now, n.out)
	}
	return nil
}

// ask sends the inquiry to the beacons that have not answered, of which the node itself may be one.
func (n *Node) ask(q *inquiry) {
	for _, peer := range slices.Clone(q.silent) {
		if peer != n.cfg.Replication.Beacon {
			n.sendToVoter(peer, q.log, voting.Message{Inquiry: true}.Encode())
		} else if status := n.ownStatus(q.log); status != nil {
			q.record(peer, *status)
		}
	}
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
func (n *Node) advanceInquiries() (wakeAt time.Duration) {
	now := n.now.Mono
	n.checkpoints.inquiries = slices.DeleteFunc(n.checkpoints.inquiries, func(q *inquiry) bool {
		if now >= q.askAt && now < q.deadline {
			q.askAt = now + replica.Pace
			n.ask(q)
		}
		isOver := len(q.silent) == 0 || now >= q.deadline
		if isOver && !n.savesCertificate(q.log) {
			q.done(q.answers)
			return true
		}
		wakeAt = now + replica.Pace
		return false
	})
	return wakeAt
}

// savesCertificate reports whether a certificate of this node is being committed. The next one must build on it.
func (n *Node) savesCertificate(log *journal.Log) bool {
	return slices.ContainsFunc(n.journal.Pending(log), func(o *op.Operation) bool { return o.Certified != nil })
}
