package apps

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// SharedProperties are those that hold for the views of all projections.
type SharedProperties struct{ roles, links, farLinks, blockLinks *report.Property }

// DeclareSharedProperties declares them.
func DeclareSharedProperties(t *report.Table) SharedProperties {
	return SharedProperties{
		roles: t.Safety("app-roles", "Every application's view states the user's current role, and shows nothing to a user whose role has ended."),
		links: t.Safety("app-links", "Wherever a view refers to an element of any application, it says whether that is live, deleted or missing."),
		farLinks: t.Safety("links-between-spaces",
			"A link shows the title and state of an element of another space if the host has that space and the user a role there. Otherwise, and to agents, it says elsewhere."),
		blockLinks: t.Safety("links-to-blocks",
			"Wherever a view refers to a block of a document, that is live exactly while the document shows it, and a heading's title is its present text."),
	}
}

// ProjectionOracle checks one application's replies against its Projection.
type ProjectionOracle struct {
	Views, Requests *report.Property

	spec       *Projection
	history    *model.History
	shared     SharedProperties
	blocks     BlockReader
	invariants []*report.Property // as in spec
}

// NewChecks returns the oracle for one run, and declares its properties.
func (p *Projection) NewChecks(h *model.History, shared SharedProperties, blocks BlockReader, t *report.Table) *ProjectionOracle {
	o := &ProjectionOracle{
		spec: p, history: h, shared: shared, blocks: blocks,
		Views:    t.Safety(p.Name+"-views", "Each view of the application "+p.Name+" equals the one that is rebuilt from the host's operations."),
		Requests: t.Safety(p.Name+"-requests", "A write of the application "+p.Name+" is accepted exactly if the host's state allows it, and has the requested effect."),
	}
	for _, x := range p.Invariants {
		o.invariants = append(o.invariants, t.Safety(x.Name, x.Statement))
	}
	return o
}

// CheckView checks a reply to a view that was shown in a scene.
func (o *ProjectionOracle) CheckView(at time.Duration, r *model.Request, s *Scene, reply []byte) {
	o.checkView(at, r, s, reply, o.rebuild(r, s, reply))
}

// CheckRecentView is CheckView for a view that may have been rendered in any of several scenes. It checks the view against the
// first scene whose rebuilt view equals it. If none does, it reports the difference from the first scene.
func (o *ProjectionOracle) CheckRecentView(at time.Duration, r *model.Request, scenes []func() *Scene, reply []byte) {
	timeInDoubt, otherInDoubt := false, false
	for _, scene := range scenes {
		s := scene()
		want := o.rebuild(r, s, reply)
		if bytes.Equal(want.fitted, reply) {
			o.checkView(at, r, s, reply, want)
			return
		}
		timeInDoubt = timeInDoubt || s.timeInDoubt
		otherInDoubt = otherInDoubt || s.otherInDoubt
	}
	s := scenes[0]()
	s.timeInDoubt, s.otherInDoubt = timeInDoubt, otherInDoubt
	o.CheckView(at, r, s, reply)
}

// expectedView is the view that a request must show in a scene.
type expectedView struct {
	view   Object
	fitted []byte // to the reply
	added  []AddedField
}

// setBuild gives a scene the build that a request's host ran.
func (o *ProjectionOracle) setBuild(s *Scene, r *model.Request) {
	s.Limits = o.history.Truth.LimitsIn(r.Host, r.Life)
	s.Release = truth.ReleaseIn(o.history.Truth.Host(r.Host), r.Life)
	s.blocks = nil
	if linksReadDocuments(s.Release) {
		s.blocks = o.blocks
	}
}

func (o *ProjectionOracle) rebuild(r *model.Request, s *Scene, reply []byte) expectedView {
	spec, view := o.spec.Views[r.Kind], Object{"role": RoleName(s.Role)}
	o.setBuild(s, r)
	if s.Role != 0 {
		maps.Copy(view, spec.Render(s, As[Values](r.Body)))
	}
	fitted, added := Fit(view, reply, spec.Conditional...)
	return expectedView{view, fitted, added}
}

func (o *ProjectionOracle) checkView(at time.Duration, r *model.Request, s *Scene, reply []byte, want expectedView) {
	f, where := As[Values](r.Body), OnRequest(at, r).Space(r.Space)
	where = where.Known(o.defectOfState(r, s))
	fields, _ := decode.Fields(o.history.WideCBOR, reply) // a reply that is no map has no role
	got := Values(fields)
	role := RoleName(s.Role)
	if o.shared.roles.Check(); got.Text("role") != role || s.Role == 0 && len(got) > 1 {
		where = Blame(o.shared.roles, where, func() *model.Operation {
			return s.Missed(func(earlier *Scene) bool {
				return RoleName(earlier.Role) != got.Text("role") || earlier.Role == 0 && len(got) > 1
			})
		})
		o.shared.roles.Fail(where.Want("role %s", role).Got("role %s and %d other fields", got.Text("role"), len(got)-1),
			"host %d showed %s for request %d without regard to the user's role", r.Host, r.Kind, r.ID)
		return
	}
	if s.Role == 0 {
		o.Views.Check() // there is nothing more to it
		return
	}
	render := func(s *Scene) []byte { return o.rebuild(r, s, reply).fitted }
	missed := func() *model.Operation { return s.MissedIn(reply, render) }
	for i, x := range o.spec.Invariants {
		if !slices.Contains(x.Views, r.Kind) {
			continue
		}
		o.checkInvariant(i, r, where, missed, func() string { return x.Check(s, r.Kind, f, got) })
	}
	o.checkFarLinks(where, r, s, reply)
	if mayShowBlocks(want.fitted) || mayShowBlocks(reply) {
		o.checkBlockSummaries(where, r, s, got, missed)
	}
	if bytes.Equal(want.fitted, reply) {
		o.shared.links.CheckN(bytes.Count(reply, []byte("\x67element"))) // the rebuilt view has the right states
		o.Views.Check()
		o.checkAdded(where, r, s, want)
		return
	}
	if s.timeInDoubt {
		o.Views.Skip("the host's clock may have passed a deadline")
		return
	}
	if s.otherInDoubt {
		o.Views.Skip(skipOtherSpaceInDoubt)
		return
	}
	got.Walk(func(part Values) {
		if e := part.Element("element"); part.Has("element") && part.Has("state") && !isFarLink(part) {
			if o.shared.links.Check(); part.Text("state") != s.ShownState(e) {
				o.shared.links.Fail(Blame(o.shared.links, where, missed).Want("%s", s.ShownState(e)).Got("%s", part.Text("state")),
					"host %d showed element %.6x in the wrong state in %s for request %d", r.Host, e, r.Kind, r.ID)
			}
		}
	})
	path, wanted, shown := firstDifference(r.Kind, want.fitted, reply)
	o.Views.Check()
	o.Views.Fail(Blame(o.Views, where, missed).Want("%s", wanted).Got("%s", shown),
		"host %d showed %s for request %d, which does not follow from its %d operations", r.Host, path, r.ID, len(s.Graph.Set.Ops))
}

// CheckWrite checks the decision on a well-formed write that arrived in a scene. signed is its operation, if any. after
// returns the scene with that operation, or the reason why it is not known.
func (o *ProjectionOracle) CheckWrite(r *model.Request, s *Scene, signed *model.Operation, after func() (*Scene, string)) {
	w, f, where := o.spec.Writes[r.Kind], As[Values](r.Body), OnRequest(r.At, r).Space(r.Space)
	o.setBuild(s, r)
	s.write = r
	where = where.Known(o.defectOfState(r, s))
	why := w.denial(s, f)
	breaksPromise := why == "" && o.checkWriteInvariants(r, s, signed != nil)
	switch {
	case signed == nil && breaksPromise:
		o.Requests.Check()
	case signed == nil && why == "" && !deniedByApplication(r):
		o.Requests.Skip("denied by the node's core")
	case signed == nil && why == "" && w.MayDeny != nil && w.MayDeny(s, f):
		o.Requests.Skip("a denial is allowed, but not required")
	case signed == nil:
		if o.Requests.Check(); why == "" {
			where = where.Known(o.deniedForLostWrite(r, *s))
			o.Requests.Fail(where, "host %d denied request %d (%s), which its state allows: %s", r.Host, r.ID, r.Kind, r.DenialReason)
		}
	case why != "":
		o.Requests.Check()
		o.Requests.Fail(where.Ops(signed.ID), "host %d signed operation %s for request %d (%s), but %s", r.Host, signed, r.ID, r.Kind, why)
	case w.Effect == nil:
		o.Requests.Check()
	default:
		result, skip := after()
		if skip != "" {
			o.Requests.Skip(skip)
			return
		}
		result.takeBuild(s)
		o.Requests.Check()
		if why := w.Effect(s, result, f, signed); why != "" {
			where = where.Known(o.defectOfEffect(r, s, result, signed))
			o.Requests.Fail(where.Ops(signed.ID), "host %d signed operation %s for request %d (%s), but %s", r.Host, signed, r.ID, r.Kind, why)
		}
	}
}

// deniedByApplication reports whether a denial has a code that applications give. Other checkers verify the rest.
func deniedByApplication(r *model.Request) bool {
	return slices.Contains([]step.DenialCode{step.DenyInvalid, step.DenyNotFound, step.DenyNoChange, step.DenyAppRule}, r.DenialCode)
}

func (w *WriteSpec) denial(s *Scene, f Values) string {
	if why := w.unknownSpaceField(s.Release, f); why != "" {
		return why
	}
	for _, field := range slices.Sorted(maps.Keys(w.Names)) {
		if f.Has(field) && !w.namesOtherSpace(s.Graph.Set.Space.ID, f, field) && !s.mayBeNamed(f.Element(field), w.Names[field]) {
			return fmt.Sprintf("its %s is no live vertex of a suitable type", field)
		}
	}
	if w.Denial == nil {
		return ""
	}
	return w.Denial(s, f)
}
