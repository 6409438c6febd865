package byzantine

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Flooder writes with full authorization and without restraint: operations of the maximum size, and one long chain of small
// ones. All nodes must admit them. It aims to overflow their connections and delay other users' writes (SIM-3; I16).
type Flooder struct {
	Requests bool `yaml:"requests,omitempty"` // flood requests of every kind instead of operations
	Backlog  bool `yaml:"backlog,omitempty"`  // instead, keep requesting all of a log of over 1,280 operations, by id and in pages
	Receipts bool `yaml:"receipts,omitempty"` // instead, request hundreds of receipts for a stored operation in each push

	Reconnect bool   `yaml:"reconnect,omitempty"` // flood walks, announcements and invalid operations instead, and keep reconnecting to renew the limits
	CatchUps  bool   `yaml:"catch_ups,omitempty"` // flood the catch-up requests of releases 1 and 2 instead
	Bursts    bool   `yaml:"bursts,omitempty"`    // write over a thousand operations at once instead, then some whose ids ascend
	Walks     bool   `yaml:"walks,omitempty"`     // flood random walks and peer exchanges that name the hosts of `of` instead
	Signals   bool   `yaml:"signals,omitempty"`   // flood a signaling service instead, with connections and with signals to the first host of `of`
	Of        string `yaml:"of,omitempty"`        // a group; required with `walks` and `signals`
}

func (*Flooder) Kind() string { return "flooder" }

// Aim implements Aimed. It is empty unless the flood involves a group.
func (s *Flooder) Aim() string { return s.Of }

// variant returns the actions and the strategy of the first flood that is selected.
func (s *Flooder) variant() ([]string, func() strategy) {
	switch {
	case s.Backlog:
		return []string{"want flood", "page request flood"}, func() strategy { return backlogFlooder{} }
	case s.Requests:
		return requestFlooderActions(), func() strategy { return &requestFlooder{} }
	case s.Receipts:
		return []string{"bulk receipt request"}, func() strategy { return receiptFlooder{} }
	case s.Reconnect:
		return []string{"walk flood", "false announcement", "invalid operation"}, func() strategy { return &reconnectingFlooder{} }
	case s.CatchUps:
		return []string{"want flood", "summary flood"}, func() strategy { return catchUpFlooder{} }
	case s.Bursts:
		return []string{"long chain", "ascending ids"}, func() strategy { return burstFlooder{} }
	case s.Walks:
		return []string{"walk in another's name", "peer exchange"}, func() strategy { return walkFlooder{} }
	case s.Signals:
		return []string{"signal flood", "extra connection"}, func() strategy { return &serviceFlooder{peers: map[step.Conn]step.Addr{}} }
	}
	return []string{"huge operation", "long chain"}, func() strategy { return flooder{} }
}

// Writes returns how many valid operations the flood adds to each space after each boot, and between which times of that boot.
func (s *Flooder) Writes() (ops int, first, last time.Duration) {
	_, newStrategy := s.variant()
	switch newStrategy().(type) {
	case flooder:
		return smallOpsPerFrame + hugeOpsPerFrame, floodGap, 2 * floodGap
	case burstFlooder:
		return burstChain + ascendingOps, burstGap, 2 * burstGap
	}
	return 0, 0, 0
}

func (s *Flooder) Lies() []string {
	actions, _ := s.variant()
	return actions
}

func (s *Flooder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	_, newStrategy := s.variant()
	return wrapNode(inner, env, newStrategy)
}

// receiptFlooder repeats one operation in a push that requests receipts. From the second round on, its neighbour has
// the operation on disk and could answer every copy at once.
type receiptFlooder struct{ honest }

func (receiptFlooder) after(l *wrapper, in step.Input, out *step.Effects) {
	const rounds, copies = 4, 200
	if !l.roundDue(in, 2*time.Second, rounds, out) {
		return
	}
	if victim, log := l.oldestNeighbour(); log != nil && log.Count() > 1 {
		ops := slices.Repeat([][]byte{log.Op(1).Bytes}, copies)
		sendByzantine(victim, "bulk receipt request", &wire.Push{Space: log.ID, Receipt: true, Ops: ops}, out)
	}
}

type flooder struct{ honest }

// Operations per frame: a chain of small ones, or ones of the maximum size.
const (
	smallOpsPerFrame = 100
	hugeOpsPerFrame  = wire.MaxFrame / op.MaxBytes / 2
)

// floodGap is the time before each of the two rounds.
const floodGap = 3 * time.Second

func (flooder) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, floodGap, 2, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		p, kind, n := l.newSigner(log), "long chain", smallOpsPerFrame
		if l.rounds == 2 {
			kind, n = "huge operation", hugeOpsPerFrame
		}
		f := wire.Gossip{Space: log.ID}
		for parents := log.Heads(); len(f.Ops) < n; parents = nil {
			x := p.draft(draftVertex("flotsam", kind), parents...)
			if l.rounds == 2 {
				x.padTo(op.MaxBytes)
			}
			f.Ops = append(f.Ops, wire.Payload{Hops: 1, Op: p.sign(x)})
		}
		for _, link := range l.node.Insides().Links {
			if link.First(log.ID) && link.Version >= wire.V3 {
				sendByzantine(link.Conn, kind, &f, out)
			}
		}
	}
}
