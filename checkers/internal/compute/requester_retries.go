package compute

import (
	"bytes"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// extensions are those of a task by its requester.
func (d *diligence) extensions(t *model.Operation, among container.Bitset) (all []*model.Operation) {
	for _, i := range among.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device {
			if a, ok := model.DecodeArgs[model.ExtendArgs](d.CBOR, o); ok && decode.ToKey(a.Task) == t.ID {
				all = append(all, o)
			}
		}
	}
	return all
}

// patience says that devices were never asked which always offered, since before the task.
func (d *diligence) patience(t *model.Operation, own *model.OpSet, drawn map[decode.Key]bool) string {
	candidates := d.lottery(d.space, d.hall, own.Members, t, math.MaxInt)
	if max(t.At, d.boots[t.Host])+rounds(len(candidates))*d.Truth.Node.Patience > d.end.At {
		return ""
	}
	past, left := d.space.PastOf(t), 0
	for _, device := range candidates {
		always := !drawn[device]
		before := false
		for _, o := range d.lent[device] {
			a, ok := model.DecodeArgs[model.OfferArgs](d.CBOR, o)
			always = always && ok && a.Consent
			before = before || past.Has(o.Index)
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
func (d *diligence) asksOn(t *model.Operation, extensions []*model.Operation) string {
	ta, _ := model.DecodeArgs[model.TaskArgs](d.CBOR, t)
	asked := ta.Workers
	saving := max(0, d.leisure.came[errand{t.Host, t.ID}]-t.At) // patience begins once the disk has the task, behind all else
	for _, x := range extensions {
		a, _ := model.DecodeArgs[model.ExtendArgs](d.CBOR, x)
		all := uint64(len(d.lottery(d.space, nil, d.space.PastOf(x), t, math.MaxInt)))
		if want := max(asked+1, min(2*asked, all)); x.Honest && a.Workers != want && !d.doubts {
			return fmt.Sprintf("its requester asked %d workers after %d, of %d who offer: it is to be %d", a.Workers, asked, all, want)
		}
		asked = max(asked, a.Workers)
		if over := (x.At - t.At) % d.Truth.Node.Patience; x.Honest && d.boots[t.Host] < t.At && over > saving+overtime && !d.Truth.Disturbed(t.At, x.At) {
			return fmt.Sprintf("more workers were asked for %v after it, and patience ends every %v", x.At-t.At, d.Truth.Node.Patience)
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
func (d *diligence) hope(t *model.Operation, own *model.OpSet) string {
	n, r := &d.Truth.Node, d.RequestByID[model.RequestID{Host: t.Host, ID: t.Request}]
	if r == nil || r.HostDown || r.FirstStatus != step.Accepted {
		return ""
	}
	tries := time.Duration(n.Tries) * n.Patience
	switch at, told := d.hopeless[r.RequestID]; {
	case told && at < t.At+tries*9/10:
		return fmt.Sprintf("its person was told after %v that none will answer; it is to wait for %v at least", at-t.At, tries)
	case !told && t.At+rounds(len(d.lottery(d.space, d.hall, own.Members, t, math.MaxInt)))*n.Patience+tries < d.end.At:
		return "nobody is left to ask, and its person was not told"
	}
	return ""
}

// answered says that a person who waits was not shown the answer that her host accepted, or nothing.
func (d *diligence) answered(t, acceptance *model.Operation) string {
	r := d.RequestByID[model.RequestID{Host: t.Host, ID: t.Request}]
	own := d.sets[t.Host]
	if r == nil || r.HostDown || own == nil || !own.Members.Has(acceptance.Index) || !d.due(acceptance) || d.hall.IsVoid(acceptance) || d.shown[r.RequestID] {
		return ""
	}
	return fmt.Sprintf("request %d waits, and was not shown the output that was accepted", r.ID)
}

// late says that a quorum stood at its host for longer than a step before it was accepted, or nothing. Soon after a boot the
// person may not have signed in yet, under a fault the first try may have been lost, and where rights changed since the task
// she may have been without her own for a time.
func (d *diligence) late(t, acceptance *model.Operation) string {
	a, ok := model.DecodeArgs[model.AcceptArgs](d.CBOR, acceptance)
	boot, ready := d.boots[t.Host], time.Duration(0)
	for _, id := range a.Results {
		ready = max(ready, d.came[decode.ToKey(id)])
	}
	if first := d.ripe(t, a.Output); first > 0 {
		ready = min(ready, first)
	}
	for _, i := range d.space.PastOf(acceptance).Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device && o.At <= ready {
			ready = max(ready, d.came[o.ID]) // while it was being committed no other could be signed
		}
	}
	since, until := d.space.PastOf(t), d.space.PastOf(acceptance)
	if slices.ContainsFunc(d.space.RightsOps, func(r *model.RightsOp) bool { return until.Has(r.Op.Index) && !since.Has(r.Op.Index) }) {
		return ""
	}
	wait := acceptance.At - ready
	if !ok || !acceptance.Honest || ready == 0 || ready < boot+d.Truth.Settle() && boot > 0 || d.Truth.Disturbed(ready, acceptance.At) || wait <= d.Truth.Node.StepCPU {
		return ""
	}
	return fmt.Sprintf("the quorum of %s was there at %v, and was accepted %v later", acceptance, ready, wait)
}

// ripe is when so many identities as a task asks for had given an output, each by a device that was drawn by then. 0 says that it
// is not known: where an offer is void, and before the host of the task knew of as many.
func (d *diligence) ripe(t *model.Operation, output []byte) time.Duration {
	ta, ok := model.DecodeArgs[model.TaskArgs](d.CBOR, t)
	own := d.sets[t.Host]
	if !ok || d.doubts || own == nil {
		return 0
	}
	drawn := map[decode.Key]time.Duration{}
	draw := func(by *model.Operation, workers uint64, at time.Duration) {
		for _, device := range d.lottery(d.space, nil, d.space.PastOf(by), t, workers) {
			if _, before := drawn[device]; !before {
				drawn[device] = at
			}
		}
	}
	draw(t, ta.Workers, t.At)
	for _, x := range d.extensions(t, own.Members) {
		a, _ := model.DecodeArgs[model.ExtendArgs](d.CBOR, x)
		draw(x, a.Workers, d.came[x.ID])
	}
	gave := map[decode.Key][]time.Duration{} // by identity, its results
	for _, i := range own.Members.Members() {
		o := d.space.Ops[i]
		a, ok := model.DecodeArgs[model.ResultArgs](d.CBOR, o)
		if since, asked := drawn[o.Chain.Device]; o.Kind != "compute.result" || !ok || decode.ToKey(a.Task) != t.ID || !asked || d.hall.IsVoid(o) {
			continue
		} else if at := max(since, d.came[o.ID]); bytes.Equal(a.Output, output) && d.came[o.ID] > 0 {
			gave[o.Author] = append(gave[o.Author], at)
		} else {
			gave[o.Author] = append(gave[o.Author], math.MaxInt64)
		}
	}
	var times []time.Duration
	for _, who := range decode.SortedKeys(gave) {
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
