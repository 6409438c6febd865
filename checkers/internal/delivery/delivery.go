// Package delivery checks that operations reach every honest replica in time, and that nodes follow the sync protocol.
package delivery

import (
	"fmt"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker judges that what honest hosts say reaches all honest hosts interested in the space, within the computed settle
// time, and that no person waits for the network (VM-6, VM-9; I2).
type Checker struct {
	report.Builder
	*model.History
	tracks  map[decode.Key]*track
	order   []*track
	boots   map[sim.HostID]time.Duration
	honest  []int              // by space: honest hosts interested in it
	share   []container.Bitset // by space: which they are
	spread  time.Duration
	latency *hdrhistogram.Histogram // of single deliveries, in microseconds

	due, done int // deliveries owed by saved operations, and made
	tick      time.Duration
	delivered sim.Series

	queues  []*queue // by host
	replies []*reply

	unissued int
	gone     map[decode.Key]bool

	thrift  thrift
	turns   turns
	circles circles
	regain  regain
	heeds   []heed // by host
}

// track follows one operation of an honest author.
type track struct {
	op    *model.Operation
	saved time.Duration    // when it was free to leave; -1 while it was not
	got   container.Bitset // hosts that applied it
	holds container.Bitset // those that have it in their present life
	waits container.Bitset // those that keep it until its causes come
	count int
	t50   time.Duration
	t99   time.Duration
	last  time.Duration
}

// tickEvery is the distance between points of the series of the report.
const tickEvery = 250 * time.Millisecond

func New(b *model.History) *Checker {
	d := &Checker{
		Builder: report.Builder{CheckerName: "delivery"}, History: b, tracks: map[decode.Key]*track{}, boots: map[sim.HostID]time.Duration{},
		gone: map[decode.Key]bool{}, queues: make([]*queue, len(b.Truth.Hosts)+1),
		honest: make([]int, len(b.Spaces)), share: make([]container.Bitset, len(b.Spaces)), spread: b.Truth.Spread(),
		latency:   hdrhistogram.New(1, int64(24*time.Hour/time.Microsecond), 2),
		delivered: sim.Series{Name: "deliveries made of those owed", Unit: "%"},
		thrift:    newThrift(len(b.Truth.Hosts)), turns: turns{unanswered: map[catchUp][]summary{}, streaks: map[catchUp]streak{}},
		circles: circles{hosts: make([]circle, len(b.Truth.Hosts)+1)}, regain: make(regain, len(b.Truth.Hosts)+1),
		heeds: make([]heed, len(b.Truth.Hosts)+1),
	}
	for i := range b.Truth.Hosts {
		h := &b.Truth.Hosts[i]
		for _, id := range h.Spaces {
			if s := b.SpaceByID[id]; s != nil && h.Honest {
				d.honest[s.Number]++
				d.share[s.Number].Add(i + 1)
			}
		}
	}
	return d
}

// Name implements sim.Checker.
func (d *Checker) Name() string { return d.CheckerName }

// Wants implements sim.Checker.
func (d *Checker) Wants() sim.Kinds {
	return d.History.WantedEvents() | sim.OnUnissued | sim.OnCommit | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnDial | sim.OnConnUp | sim.OnConnDown | sim.OnClose
}

// Observe implements sim.Checker.
func (d *Checker) Observe(e *sim.Event) {
	switch e.Kind { // most events are packets
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		d.take(e, in, d.turns.answered(e, in, d.Truth.Node.CatchUp))
		d.circles.hosts[e.Host].hear(in.Conn, e.Key.At >= d.Truth.Calm)
		return
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		d.circles.hosts[e.Host].spend(out.Conn, len(out.Bytes))
		d.sends(e, out)
		return
	case sim.OnDrained:
		d.circles.hosts[e.Host].spend(e.Input.(*step.Drained).Conn, -step.SendCredit)
		return
	}
	d.Record(e)
	switch e.Kind {
	case sim.OnDial, sim.OnConnUp, sim.OnConnDown, sim.OnClose, sim.OnCrash:
		d.neighbour(e)
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			d.authored(n)
		case step.NoteSaved:
			d.saved(e, n)
		case step.NoteApplied:
			d.applied(e, n)
		case step.NoteBuffered:
			if t := d.tracks[n.Op]; t != nil {
				t.waits.Add(int(e.Host))
			}
		case step.NoteForgotten:
			d.heeds[e.Host].unread = nil
			if t := d.tracks[n.Op]; t != nil {
				t.waits.Remove(int(e.Host))
			}
		case step.NoteRefused:
			d.heeds[e.Host].unread = nil
			d.garbled(e, n)
		case step.NoteNeighbour:
			d.circles.hosts[e.Host].chose(n, e.Key.At)
		case step.NoteVersion:
			d.neighbour(e)
		}
	case sim.OnBoot:
		d.neighbour(e)
		d.boots[e.Host] = e.Key.At
		d.reborn(e)
		d.queues[e.Host] = &queue{}
	case sim.OnRequest:
		d.begin(e)
	case sim.OnCommit:
		if q := d.queues[e.Host]; q != nil {
			q.commit(e.Key)
		}
	case sim.OnCommitted:
		if q := d.queues[e.Host]; q != nil {
			q.committed(e.Key, e.Input.(*step.Committed).Err != 0)
		}
	case sim.OnUnissued:
		d.unissued++
	}
}

// garbled judges that an honest host sends another what that can read, whatever its kernel (VER-4).
func (d *Checker) garbled(e *sim.Event, n *step.Note) {
	from := sim.HostOf(n.Peer)
	if n.Text == step.RefuseMalformed && n.Peer != 0 && d.Truth.Host(e.Host).Honest && d.Truth.Host(from).Honest && !d.altered(e.Key.At) {
		d.Fail(e.Key.At, e.ID(), "host %d was sent %d bytes by host %d that are no operation to it", e.Host, len(n.Data), from)
	}
}

func (d *Checker) authored(n *step.Note) {
	if o := d.Ops[n.Op]; o != nil && o.Honest && d.tracks[n.Op] == nil {
		t := &track{op: o, saved: -1}
		d.tracks[n.Op] = t
		d.order = append(d.order, t)
		d.thrift.learn(t)
	}
}

func (d *Checker) saved(e *sim.Event, n *step.Note) {
	t := d.tracks[n.Op]
	if t == nil || t.saved >= 0 || t.op.Host != e.Host {
		return
	}
	t.saved = e.Key.At
	if s := d.SpaceByID[decode.ToKey(t.op.Header.Space)]; s != nil {
		d.advance(e.Key.At)
		d.due += d.honest[s.Number]
		d.mustAsk(e, t, s)
	}
}

// applied counts one delivery. It is called for every operation at every host, so it does little.
func (d *Checker) applied(e *sim.Event, n *step.Note) {
	if q := &d.thrift.took[e.Host]; q.key == e.Key {
		q.fresh = true
	}
	t := d.tracks[n.Op]
	if t == nil {
		return
	}
	s := d.SpaceByID[decode.ToKey(t.op.Header.Space)]
	if s == nil || !d.share[s.Number].Has(int(e.Host)) {
		return
	}
	at := e.Key.At
	saved := max(t.saved, 0)
	if t.saved < 0 { // the author applies what it has just saved, in one step
		saved = at
	}
	if at > saved+d.spread {
		if due := d.Truth.Due(saved, max(d.boots[e.Host], d.boots[t.op.Host])); at > due {
			d.Fail(at, e.ID(), "operation %s (%s), authored at %v by host %d, reached host %d at %v; it was due by %v", t.op, t.op.Kind, t.op.At, t.op.Host, e.Host, at, due)
		}
	}
	d.taken(e, t)
	if t.got.Has(int(e.Host)) {
		return
	}
	if t.got == nil {
		t.got = make(container.Bitset, len(d.share[s.Number]))
	}
	t.got.Add(int(e.Host))
	t.count++
	d.advance(at)
	d.done++
	d.Checked++
	t.last = at
	all := d.honest[s.Number]
	if t.count == (all+1)/2 {
		t.t50 = at
	}
	if t.count == (99*all+99)/100 {
		t.t99 = at
	}
	if e.Host != t.op.Host {
		_ = d.latency.RecordValue(int64((at - saved) / time.Microsecond)) // beyond its range it is no latency to plot
	}
}

// advance adds points to the series up to an instant.
func (d *Checker) advance(at time.Duration) {
	for d.tick+tickEvery <= at {
		d.tick += tickEvery
		if d.due > 0 {
			d.delivered.At = append(d.delivered.At, d.tick)
			d.delivered.Y = append(d.delivered.Y, report.Percent(d.done, d.due))
		}
	}
}

// Sample implements sim.Checker.
func (d *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (d *Checker) Verdict(end sim.End) sim.Verdict {
	s := d.TakeSnapshot(end.At, end.View, true)
	d.advance(end.At)
	saved, early := 0, 0
	for _, t := range d.order {
		if t.saved >= 0 {
			saved++
		}
	}
	if end.Cut == "" {
		d.cost()
		early = d.missing(s, end)
		d.used(end)
		for h := range d.thrift.took {
			d.silent(sim.HostID(h))
			d.reads(sim.HostID(h))
			d.asks(sim.HostID(h))
		}
	}
	waits := d.answers(end)
	t50, t99, t100 := d.times(s, end)
	d.Metric("operations", float64(saved), "")
	d.Metric("deliveries", float64(d.done), "")
	d.Metric("deliveries not yet due at the end", float64(early), "")
	d.Metric("operations away with their author", float64(len(d.gone)), "")
	d.Metric("settle time", d.Truth.Settle().Seconds(), "s")
	d.Metric("spread time", d.spread.Seconds(), "s")
	d.Metric("answers to catch-ups and wishes", float64(d.thrift.answers), "")
	d.Metric("answers due at once", float64(d.thrift.owed), "")
	d.Metric("catch-ups that went on", float64(d.thrift.onwards), "")
	d.Metric("operations in answers", float64(d.thrift.sent), "")
	d.Metric("summaries after one without an answer", float64(d.turns.passed), "")
	d.Metric("chains in summaries", float64(d.thrift.told), "")
	d.Metric("operations asked for", float64(d.thrift.asked), "")
	d.Metric("heads that told of something new", float64(d.thrift.heard), "")
	d.Metric("links that must be used", float64(d.circles.links), "")
	d.Metric("turns of neighbours", float64(d.circles.turns), "")
	d.Metric("dials due", float64(d.circles.dials), "")
	d.Metric("connections closed by an honest end of two", float64(d.circles.shut), "")
	d.Percentiles("time to 50% of hosts", t50, saved)
	d.Percentiles("time to 99% of hosts", t99, saved)
	d.Percentiles("time to 100% of hosts", t100, saved)
	if d.latency.TotalCount() > 0 {
		for _, p := range [...]float64{50, 90, 99, 100} {
			d.Metric(fmt.Sprintf("delivery p%g", p), float64(d.latency.ValueAtQuantile(p))/1e6, "s")
		}
	}
	d.Percentiles("time to first reply", waits, len(waits))
	d.Series = append(d.Series, d.delivered, d.distribution())
	return d.Build(end, report.Counts(saved, "operations", d.done, "deliveries", len(t100), "operations at all honest hosts", len(waits), "requests answered locally", d.thrift.answers, "answers that repeat nothing", d.circles.links, "links used", d.circles.dials, "dials in time"))
}

// missing judges what never came. It returns how many deliveries were not yet due.
func (d *Checker) missing(s *model.Snapshot, end sim.End) (early int) {
	lacks, union := map[*model.OpSet][]*track{}, d.HonestUnion(s)
	for i := range s.Replicas {
		k := &s.Replicas[i]
		if k.Set == nil {
			continue
		}
		list, known := lacks[k.Set]
		if !known {
			for _, t := range d.order {
				if t.saved >= 0 && t.op.Header.Space != nil && decode.ToKey(t.op.Header.Space) == k.Space.ID && !k.Set.Has(t.op.ID) {
					list = append(list, t)
				}
			}
			lacks[k.Set] = list
		}
		for _, t := range list {
			due := d.Truth.Due(t.saved, max(d.boots[k.Host], d.boots[t.op.Host]))
			if due > end.At {
				early++
				continue
			}
			if t.op.Index < 0 || !union[k.Space.Number].Has(t.op.Index) {
				if d.MayHaveLostDisk(t.op.Host, t.saved) || !end.View.Up(t.op.Host) {
					d.gone[t.op.ID] = true // its author is away with it; whether he may be is for others to say
					continue
				}
			}
			d.Fail(due, "", "operation %s (%s), authored at %v by host %d, never reached host %d; it was due by %v", t.op, t.op.Kind, t.op.At, t.op.Host, k.Host, due)
		}
	}
	return early
}

// times gives for each operation how long after it was saved it was at 50, 99 and 100 % of the honest interested hosts.
// Hosts that are down at the end do not count for the last.
func (d *Checker) times(s *model.Snapshot, end sim.End) (t50, t99, t100 []time.Duration) {
	up := make([]container.Bitset, len(d.Spaces))
	for i := range s.Replicas {
		up[s.Replicas[i].Space.Number].Add(int(s.Replicas[i].Host))
	}
	for _, t := range d.order {
		sp := d.SpaceByID[decode.ToKey(t.op.Header.Space)]
		if t.saved < 0 || sp == nil {
			continue
		}
		all := d.honest[sp.Number]
		if t.count >= (all+1)/2 {
			t50 = append(t50, t.t50-t.saved)
		}
		if t.count >= (99*all+99)/100 {
			t99 = append(t99, t.t99-t.saved)
		}
		if t.got.Covers(up[sp.Number]) {
			t100 = append(t100, max(t.last-t.saved, 0))
		}
	}
	return t50, t99, t100
}

// distribution is the histogram of single deliveries: At is the upper bound of a bucket, Y the share below it.
func (d *Checker) distribution() sim.Series {
	h := sim.Series{Name: "delivery latency, share below", Unit: "%"}
	total := d.latency.TotalCount()
	below := int64(0)
	for _, bar := range d.latency.Distribution() {
		below += bar.Count
		if bar.Count > 0 {
			h.At = append(h.At, time.Duration(bar.To)*time.Microsecond)
			h.Y = append(h.Y, 100*float64(below)/float64(total))
		}
	}
	return report.Downsample(h, 200)
}
