package explain

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A host's wait names a peer, whose own waits name others. Each such chain ends at an obstacle, or at a host that knows of none.
//
// A host that waits for several peers could be served by any of them. So a sample is explained only if all its chains end at an
// obstacle. Otherwise a peer that is down would be blamed beside one that is up and does nothing.

// chain is a sequence of waits, of which each is for the next, and what the last is for.
type chain struct {
	waits []statement
	end   obstacle
}

// walk follows the answers of one sample.
type walk struct {
	*storyBuilder
	waitSample
	seen map[question]bool
}

// chainsIn returns the chains of a sample. Those to hosts that have nothing to give count only if there are no others.
func (w *storyBuilder) chainsIn(s waitSample) []chain {
	k := &walk{w, s, map[question]bool{}}
	all := k.follow(w.s.delay.question)
	if leads := slices.DeleteFunc(slices.Clone(all), isDeadEnd); len(leads) > 0 {
		return leads
	}
	return all
}

func isDeadEnd(c chain) bool { return c.end.kind == byAbsence }

func endingAt(o obstacle) []chain { return []chain{{end: o}} }

// follow returns the chains that begin with the answer to a question. One that was followed before has none.
func (k *walk) follow(q question) (chains []chain) {
	if k.seen[q] {
		return nil
	}
	k.seen[q] = true
	waits, isAsked := k.answers[q]
	switch stop := k.findStop(q.host); {
	case stop.kind != byNothing:
		return endingAt(stop)
	case !isAsked:
		return endingAt(obstacle{})
	case waits == nil:
		return endingAt(obstacle{text: step.PeerMark + " cannot state its waits", host: q.host})
	}
	lacksOperation := q.Work == step.WorkDelivery && q.For == 0 && (len(waits) == 0 || waits[0].Awaits != step.AwaitsWork)
	if lacksOperation {
		if chains := k.findNoSource(q); chains != nil {
			return withFirst(waits[:min(1, len(waits))], chains)
		}
	}
	if len(waits) == 0 {
		return endingAt(obstacle{text: step.PeerMark + " states no wait", host: q.host})
	}
	for i, x := range waits {
		chains = append(chains, withFirst(waits[i:i+1], k.followWait(x))...)
	}
	return chains
}

func withFirst(waits []statement, chains []chain) []chain {
	for i := range chains {
		chains[i].waits = slices.Concat(waits, chains[i].waits)
	}
	return chains
}

// followWait returns the chains that continue a wait.
func (k *walk) followWait(x statement) []chain {
	switch x.Awaits {
	case step.AwaitsWork:
		return k.follow(x.next())
	case step.AwaitsPeer:
		return k.followPeer(x)
	case step.AwaitsNothing:
		return endingAt(obstacle{kind: byAbsence})
	}
	if o := k.findOutside(x); o.kind != byNothing {
		return endingAt(o)
	}
	return endingAt(obstacle{kind: byOwnWait, key: x.Reason})
}

// followPeer is followWait for a peer's answer. The path between the two matters only if the peer has something to send, and its
// load only if the peer holds nothing back itself.
func (k *walk) followPeer(x statement) []chain {
	chains := k.follow(x.next())
	if !slices.ContainsFunc(chains, func(c chain) bool { return !isDeadEnd(c) }) {
		return chains
	}
	if cut := k.findCut(x.host, x.peer()); cut.kind != byNothing {
		return endingAt(cut)
	}
	if len(chains[0].waits) > 0 || chains[0].end.kind != byNothing {
		return chains
	}
	if load := k.findLoad(x.peer(), x.host); load.kind != byNothing {
		return endingAt(load)
	}
	return chains
}

// findNoSource returns a chain if no neighbour could help a host that lacks an operation: it refuses that, the author has not saved
// it, or no copy is in reach. Otherwise it returns nil.
func (k *walk) findNoSource(q question) []chain {
	if l := k.t.findLoss(q.ID, q.host, k.at); l != nil && l.event != nil && l.event.kind == step.NoteRefused {
		return endingAt(obstacle{kind: byLoss, text: "the refusal of " + step.PeerMark + " (" + l.event.text + ")", host: q.host})
	}
	copies := k.t.findHolders(q.ID, k.at)
	switch {
	case len(copies.keeping)+len(copies.lost) == 0:
		return k.follow(k.t.toAuthor(q))
	case len(copies.keeping) == 0:
		return endingAt(obstacle{kind: byLoss, text: "the loss of all its copies"})
	}
	var chains []chain
	for _, holder := range copies.keeping {
		o := k.findSeparation(q.host, holder)
		if o.kind == byNothing {
			o = k.findStop(holder)
		}
		if o.kind == byNothing {
			return nil
		}
		chains = append(chains, chain{end: o})
	}
	return chains
}
