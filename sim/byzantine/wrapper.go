package byzantine

import (
	"crypto/cipher"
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

// strategy is one kind of misbehaviour, as three hooks around a step of the wrapped node. Embed honest for the
// defaults.
type strategy interface {
	// input returns the input that the node sees; nil hides it.
	input(l *wrapper, in step.Input) step.Input
	// effect may replace one of the node's effects. If it returns false, the effect is passed on unchanged.
	effect(l *wrapper, e step.Effect, out *step.Effects) bool
	// after may add effects at the end of the step.
	after(l *wrapper, in step.Input, out *step.Effects)
}

// wrapper runs an honest process under a Byzantine strategy.
type wrapper struct {
	sim.Process
	node         *node.Node // the same process; nil for a signaling service
	env          Env
	strategy     strategy
	innerEffects step.Effects
	now          step.Now
	frame        wire.Holder
	framing      framing
	boot         *step.Boot // kept while the node is opening its disk

	lastIncarnation uint64               // of the last chain that the strategy started
	rounds          int                  // rounds so far in this boot
	scanned         map[*journal.Log]int // entries that newEntries has yielded

	taskCiphers map[attemptKey]cipher.AEAD // of the attempts that it was given in sealed spaces
}

// strategyTimer starts the range of timer ids reserved for strategies, which the node never sees.
const strategyTimer = step.TimerID('Z') << 56

func wrapNode(inner func(life uint32) *node.Node, env Env, s func() strategy) func(life uint32) sim.Process {
	return func(life uint32) sim.Process {
		n := inner(life)
		return &wrapper{Process: n, node: n, env: env, strategy: s(), scanned: map[*journal.Log]int{}}
	}
}

// wrapService returns the factory of a Byzantine signaling service.
func wrapService(env Env, s func() strategy) func(life uint32) sim.Process {
	return func(uint32) sim.Process { return &wrapper{Process: new(overlay.Service), env: env, strategy: s()} }
}

// Step steps the wrapped process and filters its input and effects through the strategy.
func (l *wrapper) Step(now step.Now, in step.Input, out *step.Effects) {
	if in = l.framing.joinInput(in); in == nil {
		return
	}
	l.innerEffects.Reset()
	l.innerEffects.NextConn = out.NextConn
	l.now = now
	if boot, ok := in.(*step.Boot); ok {
		l.lastIncarnation = binary.BigEndian.Uint64(boot.Entropy[:])
	}
	timer, _ := in.(*step.Timer)
	if l.boot != nil {
		l.Process.Step(now, in, &l.innerEffects)
	} else if seen := l.strategy.input(l, in); seen != nil && (timer == nil || timer.ID>>56 != strategyTimer>>56) {
		l.stepNode(seen)
	}
	out.NextConn = l.innerEffects.NextConn
	out.Cost += l.innerEffects.Cost
	if in = l.afterOpening(in); in == nil {
		for _, e := range l.innerEffects.List {
			copyEffect(e, out)
		}
		return
	}
	for _, e := range l.innerEffects.List {
		if e = l.framing.joinEffect(e); e != nil && !l.strategy.effect(l, e, out) {
			copyEffect(e, out)
		}
	}
	l.strategy.after(l, in, out)
	l.framing.endStep(in, out)
}

// FirstPage implements sim.Pager.
func (l *wrapper) FirstPage() step.Page {
	if l.node == nil {
		return step.Page{}
	}
	return l.node.FirstPage()
}

// afterOpening returns the input that the strategy takes for the cause of the node's effects. That is nil while the node is
// opening its disk or cannot read it, since a strategy needs a complete node. It is the Boot in the step that ends the opening.
func (l *wrapper) afterOpening(in step.Input) step.Input {
	if boot, ok := in.(*step.Boot); ok && l.node != nil && (boot.More || l.node.Insides().Journal == nil) {
		kept := *boot
		l.boot = &kept
	}
	switch {
	case l.boot == nil:
		return in
	case l.node.Insides().Journal == nil:
		return nil
	}
	in, l.boot = l.boot, nil
	return in
}

// roundDue schedules most rounds, gap apart, and reports whether this input starts one. A strategy that uses rounds
// must call it for every input.
func (l *wrapper) roundDue(in step.Input, gap time.Duration, most int, out *step.Effects) bool {
	t, due := in.(*step.Timer)
	if due = due && t.ID == strategyTimer; due {
		l.rounds++
	}
	if _, boots := in.(*step.Boot); boots || due && l.rounds < most {
		out.SetTimer(strategyTimer, gap)
	}
	return due
}

// newEntries yields the entries that the node has admitted since the last call.
func (l *wrapper) newEntries() iter.Seq2[*journal.Log, *journal.Entry] {
	return func(yield func(*journal.Log, *journal.Entry) bool) {
		for _, log := range l.node.Insides().Journal.Logs() {
			for l.scanned[log] < log.Count() {
				if l.scanned[log]++; !yield(log, log.Entries[l.scanned[log]-1]) {
					return
				}
			}
		}
	}
}

// targetsSelf reports whether a change of rights names this node's user.
func (l *wrapper) targetsSelf(o *op.Operation) bool {
	c, _ := op.ChangeOf(o.Kind, o.Args)
	return slices.Contains(c.Who, l.identity())
}

// decode returns the frame in b, or nil. The frame is valid until the next call.
func (l *wrapper) decode(b []byte) wire.Frame {
	f, err := wire.Decode(wire.Newest, b, &l.frame)
	if err != nil {
		return nil
	}
	return f
}

// sendByzantine sends a protocol 3 frame and records it as a Byzantine action of the given kind.
func sendByzantine(c step.Conn, kind string, f wire.Frame, out *step.Effects) {
	noteByzantine(out, kind, out.Send(c, step.Reliable, wire.Append(nil, wire.V3, f)))
}

// copyEffect appends an effect unchanged.
func copyEffect(e step.Effect, out *step.Effects) {
	switch e := e.(type) {
	case *step.Dial:
		dial := *e
		out.List = append(out.List, &dial)
	case *step.Describe:
		describe := *e
		out.List = append(out.List, &describe)
	case *step.Close:
		out.Close(e.Conn)
	case *step.Send:
		out.Send(e.Conn, e.Channel, e.Bytes)
	case *step.SetTimer:
		out.SetTimer(e.ID, e.After)
	case *step.Commit:
		out.Commit(e.ID, e.Strict, e.Put, e.Delete)
	case *step.Read:
		out.ReadPage(e.ID, e.Prefix, e.Start, e.Limit)
	case *step.Run:
		*out.Run(e.ID, e.Kernel, e.Input) = *e
	case *step.Reply:
		out.Reply(e.Request, e.Status, e.Body)
	case *step.Note:
		*out.Note(e.Kind) = *e
	}
}

// noteByzantine records a Byzantine action. effect is the index of the Send that carries it, or -1 if there is none.
func noteByzantine(out *step.Effects, kind string, effect int) {
	n := out.Note(step.NoteLie)
	n.Text, n.N = kind, int64(effect)
}

// push sends operations of one space on a link and records that as a Byzantine action of the given kind.
func push(l *overlay.Link, space op.SpaceID, kind string, out *step.Effects, ops ...[]byte) {
	frame := wire.Append(nil, l.Version, &wire.Push{Space: space, Ops: ops})
	noteByzantine(out, kind, out.Send(l.Conn, step.Reliable, frame))
}

// pushToAll pushes an operation on all links that are open for its space.
func (l *wrapper) pushToAll(space op.SpaceID, kind string, o []byte, out *step.Effects) {
	for _, link := range l.node.Insides().Links {
		if link.Open(space) {
			push(link, space, kind, out, o)
		}
	}
}

// identity returns the key of this node's user, whether or not the user has signed in.
func (l *wrapper) identity() op.Key { return op.KeyOf(ed25519.NewKeyFromSeed(l.env.Identity[:])) }

// asPush returns the operations of a Push or Gossip frame as a Push.
func asPush(f wire.Frame) (p *wire.Push, ok bool) {
	g, ok := f.(*wire.Gossip)
	if !ok {
		p, ok = f.(*wire.Push)
		return p, ok
	}
	p = &wire.Push{Space: g.Space}
	for _, x := range g.Ops {
		if !x.IsReference() {
			p.Ops = append(p.Ops, x.Op)
		}
	}
	return p, true
}

// honest is the strategy that changes nothing, for other strategies to embed.
type honest struct{}

func (honest) input(_ *wrapper, in step.Input) step.Input       { return in }
func (honest) effect(*wrapper, step.Effect, *step.Effects) bool { return false }
func (honest) after(_ *wrapper, _ step.Input, _ *step.Effects)  {}
