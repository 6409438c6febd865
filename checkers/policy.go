package checkers

import (
	"bytes"
	"crypto/sha256"
	"math"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// rightsBudget bounds how many hosts are asked for all roles at one sample, which are long where many people share a
// space. At the end all are asked.
const rightsBudget = 200

// policy derives rights again from the data alone: no unauthorised operation is in an honest journal, none that is
// authorised was refused, and roles and void operations are as they must be (SEC-1, SEC-2, APP-SUB; I12, I16, I18 to I21).
type policy struct {
	tally
	*book
	refused map[key]*refusal // by the hash of the bytes
	judged  map[key]bool
	turn    int

	doubts denials

	admitted, roles, voids, refusals, denied int
}

// refusal is the first time that an honest host refused these bytes.
type refusal struct {
	bytes  []byte
	host   sim.HostID
	at     time.Duration
	reason string
	event  string
}

func newPolicy(b *book) *policy {
	return &policy{
		tally: tally{name: "policy"}, book: b, refused: map[key]*refusal{}, judged: map[key]bool{},
		doubts: newDenials(),
	}
}

// Name implements sim.Checker.
func (p *policy) Name() string { return p.name }

// Wants implements sim.Checker.
func (p *policy) Wants() sim.Kinds { return p.book.wants() }

// Observe implements sim.Checker.
func (p *policy) Observe(e *sim.Event) {
	p.observe(e)
	switch e.Kind {
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteRefused && !p.misdirected(n) {
			p.refuse(e, n)
		} else if n.Kind == step.NoteAuthored && p.noted != nil && p.noted.honest {
			p.doubts.sign(p.noted, p.byID[array(p.noted.head.Space)])
		}
	case sim.OnRequest:
		if r := p.asked[asking{e.Host, e.Input.(*step.Request).ID}]; r != nil {
			p.doubts.ask(r, p.byID[r.space])
		}
	case sim.OnReply:
		if e.Effect.(*step.Reply).Status == step.Denied && p.truth.host(e.Host).Honest {
			p.denied++
			r := p.asked[asking{e.Host, e.Effect.(*step.Reply).Request}]
			if r != nil {
				p.doubts.put(r, p.byID[r.space], e.Key.At)
			}
		}
	case sim.OnBoot, sim.OnCrash:
		p.doubts.forget(e.Host, p.spaces)
	}
}

// refuse remembers a refusal with the bytes, since of a bad copy nothing follows for a good one.
func (p *policy) refuse(e *sim.Event, n *step.Note) {
	if !p.truth.host(e.Host).Honest {
		return
	}
	p.refusals++
	if hash := sha256.Sum256(n.Data); p.refused[hash] == nil {
		p.refused[hash] = &refusal{n.Data, e.Host, e.Key.At, n.Text, e.ID()}
	}
}

// overstrict judges at the end, when all causes are known, that nothing was refused which the rules admit, whoever signed it.
func (p *policy) overstrict() {
	wellFormed := map[key]*operation{}
	refused := sortedKeys(p.refused)
	for _, hash := range refused {
		if o := p.open(p.refused[hash].bytes); o.reason == "" {
			wellFormed[hash] = p.adopt(o)
		}
	}
	for _, hash := range refused {
		if o, r := wellFormed[hash], p.refused[hash]; o != nil && p.resolve(o) && o.reason == "" {
			p.fail(r.at, r.event, "host %d refused operation %s (%s) for %s, and the rules admit it", r.host, o, p.signed(o), r.reason)
		}
	}
}

// Sample implements sim.Checker.
func (p *policy) Sample(at time.Duration, v sim.View) { p.judge(p.look(at, v, false), v, rightsBudget) }

func (p *policy) judge(s *snapshot, v sim.View, budget int) {
	for i := range s.hold {
		k := s.hold[i]
		if k.set == nil {
			continue
		}
		p.checked++
		p.inside(s.at, k)
		p.void(s.at, k, v)
		p.doubts.look(k, p.truth.host(k.host).Identity, p.wronged, p.indulged)
	}
	for i := range s.hold {
		if k := s.hold[(i+p.turn)%len(s.hold)]; k.set != nil && i < budget {
			p.rights(s.at, k, v)
		}
	}
	p.turn += rightsBudget
}

// inside judges admission: what the rules refuse must not be in an honest journal.
func (p *policy) inside(at time.Duration, k holding) {
	for _, follows := range [...]bool{false, true} { // what others rest on is told first
		for i := range k.set.bad {
			b := &k.set.bad[i]
			if b.op == nil || b.reason == "gap" || p.judged[b.id] || (b.reason == step.RefuseCause) != follows {
				continue
			}
			p.judged[b.id] = true
			p.fail(at, "", "host %d admitted operation %s (%s), which the rules refuse: %s: %s", k.host, b.op, p.signed(b.op), b.reason, b.detail)
		}
	}
	if k.set.vetted {
		return
	}
	k.set.vetted = true
	for _, o := range k.set.ops {
		if !p.judged[o.id] {
			p.judged[o.id] = true
			p.admitted++
		}
	}
}

// void compares the operations without effect with those that follow from the set.
func (p *policy) void(at time.Duration, k holding, v sim.View) {
	got, ok := answer(v, k.host, step.InspectVoid, k.space.id)
	if len(k.set.bad) > 0 {
		return
	}
	p.voids++
	want := k.set.voids()
	if ok && bytes.Equal(got, want) {
		return
	}
	told := &set{ids: got}
	for i := 0; i+32 <= len(want); i += 32 {
		if id := key(want[i:]); !told.has(id) {
			p.fail(at, "", "host %d lets operation %s (%s) of space %s take effect, which is void by its %d operations", k.host, short(id), p.ops[id].kind, short(k.space.id), k.set.size())
			return
		}
	}
	must := &set{ids: want}
	for i := 0; i+32 <= len(got); i += 32 {
		if id := key(got[i:]); !must.has(id) {
			p.fail(at, "", "host %d holds operation %s of space %s void, which takes effect by its %d operations", k.host, short(id), short(k.space.id), k.set.size())
			return
		}
	}
	p.fail(at, "", "host %d does not list the void operations of space %s in order", k.host, short(k.space.id))
}

// rights compares the roles with those that follow from the set.
func (p *policy) rights(at time.Duration, k holding, v sim.View) {
	if len(k.set.bad) > 0 {
		return
	}
	p.roles++
	got, ok := answer(v, k.host, step.InspectRights, k.space.id)
	want := k.set.ruling.rights()
	if ok && bytes.Equal(got, want) {
		return
	}
	var told, must map[key]int
	if p.cbor.Unmarshal(got, &told) == nil && p.cbor.Unmarshal(want, &must) == nil {
		for _, who := range sortedKeys(must) {
			if told[who] != must[who] {
				p.fail(at, "", "host %d takes %s for %s in space %s; by its operations the role is %s", k.host, short(who), roleName(told[who]), short(k.space.id), roleName(must[who]))
				return
			}
		}
		for _, who := range sortedKeys(told) {
			if must[who] == 0 {
				p.fail(at, "", "host %d takes %s for %s in space %s; by its operations it has no role", k.host, short(who), roleName(told[who]), short(k.space.id))
				return
			}
		}
	}
	p.fail(at, "", "host %d shows the roles of space %s in another layout", k.host, short(k.space.id))
}

// wronged tells of a denial that no set of rights operations justifies.
func (p *policy) wronged(x *denial, sets int) {
	p.fail(x.replied, x.event, "host %d denied request %d (%s) of %s, who has the right to it by each of the %d sets of rights operations that the host can have held: %s",
		x.host, x.id, x.do, short(p.truth.host(x.host).Identity), sets, x.why)
}

// indulged tells of a request that was accepted and that every set of rights operations forbids.
func (p *policy) indulged(x *denial, sets int) {
	p.fail(x.replied, x.event, "host %d accepted request %d (%s) of %s, who has no right to it by any of the %d sets of rights operations that the host can have held",
		x.host, x.id, x.do, short(p.truth.host(x.host).Identity), sets)
}

// formal tells whether a host denied a request for what no request can bring about: it wrote the header wrongly. A body may be
// malformed by what was asked for, which is too long, say.
func formal(why string) bool {
	for _, reason := range [...]string{step.RefuseMalformed + ": header", step.RefuseSignature, step.RefuseChain, step.RefuseClock, step.RefuseSpace, step.RefuseCause} {
		if strings.HasPrefix(why, reason+": ") {
			return true
		}
	}
	return false
}

// denials judges that no request was denied for a formal fault of the operation that its host made of it, and nobody for want
// of a right that he had all along: he has his role since the genesis, nobody ever revoked him, and what he asked for needs no
// more, nor counts against a quota. Those whose rights he would change count with the highest role that anybody ever gave them.
func (p *policy) denials() {
	for _, r := range p.order {
		s := p.byID[r.space]
		if p.truth.host(r.host).Honest && formal(r.why) {
			p.fail(r.replied, r.event, "host %d made an operation out of request %d (%s) that it refuses itself: %s", r.host, r.id, r.do, r.why)
		}
		if r.first != step.Denied || !strings.HasPrefix(r.why, step.RefuseRights) || s == nil || len(s.rules) == 0 {
			continue
		}
		who := p.truth.host(r.host).Identity
		own := s.rules[0].roles[who]
		if own < member || len(s.revokes[who]) > 0 || r.terms.narrow() && r.do != "begin_epoch" || r.change() == nil && s.rationed(who) {
			continue
		}
		highest := func(x key) int {
			if x == who {
				return own
			}
			most := s.rules[0].roles[x]
			for _, g := range s.grants[x] {
				most = max(most, g.roles[x])
			}
			return most
		}
		article := "a"
		if own >= admin {
			article = "an"
		}
		if s.may(&operation{author: who}, r.change(), highest) == "" {
			p.fail(r.replied, r.event, "host %d denied request %d (%s) of %s, %s %s of the space from the beginning: %s", r.host, r.id, r.do, short(who), article, roleName(own), r.why)
		}
	}
}

// Verdict implements sim.Checker.
func (p *policy) Verdict(end sim.End) sim.Verdict {
	p.judge(p.look(end.At, end.View, true), end.View, math.MaxInt)
	p.denials()
	p.overstrict()
	p.impostures()
	p.strange()
	p.metric("operations admitted", float64(p.admitted), "")
	p.metric("refusals", float64(p.refusals), "")
	p.metric("operations refused, each copy once", float64(len(p.refused)), "")
	p.metric("requests denied", float64(p.denied), "")
	p.metric("denials held to what the host knew", float64(p.doubts.weighed), "")
	p.metric("acceptances held to what the host knew", float64(p.doubts.granted), "")
	p.metric("denials of which too little is known", float64(p.doubts.unsure), "")
	union := p.union(p.look(end.At, end.View, true))
	resolved := p.resolutions(union) + p.expiries(end.At, union) + p.quotas(union)
	return p.verdict(end, counts(p.admitted, "operations derived again", p.voids, "void sets", p.roles, "role tables", p.refusals, "refusals")+resolved)
}
