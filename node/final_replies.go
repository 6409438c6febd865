package node

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// finalKey is the key with which any write asks for a third reply.
const finalKey = "final"

// awaitedWrite is a durable write whose client waits for a checkpoint.
type awaitedWrite struct {
	request uint64
	entry   uint32 // of the request's last operation
	named   op.ID  // its first, which is in the causal past of that
}

// takeFinalKey removes finalKey from a request's body, which its module decodes, and remembers what it asked for.
func (n *Node) takeFinalKey(r *module.Request) error {
	if !feature.Checkpoints.InProtocol(n.cfg.Kernel.Max) {
		return nil
	}
	value, rest := codec.Cut(r.Body, finalKey)
	if value == nil {
		return nil
	}
	var wanted bool
	if codec.Strict.Decode(value, &wanted) != nil {
		return r.Wrap(errors.New("final must be true or false"))
	}
	r.Body = rest
	if wanted { // the space may have checkpoints by the time that the write is durable
		if n.checkpoints.wantFinal == nil {
			n.checkpoints.wantFinal = map[uint64]*journal.Log{}
		}
		n.checkpoints.wantFinal[r.ID] = r.Log
	}
	return nil
}

// awaitFinal follows the reply durable. If the request asked for it, it has the voters certify the operation at once.
func (n *Node) awaitFinal(request uint64, named, id op.ID) {
	s := n.checkpointed(n.checkpoints.wantFinal[request])
	delete(n.checkpoints.wantFinal, request)
	if s == nil {
		return
	}
	entry, _ := s.log.Number(id)
	s.awaited = append(s.awaited, awaitedWrite{request, entry, named})
	if s.finalizing(entry) != nil {
		n.answerFinal(s)
		return
	}
	hurry := voting.Message{Hurry: &id}
	for _, m := range s.index.Now().Latest.Voters.Members {
		if m.Addr == n.cfg.Replication.Beacon && s.voter != nil {
			s.voter.Receive(m.Addr, hurry, n.now)
		} else {
			n.sendToVoter(m.Addr, s.log, hurry.Encode()) // without it, the next periodic checkpoint covers the operation
		}
	}
}

// finalizing returns the checkpoint that makes an entry final, or nil.
func (s *checkpointedSpace) finalizing(entry uint32) *finality.Point {
	certified := s.index.Now().Latest
	for certified.IsProvisional() {
		certified = certified.Parent
	}
	return s.index.CoveringUnder(certified, entry)
}

// isFailedForce reports whether an entry is a forced checkpoint that does not count.
func (s *checkpointedSpace) isFailedForce(entry uint32) bool {
	c := s.log.Op(entry).Certified
	return c != nil && c.Term != 0 && !s.index.Now().Latest.Extends(s.index.Point(c.ID(s.log.ID)))
}

// finalReply is the body of the replies final and invalidated.
type finalReply struct {
	Op     op.ID  `cbor:"op"`
	Height uint64 `cbor:"height"`
}

// answerFinal tells the clients the verdicts of the awaited writes that a checkpoint covers.
func (n *Node) answerFinal(s *checkpointedSpace) {
	s.user = n.keys.Identity()
	s.awaitsKeys = false
	s.awaited = slices.DeleteFunc(s.awaited, func(w awaitedWrite) bool {
		p := s.finalizing(w.entry)
		if p == nil {
			return false
		}
		if n.mayLearnOtherwise(s, w.entry, p) {
			s.awaitsKeys = true
			return false
		}
		status := step.Final
		if n.isVoid(s.log, w.entry) || s.isFailedForce(w.entry) {
			status = step.Invalidated
		} else if n.isHiddenFromUser(s.log, w.entry) {
			return false // only a reader can tell whether its room and the domain rules allow it
		}
		n.reply(w.request, status, finalReply{w.named, p.Height})
		return true
	})
}

// mayLearnOtherwise reports whether the verdict on an entry may change when the node gets a key.
//
// A checkpoint fixes a verdict only for those who can read what it covers. The changes of a room's members are sealed like any
// write, so a removal can be final at the other members while this node still takes its user for a member.
func (n *Node) mayLearnOtherwise(s *checkpointedSpace, entry uint32, p *finality.Point) bool {
	if !module.Sealed(s.log) || n.rights.IsVoid(s.log, entry) {
		return false
	}
	deciders := n.enforcers[s.log].Deciders(entry)
	if len(deciders) == 0 {
		return false
	}
	for unread := range n.keyring(s.log).Unread(n.out) {
		switch {
		case s.index.CoveringUnder(p, unread) == nil:
		case !slices.Contains(deciders, *s.log.User(s.log.Entry(unread))):
		case !s.log.Before(entry, unread):
			return true
		}
	}
	return false
}

// isHiddenFromUser reports whether an entry is another user's, and the signed-in user cannot decrypt it.
func (n *Node) isHiddenFromUser(l *journal.Log, entry uint32) bool {
	kind := n.decrypted(l).Op(entry).Kind
	return (kind == op.Sealed || kind == op.Private) && *l.Author(l.Entry(entry)) != n.keys.Identity()
}
