package durability

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// latencyClass holds the times from acceptance to durability of one class of requests. A request that never became
// durable has the time truth.Forever.
type latencyClass struct {
	name    string // in metric names
	label   string // in messages
	due     time.Duration
	times   []time.Duration
	authors []sim.HostID // of each of times
	slowest *model.Request
	longest time.Duration
}

// within counts the requests that became durable within a time.
func (w *latencyClass) within(due time.Duration) (n int) {
	for _, t := range w.times {
		if t <= due {
			n++
		}
	}
	return n
}

// withinByAuthor returns the share of requests that became durable within a time, averaged over the authors. One host's
// requests are correlated under a fault: in a lossy window a single stalled stream makes all of them late.
func (w *latencyClass) withinByAuthor(due time.Duration) float64 {
	all, late := map[sim.HostID]int{}, map[sim.HostID]int{}
	for i, t := range w.times {
		if all[w.authors[i]]++; t > due {
			late[w.authors[i]]++
		}
	}
	sum := float64(len(all))
	for _, h := range slices.Sorted(maps.Keys(late)) {
		sum -= float64(late[h]) / float64(all[h])
	}
	return sum / float64(len(all))
}

// latencyClasses sorts the accepted requests into classes. A request clear of every fault is due after one attempt. One
// that a fault may disturb is due after three, even if the fault lasts, because the remaining hosts can make it
// durable. So is one made soon after a fault, when peers may still lack its dependencies. These two classes have no
// deadline if the author lacks enough neighbours that stay reachable. A late request is also left out if its host went
// down before the deadline, because a host then forgets its waiting clients.
func (d *Checker) latencyClasses(end sim.End) [3]latencyClass {
	one, more := d.Truth.Promise(1), d.Truth.Promise(truth.DurabilityTries)
	all := [3]latencyClass{
		{name: "beside faults", label: "without a fault", due: one},
		{name: "under a fault", label: "under a fault", due: more},
		{name: "soon after a fault", label: "soon after a fault", due: more},
	}
	for _, r := range d.History.Requests {
		if r.FirstStatus != step.Accepted || r.Op == (decode.Key{}) {
			continue
		}
		if !d.canBeDurable(r.Space) {
			d.props.durableLatency.Skip(skipTooFewHosts)
			continue
		}
		if r.ContentBytes > 0 {
			d.props.durableLatency.Skip(skipContent)
			continue
		}
		if d.PlacementsInForce(r.Host, r.Space) != nil {
			continue // the availability checker times writes to beacons
		}
		w := &all[0]
		if d.Truth.Disturbed(r.RepliedAt, r.RepliedAt+one) {
			w = &all[1]
		} else if d.Truth.Disturbed(r.RepliedAt-d.Truth.Spread(), r.RepliedAt) || r.RepliedAt < truth.ConnectTime(d.Truth.Truth) {
			w = &all[2] // also at start-up, when the first connections may be missing
		}
		if p := d.tracked[r.Op]; d.afterFault(w) && (p == nil || !d.enoughSources(p, r.RepliedAt+w.due)) {
			d.props.durableLatency.Skip(skipTooFewPeers)
			continue
		}
		took := truth.Forever
		if r.DurableAt > 0 {
			took = r.DurableAt - r.RepliedAt
		}
		if due := r.RepliedAt + w.due; took > w.due && due > end.At {
			d.props.durableLatency.Skip(skipNotDue)
			continue
		} else if took > w.due && r.HostDown && r.HostDownAt <= due {
			d.props.durableLatency.Skip(skipHostDown)
			continue
		}
		if w.slowest == nil || took > w.longest {
			w.slowest, w.longest = r, took
		}
		w.times, w.authors = append(w.times, took), append(w.authors, r.Host)
	}
	return all
}

// tooSmall says why a class is too small for a share to be meaningful, or returns "".
func (w *latencyClass) tooSmall() string {
	if len(w.times) < MinSampleSize {
		return fmt.Sprintf("not checked below %d requests", MinSampleSize)
	}
	return ""
}

// requiredShare returns the share of a class that must be durable by the deadline: 80 %. For the fault-free class,
// whose receipt sources are not verified, it is capped by the share that must become durable at all.
func (d *Checker) requiredShare(w *latencyClass) float64 {
	if d.Truth.MinDurable > 0 && d.afterFault(w) {
		return onTimeShare
	}
	return min(onTimeShare, d.Truth.MinDurable)
}

// afterFault reports whether a fault may have disturbed the requests of a class.
func (d *Checker) afterFault(w *latencyClass) bool { return w.due > d.Truth.Promise(1) }

const onTimeShare = 0.8

// tooFew reports whether n/of is below the wanted share.
func tooFew(n, of int, want float64) bool { return float64(n) < want*float64(of)-1e-9 }

// MinSampleSize is the smallest number of requests for which a share below 100 % is checked.
const MinSampleSize = 20

// checkDurableShare checks that the scenario's share of the write requests became durable by the end.
func (d *Checker) checkDurableShare(end sim.End, done, issued int) {
	want := d.Truth.MinDurable
	if want <= 0 {
		d.props.durableShare.SkipN(skipNoShare, issued)
		return
	}
	if d.props.durableShare.CheckN(issued); tooFew(done, issued, want) {
		d.props.durableShare.Fail(report.At(end.At).Shortfall(0, false).
			Want("at least %.0f %%", 100*want).Got("%.2f %%", report.Percent(done, issued)),
			"%d of %d requests became durable", done, issued)
	}
}

// checkLatency checks the share of each class that became durable in time. Without a fault, the share that must become
// durable at all must do so within two attempts.
func (d *Checker) checkLatency(end sim.End, classes [3]latencyClass) {
	for i := range classes {
		w := &classes[i]
		d.checkShare(end, w, w.due, d.requiredShare(w))
	}
	d.checkShare(end, &classes[0], d.Truth.Promise(2), d.Truth.MinDurable)
}

// checkShare checks one class against one deadline. Under a fault the average over the authors must fall short too, so
// that one host alone cannot fail the class.
func (d *Checker) checkShare(end sim.End, w *latencyClass, due time.Duration, want float64) {
	n, of := w.within(due), len(w.times)
	if want <= 0 {
		d.props.durableLatency.SkipN(skipNoShare, of)
		return
	}
	if w.tooSmall() != "" && want < 1 {
		d.props.durableLatency.SkipN("too few requests", of)
		return
	}
	if d.props.durableLatency.CheckN(of); !tooFew(n, of, want) {
		return
	}
	if d.afterFault(w) && w.withinByAuthor(due) >= want-1e-9 {
		return
	}
	due = due.Round(time.Millisecond)
	d.props.durableLatency.Fail(report.At(end.At).Event(w.slowest.Event).Shortfall(due, !d.afterFault(w)).
		Want("at least %.0f %%", 100*want).Got("%.2f %%", report.Percent(n, of)),
		"%d of %d requests %s became durable within %v", n, of, w.label, due)
}

// checkEventuallyDurable checks that authors keep asking for receipts until they have enough, also for operations saved
// before a restart. In the final quiescent period every operation becomes durable whose author is up and has its disk.
// In a run with Byzantine hosts, this applies only to authors that had enough honest neighbours throughout.
func (d *Checker) checkEventuallyDurable(end sim.End, stranded *model.Stranded) {
	byzantine := slices.ContainsFunc(d.Truth.Hosts, func(h truth.Host) bool { return !h.Honest && !h.Nodeless })
	for _, p := range d.authored {
		h := p.op.Host
		if p.saved == 0 {
			continue
		}
		due, property := d.Truth.Due(p.saved, d.bootedAt[h])+d.Truth.Promise(truth.DurabilityTries), d.props.eventualDurability
		switch {
		case d.MayHaveLostDisk(h, p.saved):
			property.Skip(skipDiskLost)
		case !end.View.Up(h):
			property.Skip(skipHostDown)
		case !d.canBeDurable(decode.ToKey(p.op.Header.Space)):
			property.Skip(skipTooFewHosts)
		case due > end.At:
			property.Skip(skipNotDue)
		case byzantine && !d.enoughSources(p, due):
			property.Skip(skipTooFewPeers)
		case stranded.Has(p.op):
			property.Skip(model.SkipStranded)
		default:
			property.Check()
			if d.dueDurable++; p.at < 0 {
				property.Fail(report.At(due, h).Ops(p.op.ID),
					"operation %s (%s), which host %d saved at %v, never became durable; the deadline was %v, after all faults",
					p.op, p.op.Kind, h, p.saved, due)
			}
		}
	}
}
