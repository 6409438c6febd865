package gossip

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/transcript"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// caster is one node's Broadcast and a set of named operations. a to f are concurrent and ascend by id; "child" and
// "Lchild" follow "parent"; "Lchild" and L1 to L9 have 40 kB each; "grant" changes a right. Any other name stands for an id that begins with it.
type caster struct {
	*side
	*Broadcast
	ops   map[string]*op.Operation
	fresh func() *op.Operation // signs another small operation
}

func newCaster(s Strategy, peers int) *caster {
	store := op.NewStore(1 << 24)
	c := &caster{side: newSide("", 1, store, nil, 20), ops: map[string]*op.Operation{}}
	policy := DefaultPolicy()
	policy.Strategy = func() Strategy { return s }
	c.Broadcast = NewBroadcast(policy, store, c.side.journal, c.side.overlay, rand.New(rand.NewPCG(1, 2)))
	c.Beside(c.Broadcast)
	authors := byte(1)
	sign := func(d op.Draft, cause *op.Operation) *op.Operation {
		authors++
		by := newSigner(authors)
		h := op.Header{Format: cause.Format, Space: c.log.ID, Device: by.Identity(), Incarnation: 1, Seq: 1, Deps: []op.ID{cause.ID}, Clock: cause.Clock + 1, Schema: 1, Identity: by.Identity(), Certificate: by.Certificate()}
		o, err := store.Open(op.Sign(h, d.Body(), by.key))
		if err != nil {
			panic(err)
		}
		return o
	}
	note := func(bytes int) op.Draft {
		d := op.Draft{Kind: op.GraphEdit}
		d.Add(op.Mutation{Code: op.CreateNode, Type: strings.Repeat("x", bytes)})
		return d
	}
	var small []*op.Operation
	for i := range 9 {
		small = append(small, sign(note(1), c.log.Op(0)))
		c.ops[fmt.Sprint("L", i+1)] = sign(note(40_000), c.log.Op(0))
	}
	slices.SortFunc(small, func(a, b *op.Operation) int { return a.ID.Compare(b.ID) })
	for i, name := range strings.Fields("a b c d e f parent") {
		c.ops[name] = small[i]
	}
	c.ops["child"], c.ops["grant"] = sign(note(1), c.ops["parent"]), sign(rights.Grant([]op.Key{{1}}, op.Member), c.log.Op(0))
	c.ops["Lchild"] = sign(note(40_000), c.ops["parent"])
	c.fresh = func() *op.Operation { return sign(note(1), c.log.Op(0)) }
	for _, l := range c.side.overlay.Links() {
		l.Version = wire.V3
	}
	for p := range peers {
		c.do(fmt.Sprint("join ", p+1))
	}
	return c
}

func (c *caster) id(name string) (id op.ID) {
	if copy(id[:], name); c.ops[name] != nil {
		return c.ops[name].ID
	}
	return id
}

func (c *caster) called(id wire.ShortID) string {
	for name, o := range c.ops {
		if shortID(o.ID) == id {
			return name
		}
	}
	if id[7] != 0 {
		return "own"
	}
	return strings.TrimRight(string(id[:]), "\x00")
}

// do runs one step: a verb, a peer or milliseconds, and operations as NAME or NAME/HOPS. It returns what was sent to
// whom.
func (c *caster) do(line string) string {
	words := strings.Fields(line)
	n, _ := strconv.Atoi(words[1])
	if words[0] == "many" { // the peer gossips m0 to m59; what the node sends is left out
		for i := range 60 {
			name := fmt.Sprint("m", i)
			if c.ops[name] == nil {
				c.ops[name] = c.fresh()
			}
			c.do(fmt.Sprint("gossip ", n, " ", name))
		}
		return ""
	}
	if words[0] == "wait" {
		c.side.now += time.Duration(n) * time.Millisecond
	}
	l, space, out := c.side.overlay.Link(step.Conn(n)), c.log.ID, &c.side.out
	f, told, id := wire.Gossip{Space: space}, wire.IHave{Space: space}, wire.ShortID{}
	for _, w := range words[2:] {
		name, hops, _ := strings.Cut(w+"/1", "/")
		x := wire.Payload{Hops: uint16(hops[0] - '0'), Op: []byte(name)}
		if id = shortID(c.id(name)); c.ops[name] != nil {
			x.Op = c.ops[name].Bytes
		}
		f.Ops, told.Ops = append(f.Ops, x), append(told.Ops, wire.Mention{ID: id, Hops: x.Hops})
	}
	c.Begin(c.side.now, out)
	switch words[0] {
	case "join", "leave":
		c.Changed(l, space, words[0] == "join")
	case "older":
		l.Version = wire.V2
	case "newer":
		l.Version = wire.V6
	case "carry": // an own operation, which goes to the peer with a request for a receipt
		c.Carried(l, space, [][]byte{f.Ops[0].Op})
		c.Push(space, c.side.journal.Receive(0, f.Ops[0].Op, out), 0, out)
	case "refer":
		whole := c.id(words[2])
		f.Ops[0].Op = whole[:]
		fallthrough
	case "gossip":
		c.Broadcast.Gossip(l, &f, func(raw []byte) { c.side.journal.Receive(l.Peer, raw, out) })
	case "push": // peer 0 means the node's own operation
		c.Push(space, c.side.journal.Receive(step.Addr(n), f.Ops[0].Op, out), step.Conn(n), out)
	case "beat":
		for range n {
			c.Beat()
		}
	case "drained":
		c.side.overlay.Drained(&step.Drained{Conn: l.Conn})
	case "awaited":
		return fmt.Sprint(c.Awaited(space, c.id(words[1])))
	default:
		c.Control(l, map[string]wire.Frame{
			"ihave": &told, "iwant": (*wire.IWant)(&told), "idontwant": &wire.IDontWant{Space: space, ID: id},
			"ping": &wire.Sounding{Space: space}, "echo": &wire.Sounding{Space: space, Stage: wire.Echo}, "radius": &wire.Sounding{Space: space, Stage: wire.Radius, Value: 10_000},
			"graft": &wire.Graft{Space: space}, "prune": &wire.Prune{Space: space, ID: id}, "survey": &wire.Survey{Space: space, ID: id},
		}[words[0]])
	}
	c.Flush()
	var said []string
	last := ""
	to, frames := c.sent()
	for i, b := range frames {
		if text := c.read(b); text == last {
			said[len(said)-1] += fmt.Sprint(",", to[i])
		} else {
			last, said = text, append(said, fmt.Sprint(text, " to ", to[i]))
		}
	}
	return strings.Join(said, "; ")
}

func (c *caster) read(b []byte) string {
	text, f := wire.KindName(b), wire.IHave{}
	frame, _ := wire.Decode(wire.Newest, b, &c.holder)
	switch x := frame.(type) {
	case *wire.Gossip:
		for _, p := range x.Ops {
			if p.IsReference() {
				text += " id of " + c.called(wire.ShortID(p.Op))
				continue
			}
			o, _ := c.store.Open(p.Op)
			f.Ops = append(f.Ops, wire.Mention{ID: shortID(o.ID), Hops: p.Hops})
		}
	case *wire.IHave:
		f = *x
	case *wire.IWant:
		f.Ops = x.Ops
	case *wire.Prune:
		if text += " " + c.called(x.ID); len(x.Peers) > 0 {
			text += fmt.Sprint("with ", len(x.Peers), " peers")
		}
	case *wire.Sounding:
		text = [...]string{"ping", "echo", fmt.Sprint("radius ", x.Value)}[x.Stage]
	case *wire.Survey:
		text += " " + c.called(x.ID)
	}
	for _, m := range f.Ops {
		text += fmt.Sprintf(" %s/%d", c.called(m.ID), m.Hops)
	}
	return strings.TrimSpace(text)
}

// TestBroadcast runs scripts on one node, each with a strategy and a number of peers.
func TestBroadcast(t *testing.T) {
	transcript.Run(t, "testdata/broadcast", func(t *testing.T, d *datadriven.TestData) (story string) {
		var peers int
		d.ScanArgs(t, "peers", &peers)
		c := newCaster(map[string]Strategy{"flood": Flood{}, "paper": &Plumtree{Threshold: 3}, "plumtree": DefaultPolicy().Strategy(), "gossipsub": new(GossipSub)}[d.Cmd], peers)
		for line := range strings.SplitSeq(strings.ReplaceAll(d.Input, "\n", "; "), "; ") {
			if sent := c.do(line); sent != "" {
				story += line + ": " + sent + "\n"
			}
		}
		return story
	})
}

// TestBoasts checks that operations that a peer announces and never sends use only its own limit, and leave no state
// behind.
func TestBoasts(t *testing.T) {
	c := newCaster(new(Plumtree), 2)
	for i := range 2 * limits.Announcements {
		c.do(fmt.Sprint("ihave 1 x", i))
	}
	topic := c.topics[0]
	if c.do("ihave 2 a"); len(topic.rumours) != limits.Announcements+1 || c.do("awaited a") != "true" {
		t.Errorf("%d rumours", len(topic.rumours))
	}
	c.do("wait 2000")
	if c.do("wait 2000"); len(topic.rumours)+len(topic.deadlines)+topic.Peers[0].awaited+len(c.busy) != 0 {
		t.Errorf("left: %+v", topic)
	}
}

// TestEndlessSurveys checks that a peer that sends rebuilds with ever lower ids is not followed forever.
func TestEndlessSurveys(t *testing.T) {
	c, followed := newCaster(DefaultPolicy().Strategy(), 2), 0
	for i := 99; i > 9; i-- {
		followed += strings.Count(c.do(fmt.Sprint("survey 1 s", i)), "survey")
	}
	if followed != maxWaves {
		t.Errorf("%d surveys were passed on", followed)
	}
}

// TestRejoinedBoasts checks that leaving and re-entering the view does not reset a peer's limit.
func TestRejoinedBoasts(t *testing.T) {
	c := newCaster(new(Plumtree), 1)
	for i := range 3 * limits.Announcements {
		if c.do(fmt.Sprint("ihave 1 a x", i)); i%500 == 0 {
			c.do("leave 1")
			c.do("join 1")
		}
	}
	rumours := c.topics[0].rumours
	if offers := rumours[shortID(c.id("a"))].Offers; len(rumours) != limits.Announcements || len(offers) != 1 {
		t.Errorf("%d rumours, %d offers of one", len(rumours), len(offers))
	}
}

// TestPeerExchange checks that peers suggested by a pinned peer are learned, up to a quarter of the view, and others'
// are not.
func TestPeerExchange(t *testing.T) {
	c := newCaster(new(GossipSub), 2)
	views := overlay.New(overlay.Config{Spaces: []op.SpaceID{c.log.ID}, Membership: overlay.Membership{Active: 5, Passive: 30}, Random: c.random})
	c.Broadcast.overlay = views
	views.Pin(2)
	c.do("beat 1")
	f := wire.Prune{Space: c.log.ID}
	for p := range step.Addr(wire.MaxPeers) {
		f.Peers = append(f.Peers, 100+p)
	}
	for i, want := range [][]step.Addr{nil, f.Peers[:30/4]} {
		if c.Control(c.topics[0].Peers[i].Link, &f); !slices.Equal(views.Holders(c.log.ID), want) {
			t.Errorf("of peer %d it learnt %v", i+1, views.Holders(c.log.ID))
		}
	}
}
