package byzantine

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// catchUpFlooder is a Flooder that abuses the catch-up of protocols 1 and 2. It keeps requesting the whole log with empty
// summaries. In every second round it first uses up its neighbours' send credit with requests by id.
type catchUpFlooder struct{ honest }

const (
	catchUpInterval  = 4 * time.Second // longer than a catch-up's timeout, so that each round may be answered
	catchUpRounds    = 5
	floodedSummaries = 10
	repeatedWants    = 10
)

func (catchUpFlooder) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, catchUpInterval, catchUpRounds, out) {
		return
	}
	inside := l.node.Insides()
	for _, log := range inside.Journal.Logs() {
		want := wire.Want{Space: log.ID}
		for _, e := range log.Entries[:min(log.Count(), wire.MaxIDs)] {
			want.IDs = want.IDs.Add(e.Op.ID)
		}
		for _, link := range inside.Links {
			if !link.First(log.ID) {
				continue
			}
			if l.rounds%2 == 0 {
				repeat(link.Conn, "want flood", repeatedWants, wire.Append(nil, link.Version, &want), out)
			}
			repeat(link.Conn, "summary flood", floodedSummaries, wire.Append(nil, link.Version, &wire.Summary{Space: log.ID}), out)
		}
	}
}

// burstFlooder is a Flooder that fills the broadcast's lists with bursts of valid operations: first a chain that is
// longer than a node's queue of announcements, then concurrent operations in the order of their ids, each of which is a
// candidate for the leading operation.
type burstFlooder struct{ honest }

const (
	burstChain   = 1100
	ascendingOps = 40
	burstGap     = 5 * time.Second // before each of the two rounds
)

func (burstFlooder) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, burstGap, 2, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		f, kind := wire.Gossip{Space: log.ID}, "long chain"
		if l.rounds == 1 {
			p := l.newSigner(log)
			for parents := log.Heads(); len(f.Ops) < burstChain; parents = nil {
				f.Ops = append(f.Ops, wire.Payload{Hops: 1, Op: p.sign(p.draft(draftVertex("flotsam", kind), parents...))})
			}
		} else {
			kind = "ascending ids"
			var signers []*chainSigner
			ops := map[*chainSigner][]byte{}
			for range ascendingOps {
				p := l.newSigner(log)
				signers, ops[p] = append(signers, p), p.sign(p.draft(draftVertex("flotsam", kind), log.Heads()...))
			}
			slices.SortFunc(signers, func(a, b *chainSigner) int { return bytes.Compare(a.last[:], b.last[:]) })
			for _, p := range signers {
				f.Ops = append(f.Ops, wire.Payload{Hops: 1, Op: ops[p]})
			}
		}
		for _, link := range l.node.Insides().Links {
			if !link.First(log.ID) || link.Version < wire.V3 {
				continue
			}
			for ops := range slices.Chunk(f.Ops, smallOpsPerFrame) {
				sendByzantine(link.Conn, kind, &wire.Gossip{Space: log.ID, Ops: ops}, out)
			}
		}
	}
}
