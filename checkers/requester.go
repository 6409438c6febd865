package checkers

import (
	"bytes"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// extensions are those of a task by its requester.
func (d *diligence) extensions(t *operation, among bitset) (all []*operation) {
	for _, i := range among.members() {
		if o := d.space.ops[i]; o.kind == "compute.extend" && o.chain.device == t.chain.device {
			if a, ok := args[extendArgs](d.cbor, o); ok && array(a.Task) == t.id {
				all = append(all, o)
			}
		}
	}
	return all
}

// patience says that devices were never asked which always offered, since before the task.
func (d *diligence) patience(t *operation, own *set, drawn map[key]bool) string {
	candidates := d.lottery(d.space, d.hall, own.members, t, math.MaxInt)
	if max(t.at, d.boots[t.host])+rounds(len(candidates))*d.truth.Node.Patience > d.end.At {
		return ""
	}
	past, left := d.space.pastOf(t), 0
	for _, device := range candidates {
		always := !drawn[device]
		before := false
		for _, o := range d.lent[device] {
			a, ok := args[offerArgs](d.cbor, o)
			always = always && ok && a.Consent
			before = before || past.has(o.index)
		}
		if always && before {
			left++
		}
	}
	if left == 0 {
		return ""
	}
	return fmt.Sprintf("%d devices that offered before it were never asked", left)
}

// asksOn says what is wrong with how a requester asked more workers, or nothing: when his patience ends, which does by a timer that
// all tasks of a host share, he asks twice as many, one more at least, and no more than those who offer.
func (d *diligence) asksOn(t *operation, extensions []*operation) string {
	ta, _ := args[taskArgs](d.cbor, t)
	asked := ta.Workers
	saving := max(0, d.leisure.came[errand{t.host, t.id}]-t.at) // patience begins once the disk has the task, behind all else
	for _, x := range extensions {
		a, _ := args[extendArgs](d.cbor, x)
		all := uint64(len(d.lottery(d.space, nil, d.space.pastOf(x), t, math.MaxInt)))
		if want := max(asked+1, min(2*asked, all)); x.honest && a.Workers != want && !d.doubts {
			return fmt.Sprintf("its requester asked %d workers after %d, of %d who offer: it is to be %d", a.Workers, asked, all, want)
		}
		asked = max(asked, a.Workers)
		if over := (x.at - t.at) % d.truth.Node.Patience; x.honest && d.boots[t.host] < t.at && over > saving+overtime && !d.truth.Disturbed(t.at, x.at) {
			return fmt.Sprintf("more workers were asked for %v after it, and patience ends every %v", x.at-t.at, d.truth.Node.Patience)
		}
	}
	return ""
}

// overtime is what a host may take to end its patience: its turn at the CPU.
const overtime = 200 * time.Millisecond

// rounds is how often a requester's patience ends until all are asked: he asks twice as many, one more at least, each time, so
// that it is as often as their number has digits in binary; once more for a person who signs in late, and one to spare.
func rounds(candidates int) time.Duration { return time.Duration(bits.Len(uint(candidates)) + 2) }

// hope says that a person waits for an answer that nobody is left to give: she is to be told so when her host has asked all, and
// waited on for a few times, and not before.
func (d *diligence) hope(t *operation, own *set) string {
	n, r := &d.truth.Node, d.asked[asking{t.host, t.request}]
	if r == nil || r.gone || r.first != step.Accepted {
		return ""
	}
	tries := time.Duration(n.Tries) * n.Patience
	switch at, told := d.hopeless[r.asking]; {
	case told && at < t.at+tries*9/10:
		return fmt.Sprintf("its person was told after %v that none will answer; it is to wait for %v at least", at-t.at, tries)
	case !told && t.at+rounds(len(d.lottery(d.space, d.hall, own.members, t, math.MaxInt)))*n.Patience+tries < d.end.At:
		return "nobody is left to ask, and its person was not told"
	}
	return ""
}

// answered says that a person who waits was not shown the answer that her host accepted, or nothing.
func (d *diligence) answered(t, acceptance *operation) string {
	r := d.asked[asking{t.host, t.request}]
	own := d.sets[t.host]
	if r == nil || r.gone || own == nil || !own.members.has(acceptance.index) || !d.due(acceptance) || d.hall.void(acceptance) || d.shown[r.asking] {
		return ""
	}
	return fmt.Sprintf("request %d waits, and was not shown the output that was accepted", r.id)
}

// late says that a quorum stood at its host for longer than a step before it was accepted, or nothing. Soon after a boot the
// person may not have signed in yet, under a fault the first try may have been lost, and where rights changed since the task
// she may have been without her own for a time.
func (d *diligence) late(t, acceptance *operation) string {
	a, ok := args[acceptArgs](d.cbor, acceptance)
	boot, ready := d.boots[t.host], time.Duration(0)
	for _, id := range a.Results {
		ready = max(ready, d.came[array(id)])
	}
	if first := d.ripe(t, a.Output); first > 0 {
		ready = min(ready, first)
	}
	for _, i := range d.space.pastOf(acceptance).members() {
		if o := d.space.ops[i]; o.kind == "compute.extend" && o.chain.device == t.chain.device && o.at <= ready {
			ready = max(ready, d.came[o.id]) // while it was being committed no other could be signed
		}
	}
	since, until := d.space.pastOf(t), d.space.pastOf(acceptance)
	if slices.ContainsFunc(d.space.rules, func(r *rule) bool { return until.has(r.op.index) && !since.has(r.op.index) }) {
		return ""
	}
	wait := acceptance.at - ready
	if !ok || !acceptance.honest || ready == 0 || ready < boot+d.truth.Settle() && boot > 0 || d.truth.Disturbed(ready, acceptance.at) || wait <= d.truth.Node.StepCPU {
		return ""
	}
	return fmt.Sprintf("the quorum of %s was there at %v, and was accepted %v later", acceptance, ready, wait)
}

// ripe is when so many identities as a task asks for had given an output, each by a device that was drawn by then. 0 says that it
// is not known: where an offer is void, and before the host of the task knew of as many.
func (d *diligence) ripe(t *operation, output []byte) time.Duration {
	ta, ok := args[taskArgs](d.cbor, t)
	own := d.sets[t.host]
	if !ok || d.doubts || own == nil {
		return 0
	}
	drawn := map[key]time.Duration{}
	draw := func(by *operation, workers uint64, at time.Duration) {
		for _, device := range d.lottery(d.space, nil, d.space.pastOf(by), t, workers) {
			if _, before := drawn[device]; !before {
				drawn[device] = at
			}
		}
	}
	draw(t, ta.Workers, t.at)
	for _, x := range d.extensions(t, own.members) {
		a, _ := args[extendArgs](d.cbor, x)
		draw(x, a.Workers, d.came[x.id])
	}
	gave := map[key][]time.Duration{} // by identity, its results
	for _, i := range own.members.members() {
		o := d.space.ops[i]
		a, ok := args[resultArgs](d.cbor, o)
		if since, asked := drawn[o.chain.device]; o.kind != "compute.result" || !ok || array(a.Task) != t.id || !asked || d.hall.void(o) {
			continue
		} else if at := max(since, d.came[o.id]); bytes.Equal(a.Output, output) && d.came[o.id] > 0 {
			gave[o.author] = append(gave[o.author], at)
		} else {
			gave[o.author] = append(gave[o.author], math.MaxInt64)
		}
	}
	var times []time.Duration
	for _, who := range sortedKeys(gave) {
		if all := gave[who]; len(all) == 1 && all[0] < math.MaxInt64 { // else it is not known which counts
			times = append(times, all[0])
		}
	}
	slices.Sort(times)
	if uint64(len(times)) < ta.Quorum {
		return 0
	}
	return times[ta.Quorum-1]
}
