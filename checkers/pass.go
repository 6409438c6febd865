package checkers

import (
	"slices"
	"strings"
	"time"
)

// Kinds of the operations that lend rights, and that end passes.
const (
	delegateKind = "rights.delegate"
	recallKind   = "rights.recall"
	timeKind     = "rights.time"
	epochKind    = "rights.epoch"
)

// pass tells whether a rule is a delegation, or a grant on terms.
func (r *rule) pass() bool { return r.kind == delegateKind || r.terms.narrow() }

// firm tells whether a rule ends passes, and so stands whatever becomes of its author.
func (r *rule) firm() bool { return r.kind == recallKind || r.kind == timeKind || r.kind == epochKind }

// use is what passes are wanted for. The zero value is anything that some policy may permit.
type use struct {
	write    *operation // that all policies must permit, and that rules which follow it do not touch; or nil
	computes bool       // no delegate may
	wary     bool       // no policy permits it
}

func useOf(o *operation) use { return use{write: o, computes: strings.HasPrefix(o.kind, "compute.")} }

// touches tells whether a rule of the set counts against a use.
func (v *ruling) touches(r *rule, u use) bool {
	return v.rules.has(r.number) && (u.write == nil || u.write.index < 0 || !r.past.has(u.write.index))
}

// passes gives the roles that the passes of a past are good for. It spreads them from grants along delegations until nothing changes.
func (v *ruling) passes(past bitset, u use) map[key]int {
	roles, granted := map[key]int{}, v.granted(past)
	for spreads := true; spreads; {
		spreads = false
		for _, p := range v.space.passes {
			if !past.has(p.number) || v.lapsed(&p.terms, u) || u.wary && len(p.terms.Policy) > 0 || u.write != nil && !p.terms.permits(u.write) {
				continue
			}
			issuer, lent := p.op.author, p.kind == delegateKind
			role := p.roles[p.named[0]]
			if lent {
				role = min(role, max(granted(issuer), roles[issuer]))
			}
			if lent && (u.computes || u.write != nil && slices.ContainsFunc(v.space.revokes[issuer], func(r *rule) bool {
				return !past.has(r.number) && v.touches(r, u) && v.binds(r, issuer)
			})) {
				continue
			}
			for _, who := range p.named {
				if role > roles[who] && v.holds(p, who, past) && !(lent && v.recalled(p, who, u)) {
					roles[who], spreads = role, true
				}
			}
		}
	}
	return roles
}

// recalled tells whether the issuer of a delegation took it from somebody, and did not make it after that.
func (v *ruling) recalled(p *rule, who key, u use) bool {
	return slices.ContainsFunc(v.space.ends, func(r *rule) bool {
		return r.kind == recallKind && r.op.author == p.op.author && slices.Contains(r.named, who) && !p.op.past.has(r.number) && v.touches(r, u)
	})
}

// lapsed tells whether the terms are over for a use: by the newest epoch, or by the median of what each timekeeper attested last (I21).
func (v *ruling) lapsed(t *terms, u use) bool {
	if t.Until == 0 && t.Epoch == 0 {
		return false
	}
	keepers, epoch := v.space.rules[0].timekeepers, uint64(0)
	clocks := make([]uint64, max(len(keepers), 1))
	for _, r := range v.space.ends {
		switch {
		case !v.touches(r, u):
		case r.kind == epochKind:
			epoch = max(epoch, r.tick)
		case r.kind == timeKind:
			i := slices.Index(keepers, r.op.author)
			clocks[i] = max(clocks[i], r.tick)
		}
	}
	slices.Sort(clocks)
	return t.Epoch > 0 && epoch >= t.Epoch || t.Until > 0 && clocks[(len(clocks)-1)/2] >= t.Until
}

// moot tells whether a rule's terms could never end, or have ended.
func (v *ruling) moot(r *rule) bool {
	return r != nil && (r.terms.Until > 0 && len(v.space.rules[0].timekeepers) == 0 || v.lapsed(&r.terms, use{}))
}

// expiries judges by the true time, which no node knows: where most timekeepers are honest and their clocks were left alone, each pass ends
// in time, and no honest one attests what is yet to come (APP-SUB; I21). It tells what became of passes.
func (p *policy) expiries(end time.Duration, union []bitset) string {
	passes, over, used, void := 0, 0, 0, 0
	for n, s := range p.spaces {
		if len(s.passes) == 0 {
			continue
		}
		v := s.whole(union[n])
		for _, r := range s.passes {
			if !v.rules.has(r.number) {
				continue
			}
			if passes++; v.lapsed(&r.terms, use{}) {
				over++
			} else if due := p.truth.at(r.terms.Until); r.terms.Until > 0 && r.op.honest && p.punctual(s) && p.truth.Due(max(due, r.op.at)+p.truth.Spread(), 0) < end {
				p.fail(end, "", "operation %s gives a right until %v, which has not lapsed: most timekeepers have not attested that time", r.op, due)
			}
		}
		for _, i := range union[n].members() {
			o := s.ops[i]
			if o.kind == timeKind && o.honest && p.punctual(s) && p.truth.at(o.rule.tick) > o.at+time.Second {
				p.fail(o.at, "", "host %d attests the time %v at %v", o.host, p.truth.at(o.rule.tick), o.at)
			}
			if o.rule == nil && v.granted(o.past)(o.author) < member {
				if used++; v.void(o) {
					void++
				}
			}
		}
	}
	if passes == 0 {
		return ""
	}
	p.metric("passes", float64(passes), "")
	p.metric("passes lapsed", float64(over), "")
	p.metric("writes by passes", float64(used), "")
	p.metric("writes by passes, void", float64(void), "")
	return ", " + counts(passes, "passes", over, "lapsed", used, "writes by them", void, "of these void")
}

// punctual tells whether most timekeepers of a space are honest, and no fault moves clocks.
func (p *policy) punctual(s *space) bool {
	keepers := s.rules[0].timekeepers
	return 2*countOf(keepers, func(who key) bool { return p.people[who] }) > len(keepers) && !p.truth.clocksErr()
}
