package byzantine

import (
	"crypto/ed25519"
	"encoding/binary"
	"iter"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// strategy is one way to go wrong. A method that does nothing special returns its argument, or false.
type strategy interface {
	// input may change what the node gets to see; nil keeps it from the node.
	input(l *liar, in step.Input) step.Input
	// effect may carry out an effect of the node in its own way. False leaves it as it is.
	effect(l *liar, e step.Effect, out *step.Effects) bool
	// after may add to what the node did in this step.
	after(l *liar, in step.Input, out *step.Effects)
}

// liar is a node gone wrong.
type liar struct {
	sim.Process
	node     *node.Node // the same; nil of a signaling service
	env      Env
	strategy strategy
	own      step.Effects
	now      step.Now
	frame    wire.Holder

	drawn  uint64               // the last incarnation of a pen
	rounds int                  // that have come in this life
	read   map[*journal.Log]int // entries that news has given
}

// timerBand keeps the liars' timers apart from the node's.
const timerBand = step.TimerID('Z') << 56

func seat(inner func(life uint32) *node.Node, env Env, s func() strategy) func(life uint32) sim.Process {
	return func(life uint32) sim.Process {
		n := inner(life)
		return &liar{Process: n, node: n, env: env, strategy: s(), read: map[*journal.Log]int{}}
	}
}

// serve seats a signaling service gone wrong.
func serve(env Env, s func() strategy) func(life uint32) sim.Process {
	return func(uint32) sim.Process { return &liar{Process: new(overlay.Service), env: env, strategy: s()} }
}

// Step lets the node step, and passes on its effects as the strategy likes.
func (l *liar) Step(now step.Now, in step.Input, out *step.Effects) {
	l.own.Reset()
	l.own.NextConn = out.NextConn
	l.now = now
	if boot, ok := in.(*step.Boot); ok {
		l.drawn = binary.BigEndian.Uint64(boot.Entropy[:])
	}
	timer, _ := in.(*step.Timer)
	if seen := l.strategy.input(l, in); seen != nil && (timer == nil || timer.ID>>56 != timerBand>>56) {
		l.Process.Step(now, seen, &l.own)
	}
	out.NextConn = l.own.NextConn
	out.Cost += l.own.Cost
	for _, e := range l.own.List {
		if !l.strategy.effect(l, e, out) {
			pass(e, out)
		}
	}
	l.strategy.after(l, in, out)
}

// round tells whether one of so many rounds has come, which are a gap apart. A strategy that has rounds asks at every input.
func (l *liar) round(in step.Input, gap time.Duration, most int, out *step.Effects) bool {
	t, due := in.(*step.Timer)
	if due = due && t.ID == timerBand; due {
		l.rounds++
	}
	if _, boots := in.(*step.Boot); boots || due && l.rounds < most {
		out.SetTimer(timerBand, gap)
	}
	return due
}

// news gives what the node has admitted since it was last asked.
func (l *liar) news() iter.Seq2[*journal.Log, *journal.Entry] {
	return func(yield func(*journal.Log, *journal.Entry) bool) {
		for _, log := range l.node.Insides().Journal.Logs() {
			for l.read[log] < log.Count() {
				if l.read[log]++; !yield(log, log.Entries[l.read[log]-1]) {
					return
				}
			}
		}
	}
}

// named tells whether a change of rights names the person beside the liar.
func (l *liar) named(o *op.Operation) bool {
	c, _ := op.ChangeOf(o.Kind, o.Args)
	return slices.Contains(c.Who, l.identity())
}

// decode gives a frame, or nil. It is valid until the next call.
func (l *liar) decode(b []byte) wire.Frame {
	f, err := wire.Decode(wire.Newest, b, &l.frame)
	if err != nil {
		return nil
	}
	return f
}

// say sends a frame of protocol 3, as a lie of a kind.
func say(c step.Conn, kind string, f wire.Frame, out *step.Effects) {
	lie(out, kind, out.Send(c, step.Reliable, wire.Append(nil, wire.V3, f)))
}

// pass copies an effect as it is.
func pass(e step.Effect, out *step.Effects) {
	switch e := e.(type) {
	case *step.Dial:
		next := out.NextConn
		out.NextConn = e.Conn
		out.Dial(e.Peer)
		out.NextConn = next
	case *step.Describe:
		out.Describe(e.Type, e.Peer, e.Session)
	case *step.Close:
		out.Close(e.Conn)
	case *step.Send:
		out.Send(e.Conn, e.Channel, e.Bytes)
	case *step.SetTimer:
		out.SetTimer(e.ID, e.After)
	case *step.Commit:
		out.Commit(e.ID, e.Strict, e.Put, e.Delete)
	case *step.Read:
		out.Read(e.ID, e.Prefix)
	case *step.Run:
		out.Run(e.ID, e.Kernel, e.Input).Model = e.Model
	case *step.Reply:
		out.Reply(e.Request, e.Status, e.Body)
	case *step.Note:
		*out.Note(e.Kind) = *e
	}
}

// lie says that the effect at a place of the list is a lie; -1 where no packet carries it.
func lie(out *step.Effects, kind string, effect int) {
	n := out.Note(step.NoteLie)
	n.Text, n.N = kind, int64(effect)
}

// push sends operations of one space over a link, as a lie of a kind.
func push(l *overlay.Link, space op.SpaceID, kind string, out *step.Effects, ops ...[]byte) {
	frame := wire.Append(nil, l.Version, &wire.Push{Space: space, Ops: ops})
	lie(out, kind, out.Send(l.Conn, step.Reliable, frame))
}

// spread pushes an operation over all links that are open for its space.
func (l *liar) spread(space op.SpaceID, kind string, o []byte, out *step.Effects) {
	for _, link := range l.node.Insides().Links {
		if link.Open(space) {
			push(link, space, kind, out, o)
		}
	}
}

// identity is that of the person beside it, whether she has signed in or not.
func (l *liar) identity() op.Key { return op.KeyOf(ed25519.NewKeyFromSeed(l.env.Identity[:])) }

// brought gives the operations of a frame that carries any, as a push.
func brought(f wire.Frame) (p *wire.Push, ok bool) {
	g, ok := f.(*wire.Gossip)
	if !ok {
		p, ok = f.(*wire.Push)
		return p, ok
	}
	p = &wire.Push{Space: g.Space}
	for _, x := range g.Ops {
		p.Ops = append(p.Ops, x.Op)
	}
	return p, true
}

// honest is the strategy of doing nothing wrong, for others to embed.
type honest struct{}

func (honest) input(_ *liar, in step.Input) step.Input       { return in }
func (honest) effect(*liar, step.Effect, *step.Effects) bool { return false }
func (honest) after(_ *liar, _ step.Input, _ *step.Effects)  {}
