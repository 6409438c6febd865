package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// drawn are the devices that the lottery draws for a task and for its extensions before an acceptance, by each ruling by which
// its requester may have held it.
func (c *Checker) drawn(s *model.Space, hall *model.AuthzResult, before container.Bitset, t *model.Operation, workers uint64) map[decode.Key]bool {
	all := map[decode.Key]bool{}
	draw := func(at *model.Operation, k uint64) {
		past := s.PastOf(at)
		for _, r := range c.rulings(s, hall, past, before, at) {
			for _, d := range c.lottery(s, r, past, t, k) {
				all[d] = true
			}
		}
	}
	draw(t, workers)
	for _, i := range before.Members() {
		if o := s.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device {
			if a, ok := model.DecodeArgs[model.ExtendArgs](c.CBOR, o); ok && decode.ToKey(a.Task) == t.ID {
				draw(o, a.Workers)
			}
		}
	}
	return all
}

// rulings are those by which a requester may have drawn workers for an operation of its own: it knew what stands in the
// operation's past, and perhaps what came until it was saved. What the whole run knows counts too, and that nothing is void,
// which is nil.
func (c *Checker) rulings(s *model.Space, hall *model.AuthzResult, past, before container.Bitset, at *model.Operation) []*model.AuthzResult {
	all := []*model.AuthzResult{hall, nil, s.AuthorizeSet(past)}
	known := slices.Clone(past)
	for _, r := range s.RightsOps {
		if i := r.Op.Index; before.Has(i) && !past.Has(i) && r.Op.At <= at.At+c.Truth.Node.DiskStrict {
			known.Add(i)
			all = append(all, s.AuthorizeSet(known))
		}
	}
	return all
}

// lottery gives the first k devices by SHA-256("lgos-lottery-1" || task || device) among those whose last offer in a past,
// by (clock, id), is not void by a ruling and consents. The requester's own device takes no part.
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
		if a, ok := model.DecodeArgs[model.OfferArgs](c.CBOR, last[d]); ok && a.Consent {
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

// worked judges one result of an honest worker: a device computes only what the lottery drew it for, by the offers before the
// task or before an extension of it, wherever that stands. Where offers before one of these are void, it may have been held
// while only some of them were, and nothing can be said.
func (c *Checker) worked(s *model.Space, hall *model.AuthzResult, members container.Bitset, o *model.Operation, memo map[decode.Key]map[decode.Key]bool) (why string) {
	a, ok := model.DecodeArgs[model.ResultArgs](c.CBOR, o)
	t := c.Ops[decode.ToKey(a.Task)]
	if !ok || t == nil || t.Space != s || t.Kind != "compute.task" || t.Index < 0 || !s.PastOf(o).Has(t.Index) {
		return "it names no task of its past"
	}
	ta, ok := model.DecodeArgs[model.TaskArgs](c.CBOR, t)
	if !ok {
		return "its task has no arguments"
	}
	all, known := memo[t.ID]
	if !known {
		all = c.drawn(s, hall, members, t, ta.Workers)
		for _, i := range members.Members() {
			if x := s.Ops[i]; x.Kind == "compute.offer" && hall.IsVoid(x) {
				all = nil
				break
			}
		}
		memo[t.ID] = all
	}
	if all != nil && !all[o.Chain.Device] {
		return fmt.Sprintf("device %s was not drawn for task %s", decode.ShortID(o.Chain.Device), t)
	}
	return ""
}

// repeated says which result of the same device for the same task came before: a host that crashed finds on its disk what it
// has answered, unless it lost that.
func (c *Checker) repeated(o *model.Operation, answered map[effort]*model.Operation) string {
	a, _ := model.DecodeArgs[model.ResultArgs](c.CBOR, o)
	k := effort{decode.ToKey(a.Task), o.Chain.Device}
	before := answered[k]
	answered[k] = o
	if before == nil || c.MayHaveLostDisk(o.Host, min(before.At, o.At)) {
		return ""
	}
	return fmt.Sprintf("its device gave %s for task %s before", before, decode.ShortID(k.task))
}
