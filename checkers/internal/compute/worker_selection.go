package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// selected returns the devices that the lottery selects for a task and for its extensions in before, under every
// authorization result that the requester may have used.
func (c *Checker) selected(s *model.Space, authz *model.AuthzResult, before container.Bitset,
	t *model.Operation, workers uint64) map[decode.Key]bool {
	all := map[decode.Key]bool{}
	selectBy := func(at *model.Operation, k uint64) {
		past := s.PastOf(at)
		for _, r := range c.possibleAuthz(s, authz, past, before, at) {
			for _, d := range c.lottery(s, r, past, t, k) {
				all[d] = true
			}
		}
	}
	selectBy(t, workers)
	for _, i := range before.Members() {
		if o := s.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device {
			if a, ok := model.DecodeArgs[model.ExtendArgs](c.History.CBOR, o); ok && decode.ToKey(a.Task) == t.ID {
				selectBy(o, a.Workers)
			}
		}
	}
	return all
}

// drawsFromVoidOffer reports whether an invalidated offer is in the causal past of a task, or of one of its extensions
// among members.
func (c *Checker) drawsFromVoidOffer(members container.Bitset, t *model.Operation) bool {
	s, draws := t.Space, []*model.Operation{t}
	var void []*model.Operation
	for _, i := range members.Members() {
		switch o := s.Ops[i]; {
		case o.Kind == "compute.offer" && !o.IsAlwaysValid():
			void = append(void, o)
		case len(void) > 0 && o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device: // parents come first
			if a, ok := model.DecodeArgs[model.ExtendArgs](c.History.CBOR, o); ok && decode.ToKey(a.Task) == t.ID {
				draws = append(draws, o)
			}
		}
	}
	if len(void) == 0 {
		return false
	}
	past := s.PastOf(&model.Operation{Parents: draws})
	return slices.ContainsFunc(void, func(o *model.Operation) bool { return past.Has(o.Index) })
}

// possibleAuthz returns the authorization results under which a requester may have selected workers for one of its
// operations. The requester knew the operation's causal past, and perhaps what arrived until the operation was saved.
// The final result of the run counts too, and so does nil, under which nothing is invalidated.
func (c *Checker) possibleAuthz(s *model.Space, authz *model.AuthzResult, past, before container.Bitset,
	at *model.Operation) []*model.AuthzResult {
	all := []*model.AuthzResult{authz, nil, s.AuthorizeSet(past)}
	known := slices.Clone(past)
	saved := c.History.Truth.Clock(at.Host, truth.DiskAnswers).Deadline(at.At, c.History.Truth.Node.DiskStrict)
	for _, r := range s.RightsOps {
		if i := r.Op.Index; before.Has(i) && !past.Has(i) && r.Op.At <= saved {
			known.Add(i)
			all = append(all, s.AuthorizeSet(known))
		}
	}
	return all
}

// lottery returns the first k devices, ordered by SHA-256("lgos-lottery-1" || task || device), whose last valid offer
// in past consents. Offers are ordered by (clock, id). The requester's own device takes no part.
func (c *Checker) lottery(s *model.Space, by *model.AuthzResult, past container.Bitset, t *model.Operation, k uint64) []decode.Key {
	last := map[decode.Key]*model.Operation{}
	for _, i := range past.Members() {
		o := s.Ops[i]
		if o.Kind != "compute.offer" || o.Chain.Device == t.Chain.Device || by != nil && by.IsVoid(o) {
			continue
		}
		if p := last[o.Chain.Device]; p == nil || cmp.Or(cmp.Compare(o.Header.Clock, p.Header.Clock), bytes.Compare(o.ID[:], p.ID[:])) > 0 {
			last[o.Chain.Device] = o
		}
	}
	var devices []decode.Key
	tickets := map[decode.Key]decode.Key{}
	for _, d := range decode.SortedKeys(last) {
		if a, ok := model.DecodeArgs[model.OfferArgs](c.History.CBOR, last[d]); ok && a.Consent {
			devices = append(devices, d)
			tickets[d] = sha256.Sum256(slices.Concat([]byte("lgos-lottery-1"), t.ID[:], d[:]))
		}
	}
	slices.SortFunc(devices, func(a, b decode.Key) int {
		x, y := tickets[a], tickets[b]
		return bytes.Compare(x[:], y[:])
	})
	return devices[:min(uint64(len(devices)), k)]
}

// checkResult checks one result of an honest worker up to its first violation. A worker gives only one result for a
// task: after a crash it finds its answer on its disk, unless it has lost the disk.
func (c *Checker) checkResult(s *model.Space, authz *model.AuthzResult, members container.Bitset, o *model.Operation,
	memo map[decode.Key]map[decode.Key]bool, answered map[taskDevice]*model.Operation) {
	a, _ := model.DecodeArgs[model.ResultArgs](c.History.CBOR, o)
	k := taskDevice{decode.ToKey(a.Task), o.Chain.Device}
	before := answered[k]
	answered[k] = o
	if !c.checkSelected(s, authz, members, o, memo) {
		return
	}
	if before == nil {
		c.props.singleResult.Check()
	} else {
		excuse := c.excuse.diskFault.If(c.History.MayHaveLostDisk(o.Host, min(before.At, o.At)))
		c.props.singleResult.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID, before.ID, k.task),
			"result %s by host %d repeated result %s of the same device for task %s", o, o.Host, before, decode.ShortID(k.task))
	}
}

// checkSelected checks that a result names a task for which the lottery selected its device, from the offers before the
// task or before any extension of it. If those offers are invalidated, the lottery may have been held when only some of them
// were, which excuses a result. It reports whether it found no other violation.
func (c *Checker) checkSelected(s *model.Space, authz *model.AuthzResult, members container.Bitset, o *model.Operation,
	memo map[decode.Key]map[decode.Key]bool) bool {
	c.props.validResult.Check()
	a, ok := model.DecodeArgs[model.ResultArgs](c.History.CBOR, o)
	t := c.History.Ops[decode.ToKey(a.Task)]
	if !ok || t == nil || t.Space != s || !isTask(t) || !isResultKind(o, t) || t.Index < 0 || !s.PastOf(o).Has(t.Index) {
		c.props.validResult.Fail(report.At(o.At, o.Host).Ops(o.ID), "result %s by host %d named no task in its causal past", o, o.Host)
		return false
	}
	ta, ok := model.DecodeArgs[model.TaskArgs](c.History.CBOR, t)
	if !ok {
		c.props.validResult.Fail(report.At(o.At, o.Host).Ops(o.ID), "result %s by host %d named a task without arguments", o, o.Host)
		return false
	}
	all, known := memo[t.ID]
	if !known {
		all = c.selected(s, authz, members, t, ta.Workers)
		memo[t.ID] = all
	}
	if all[o.Chain.Device] {
		c.props.selectedWorkers.Check()
		return true
	}
	excuse := c.excuse.invalidated.If(c.drawsFromVoidOffer(members, t))
	c.props.selectedWorkers.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID, t.ID),
		"result %s by host %d came from device %s, which was not selected for task %s", o, o.Host, decode.ShortID(o.Chain.Device), t)
	return excuse != nil
}
