package delivery

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	drainSlack   = 10 * time.Second // in which a node finds out that its link is slow
	spareCopies  = 2                // of a backlog of own writes, beyond those that its receipts need: for neighbours that pull it
	fetchedTwice = 2                // a missed operation may come from a second supplier, after the first was overdue
)

// slowBacklog is what a host with a slow link has to send, or to fetch, when the last fault ends.
type slowBacklog struct {
	host     sim.HostID
	isUpload bool
	rate     float64 // bit/s
	multiple int     // of the time that its bytes need

	drained map[*trackedOp]bool // has all its operations
	left    int                 // those that have not drained
	bytes   int

	copyBytes  int // on the link, for copies of its operations
	otherBytes int
	isOver     bool
}

// slowLinkTracker follows the backlogs of a run.
type slowLinkTracker struct {
	begun bool
	since time.Duration
	all   []*slowBacklog
}

// beginBacklogs lists the backlogs once the last fault has ended.
func (d *Checker) beginBacklogs(now time.Duration) {
	t, r := d.History.Truth, d.afterFaults()
	if d.slowLinks.begun || r.hosts == nil || now < r.since || t.Net.Rates == nil {
		return
	}
	d.slowLinks.begun, d.slowLinks.since = true, r.since
	for i := range t.Hosts {
		h := sim.HostID(i + 1)
		up, down := t.Net.Rates(h)
		d.addBacklog(&slowBacklog{host: h, isUpload: true, rate: up, multiple: d.copiesForDurability() + spareCopies})
		d.addBacklog(&slowBacklog{host: h, rate: down, multiple: fetchedTwice})
	}
}

func (d *Checker) copiesForDurability() int {
	copies := d.History.Truth.Receipts
	for i := range d.History.Truth.Spaces {
		copies = max(copies, d.History.Truth.Spaces[i].Acks)
	}
	return copies
}

func (d *Checker) addBacklog(b *slowBacklog) {
	if b.rate == 0 || b.rate > truth.SlowRate || !d.honest(b.host) {
		return
	}
	b.drained = map[*trackedOp]bool{}
	for _, t := range d.order {
		if t.saved >= 0 && d.isInBacklog(t, b) {
			b.drained[t] = false
			b.left++
			b.bytes += len(t.op.Bytes)
		}
	}
	if b.left > 0 {
		d.slowLinks.all = append(d.slowLinks.all, b)
	}
}

func (d *Checker) isInBacklog(t *trackedOp, b *slowBacklog) bool {
	if b.isUpload {
		return t.op.Host == b.host && t.durableAt == 0
	}
	s := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]
	return s != nil && d.replicas[s.Number].Has(int(b.host)) && !t.holders.Has(int(b.host))
}

// chargeBacklog accounts for a frame that a host sends or receives. What others push to a host is beyond its control, so it counts
// as other traffic.
func (d *Checker) chargeBacklog(h sim.HostID, isUpload bool, frame []byte) {
	for _, b := range d.slowLinks.all {
		if b.host != h || b.isUpload != isUpload || b.isOver {
			continue
		}
		copies := 0
		if isUpload || decode.FrameKind(frame) == decode.PushFrame && !decode.RequestsReceipts(frame) {
			copies = d.bytesOfCopies(b, frame)
		}
		b.copyBytes += copies
		b.otherBytes += len(frame) - copies
	}
}

// bytesOfCopies returns the share of a frame that a backlog's operations take. A pack may be smaller than its operations.
func (d *Checker) bytesOfCopies(b *slowBacklog, frame []byte) int {
	own, all := 0, 0
	for raw := range d.History.PushedOps(decode.OpsIn(frame)) {
		all += len(raw)
		if _, isOwn := b.drained[d.index.find(raw)]; isOwn {
			own += len(raw)
		}
	}
	return int(int64(min(len(frame), all)) * int64(own) / int64(max(all, 1)))
}

// drainBacklog takes a note that a host has applied an operation, or that its own is durable.
func (d *Checker) drainBacklog(e *sim.Event, n *step.Note) {
	for _, b := range d.slowLinks.all {
		t := d.tracked[n.Op]
		isDrained, isOwn := b.drained[t]
		if b.host != e.Host || b.isUpload != (n.Kind == step.NoteDurable) || !isOwn || isDrained {
			continue
		}
		b.drained[t] = true
		b.left--
		if b.left == 0 && !b.isOver {
			d.checkBacklog(b, e.Key.At)
		}
	}
}

// abandonBacklogs stops following the backlogs of a host that has crashed, which may have to move them again.
func (d *Checker) abandonBacklogs(h sim.HostID) {
	for _, b := range d.slowLinks.all {
		if b.host == h && !b.isOver {
			b.isOver = true
			d.props.backlogDrains.Skip(skipHostDown)
		}
	}
}

// checkBacklog checks a backlog that has drained, or is left at the end. The time for other traffic does not count, and neither
// does as much idle time as links may need to come back.
func (d *Checker) checkBacklog(b *slowBacklog, now time.Duration) {
	b.isOver = true
	t, p := d.History.Truth, d.props.backlogDrains
	timeOf := func(bytes int) time.Duration { return time.Duration(float64(bytes) * 8e9 / b.rate) }
	allowed := time.Duration(b.multiple)*timeOf(b.bytes) + drainSlack
	took := timeOf(b.copyBytes)
	if b.left == 0 {
		idle := now - d.slowLinks.since - took - timeOf(b.otherBytes)
		took += max(idle-t.Liveness(), 0)
	}
	isByzantine := func(h truth.Host) bool { return !h.Honest && !h.Nodeless && !h.Absent }
	switch {
	case took <= allowed && b.left > 0:
		p.Skip("left to the deadlines of its operations")
	case took <= allowed:
		p.Check()
	default:
		x := &d.props.excuses
		excuse := cmp.Or(x.byzantinePeers.If(slices.ContainsFunc(t.Hosts, isByzantine)), x.lastingFault.If(t.Disturbed(d.slowLinks.since+1, now)))
		what := "fetch the %d bytes that it had missed at %v, over a downlink"
		if b.isUpload {
			what = "make durable the %d bytes that it had written by %v, over an uplink"
		}
		v := report.At(now, b.host).Known(d.backlogDefect(b.host))
		p.FailUnless(excuse, v.Want("within %v", allowed.Round(time.Millisecond)).Got("%v", took.Round(time.Millisecond)),
			"host %d took too long to "+what+" of %.0f kbit/s, which carried %d bytes for them", b.host, b.bytes, d.slowLinks.since, b.rate/1000, b.copyBytes)
	}
}

// checkBacklogsLeft checks the backlogs that have not drained by the end.
func (d *Checker) checkBacklogsLeft(end time.Duration) {
	for _, b := range d.slowLinks.all {
		if !b.isOver {
			d.checkBacklog(b, end)
		}
	}
}
