package authz

import (
	"bytes"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ruleChecksPerSample bounds the operations that one sample checks against the domain rules. There is no bound at the end.
const ruleChecksPerSample = 5000

// element is one entry of a canonical state.
type element struct {
	_        struct{} `cbor:",toarray"`
	ID       []byte
	Type     string
	From, To []byte
	Deleted  bool
	Props    map[string]cbor.RawMessage
	Meta     map[string]cbor.RawMessage
}

// checkDomainRules checks that no mutation that an application forbids shows in a replica's state. A case is one
// forbidden mutation at one replica. It fails if what the mutation writes differs from the reference state; other
// differences are left to the convergence checker.
func (p *Policy) checkDomainRules(at time.Duration, k model.Replica, v sim.View, budget *int) {
	if k.Set == nil {
		p.props.skipDomainRules(skipUnreadable)
		return
	}
	if len(k.Set.Invalid) > 0 {
		p.props.skipDomainRules(skipInvalidOps)
		return
	}
	state := k.Set.StateSeenBy(p.History.SignedIn(k.Host), truth.Release{Schema: k.Schema}, k.Set.VoidIDs())
	if !state.RulesApplied {
		if *budget < len(k.Set.Ops) {
			p.props.skipDomainRules("sampling cap")
			return
		}
		*budget -= len(k.Set.Ops)
	}
	forbidden := k.Set.Forbidden(state)
	if len(forbidden) == 0 {
		return
	}
	encoded, ok := model.InspectSpace(v, k.Host, step.InspectState, k.Space.ID)
	if !ok || state.Want == nil && k.Set.Fold(state) != nil {
		p.props.skipDomainRules(skipUnreadable)
		return
	}
	var got, want map[decode.ElementID]*element
	if !bytes.Equal(encoded, state.Want) {
		got, want = p.decodeState(encoded), p.decodeState(state.Want)
	}
	for _, o := range forbidden {
		if k.Set.Authz.IsVoid(o.Operation) {
			continue // it has no effect anyway
		}
		for _, b := range o.Breaches {
			rule := p.props.domainRule(b.Code)
			if rule.Check(); shows(&b, got[b.Element], want[b.Element]) {
				rule.Fail(report.At(at, k.Host).Space(k.Space.ID).Ops(o.ID).Known(p.domainRuleDefect(k, o.Operation)),
					"host %d let operation %s (%s) take effect, although the application forbids %s",
					k.Host, o.Operation, p.History.DescribeOp(o.Operation), &b)
			}
		}
	}
}

// decodeState returns the elements of a state, or none if it is malformed.
func (p *Policy) decodeState(encoded []byte) map[decode.ElementID]*element {
	var list []*element
	if p.History.WideCBOR.Unmarshal(encoded, &list) != nil {
		return nil
	}
	byID := map[decode.ElementID]*element{}
	for _, e := range list {
		if e != nil && len(e.ID) == len(decode.ElementID{}) {
			byID[decode.ElementID(e.ID)] = e
		}
	}
	return byID
}

// shows reports whether a replica's element differs from the reference in the part that a forbidden mutation writes.
// Either is nil if it is not visible.
func shows(b *model.Breach, got, want *element) bool {
	switch {
	case b.Code <= model.CreateRelation:
		return got != nil && want == nil // a placeholder is in both
	case got == nil || want == nil:
		return false
	case b.Code == model.DeleteElement:
		return got.Deleted && !want.Deleted
	case b.Restores:
		return want.Deleted && !got.Deleted
	case b.Code == model.MoveRelation:
		return !bytes.Equal(got.From, want.From) || !bytes.Equal(got.To, want.To)
	case got.Deleted != want.Deleted:
		return false
	case b.Code == model.SetMeta:
		return !bytes.Equal(got.Meta[b.Name], want.Meta[b.Name])
	}
	return !bytes.Equal(got.Props[b.Name], want.Props[b.Name])
}

// domainRule returns the property that covers forbidden mutations with a code.
func (p *policyProperties) domainRule(code uint64) *report.Property {
	switch code {
	case model.CreateNode, model.CreateRelation:
		return p.permittedCreation
	case model.DeleteElement:
		return p.permittedDeletion
	}
	return p.permittedChange
}

// skipDomainRules counts a replica that is not checked against the domain rules.
func (p *policyProperties) skipDomainRules(reason string) {
	p.permittedCreation.Skip(reason)
	p.permittedChange.Skip(reason)
	p.permittedDeletion.Skip(reason)
}
