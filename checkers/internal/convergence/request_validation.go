package convergence

import (
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// requestValidator checks which requests hosts denied (VM-9). An invalid request is denied at once, with a reason, and
// nothing is signed for it. A valid request is not denied, unless the host's state may have forbidden it.
//
// Validity often depends on what the host had at the time. That is certain for what the same client created, deleted or
// added through the host earlier in the same boot, if nobody else has touched it.
type requestValidator struct {
	*apps.Facts
	catalog *apps.Catalog
	props   *properties
	excuses *excuses

	invalid, valid int // requests that had to be denied, and that could not be denied
}

// checkRequests checks all requests at the end, and then lets the applications' oracles finish.
func (c *Checker) checkRequests(end sim.End) {
	v := &requestValidator{Facts: apps.NewFacts(c.History, c.shown), catalog: c.catalog, props: &c.props, excuses: &c.excuses}
	for _, r := range c.History.DecidedRequests() {
		v.checkRequest(r, end)
	}
	for i := range c.oracles {
		if finish := c.oracles[i].Finish; finish != nil {
			finish(v.Facts, end)
		}
	}
	c.Metric("requests without sense", float64(v.invalid), "")
	c.Metric("requests that could not be denied", float64(v.valid), "")
}

// validateRequest says why a request is invalid whatever its host's state, or reports that it is well-formed. It does
// neither for a request that gives only its kind and space and leaves the rest to the host, or that spells a field in
// another letter case.
func validateRequest(h *model.History, catalog *apps.Catalog, r *model.Request) (why string, wellFormed bool) {
	if cbor.Wellformed(r.Body) != nil || r.Body[0]>>5 != 5 {
		return "it is not a map", false
	}
	fields, err := decode.Fields(h.CBOR, r.Body)
	if err != nil {
		return "", false
	}
	if r.Kind == "sign_in" {
		return apps.BytesOf(32)(fields["seed"]), false
	}
	switch row, known := catalog.Lookup(r.Kind); {
	case row.Spaceless && fields["space"] != nil, row.Schema.InOtherCase(fields):
		return "", false
	case row.Spaceless:
		delete(fields, "do")
		why = row.Schema.Check(fields)
		return why, why == ""
	case apps.BytesOf(32)(fields["space"]) != "":
		return "it names no valid space", false
	case !slices.Contains(h.Truth.Host(r.Host).Spaces, r.Space):
		return "the host does not replicate the space", false
	case len(fields) <= 2 && (len(row.Schema.Required) > 0 || !known):
		return "", false
	case !known:
		return "its kind is unknown", false
	default:
		delete(fields, "do")
		delete(fields, "space")
		why = row.Schema.Check(fields)
		return why, why == ""
	}
}

// preconditions decides a well-formed request, with the results of an apps.Precondition.
func (v *requestValidator) preconditions(r *model.Request, args *model.RequestArgs) (why string, allowed bool) {
	switch row, _ := v.catalog.Lookup(r.Kind); {
	case truth.SchemaIn(v.History.Truth.Host(r.Host), r.Life) < max(row.MinSchema, 1):
		return "the host's release does not support it", false
	case r.FinalDeparture && r.DenialCode == step.DenyNoQuorum:
		return "", false
	case row.Precondition == nil:
		return "", true
	default:
		return row.Precondition(v.Facts, r, args)
	}
}

// checkRequest checks a host's first reply to one request.
func (v *requestValidator) checkRequest(r *model.Request, end sim.End) {
	why, wellFormed := validateRequest(v.History, v.catalog, r)
	var args model.RequestArgs
	row, _ := v.catalog.Lookup(r.Kind)
	if wellFormed && !row.Projected && v.History.CBOR.Unmarshal(r.Body, &args) != nil {
		v.skipValidity(r, skipUndecodable)
		return
	}
	allowed := true
	v.CitedOp = decode.Key{}
	v.forgetAttribution()
	if wellFormed {
		why, allowed = v.preconditions(r, &args)
	}
	signed := r.Signed
	if r.FirstStatus == step.Denied && !v.checkNoWriteOnDenial(r, signed) {
		return
	}
	switch {
	case why == "" && r.Kind == "sign_in":
	case why == "" && !wellFormed:
		v.skipValidity(r, "no schema for the request")
	case why == "" && !allowed && row.Projected && !row.ReadOnly:
		v.skipValidity(r, "left to its application's property") // NAME-requests: see checkAppSamples
	case why == "" && !allowed:
		// It depends on what the host had of other hosts' writes. Deciding that takes a rebuilt state for each request, at a
		// cost that grows with the square of the run's length.
		v.skipValidity(r, "preconditions not known")
	case why == "":
		v.checkValidRequest(r)
	case r.FirstStatus == 0 && !r.HostDown && end.Cut != "":
		v.props.invalidRequestsDenied.Skip(skipRunCut)
	default:
		v.checkInvalidRequest(r, signed, why)
	}
}

// skipValidity counts a request that is not known to be either valid or invalid, under the property that its outcome may violate.
func (v *requestValidator) skipValidity(r *model.Request, reason string) {
	if r.FirstStatus != step.Denied || r.Signed != nil {
		v.props.invalidRequestsDenied.Skip(reason)
	}
	if r.FirstStatus == step.Denied {
		v.props.noSpuriousDenial.Skip(reason)
	}
}

// checkNoWriteOnDenial checks that nothing was signed for a denied request, and returns false on a violation without an excuse.
func (v *requestValidator) checkNoWriteOnDenial(r *model.Request, signed *model.Operation) bool {
	p := v.props.noWriteOnDenial
	if signed == nil {
		p.Check()
		return true
	}
	excuse := v.excuses.fullDisk.If(r.CommitRefused)
	p.FailUnless(excuse, apps.OnRequest(r.RepliedAt, r).Ops(signed.ID).Known(v.defectOfWriteOnDenial(r)),
		"host %d denied request %d (%s) after signing operation %s for it: %s", r.Host, r.ID, r.Kind, signed, r.DenialReason)
	return excuse != nil
}

// checkValidRequest checks that a well-formed request that meets its preconditions was not denied.
func (v *requestValidator) checkValidRequest(r *model.Request) {
	p := v.props.noSpuriousDenial
	if r.Identity == (decode.Key{}) || !v.History.SessionAt(r.Host, r.At).IsConfirmed() {
		return
	}
	switch {
	case r.FirstStatus != step.Denied:
		v.valid++
		p.Check()
	case r.DenialCode == step.DenyRights:
		p.Skip("denied for lack of rights, which policy checks")
	case r.DenialCode == step.DenyPrivate:
		p.Skip("denied for a closed room, which confidentiality checks")
	default:
		p.FailUnless(v.excuseForDenial(r), apps.OnRequest(r.RepliedAt, r).Ops(v.CitedOp),
			"host %d denied request %d (%s), which is well-formed and meets its preconditions: %s",
			r.Host, r.ID, r.Kind, r.DenialReason)
	}
}

// excuseForDenial returns why a host may deny a valid request.
func (v *requestValidator) excuseForDenial(r *model.Request) *report.Excuse {
	switch {
	case r.Signed != nil && r.CommitRefused:
		return v.excuses.fullDisk
	case r.Abandoned:
		return v.excuses.userChanged
	}
	return v.excuses.excerpt.If(r.FromExcerpt)
}

// checkInvalidRequest checks that a request was denied, at once and with a reason. why says what makes it invalid.
func (v *requestValidator) checkInvalidRequest(r *model.Request, signed *model.Operation, why string) {
	v.invalid++
	fail := func(p *report.Property, excuse *report.Excuse, what string) {
		violation := apps.OnRequest(r.At, r)
		if signed != nil {
			violation = violation.Ops(signed.ID)
		}
		p.FailUnless(excuse, violation.Ops(v.CitedOp).Known(v.defectOfIgnoredPrecondition()),
			"host %d %s request %d (%s), which is invalid: %s", r.Host, what, r.ID, r.Kind, why)
	}
	denied, immediate, reason := v.props.invalidRequestsDenied, v.props.immediateDenial, v.props.denialReason
	switch {
	case signed != nil:
		fail(denied, nil, fmt.Sprintf("signed operation %s for", signed))
		return
	case r.FirstStatus == 0:
		fail(denied, v.excuses.hostDown.If(r.HostDown), "never denied")
		return
	case r.FirstStatus != step.Denied:
		fail(denied, nil, "did not deny")
		return
	}
	denied.Check()
	if r.RepliedAt <= r.At {
		immediate.Check()
	} else {
		fail(immediate, nil, fmt.Sprintf("took %v to deny", r.RepliedAt-r.At))
	}
	if r.DenialCode != "" && r.DenialReason != "" {
		reason.Check()
	} else {
		fail(reason, nil, "gave no code or no reason for denying")
	}
}
