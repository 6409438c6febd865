package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// hurryOwnVoter follows the reply accepted to a write that asks for final. A space's only beacon gets no receipts, so
// awaitFinal never hurries its writes.
func (n *Node) hurryOwnVoter(request uint64, id op.ID) {
	s := n.checkpointed(n.checkpoints.wantFinal[request])
	if s != nil && s.voter != nil {
		s.voter.Receive(n.cfg.Replication.Beacon, voting.Message{Hurry: &id}, n.now)
	}
}
