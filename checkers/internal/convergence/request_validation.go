package convergence

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// requestValidator checks which requests hosts denied (VM-9). An invalid request is denied at once, with a reason, and
// nothing is signed for it. A valid request is not denied, unless the host's state may have forbidden it.
//
// Validity often depends on what the host had at the time. That is certain for what the same client created, deleted or
// added through the host earlier in the same boot, if nobody else has touched it.
type requestValidator struct {
	*Checker

	// An index of all operations of the run.
	created       map[decode.ElementID]*creation
	relationTypes map[string]bool
	outgoing      map[views.Adjacency][]decode.ElementID  // relations, by the source that they were created with
	deletions     map[decode.ElementID][]*model.Operation // and moves of relations
	textEdits     map[model.PropertyRef][]*model.Operation
	treeMoves     map[model.PropertyRef][]*model.Operation
	maybeVoid     map[*model.Space]bool // an operation may be invalidated
	hasByzantine  map[*model.Space]bool // an operation is Byzantine
	signedFor     map[model.RequestID]*model.Operation

	// The state of the clients, as their requests are checked in order.
	signedInBoot  map[sim.HostID]uint32
	reactions     map[reactionKey]*reactionHistory
	subscriptions map[subscriberKey]int

	citedOp        decode.Key // the operation that the current request's failed precondition mentions, if any
	invalid, valid int        // requests that had to be denied, and that could not be denied
}

// creation describes how an element was created.
type creation struct {
	op       *model.Operation
	kind     string
	relation bool
	to       decode.ElementID // a relation's target, unless the same operation created that
}

// checkRequests checks all requests at the end, when the creator of every element is known.
func (c *Checker) checkRequests(end sim.End) {
	v := &requestValidator{
		Checker:       c,
		created:       map[decode.ElementID]*creation{},
		relationTypes: map[string]bool{},
		outgoing:      map[views.Adjacency][]decode.ElementID{},
		deletions:     map[decode.ElementID][]*model.Operation{},
		textEdits:     map[model.PropertyRef][]*model.Operation{},
		treeMoves:     map[model.PropertyRef][]*model.Operation{},
		maybeVoid:     map[*model.Space]bool{},
		hasByzantine:  map[*model.Space]bool{},
		signedFor:     map[model.RequestID]*model.Operation{},
		signedInBoot:  map[sim.HostID]uint32{},
		reactions:     map[reactionKey]*reactionHistory{},
		subscriptions: map[subscriberKey]int{},
	}
	for _, id := range decode.SortedKeys(c.Ops) {
		v.index(c.Ops[id])
	}
	for _, r := range c.Requests {
		v.checkRequest(r, end)
	}
	v.checkReadYourWrites()
	v.checkViewFreshness(end)
	c.Metric("requests without sense", float64(v.invalid), "")
	c.Metric("requests that could not be denied", float64(v.valid), "")
}

// index records what an operation creates, deletes and edits.
func (v *requestValidator) index(o *model.Operation) {
	space := v.SpaceByID[decode.ToKey(o.Header.Space)]
	if space == nil || o.RefuseReason == step.RefuseMalformed {
		return
	}
	v.maybeVoid[space] = mayHaveInvalidated(space)
	v.hasByzantine[space] = v.hasByzantine[space] || !o.Honest && o.ID != space.Genesis
	if o.Honest {
		v.signedFor[model.RequestID{Host: o.Host, ID: o.Request}] = o
	}
	for _, m := range v.Mutations(o) {
		switch target := decode.ReferencedElement(m.Parts[1]); m.Code {
		case model.CreateNode, model.CreateRelation:
			id, x := model.ElementOf(o, m.Index), &creation{op: o, relation: m.Code == model.CreateRelation}
			if v.CBOR.Unmarshal(m.Parts[1], &x.kind) == nil && x.relation && len(m.Parts) == 4 {
				x.to, v.relationTypes[x.kind] = decode.ReferencedElement(m.Parts[3]), true
				from := views.Adjacency{Element: decode.ReferencedElement(m.Parts[2]), Kind: x.kind}
				v.outgoing[from] = append(v.outgoing[from], id)
			}
			v.created[id] = x
		case model.DeleteElement, model.MoveRelation:
			v.deletions[target] = append(v.deletions[target], o)
		case model.EditText, model.MoveBranch, model.RemoveBranch:
			writes, ref := v.treeMoves, model.PropertyRef{Element: target}
			if m.Code == model.EditText {
				writes = v.textEdits
			}
			if len(m.Parts) > 2 && v.CBOR.Unmarshal(m.Parts[2], &ref.Prop) == nil {
				writes[ref] = append(writes[ref], o)
			}
		}
	}
}

// checkRequest checks a host's first reply to one request.
func (v *requestValidator) checkRequest(r *model.Request, end sim.End) {
	why, wellFormed := validateRequest(v.History, r)
	var args model.RequestArgs
	if wellFormed && v.CBOR.Unmarshal(r.Body, &args) != nil {
		v.skipValidity(skipUndecodable)
		return
	}
	allowed := true
	if v.citedOp = (decode.Key{}); wellFormed {
		why, allowed = v.preconditions(r, &args)
	}
	signed := v.signedFor[r.RequestID]
	if r.FirstStatus == step.Denied && !v.checkNoWriteOnDenial(r, signed) {
		return
	}
	switch {
	case why == "" && r.Kind == "sign_in":
		if r.FirstStatus == step.Shown {
			v.signedInBoot[r.Host] = r.Life
		}
	case why == "" && !wellFormed:
		v.skipValidity("no schema for the request")
	case why == "" && !allowed:
		v.skipValidity("preconditions not known")
	case why == "":
		v.checkValidRequest(r, signed)
	case r.FirstStatus == 0 && r.HostDown:
		v.props.invalidRequestsDenied.Skip("host down")
	case r.FirstStatus == 0 && end.Cut != "":
		v.props.invalidRequestsDenied.Skip(skipRunCut)
	default:
		v.checkInvalidRequest(r, signed, why)
	}
}

// skipValidity counts a request that is not known to be either valid or invalid.
func (v *requestValidator) skipValidity(reason string) {
	v.props.invalidRequestsDenied.Skip(reason)
	v.props.noSpuriousDenial.Skip(reason)
}

// checkNoWriteOnDenial checks that nothing was signed for a denied request, and returns false on a violation.
func (v *requestValidator) checkNoWriteOnDenial(r *model.Request, signed *model.Operation) bool {
	p := v.props.noWriteOnDenial
	if signed != nil && r.CommitRefused {
		p.Skip(skipDiskFault)
		return true
	}
	if p.Check(); signed != nil {
		p.Fail(onRequest(r.RepliedAt, r).Ops(signed.ID),
			"host %d denied request %d (%s) after signing operation %s for it, though its disk refused nothing: %s",
			r.Host, r.ID, r.Kind, signed, r.DenialReason)
	}
	return signed == nil
}

// checkValidRequest checks that a well-formed request that meets its preconditions was not denied.
func (v *requestValidator) checkValidRequest(r *model.Request, signed *model.Operation) {
	p := v.props.noSpuriousDenial
	if v.signedInBoot[r.Host] != r.Life {
		return
	}
	if strings.HasPrefix(r.DenialReason, step.RefuseRights) {
		p.Skip("denied for lack of rights")
		return
	}
	v.valid++
	if r.FirstStatus == step.Denied && signed != nil {
		p.Skip(skipDiskFault)
	} else if p.Check(); r.FirstStatus == step.Denied {
		p.Fail(onRequest(r.RepliedAt, r),
			"host %d denied request %d (%s), which is well-formed and meets its preconditions: %s",
			r.Host, r.ID, r.Kind, r.DenialReason)
	}
}

// checkInvalidRequest checks that a request was denied, at once and with a reason. why says what makes it invalid.
func (v *requestValidator) checkInvalidRequest(r *model.Request, signed *model.Operation, why string) {
	v.invalid++
	fail := func(p *report.Property, what string) {
		violation := onRequest(r.At, r)
		if signed != nil {
			violation = violation.Ops(signed.ID)
		}
		p.Fail(violation.Ops(v.citedOp), "host %d %s request %d (%s), which is invalid: %s", r.Host, what, r.ID, r.Kind, why)
	}
	denied, immediate, reason := v.props.invalidRequestsDenied, v.props.immediateDenial, v.props.denialReason
	switch denied.Check(); {
	case signed != nil:
		fail(denied, fmt.Sprintf("signed operation %s for", signed))
	case r.FirstStatus == 0:
		fail(denied, "never denied")
	case r.FirstStatus != step.Denied:
		fail(denied, "did not deny")
	case r.RepliedAt > r.At:
		immediate.Check()
		reason.Skip("denied late")
		fail(immediate, fmt.Sprintf("took %v to deny", r.RepliedAt-r.At))
	default:
		immediate.Check()
		if reason.Check(); r.DenialReason == "" {
			fail(reason, "gave no reason for denying")
		}
	}
}
