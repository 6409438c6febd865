package authz

import (
	"crypto/sha256"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// refusal is the first time that an honest host refused an operation.
type refusal struct {
	bytes  []byte
	host   sim.HostID
	at     time.Duration
	reason string
	event  string
	life   uint32
}

func newRefusal(e *sim.Event, n *step.Note) *refusal {
	return &refusal{n.Data, e.Host, e.Key.At, n.Text, e.ID(), e.Life}
}

// onRefusal records an honest host's refusal by its bytes, since refusing a bad copy says nothing about a good one.
func (p *Policy) onRefusal(e *sim.Event, n *step.Note) {
	if !p.History.Truth.Host(e.Host).Honest {
		return
	}
	hash := sha256.Sum256(n.Data)
	if p.History.Misdirected(n) {
		if p.misdirected[hash] == nil {
			p.misdirected[hash] = newRefusal(e, n)
		}
		return
	}
	p.refusals++
	first := p.refused[hash]
	hasFewerReasons := first != nil && p.History.Truth.LacksUpgrades(first.host, first.life) && !p.History.Truth.LacksUpgrades(e.Host, e.Life)
	if first == nil || hasFewerReasons {
		p.refused[hash] = newRefusal(e, n)
	}
}

// checkRefusals checks that no host refused an operation that the rules admit, whoever signed it. It runs at the end,
// when the most causal parents are known.
func (p *Policy) checkRefusals() {
	wellFormed := map[decode.Key]*model.Operation{}
	refused := decode.SortedKeys(p.refused)
	for _, hash := range refused {
		if o := p.History.OpenOp(p.refused[hash].bytes); o.RefuseReason == "" {
			wellFormed[hash] = p.History.Adopt(o)
		}
	}
	for _, hash := range refused {
		p.checkRefusal(p.refused[hash], wellFormed[hash], nil)
	}
	for _, hash := range decode.SortedKeys(p.misdirected) {
		if p.refused[hash] == nil {
			p.checkMisdirectedRefusal(p.misdirected[hash])
		}
	}
}

// checkMisdirectedRefusal checks a refusal that may concern only the frame. It adds no operation to the history, since no
// honest host need have taken it for one of its space.
func (p *Policy) checkMisdirectedRefusal(r *refusal) {
	opened := p.History.OpenOp(r.bytes)
	switch known := p.History.Ops[opened.ID]; {
	case opened.RefuseReason != "":
		p.checkRefusal(r, nil, nil)
	case known == nil || !known.Resolved:
		p.props.justifiedRefusal.Skip(skipNoParents)
	default:
		p.checkRefusal(r, known, p.props.excuses.misdirected)
	}
}

// checkRefusal checks that the rules refuse an operation too. It is nil if its bytes alone are a reason to.
func (p *Policy) checkRefusal(r *refusal, o *model.Operation, excuse *report.Excuse) {
	switch prop := p.props.justifiedRefusal; {
	case o != nil && !p.History.Resolve(o):
		prop.Skip(skipNoParents)
	case o == nil || o.RefuseReason != "" || p.History.MayRefuse(r.host, r.life, o):
		prop.Check()
	default:
		prop.FailUnless(excuse, report.At(r.at, r.host).Event(r.event).Ops(o.ID),
			"host %d refused operation %s (%s), which the rules admit, with the reason %q",
			r.host, o, p.History.DescribeOp(o), r.reason)
	}
}

// checkAdmitted checks that an honest replica has no operation that the rules refuse. Each operation is decided once,
// at the first replica that has it. Operations without bytes or without parents are left to the convergence checker.
func (p *Policy) checkAdmitted(at time.Duration, k model.Replica) {
	for _, descendants := range [...]bool{false, true} { // report an invalid operation before those that build on it
		for i := range k.Set.Invalid {
			bad := &k.Set.Invalid[i]
			if bad.Op == nil || bad.Reason == "gap" {
				p.undecidable[bad.ID] = true
				continue
			}
			if p.decided[bad.ID] || (bad.Reason == step.RefuseCause) != descendants {
				continue
			}
			p.decided[bad.ID] = true
			prop := p.props.admission(bad.Reason)
			prop.Check()
			prop.Fail(report.At(at, k.Host).Ops(bad.Op.ID),
				"host %d admitted operation %s (%s), which the rules refuse: %s: %s",
				k.Host, bad.Op, p.History.DescribeOp(bad.Op), bad.Reason, bad.Detail)
		}
	}
	if k.Set.Vetted {
		return
	}
	k.Set.Vetted = true
	for _, o := range k.Set.Ops {
		if p.vetted.Has(o.Number) {
			continue
		}
		if p.vetted.Add(o.Number); !p.decided[o.ID] {
			p.decided[o.ID] = true
			p.admitted++
		}
	}
}

// admission returns the property that is violated by admitting an operation that the rules refuse for this reason.
func (p *policyProperties) admission(reason string) *report.Property {
	switch reason {
	case step.RefuseRights:
		return p.authorizedAdmission
	case step.RefuseSignature:
		return p.authenticAdmission
	case step.RefuseMalformed, step.RefuseBody:
		return p.wellFormedAdmission
	}
	return p.consistentAdmission
}

// countAdmissions counts each rightly admitted operation, and each that was never decided, for all admission properties.
func (p *Policy) countAdmissions() {
	undecided := countAbsent(p.undecidable, p.decided)
	for _, prop := range [...]*report.Property{
		p.props.authorizedAdmission, p.props.authenticAdmission, p.props.wellFormedAdmission, p.props.consistentAdmission,
	} {
		prop.CheckN(p.admitted)
		prop.SkipN("bytes or causal parents missing", undecided)
	}
}

// countAbsent counts the keys of a set that are not in a map.
func countAbsent[V any](set map[decode.Key]bool, from map[decode.Key]V) (n int) {
	for _, key := range decode.SortedKeys(set) {
		if _, ok := from[key]; !ok {
			n++
		}
	}
	return n
}
