// Package reconcile checks set reconciliation: its pull sessions and the time that replicas take to heal.
package reconcile

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Classes of the frames of reconciliation. Each begins with a space and, but for the first, the number of a pull.
const (
	frontierClass = iota + 24
	pullClass
	cellsClass
	rangesClass
	fingerprintsClass
	progressClass
	resumeClass
)

// Checker judges from the wire that it ends, is exact, and is bounded whatever the other end says (I11, VM-6, VM-7). It
// decodes no sketch: it knows what each host admitted, and so what the difference is.
type Checker struct {
	report.Builder
	*model.History
	hosts  []reconciler
	listed []*model.Operation          // those of honest authors and the founding ones, by number
	tails  map[uint64]*model.Operation // the same by their last 8 bytes
	heal   healing

	tiers                          [3]int // exact pulls by heads, by a sketch, by ranges
	cells, differences             int    // of those by a sketch
	supplied, hostile, turns, size int
}

// reconciler is an honest host in a life in which it speaks protocol 3; of any other, peers is nil.
type reconciler struct {
	admitted []int32 // numbers of operations in the order of admission, of all spaces; -1 where it is not listed
	parleys  container.ConnTable[[]*parley]
	peers    map[step.Conn]sim.HostID
	pulling  []*parley // those over which it has pulled
	wished   map[decode.Key]step.Conn
	dealings map[dealer]*dealings
	boot     sim.Key
	granting sim.Key // the last step that took a wish
}

// parley is one end of a connection, in one space.
type parley struct {
	space     decode.Key
	peer      sim.HostID
	neighbour bool
	told      time.Duration // when it last told its heads, or became a neighbour's
	pull      *pulling
	provision *provision
	wanted    container.Bitset // operations that the peer asked for by name, and was not sent yet
}

type dealer struct {
	space decode.Key
	peer  sim.HostID
}

// dealings are the pulls between a host and a peer in one space, over whatever connections.
type dealings struct {
	own                int           // that the host began
	since              time.Duration // when the peer began its first
	pulls, served, ops int           // the peer's, those that were not refused, and what they drew
}

func (h *reconciler) with(t *parley) *dealings {
	k := dealer{t.space, t.peer}
	if h.dealings[k] == nil {
		h.dealings[k] = &dealings{}
	}
	return h.dealings[k]
}

func New(b *model.History) *Checker {
	r := &Checker{
		Builder: report.Builder{CheckerName: "reconciliation"}, History: b, hosts: make([]reconciler, len(b.Truth.Hosts)+1), tails: map[uint64]*model.Operation{},
		heal: newHealing(b.Truth),
	}
	for _, s := range b.Spaces {
		if o := b.Ops[s.Genesis]; o != nil {
			r.list(o)
		}
	}
	return r
}

func (r *Checker) list(o *model.Operation) {
	r.listed = append(r.listed, make([]*model.Operation, max(0, o.Number+1-len(r.listed)))...)
	r.listed[o.Number], r.tails[lastBytes(o.Bytes)] = o, o
}

func lastBytes(raw []byte) uint64 {
	var b [8]byte
	copy(b[:], raw[max(0, len(raw)-8):])
	return binary.LittleEndian.Uint64(b[:])
}

func (h *reconciler) parley(conn step.Conn, space decode.Key) *parley {
	all := h.parleys.Add(conn)
	for _, t := range *all {
		if t.space == space {
			return t
		}
	}
	t := &parley{space: space, peer: h.peers[conn]}
	*all = append(*all, t)
	return t
}

func (h *reconciler) closed(conn step.Conn) {
	if all := h.parleys.Get(conn); all != nil {
		h.pulling = slices.DeleteFunc(h.pulling, func(t *parley) bool { return slices.Contains(*all, t) })
	}
	h.parleys.Remove(conn)
	delete(h.peers, conn)
}

// Name implements sim.Checker.
func (r *Checker) Name() string { return r.CheckerName }

// Wants implements sim.Checker.
func (r *Checker) Wants() sim.Kinds {
	return r.WantedEvents() | sim.OnPacket | sim.OnSend | sim.OnConnUp | sim.OnConnDown | sim.OnClose
}

// Observe implements sim.Checker.
func (r *Checker) Observe(e *sim.Event) {
	if e.Kind&r.WantedEvents() != 0 {
		r.Record(e)
	}
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteAuthored && r.Ops[n.Op] != nil && r.Ops[n.Op].Honest {
		r.list(r.Ops[n.Op])
	}
	if int(e.Host) >= len(r.hosts) {
		return
	}
	h := &r.hosts[e.Host]
	if t := r.Truth.Host(e.Host); e.Kind == sim.OnBoot && t.Honest && truth.Speaks(t, 3, e.Life) {
		*h = reconciler{peers: map[step.Conn]sim.HostID{}, wished: map[decode.Key]step.Conn{}, dealings: map[dealer]*dealings{}, boot: e.Key}
	}
	if h.peers == nil {
		return
	}
	switch e.Kind {
	case sim.OnPacket:
		r.takes(e, h, e.Input.(*step.Packet))
	case sim.OnSend:
		r.sends(e, h, e.Effect.(*step.Send))
	case sim.OnNote:
		r.notes(e, h, e.Effect.(*step.Note))
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		h.peers[in.Conn] = sim.HostOf(in.Peer)
	case sim.OnConnDown:
		h.closed(e.Input.(*step.ConnDown).Conn)
	case sim.OnClose:
		h.closed(e.Effect.(*step.Close).Conn)
	case sim.OnCrash:
		*h = reconciler{}
	}
}

func (r *Checker) notes(e *sim.Event, h *reconciler, n *step.Note) {
	switch n.Kind {
	case step.NoteApplied:
		number := -1
		if o := r.LastNotedOp; o != nil && o.Number < len(r.listed) && r.listed[o.Number] != nil {
			if number = o.Number; e.Key != h.boot {
				r.heal.applied(e, o)
			}
		}
		h.admitted = append(h.admitted, int32(number))
		delete(h.wished, n.Op)
	case step.NoteForgotten:
		clear(h.wished)
	case step.NoteNeighbour:
		if conn := step.Conn(max(n.N, -n.N)); h.peers[conn] != 0 {
			t := h.parley(conn, n.Op)
			t.neighbour, t.told = n.N > 0, e.Key.At
		}
	}
}

func (r *Checker) takes(e *sim.Event, h *reconciler, in *step.Packet) {
	switch class, f := decode.OpenV3Frame(in.Bytes); {
	case decode.FrameKind(in.Bytes) == decode.WantFrame && h.peers[in.Conn] != 0:
		h.granting = e.Key
		f, space := decode.OpenFrame(in.Bytes)
		for id := range f.IDs {
			if o := r.Ops[id]; o != nil {
				h.parley(in.Conn, space).wanted.Add(o.Number)
			}
		}
	case decode.FrameKind(in.Bytes) == decode.SummaryFrame:
		h.granting = e.Key
	case class == frontierClass:
		r.heal.heard(e)
	case class < pullClass || class > resumeClass || in.Channel != step.Reliable || h.peers[in.Conn] == 0:
	case class == rangesClass || class == progressClass:
		if p := h.parley(in.Conn, decode.ToKey(f.Take(32))).pull; p != nil {
			p.waits = false
		}
	default:
		r.asked(e, h, h.parley(in.Conn, decode.ToKey(f.Take(32))), class, &f)
	}
}

func (r *Checker) sends(e *sim.Event, h *reconciler, out *step.Send) {
	class, f := decode.OpenV3Frame(out.Bytes)
	kind, space := decode.FrameKind(out.Bytes), decode.Key{}
	switch {
	case class >= frontierClass && class <= resumeClass:
		space = decode.ToKey(f.Take(32))
	case kind == decode.HeadsFrame || kind == decode.WantFrame || kind == decode.PushFrame && out.Channel == step.Reliable:
		f, space = decode.OpenFrame(out.Bytes)
	default:
		return
	}
	t := h.parley(out.Conn, space)
	if kind == decode.PushFrame {
		r.supplies(e, h, t, &f)
		return
	}
	r.Checked++
	r.size += len(out.Bytes)
	r.heal.spent(e.Key.At, len(out.Bytes))
	if peer := r.Truth.Host(t.peer); peer.Honest && !slices.Contains(peer.Spaces, [32]byte(space)) {
		r.Fail(e.Key.At, e.ID(), "host %d reconciles space %s with host %d, which does not hold it", e.Host, decode.ShortID(space), t.peer)
	}
	switch {
	case class == frontierClass || kind == decode.HeadsFrame:
		t.told = e.Key.At
	case kind == decode.WantFrame:
		r.wishes(e, h, out.Conn, &f)
	case class == rangesClass || class == progressClass:
		r.answers(e, h, t, class, &f)
	default:
		r.asks(e, h, t, class, &f)
	}
}

// wishes judges that a missing cause is not asked for twice running over one connection: wishes that pile up behind a cut are all
// granted when it heals. What answers the heads of an older kernel is that protocol's matter.
func (r *Checker) wishes(e *sim.Event, h *reconciler, conn step.Conn, f *decode.Frame) {
	if e.Key.Src != e.Host || !r.Truth.Host(h.peers[conn]).Honest {
		return
	}
	for id := range f.IDs {
		if h.wished[id] == conn {
			r.Fail(e.Key.At, e.ID(), "host %d asks host %d again for operation %s, over a channel that loses nothing", e.Host, h.peers[conn], decode.ShortID(id))
		}
		h.wished[id] = conn
	}
}

// Sample implements sim.Checker.
func (r *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (r *Checker) Verdict(end sim.End) sim.Verdict {
	for i := 0; i < len(r.hosts) && end.Cut == ""; i++ {
		parleys := r.hosts[i].parleys
		for _, conn := range parleys.Conns() {
			for _, t := range *parleys.Get(conn) {
				r.unanswered(sim.HostID(i), t, end.At)
				r.untold(sim.HostID(i), t, parleys.Len, end.At)
			}
		}
	}
	for i, tier := range [...]string{"heads", "a sketch", "ranges"} {
		r.Metric("exact pulls by "+tier, float64(r.tiers[i]), "")
	}
	r.Metric("operations supplied", float64(r.supplied), "")
	r.Metric("pulls with liars", float64(r.hostile), "")
	r.Metric("cells of sketches", float64(r.cells), "")
	r.Metric("differences found by them", float64(r.differences), "")
	r.Metric("bytes of reconciliation", float64(r.size), "B")
	looked := report.Counts(r.tiers[0], "exact pulls by heads", r.tiers[1], "by a sketch", r.tiers[2], "by ranges", r.supplied, "operations supplied",
		r.hostile, "pulls with liars", r.turns, "neighbours told in turn") + r.heal.report(&r.Builder)
	return r.Build(end, looked)
}

// untold judges that each neighbour has its turn in the calm at the end.
func (r *Checker) untold(h sim.HostID, t *parley, links int, end time.Duration) {
	due := time.Duration(r.Truth.Node.Pulls.Idle+links+1) * r.Truth.Node.GossipPeriod * 11 / 10
	if !t.neighbour || end < r.Truth.Calm+due {
		return
	}
	if r.turns++; end > t.told+due {
		r.Fail(end, "", "host %d has not told its heads to its neighbour, host %d, since %v; each has its turn within %v", h, t.peer, t.told, due)
	}
}
