package browsertest

import (
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// meter measures a chat workload from the inputs and effects of all nodes, so that recorded and simulated nodes are
// measured by the same code. Times are wall clocks, which agree in both cases.
type meter struct {
	messages []*chatMessage
	notes    []timedNote
	sends    []timedSend
	lastBoot timedBoot
}

type chatMessage struct {
	host    int
	at      time.Duration
	request uint64
	text    string
	op      [32]byte
}

type timedNote struct {
	host int
	at   time.Duration
	kind step.NoteKind
	op   [32]byte
}

type timedBoot struct {
	host int
	at   time.Duration
}

type timedSend struct {
	at    time.Duration
	class string
	bytes int
}

func (m *meter) input(host int, now step.Now, in step.Input) {
	if _, boots := in.(*step.Boot); boots && now.Wall > m.lastBoot.at {
		m.lastBoot = timedBoot{host, now.Wall}
	}
	var fields struct{ Do, Text string }
	if r, ok := in.(*step.Request); ok && cbor.Unmarshal(r.Body, &fields) == nil && fields.Do == "send_message" {
		m.messages = append(m.messages, &chatMessage{host: host, request: r.ID, at: now.Wall, text: fields.Text})
	}
}

func (m *meter) effect(host int, now step.Now, effect step.Effect) {
	switch e := effect.(type) {
	case *step.Send:
		m.sends = append(m.sends, timedSend{now.Wall, wire.KindName(e.Bytes), len(e.Bytes)})
	case *step.Note:
		requested := func(c *chatMessage) bool { return c.host == host && c.request == uint64(e.N) }
		if e.Kind == step.NoteAuthored {
			if i := slices.IndexFunc(m.messages, requested); i >= 0 {
				m.messages[i].op = e.Op
			}
		}
		m.notes = append(m.notes, timedNote{host, now.Wall, e.Kind, e.Op})
	}
}

// span returns the times of the first and the last request.
func (m *meter) span() (first, last time.Duration) {
	first = m.messages[0].at
	for _, message := range m.messages {
		first, last = min(first, message.at), max(last, message.at)
	}
	return first, last
}

// delays returns, in order, the times from requests to notes about their operations: on their own hosts, or on the others.
func (m *meter) delays(kind step.NoteKind, own bool) (delays []time.Duration) {
	byOp := map[[32]byte]*chatMessage{}
	for _, message := range m.messages {
		byOp[message.op] = message
	}
	for _, n := range m.notes {
		if message := byOp[n.op]; n.kind == kind && message != nil && (n.host == message.host) == own {
			delays = append(delays, n.at-message.at)
		}
	}
	slices.Sort(delays)
	return delays
}

// bytes returns what the nodes sent, by class of frame and in all, from the first request until some time after the last.
func (m *meter) bytes(after time.Duration) (byClass map[string]int, total int) {
	first, last := m.span()
	byClass = map[string]int{}
	for _, s := range m.sends {
		if first <= s.at && s.at <= last+after {
			byClass[s.class] += s.bytes
			total += s.bytes
		}
	}
	return byClass, total
}

// observer feeds a meter with a simulation's events, apart from those of the signaling service.
type observer struct {
	*meter
	nodes map[sim.HostID]bool
}

// seat notes which hosts are nodes.
func (o observer) seat(h sim.HostID, s sim.Seat) sim.Seat {
	_, o.nodes[h] = s.New(1).(*node.Node)
	return s
}

func (observer) Name() string { return "meter" }

func (observer) Verdict(sim.End) (none sim.Verdict) { return none }

func (observer) Wants() sim.Kinds { return ^sim.Kinds(0) }

func (observer) Sample(time.Duration, sim.View) {}

func (o observer) Observe(e *sim.Event) {
	switch host := int(e.Host); {
	case !o.nodes[e.Host]:
	case e.Effect != nil:
		o.effect(host, e.Now, e.Effect)
	case e.Input != nil:
		o.input(host, e.Now, e.Input)
	}
}
