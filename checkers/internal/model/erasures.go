package model

import (
	"bytes"
	"maps"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// ErasureKind is the kind of a list of payloads.
const ErasureKind = "rights.erasure"

// What a list asks for.
const (
	KeepPayloads = iota
	ScheduleErasure
	EraseNow
)

const maxListed = 1024

// PayloadID is the id of an operation, and the index of one of its payloads.
type PayloadID = decode.ElementID

// ErasureList is the content of a well-formed list.
type ErasureList struct {
	Action   uint8       `cbor:"0,keyasint"`
	Payloads []PayloadID `cbor:"1,keyasint"`
}

// decodeErasure returns the list that an operation is, or nil.
func (b *History) decodeErasure(o *Operation, inside *body) *ErasureList {
	var list ErasureList
	if o.Kind != ErasureKind || o.Header.Schema != CheckpointSchema || len(inside.Mutations) > 0 || cbor.Unmarshal(inside.Args, &list) != nil {
		return nil
	}
	ascending := slices.Compact(slices.SortedFunc(slices.Values(list.Payloads), comparePayloads))
	if list.Action > EraseNow || len(ascending) == 0 || len(ascending) > maxListed {
		return nil
	}
	if !bytes.Equal(inside.Args, decode.Encode(ErasureList{list.Action, ascending})) {
		return nil
	}
	return &list
}

func comparePayloads(a, b PayloadID) int { return bytes.Compare(a[:], b[:]) }

// Erasures is what the lists of a set of operations have brought about.
type Erasures struct {
	Erased   map[PayloadID]*Checkpoint // by the checkpoint that did it
	Promised map[PayloadID]bool        // an effective list that is not final erases them at once
	erasing  map[*Checkpoint]bool
}

// Erasures applies the lists of a set, one checkpoint after another.
func (k *OpSet) Erasures() *Erasures {
	if k.erasures != nil {
		return k.erasures
	}
	x := &Erasures{map[PayloadID]*Checkpoint{}, map[PayloadID]bool{}, map[*Checkpoint]bool{}}
	k.erasures = x
	lists := slices.DeleteFunc(slices.Clone(k.Ops), func(o *Operation) bool { return o.Erasure == nil })
	if len(lists) == 0 {
		return x
	}
	authz := k.Authz
	if authz == nil {
		authz = k.Space.AuthorizeSet(k.Members)
	}
	lists = slices.DeleteFunc(lists, authz.IsVoid)
	slices.SortFunc(lists, compareClocks)
	byHeight := map[int][]*Operation{}
	for _, o := range lists {
		byHeight[authz.Chain.Height(o)] = append(byHeight[authz.Chain.Height(o)], o)
	}
	due, retention := map[PayloadID]int64{}, k.Retention()
	for height, c := range authz.Chain {
		for _, o := range byHeight[height] {
			for _, id := range k.Space.listedWithRight(o, authz, c.Cut.Has) {
				x.list(id, o.Erasure.Action, c, erasureTime(c, retention), due)
			}
		}
		for _, id := range slices.SortedFunc(maps.Keys(due), comparePayloads) {
			if due[id] <= int64(c.TimeMS) {
				x.list(id, EraseNow, c, 0, due)
			}
		}
	}
	for _, o := range byHeight[len(authz.Chain)] {
		for _, id := range k.Space.listedWithRight(o, authz, k.Members.Has) {
			x.Promised[id] = x.Promised[id] || o.Erasure.Action == EraseNow
		}
	}
	return x
}

// list applies an action that a checkpoint covers to one payload.
func (x *Erasures) list(id PayloadID, action uint8, c *Checkpoint, at int64, due map[PayloadID]int64) {
	_, isScheduled := due[id]
	switch {
	case x.Erased[id] != nil:
	case action == EraseNow:
		x.Erased[id] = c
		x.erasing[c] = true
		delete(due, id)
	case action == KeepPayloads:
		delete(due, id)
	case !isScheduled:
		due[id] = at
	}
}

// erasureTime returns when the payloads that a checkpoint schedules are due: after the retention, at a multiple of a sixteenth
// of that, or of an hour.
func erasureTime(c *Checkpoint, retention time.Duration) int64 {
	step := max(min(retention/16, time.Hour).Milliseconds(), 1)
	end := max(int64(c.TimeMS), 0) + retention.Milliseconds()
	return end + (step-end%step)%step
}

// listedWithRight returns those payloads of a list that exist in some operations, and for which its author may ask that.
func (s *Space) listedWithRight(o *Operation, authz *AuthzResult, has func(index int) bool) []PayloadID {
	action := o.Erasure.Action
	forAll := action == KeepPayloads || action == ScheduleErasure && authz.AuthorRole(o) >= RoleAdmin
	return slices.DeleteFunc(slices.Clone(o.Erasure.Payloads), func(id PayloadID) bool {
		target := s.byID[decode.Key(id[:32])]
		return target == nil || !has(target.Index) || int(id[32]) >= len(target.Payloads) || !forAll && target.User != o.User
	})
}

// HasLostText reports whether a register with which an operation created an element is erased, or promised to be.
func (x *Erasures) HasLostText(creation *Operation, e decode.ElementID) bool {
	for i, hole := range creation.Holes {
		id := ElementOf(creation, i)
		isRegister := hole.Mutation >= 0 && hole.N == 0
		if isRegister && (x.Erased[id] != nil || x.Promised[id]) && creation.Changes()[hole.Mutation].Element == e {
			return true
		}
	}
	return false
}

// ErasuresUpTo returns the erasures in the causal past of a checkpoint's certificate, and its own.
func (s *Space) ErasuresUpTo(c *Checkpoint) *Erasures {
	set := &OpSet{Space: s, Members: CausalClosure(c.Certificates[0])}
	for _, i := range set.Members.Members() {
		set.Ops = append(set.Ops, s.Ops[i])
	}
	return set.Erasures()
}

// Erases reports whether a checkpoint has erased any payload.
func (x *Erasures) Erases(c *Checkpoint) bool { return x.erasing[c] }

// MayBeErasedEarly reports whether an operation's user has signed a list that erases one of its payloads at once.
func (o *Operation) MayBeErasedEarly() bool {
	isOwn := func(id PayloadID) bool { return decode.Key(id[:32]) == o.ID }
	return o.Space != nil && slices.ContainsFunc(o.Space.Ops, func(x *Operation) bool {
		return x.Erasure != nil && x.Erasure.Action == EraseNow && x.User == o.User && slices.ContainsFunc(x.Erasure.Payloads, isOwn)
	})
}

// Schedules returns the lists that schedule the erasure of one of an operation's payloads.
func (o *Operation) Schedules() (lists []*Operation) {
	isOwn := func(id PayloadID) bool { return decode.Key(id[:32]) == o.ID }
	for _, x := range o.Space.Ops {
		if x.Erasure != nil && x.Erasure.Action == ScheduleErasure && slices.ContainsFunc(x.Erasure.Payloads, isOwn) {
			lists = append(lists, x)
		}
	}
	return lists
}
