package checkers

import (
	"bytes"
	"cmp"
	"math"
	"slices"
)

// rationed tells whether the space has a quota that holds for somebody: owners are free of it.
func (s *space) rationed(who key) bool { return s.quota > 0 && s.rules[0].roles[who] < owner }

// multiplies tells whether a rule lends a right to write under a quota, of which each delegate has her own.
func (s *space) multiplies(r *rule) bool {
	return s.quota > 0 && r.kind == delegateKind && r.roles[r.named[0]] >= member
}

// allowance is the bytes that somebody may have written before a write that follows these rules: a quota for each epoch from 0 on.
func (s *space) allowance(rules bitset) uint64 {
	most := s.quota
	for _, r := range s.ends {
		switch {
		case r.kind != epochKind || !rules.has(r.number):
		case r.tick >= math.MaxUint64/s.quota:
			return math.MaxUint64
		default:
			most = max(most, s.quota*(r.tick+1))
		}
	}
	return most
}

// overdraws tells whether the writes before one in its chain have spent its allowance.
func (s *space) overdraws(o *operation) bool {
	if o.rule != nil || !s.rationed(o.author) {
		return false
	}
	spent := 0
	for x := o; x.head.Seq > 1; {
		if x = x.causes[0]; x.rule == nil {
			spent += len(x.bytes)
		}
	}
	return uint64(spent) >= s.allowance(o.past)
}

// charged are the writes among some operations that count against a quota.
func (s *space) charged(members bitset) (writes []*operation) {
	if s.quota == 0 {
		return nil
	}
	for _, i := range members.members() {
		if o := s.ops[i]; o.rule == nil && s.rationed(o.author) {
			writes = append(writes, o)
		}
	}
	return writes
}

// over is the ruling for one of the sets that share it. There a write is also void if its author's earlier ones, by (clock, id), have spent
// its allowance.
func (v *ruling) over(members bitset) *ruling {
	writes := v.space.charged(members)
	if writes == nil {
		return v
	}
	slices.SortFunc(writes, func(a, b *operation) int {
		return cmp.Or(cmp.Compare(a.head.Clock, b.head.Clock), bytes.Compare(a.id[:], b.id[:]))
	})
	w := *v
	w.memo, w.spent = nil, map[key]uint64{}
	for _, o := range writes {
		if w.spent[o.author] >= v.space.allowance(o.past) {
			w.excess.add(o.index)
		}
		w.spent[o.author] += uint64(len(o.bytes))
	}
	return &w
}

// quotas tells how near anybody came to her allowance, in the sets that the hosts hold together (SEC-2; I16).
func (p *policy) quotas(union []bitset) string {
	var most, allowance uint64
	void, kept := 0, 0
	for n, s := range p.spaces {
		if s.quota == 0 {
			continue
		}
		v, effective := s.whole(union[n]), map[key]uint64{}
		for _, o := range s.charged(union[n]) {
			if v.excess.has(o.index) {
				void, kept = void+1, kept+len(o.bytes)
			} else if !v.void(o) {
				effective[o.author] += uint64(len(o.bytes))
			}
			if effective[o.author] > most {
				most, allowance = effective[o.author], s.allowance(v.rules)
			}
		}
	}
	if allowance == 0 {
		return ""
	}
	p.metric("most bytes of one identity that take effect", float64(most), "B")
	p.metric("allowance of that identity", float64(allowance), "B")
	p.metric("writes void by a quota", float64(void), "")
	p.metric("bytes void by a quota", float64(kept), "B")
	return ", " + counts(int(most), "bytes of one identity in effect", int(min(allowance, math.MaxInt)), "allowed", void, "writes void by a quota")
}
