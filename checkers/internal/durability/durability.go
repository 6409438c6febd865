// Package durability checks that operations reported as durable are stored and survive, and that they become so in time.
package durability

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker judges what "durable" promises here: the author has the operation strictly committed, and so had w other
// hosts when they gave their receipts; it survives while at most w-1 of author and receipters lose their disk or lie
// (REP-3; I3). What is out of that contract is counted, never judged.
type Checker struct {
	report.Builder
	*model.History
	tracks   map[decode.Key]*promise
	order    []*promise
	tails    map[uint64]*promise          // by the last 8 bytes of the operation: its signature ends it
	disks    []*commits                   // by host
	packed   map[decode.Key][]*promise    // what is in the packs that were read, by their SHA-256
	downs    map[sim.HostID]time.Duration // when a host last went down
	boots    map[sim.HostID]time.Duration // and came up
	applied  []time.Duration              // when a host last took an operation in, by host
	unissued int
	honest   map[decode.Key]int // hosts, by space

	near        []neighbours   // by host
	debtors     []debtor       // by host
	enough      [][]receipted  // by host: of its last step
	owed, given int            // receipts that honest hosts wished for of each other, and those that were given
	kept        int            // operations that had all the time to become durable
	asking      int            // neighbours who could be asked for a receipt, by operation
	written     int            // replicas that must be on their hosts' disks at the end
	rewritten   int            // operations that a disk refused before it took them
	gaveWay     int            // records on full disks that gave way to what a user said
	packs       int            // written, of what is old
	cached      map[string]int // what became of caches, by the word of the note
	restored    int            // samples at which a dead beacon had to be replaced
	secured     int            // those for which a host had to write strictly what it had written
}

func New(b *model.History) *Checker {
	d := &Checker{
		Builder: report.Builder{CheckerName: "durability"}, History: b, tracks: map[decode.Key]*promise{}, tails: map[uint64]*promise{},
		disks: make([]*commits, len(b.Truth.Hosts)+1), packed: map[decode.Key][]*promise{}, downs: map[sim.HostID]time.Duration{}, boots: map[sim.HostID]time.Duration{},
		honest: map[decode.Key]int{}, cached: map[string]int{}, near: make([]neighbours, len(b.Truth.Hosts)+1), debtors: make([]debtor, len(b.Truth.Hosts)+1),
		enough: make([][]receipted, len(b.Truth.Hosts)+1), applied: make([]time.Duration, len(b.Truth.Hosts)+1),
	}
	for i := range b.Truth.Hosts {
		for _, id := range b.Truth.Hosts[i].Spaces {
			if b.Truth.Hosts[i].Honest {
				d.honest[id]++
			}
		}
	}
	for h := range d.near {
		d.near[h] = neighbours{ends: map[sim.HostID]int{}, conns: map[step.Conn]sim.HostID{}, since: map[sim.HostID]time.Duration{}, lost: map[sim.HostID][]time.Duration{}}
	}
	return d
}

// Name implements sim.Checker.
func (d *Checker) Name() string { return d.CheckerName }

// Wants implements sim.Checker.
func (d *Checker) Wants() sim.Kinds {
	return d.History.WantedEvents() | sim.OnCommit | sim.OnUnissued | sim.OnPacket | sim.OnConnUp | sim.OnConnDown | sim.OnClose
}

// Observe implements sim.Checker.
func (d *Checker) Observe(e *sim.Event) {
	if e.Kind == sim.OnPacket { // most events are packets
		d.uncounted(e.Host, e.Key)
		if in := e.Input.(*step.Packet); decode.FrameKind(in.Bytes) == decode.ReceiptFrame {
			d.count(e, in)
		}
		d.owe(e)
		return
	}
	lostBefore := d.DiskLostAt[e.Host]
	d.Record(e)
	d.neighbour(e)
	switch e.Kind {
	case sim.OnRequest:
		d.opens(e, e.Input.(*step.Request))
	case sim.OnNote:
		d.note(e, e.Effect.(*step.Note))
	case sim.OnCommit:
		d.commit(e, e.Effect.(*step.Commit))
	case sim.OnCommitted:
		d.committed(e, e.Input.(*step.Committed))
	case sim.OnConnDown:
		c := e.Input.(*step.ConnDown).Conn
		d.excused(e.Host, func(x *debt) bool { return x.conn == c })
	case sim.OnClose:
		c := e.Effect.(*step.Close).Conn
		d.excused(e.Host, func(x *debt) bool { return x.conn == c })
	case sim.OnCrash:
		d.idled(e.Host, e.Key.At, e.ID())
		d.downs[e.Host] = e.Key.At
		d.enough[e.Host] = d.enough[e.Host][:0]
		d.disks[e.Host] = nil
		d.debtors[e.Host] = debtor{}
	case sim.OnBoot:
		d.boots[e.Host] = e.Key.At
		d.disks[e.Host] = nil
		d.debtors[e.Host] = debtor{}
		if d.DiskLostAt[e.Host] != lostBefore || d.DiskLostAt[e.Host] == e.Key.At && e.Key.At > 0 {
			for _, p := range d.order {
				p.safe.Remove(int(e.Host))
			}
		}
		d.booted(e.Host, e.Input.(*step.Boot))
	case sim.OnReply:
		if out := e.Effect.(*step.Reply); d.ReplyError != "" && d.Truth.Host(e.Host).Honest {
			d.Fail(e.Key.At, e.ID(), "host %d answers request %d with %v, %s", e.Host, out.Request, out.Status, d.ReplyError)
		}
		d.stored(e, e.Effect.(*step.Reply))
		d.denied(e, e.Effect.(*step.Reply))
	case sim.OnUnissued:
		d.unissued++
	}
}

func (d *Checker) note(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if o := d.Ops[n.Op]; o != nil && o.Honest && d.tracks[n.Op] == nil && len(o.Bytes) >= 8 {
			p := &promise{op: o, number: len(d.order), at: -1}
			d.tracks[n.Op] = p
			d.order = append(d.order, p)
			d.tails[binary.LittleEndian.Uint64(o.Bytes[len(o.Bytes)-8:])] = p
		}
	case step.NoteSaved:
		if p := d.tracks[n.Op]; p != nil && p.op.Host == e.Host {
			d.Checked++
			p.saved, p.witnesses = max(e.Key.At, 1), d.witnesses(p)
			d.near[e.Host].waits = append(d.near[e.Host].waits, p)
			if !p.safe.Has(int(e.Host)) {
				d.Fail(e.Key.At, e.ID(), "host %d calls its operation %s saved; no strict commit on its disk covers it", e.Host, p.op)
			}
		}
	case step.NoteBuffered:
		if k, p := &d.debtors[e.Host], d.tracks[n.Op]; p != nil && k.found.Has(p.number) {
			k.early.Add(p.number) // what it follows is not there; until that comes nobody knows whether it may give way
		}
	case step.NoteRecovered:
		d.recovered(e, n)
	case step.NoteApplied:
		d.applied[e.Host] = e.Key.At
		d.files(e, n.Op)
	case step.NoteReceipt:
		p := d.tracks[n.Op]
		if p == nil || !d.Truth.Host(e.Host).Honest {
			return
		}
		d.Checked++
		d.paid(e, p, sim.HostOf(n.Peer))
		p.receipts = append(p.receipts, receipt{e.Host, sim.HostOf(n.Peer), e.Key.At})
		if !p.safe.Has(int(e.Host)) {
			d.Fail(e.Key.At, e.ID(), "host %d gave a receipt for operation %s; no strict commit on its disk covers it", e.Host, p.op)
		}
	case step.NoteDurable:
		if p := d.tracks[n.Op]; p != nil && p.op.Host == e.Host && p.at < 0 {
			d.durable(e, n, p)
		}
	case step.NoteVersion:
		d.near[e.Host].greets(sim.HostOf(n.Peer), e.Key.At)
	case step.NoteNeighbour:
		d.chose(e, n)
	case step.NoteEvicted:
		d.evicted(e, d.tracks[n.Op])
	case step.NoteCache:
		d.cached[n.Text]++
	case step.NoteForgotten:
		if p := d.tracks[n.Op]; p != nil {
			d.excused(e.Host, func(x *debt) bool { return x.promise == p })
		}
	}
}

// Verdict implements sim.Checker.
func (d *Checker) Verdict(end sim.End) sim.Verdict {
	end.View = model.ReadOnce(end.View)
	s := d.TakeSnapshot(end.At, end.View, true)
	union := d.HonestUnion(s)
	durable, out := 0, 0
	disks := map[sim.HostID]container.Bitset{}
	for _, p := range d.order {
		if p.at < 0 {
			continue
		}
		durable++
		if d.broken(p, end.View) >= p.needed {
			out++
			continue
		}
		d.survives(p, union, disks, end)
	}
	if end.Cut == "" {
		d.unwritten(s, disks, end)
	}
	d.moved()
	d.replacements()
	issued, done, times := d.requests()
	for h := range d.near {
		d.unasked(sim.HostID(h), end.At)
		if k := &d.debtors[h]; k.unread && d.Truth.Host(sim.HostID(h)).Honest {
			d.Fail(d.boots[sim.HostID(h)], "", "host %d read nothing back from its disk, which holds %d operations that are whole", h, k.found.Count())
		}
		if end.Cut == "" {
			d.idled(sim.HostID(h), end.At, "")
			d.uncounted(sim.HostID(h), sim.Key{})
		}
	}
	d.Metric("operations durable", float64(durable), "")
	d.Metric("operations durable, out of contract", float64(out), "")
	d.Metric("requests that write", float64(issued), "")
	d.Metric("requests that became durable", float64(done), "")
	d.Metric("durable share", report.Percent(done, issued), "%")
	d.Metric("requests unissued", float64(d.unissued), "")
	d.Metric("receipts wished for", float64(d.owed), "")
	d.Metric("neighbours who could be asked for receipts", float64(d.asking), "")
	d.Metric("operations written again", float64(d.rewritten), "")
	d.Metric("records that gave way on full disks", float64(d.gaveWay), "")
	d.Metric("packs written to disks", float64(d.packs), "")
	for _, word := range slices.Sorted(maps.Keys(d.cached)) {
		d.Metric("caches: "+word, float64(d.cached[word]), "")
	}
	d.Metric("replicas that are to be on disks", float64(d.written), "")
	d.Metric("receipts given to them", float64(d.given), "")
	d.Percentiles("time to durable", times, issued)
	if want := d.Truth.MinDurable; end.Cut == "" && tooFew(done, issued, want) {
		d.Fail(end.At, "", "%d of %d requests became durable, %.2f %%; at least %.0f %% must", done, issued, report.Percent(done, issued), 100*want)
	}
	waits := d.waits(end)
	if end.Cut == "" {
		d.inTime(end, waits)
		d.abandoned(end) // which says less of what went wrong
	}
	d.Metric("operations that had the time to become durable", float64(d.kept), "")
	if durable == 0 && d.Violations == 0 {
		d.Checked = 0 // receipts alone promise nothing
	}
	told := []any{durable, "durable operations", done, fmt.Sprintf("of %d requests durable", issued), out, "out of contract", d.owed, "receipts owed"}
	for i := range waits {
		w := &waits[i]
		d.Metric("requests "+w.name, float64(len(w.times)), "")
		d.Metric("durable in time "+w.name, float64(w.within(w.due)), "")
		d.Metric("due "+w.name, w.due.Seconds(), "s")
		if len(w.times) > 0 {
			asked := fmt.Sprintf("asked %.0f %%", 100*d.prompt(w))
			if why := w.tooSmall(); why != "" && d.prompt(w) < 1 {
				asked = why
			}
			told = append(told, w.within(w.due), fmt.Sprintf("of %d %s within %v (%s)", len(w.times), w.name, w.due.Round(time.Millisecond), asked))
		}
	}
	if len(times) > 0 {
		told[len(told)-1] = fmt.Sprintf("%s, the slowest after %v", told[len(told)-1], times[len(times)-1].Round(time.Millisecond))
	}
	return d.Build(end, report.Counts(told...))
}

// served tells whether a space has hosts enough for its operations to become durable.
func (d *Checker) served(space decode.Key) bool {
	if s := d.SpaceByID[space]; s != nil && d.Truth.Spaces[s.Number].Acks > 0 {
		return truth.QuorumMet(&d.Truth.Spaces[s.Number].Placement, func(h sim.HostID) bool { return d.Truth.Host(h).Honest })
	}
	return d.honest[space] > d.Truth.Receipts
}

// requests counts the requests that write where they can become durable, those that did, and how long that took. A request whose host went
// down before it answered is unknown and counts as written: what happened to it is what durability is about.
func (d *Checker) requests() (issued, done int, times []time.Duration) {
	for _, r := range d.History.Requests {
		switch {
		case r.Kind == "sign_in" || strings.HasPrefix(r.Kind, "view_") || slices.Contains([]string{"watch_text", "find", "query", "list_channels", "export_space", "import_space"}, r.Kind):
			continue
		case r.FirstStatus == step.Denied || r.FirstStatus == step.Shown:
			continue
		case r.FirstStatus == step.Accepted && r.Op == (decode.Key{}), r.DurableAt == 0 && !d.served(r.Space):
			continue
		}
		issued++
		if r.DurableAt == 0 {
			continue
		}
		done++
		times = append(times, r.DurableAt-r.At)
		if p := d.tracks[r.Op]; p == nil || p.at < 0 || p.at > r.DurableAt {
			d.Fail(r.DurableAt, r.Event, "host %d told its user that request %d (%s) is durable, before its operation %s was", r.Host, r.ID, r.Kind, decode.ShortID(r.Op))
		}
	}
	return issued, done, times
}
