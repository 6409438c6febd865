// Package authz checks authorization: that nodes admit and invalidate the right operations, agree with each other,
// accuse no honest device, and detect equivocation.
package authz

import (
	"bytes"
	"crypto/sha256"
	"math"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// rightsBudget bounds how many hosts are asked for all roles at one sample, which are long where many people share a
// space. At the end all are asked.
const rightsBudget = 200

// Policy derives rights again from the data alone: no unauthorised operation is in an honest journal, none that is
// authorised was refused, and roles and void operations are as they must be (SEC-1, SEC-2, APP-SUB; I12, I16, I18 to I21).
type Policy struct {
	report.Builder
	*model.History
	refused map[decode.Key]*refusal // by the hash of the bytes
	judged  map[decode.Key]bool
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

func NewPolicy(b *model.History) *Policy {
	return &Policy{
		Builder: report.Builder{CheckerName: "policy"}, History: b, refused: map[decode.Key]*refusal{}, judged: map[decode.Key]bool{},
		doubts: newDenials(),
	}
}

// Name implements sim.Checker.
func (p *Policy) Name() string { return p.CheckerName }

// Wants implements sim.Checker.
func (p *Policy) Wants() sim.Kinds { return p.History.WantedEvents() }

// Observe implements sim.Checker.
func (p *Policy) Observe(e *sim.Event) {
	p.Record(e)
	switch e.Kind {
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteRefused && !p.Misdirected(n) {
			p.refuse(e, n)
		} else if n.Kind == step.NoteAuthored && p.LastNotedOp != nil && p.LastNotedOp.Honest {
			p.doubts.sign(p.LastNotedOp, p.SpaceByID[decode.ToKey(p.LastNotedOp.Header.Space)])
		}
	case sim.OnRequest:
		if r := p.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]; r != nil {
			p.doubts.ask(r, p.SpaceByID[r.Space])
		}
	case sim.OnReply:
		if e.Effect.(*step.Reply).Status == step.Denied && p.Truth.Host(e.Host).Honest {
			p.denied++
			r := p.RequestByID[model.RequestID{Host: e.Host, ID: e.Effect.(*step.Reply).Request}]
			if r != nil {
				p.doubts.put(r, p.SpaceByID[r.Space], e.Key.At)
			}
		}
	case sim.OnBoot, sim.OnCrash:
		p.doubts.forget(e.Host, p.Spaces)
	}
}

// refuse remembers a refusal with the bytes, since of a bad copy nothing follows for a good one.
func (p *Policy) refuse(e *sim.Event, n *step.Note) {
	if !p.Truth.Host(e.Host).Honest {
		return
	}
	p.refusals++
	if hash := sha256.Sum256(n.Data); p.refused[hash] == nil {
		p.refused[hash] = &refusal{n.Data, e.Host, e.Key.At, n.Text, e.ID()}
	}
}

// overstrict judges at the end, when all causes are known, that nothing was refused which the rules admit, whoever signed it.
func (p *Policy) overstrict() {
	wellFormed := map[decode.Key]*model.Operation{}
	refused := decode.SortedKeys(p.refused)
	for _, hash := range refused {
		if o := p.OpenOp(p.refused[hash].bytes); o.RefuseReason == "" {
			wellFormed[hash] = p.Adopt(o)
		}
	}
	for _, hash := range refused {
		if o, r := wellFormed[hash], p.refused[hash]; o != nil && p.Resolve(o) && o.RefuseReason == "" {
			p.Fail(r.at, r.event, "host %d refused operation %s (%s) for %s, and the rules admit it", r.host, o, p.DescribeOp(o), r.reason)
		}
	}
}

// Sample implements sim.Checker.
func (p *Policy) Sample(at time.Duration, v sim.View) {
	p.judge(p.TakeSnapshot(at, v, false), v, rightsBudget)
}

func (p *Policy) judge(s *model.Snapshot, v sim.View, budget int) {
	for i := range s.Replicas {
		k := s.Replicas[i]
		if k.Set == nil {
			continue
		}
		p.Checked++
		p.inside(s.At, k)
		p.void(s.At, k, v)
		p.doubts.look(k, p.Truth.Host(k.Host).Identity, p.wronged, p.indulged)
	}
	for i := range s.Replicas {
		if k := s.Replicas[(i+p.turn)%len(s.Replicas)]; k.Set != nil && i < budget {
			p.rights(s.At, k, v)
		}
	}
	p.turn += rightsBudget
}

// inside judges admission: what the rules refuse must not be in an honest journal.
func (p *Policy) inside(at time.Duration, k model.Replica) {
	for _, follows := range [...]bool{false, true} { // what others rest on is told first
		for i := range k.Set.Invalid {
			b := &k.Set.Invalid[i]
			if b.Op == nil || b.Reason == "gap" || p.judged[b.ID] || (b.Reason == step.RefuseCause) != follows {
				continue
			}
			p.judged[b.ID] = true
			p.Fail(at, "", "host %d admitted operation %s (%s), which the rules refuse: %s: %s", k.Host, b.Op, p.DescribeOp(b.Op), b.Reason, b.Detail)
		}
	}
	if k.Set.Vetted {
		return
	}
	k.Set.Vetted = true
	for _, o := range k.Set.Ops {
		if !p.judged[o.ID] {
			p.judged[o.ID] = true
			p.admitted++
		}
	}
}

// void compares the operations without effect with those that follow from the set.
func (p *Policy) void(at time.Duration, k model.Replica, v sim.View) {
	got, ok := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
	if len(k.Set.Invalid) > 0 {
		return
	}
	p.voids++
	want := k.Set.VoidIDs()
	if ok && bytes.Equal(got, want) {
		return
	}
	told := &model.OpSet{IDs: got}
	for i := 0; i+32 <= len(want); i += 32 {
		if id := decode.Key(want[i:]); !told.Has(id) {
			p.Fail(at, "", "host %d lets operation %s (%s) of space %s take effect, which is void by its %d operations", k.Host, decode.ShortID(id), p.Ops[id].Kind, decode.ShortID(k.Space.ID), k.Set.Size())
			return
		}
	}
	must := &model.OpSet{IDs: want}
	for i := 0; i+32 <= len(got); i += 32 {
		if id := decode.Key(got[i:]); !must.Has(id) {
			p.Fail(at, "", "host %d holds operation %s of space %s void, which takes effect by its %d operations", k.Host, decode.ShortID(id), decode.ShortID(k.Space.ID), k.Set.Size())
			return
		}
	}
	p.Fail(at, "", "host %d does not list the void operations of space %s in order", k.Host, decode.ShortID(k.Space.ID))
}

// rights compares the roles with those that follow from the set.
func (p *Policy) rights(at time.Duration, k model.Replica, v sim.View) {
	if len(k.Set.Invalid) > 0 {
		return
	}
	p.roles++
	got, ok := model.InspectSpace(v, k.Host, step.InspectRights, k.Space.ID)
	want := k.Set.Authz.EncodeRoles()
	if ok && bytes.Equal(got, want) {
		return
	}
	var told, must map[decode.Key]int
	if p.CBOR.Unmarshal(got, &told) == nil && p.CBOR.Unmarshal(want, &must) == nil {
		for _, who := range decode.SortedKeys(must) {
			if told[who] != must[who] {
				p.Fail(at, "", "host %d takes %s for %s in space %s; by its operations the role is %s", k.Host, decode.ShortID(who), model.RoleName(told[who]), decode.ShortID(k.Space.ID), model.RoleName(must[who]))
				return
			}
		}
		for _, who := range decode.SortedKeys(told) {
			if must[who] == 0 {
				p.Fail(at, "", "host %d takes %s for %s in space %s; by its operations it has no role", k.Host, decode.ShortID(who), model.RoleName(told[who]), decode.ShortID(k.Space.ID))
				return
			}
		}
	}
	p.Fail(at, "", "host %d shows the roles of space %s in another layout", k.Host, decode.ShortID(k.Space.ID))
}

// wronged tells of a denial that no set of rights operations justifies.
func (p *Policy) wronged(x *denial, sets int) {
	p.Fail(x.RepliedAt, x.Event, "host %d denied request %d (%s) of %s, who has the right to it by each of the %d sets of rights operations that the host can have held: %s",
		x.Host, x.ID, x.Kind, decode.ShortID(p.Truth.Host(x.Host).Identity), sets, x.DenialReason)
}

// indulged tells of a request that was accepted and that every set of rights operations forbids.
func (p *Policy) indulged(x *denial, sets int) {
	p.Fail(x.RepliedAt, x.Event, "host %d accepted request %d (%s) of %s, who has no right to it by any of the %d sets of rights operations that the host can have held",
		x.Host, x.ID, x.Kind, decode.ShortID(p.Truth.Host(x.Host).Identity), sets)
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
func (p *Policy) denials() {
	for _, r := range p.Requests {
		s := p.SpaceByID[r.Space]
		if p.Truth.Host(r.Host).Honest && formal(r.DenialReason) {
			p.Fail(r.RepliedAt, r.Event, "host %d made an operation out of request %d (%s) that it refuses itself: %s", r.Host, r.ID, r.Kind, r.DenialReason)
		}
		if r.FirstStatus != step.Denied || !strings.HasPrefix(r.DenialReason, step.RefuseRights) || s == nil || len(s.RightsOps) == 0 {
			continue
		}
		who := p.Truth.Host(r.Host).Identity
		own := s.RightsOps[0].Roles[who]
		if own < model.RoleMember || len(s.Revokes[who]) > 0 || r.Terms.Narrow() && r.Kind != "begin_epoch" || r.RightsChange() == nil && s.HasQuota(who) {
			continue
		}
		highest := func(x decode.Key) int {
			if x == who {
				return own
			}
			most := s.RightsOps[0].Roles[x]
			for _, g := range s.Grants[x] {
				most = max(most, g.Roles[x])
			}
			return most
		}
		article := "a"
		if own >= model.RoleAdmin {
			article = "an"
		}
		if s.DenialReason(&model.Operation{Author: who}, r.RightsChange(), highest) == "" {
			p.Fail(r.RepliedAt, r.Event, "host %d denied request %d (%s) of %s, %s %s of the space from the beginning: %s", r.Host, r.ID, r.Kind, decode.ShortID(who), article, model.RoleName(own), r.DenialReason)
		}
	}
}

// Verdict implements sim.Checker.
func (p *Policy) Verdict(end sim.End) sim.Verdict {
	p.judge(p.TakeSnapshot(end.At, end.View, true), end.View, math.MaxInt)
	p.denials()
	p.overstrict()
	p.impostures()
	p.strange()
	p.Metric("operations admitted", float64(p.admitted), "")
	p.Metric("refusals", float64(p.refusals), "")
	p.Metric("operations refused, each copy once", float64(len(p.refused)), "")
	p.Metric("requests denied", float64(p.denied), "")
	p.Metric("denials held to what the host knew", float64(p.doubts.weighed), "")
	p.Metric("acceptances held to what the host knew", float64(p.doubts.granted), "")
	p.Metric("denials of which too little is known", float64(p.doubts.unsure), "")
	union := p.HonestUnion(p.TakeSnapshot(end.At, end.View, true))
	resolved := p.resolutions(union) + p.expiries(end.At, union) + p.quotas(union)
	return p.Build(end, report.Counts(p.admitted, "operations derived again", p.voids, "void sets", p.roles, "role tables", p.refusals, "refusals")+resolved)
}
