package model

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// OpSet is a set of operations that one or more honest hosts have of a space. What follows from it is computed once for
// all of them.
type OpSet struct {
	Space   *Space
	IDs     []byte // 32 bytes each, ascending
	Ops     []*Operation
	Members container.Bitset // by index in the space
	Invalid []InvalidOp      // operations that must not be in the set
	Authz   *AuthzResult
	Lacks   Lacks // the payloads that its hosts lack; see Lacks.Among
	Holders int   // replicas with this set in the current snapshot

	Traced, Vetted bool // the convergence checker, and the policy checker, has visited its operations

	states    []*ReferenceState
	TextEdits map[PropertyRef][]*Operation // by text; nil until a client watches one
	Missing   []*Operation                 // operations due by the end that the set lacks
	heads     []byte
	void      []byte
	erasures  *Erasures
}

// InvalidOp is an id in a set that is inadmissible because of its bytes, its signature, its parents or its author.
type InvalidOp struct {
	ID     decode.Key
	Op     *Operation // nil if the host cannot produce its bytes
	Reason string     // a step.Refuse… reason, "missing" for no bytes, or "gap" for a parent that is not in the set
	Detail string
}

// Size returns the number of ids.
func (s *OpSet) Size() int { return len(s.IDs) / 32 }

// ID returns the i-th id.
func (s *OpSet) ID(i int) decode.Key { return decode.Key(s.IDs[32*i:]) }

// Has reports whether an id is in the set.
func (s *OpSet) Has(id decode.Key) bool {
	lo, hi := 0, s.Size()
	for lo < hi {
		mid := (lo + hi) / 2
		if bytes.Compare(s.IDs[32*mid:32*mid+32], id[:]) < 0 {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo < s.Size() && s.ID(lo) == id
}

// Snapshot is the replicas of all honest hosts that are up, at one instant.
type Snapshot struct {
	At       time.Duration
	final    bool
	taken    bool
	Replicas []Replica // by host, then by space
	up       int
}

// Replica is one host's set of one space.
type Replica struct {
	Host   sim.HostID
	Space  *Space
	Set    *OpSet // nil if the host gives no valid list of ids
	Schema uint8

	Release truth.Release // that the host runs
}

// TakeSnapshot asks every honest host that is up for its sets. Checkers that ask at the same instant share the result.
func (b *History) TakeSnapshot(at time.Duration, v sim.View, final bool) *Snapshot {
	if b.snap.taken && b.snap.At == at && b.snap.final == final {
		return &b.snap
	}
	b.sets[1], b.sets[0] = b.sets[0], map[uint64][]*OpSet{}
	b.snap = Snapshot{At: at, final: final, taken: true, Replicas: b.snap.Replicas[:0]}
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		b.noteLossWithoutBoot(h, at, v)
		t := b.Truth.Host(h)
		if !t.Honest || !v.Up(h) {
			continue
		}
		b.snap.up++
		for _, id := range t.Spaces {
			if s := b.SpaceByID[id]; s != nil {
				ids, ok := InspectSpace(v, h, step.InspectOps, s.ID)
				k := Replica{Host: h, Space: s, Schema: truth.SchemaIn(t, b.Lives[h]), Release: truth.ReleaseIn(t, b.Lives[h])}
				if ok && len(ids)%32 == 0 {
					k.Set = b.intern(v, h, s, ids)
				}
				b.snap.Replicas = append(b.snap.Replicas, k)
			}
		}
	}
	b.learnApplied()
	b.unresolved = slices.DeleteFunc(b.unresolved, func(o *Operation) bool { return o.Resolved || final && b.Resolve(o) })
	return &b.snap
}

// InspectSpace asks a host about a space and strips the layout version.
func InspectSpace(v sim.View, h sim.HostID, query string, space decode.Key) ([]byte, bool) {
	a := v.Inspect(h, InspectQuery(query, space))
	if len(a) == 0 || a[0] != 1 {
		return nil, false
	}
	return a[1:], true
}

// intern returns the set with these ids and with what the host lacks, creating it if necessary. The hash only picks a bucket; the ids decide
// equality.
func (b *History) intern(v sim.View, h sim.HostID, s *Space, ids []byte) *OpSet {
	hash, lacks := uint64(s.Number), b.LacksOf(h).Among((&OpSet{IDs: ids}).Has)
	for i := 0; i+8 <= len(ids); i += 32 {
		hash = hash*0x9e3779b97f4a7c15 + binary.LittleEndian.Uint64(ids[i:])
	}
	for gen := range b.sets {
		for _, k := range b.sets[gen][hash] {
			if k.Space == s && bytes.Equal(k.IDs, ids) && slices.Equal(k.Lacks, lacks) {
				if gen > 0 {
					k.Holders = 0
					b.sets[0][hash] = append(b.sets[0][hash], k)
				}
				k.Holders++
				return k
			}
		}
	}
	k := &OpSet{Space: s, IDs: bytes.Clone(ids), Lacks: lacks, Holders: 1}
	b.sets[0][hash] = append(b.sets[0][hash], k)
	b.FillSet(v, h, k)
	return k
}

// FillSet decodes the operations of a new set, lists the invalid ones and authorizes the rest.
func (b *History) FillSet(v sim.View, h sim.HostID, k *OpSet) {
	s := k.Space
	var fresh []*Operation
	known := make([]*Operation, k.Size())
	for i := range known {
		id := k.ID(i)
		o := b.Ops[id]
		if known[i] = o; o == nil || o.RefuseReason == step.RefuseMalformed || o.RefuseReason == step.RefuseSignature {
			o = b.fetch(v, h, id)
			known[i] = b.Ops[id]
		}
		if o == nil {
			k.Invalid = append(k.Invalid, InvalidOp{id, nil, "missing", "the host does not show bytes with this id"})
		} else if !o.Resolved {
			fresh = append(fresh, o)
		}
	}
	for _, o := range fresh {
		b.Resolve(o)
	}
	var rightsOps container.Bitset
	k.Ops = known[:0] // filtered in place
	for _, o := range known {
		switch {
		case o == nil:
		case o.RefuseReason != "":
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, o.RefuseReason, o.RefuseDetail})
		case !o.Resolved:
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, "gap", "a causal ancestor is not in the set"})
		case o.Space != s:
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, step.RefuseSpace, "it belongs to another space"})
		default:
			b.unseal(o)
			o.markStored()
			if k.Ops = append(k.Ops, o); !o.Admitted {
				o.Admitted, o.AdmittedAt = true, b.snap.At
			}
			k.Members.Add(o.Index)
			if o.Rights != nil {
				rightsOps.Add(o.Rights.Number)
			}
		}
	}
	for _, o := range k.Ops {
		for _, c := range o.Parents {
			if !k.Members.Has(c.Index) {
				k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, "gap", "its parent " + c.String() + " is not in the set"})
			}
		}
	}
	k.Authz = s.AuthorizeUnder(s.ChainIn(k.Members), rightsOps, s.Forks(k.Members)).withQuota(k.Members)
}

// VoidIDs returns the ids of the invalidated operations, ascending.
func (k *OpSet) VoidIDs() []byte {
	if k.void == nil {
		k.void = []byte{}
		for _, o := range k.Ops {
			if k.Authz.IsVoid(o) {
				k.void = append(k.void, o.ID[:]...)
			}
		}
	}
	return k.void
}

// Frontier returns the ids of the set's heads, which are no operation's parent, ascending.
func (k *OpSet) Frontier() []byte {
	if k.heads == nil {
		named := make(container.Bitset, len(k.Members))
		for _, o := range k.Ops {
			for _, c := range o.Parents {
				named.Add(c.Index)
			}
		}
		k.heads = []byte{}
		for _, o := range k.Ops {
			if !named.Has(o.Index) {
				k.heads = append(k.heads, o.ID[:]...)
			}
		}
	}
	return k.heads
}

// InspectQuery formats a query with its argument.
func InspectQuery(query string, arg decode.Key) string {
	return query + " " + hex.EncodeToString(arg[:])
}

// HonestUnion returns, for each space, the indexes of the operations that any replica of a snapshot has.
func (b *History) HonestUnion(s *Snapshot) []container.Bitset {
	all := make([]container.Bitset, len(b.Spaces))
	seen := map[*OpSet]bool{}
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Set != nil && !seen[k.Set] {
			seen[k.Set] = true
			all[k.Space.Number] = all[k.Space.Number].Union(k.Set.Members)
		}
	}
	return all
}

// OpVolume is a number of operations and their total size.
type OpVolume struct{ Ops, Bytes int }

// Add counts an operation.
func (v *OpVolume) Add(o *Operation) { v.Ops++; v.Bytes += len(o.Bytes) }
