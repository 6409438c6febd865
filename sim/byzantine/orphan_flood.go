package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Hoarder fills the buffers in which nodes keep operations until their parents arrive. It sends operations with
// nonexistent parents, with low clocks so that they are evicted last, and operations that follow one that all nodes
// must refuse (SEC-2, VM-6). It also starts more chains at once than an operation can name as parents, so that other
// nodes need several operations to merge them.
type Hoarder struct {
	Orphans int  `yaml:"orphans,omitempty"`            // total orphans; 0 means 4500, more than a node buffers for one peer
	Bytes   int  `yaml:"bytes,omitempty" unit:"bytes"` // size of each orphan, from 1 KiB to 64 KiB; 0 means as small as possible
	Refused int  `yaml:"refused,omitempty"`            // further operations to be refused, which nodes remember
	Pages   bool `yaml:"pages,omitempty"`              // instead, serve 25 MiB of orphans to the nodes that fetch its space

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Hoarder) Kind() string { return "hoarder" }

func (s *Hoarder) Lies() []string {
	if s.Pages {
		return []string{"made-up cause"}
	}
	return []string{"made-up cause", "follows what is refused", "many chains"}
}

func (s *Hoarder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	if s.Pages {
		return wrapNode(inner, env, func() strategy { return &pageHoarder{} })
	}
	return wrapNode(inner, env, func() strategy { return &hoarder{left: s.orphans(), bytes: s.Bytes, refused: s.Refused} })
}

func (s *Hoarder) orphans() int { return explicit.Or(s.Zeros, "orphans", s.Orphans, 4500) }

// FloodBytes returns the total size of the orphans that each neighbour is sent, if Bytes is set.
func (s *Hoarder) FloodBytes() int {
	if s.Pages {
		return 0
	}
	return s.orphans() * s.Bytes
}

type hoarder struct {
	honest
	left     int // orphans still to send
	refused  int // likewise, of operations to be refused
	bytes    int
	large    pacedPushes // the orphans, if bytes is set
	chains   uint64      // number started
	template *unsignedOp // the first operation of each chain, for the space used last
	frame    wire.Holder
}

// orphansPerFrame is the number of orphans sent in one frame.
const orphansPerFrame = 64

func (s *hoarder) after(l *wrapper, in step.Input, out *step.Effects) {
	s.answerPush(l, in, out)
	s.large.send(l, in, "made-up cause", out)
}

// answerPush makes the next operations whenever the node receives a push.
func (s *hoarder) answerPush(l *wrapper, in step.Input, out *step.Effects) {
	p, ok := in.(*step.Packet)
	if !ok || s.left <= 0 && s.refused <= 0 {
		return
	}
	f, err := wire.Decode(wire.Newest, p.Bytes, &s.frame)
	if err != nil {
		return
	}
	got, ok := asPush(f)
	if !ok {
		return
	}
	log := l.node.Insides().Journal.Log(got.Space)
	if log == nil {
		return
	}
	device := l.node.Insides().Signer.Device()
	var chainStarts, orphans [][]byte
	if s.chains == 0 {
		for range 2 * op.MaxDeps {
			chainStarts = append(chainStarts, s.newChain(l, log).sign(device))
		}
	}
	size, count := min(max(s.bytes, 1<<10), op.MaxBytes), orphansPerFrame
	if s.bytes > 0 {
		count = min(count, wire.MaxFrame/2/size)
	}
	for range min(count, s.left) {
		o := s.newChain(l, log)
		o.header.Deps, o.header.Clock = []op.ID{o.unknownID(s.chains)}, 2 // a full buffer evicts the highest clocks first
		if s.bytes > 0 {
			o.padTo(size)
		}
		orphans = append(orphans, o.sign(device))
	}
	s.left -= len(orphans)
	if s.bytes > 0 {
		s.large.add(log.ID, orphans)
		orphans = nil
	}
	var refused [][]byte
	for ; s.refused > 0 && len(refused) < 4*orphansPerFrame; s.refused-- {
		o := s.newChain(l, log)
		o.header.Clock++
		refused = append(refused, o.sign(device))
	}
	parent := s.newChain(l, log)
	parent.header.Clock++ // invalid: it must be one above its parents' clocks
	first := parent.sign(device)
	child := s.newChain(l, log)
	h := &child.header
	h.Incarnation, h.Seq, h.Prev, h.Clock, h.Identity, h.Certificate = parent.header.Incarnation, 2, parent.id(), parent.header.Clock+1, op.Key{}, [64]byte{}
	second := child.sign(device)
	for _, link := range l.node.Insides().Links {
		if link.Open(log.ID) && link.Roomy() {
			if chainStarts != nil {
				push(link, log.ID, "many chains", out, chainStarts...)
			}
			if orphans != nil {
				push(link, log.ID, "made-up cause", out, orphans...)
			}
			push(link, log.ID, "follows what is refused", out, second)
			push(link, log.ID, "follows what is refused", out, append(refused, first)...)
		}
	}
}

// newChain returns the first operation of a new chain, with the genesis as its parent.
func (s *hoarder) newChain(l *wrapper, log *journal.Log) *unsignedOp {
	if s.template == nil || s.template.log != log {
		s.template = newUnsignedOp(l, log, &chainTip{})
		s.template.addParents(log.Genesis)
	}
	s.chains++
	p := *s.template
	p.header.Incarnation = 1<<40 + s.chains
	return &p
}
