package apps

import (
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// AppSchema is the schema that introduced the applications that are declared as projections.
const AppSchema = 4

// PromiseSchema is the schema from which applications keep the invariants that were AddedLater.
const PromiseSchema = 5

// Projection describes an application whose decisions and views are functions of the graph and the user. The convergence
// checker evaluates these functions on states that it rebuilds from the operations that a host had applied.
type Projection struct {
	Name       string                       // of its properties, NAME-views and NAME-requests
	Types      map[string]model.VertexRules // FromSchema is at least AppSchema, and may be left out
	Writes     map[string]WriteSpec         // by the name of the request, which is also the kind of its operation
	Views      map[string]ViewSpec
	Invariants []Invariant
	Meanings   Meanings // see App

	// Conceals reports whether no view may tell the user of a live element. It guards the fields that a reply adds; nil stands for false.
	Conceals func(s *Scene, e ID) bool

	Defect    StateDefect                     // may be nil
	NewOracle func(Env, *report.Table) Oracle // for further checks; may be nil
}

// WriteSpec describes a request that signs one operation.
type WriteSpec struct {
	About     string // see Request for these three
	Meanings  Meanings
	ForAgents bool
	Since     uint8 // the schema that introduced it, if that is later than AppSchema

	Required, Optional Fields
	// Names lists the fields that name vertices, with the types that each may have; no type means any. The request must
	// be denied unless they are live.
	Names map[string][]string
	// SpaceOf maps a field of Names to an optional one that names its space. A vertex of another space need not be live.
	SpaceOf map[string]string
	// Denial says why the request must be denied in a state, or returns "" if it must be accepted from a user who may
	// write. It covers the domain rules too. nil stands for "".
	Denial func(s *Scene, f Values) string
	// MayDeny reports whether the request may be denied in a state in which it need not be. nil stands for false.
	MayDeny func(s *Scene, f Values) bool
	// Says is what the operation must say whatever the state, and Effect says how its effect differs from the request, or
	// returns "". At least one of the two is required.
	Says   Expectation
	Effect func(before, after *Scene, f Values, o *model.Operation) string
	Defect EffectDefect // may be nil

	ByService bool // see Request
}

// Described returns the write with its About and Meanings, for rows that a function builds.
func (w WriteSpec) Described(about string, meanings Meanings) WriteSpec {
	w.About = about
	w.Meanings = meanings
	return w
}

// ViewSpec describes a request that reads. The fields "subscribe" and "patches" and the reply's "role" are added.
type ViewSpec struct {
	About     string // see Request for these three
	Meanings  Meanings
	ForAgents bool
	Since     uint8 // as in WriteSpec

	Required, Optional Fields
	Render             func(s *Scene, f Values) Object // for a user who has a role; should be naive

	// Conditional lists the paths of the keys that Render sets only in some states, such as blocks[].placeholder, so that one in
	// the wrong state does not pass as an added field. Parts that are Exact, and views that withhold their subject, need none.
	Conditional []string
}

// Invariant is a promise about the replies to some views. It is checked before they are compared with Render, so that a
// failure names the promise.
type Invariant struct {
	Name, Statement string
	Views           []string
	// Check says how a reply to a user with a role breaks the promise, or returns "". The text follows "host N ".
	Check func(s *Scene, view string, f Values, got Values) string

	// Writes lists the requests whose acceptance may break the promise. Broken says how one does in a state, or returns "".
	// The text follows "but". A host that makes the promise must deny such a request.
	Writes []string
	Broken func(s *Scene, f Values) string

	// AddedLater says that the promise is made only from PromiseSchema on. See Promised.
	AddedLater bool
}

// Object is an expected view, or a part of one. A nil slice stands for an empty list.
type Object = map[string]any

// App returns the application's tables.
func (p Projection) App() App {
	app := App{
		Name: p.Name, Projection: &p, NewOracle: p.NewOracle, Meanings: p.Meanings,
		Kinds: map[string]model.Kind{}, Requests: map[string]Request{}, Rules: map[string]model.VertexRules{},
	}
	for _, name := range slices.Sorted(maps.Keys(p.Types)) {
		rules := p.Types[name]
		rules.FromSchema = max(AppSchema, rules.FromSchema)
		app.Rules[name] = rules
	}
	for _, name := range slices.Sorted(maps.Keys(p.Writes)) {
		w := p.Writes[name]
		if w.Says == nil && w.Effect != nil {
			w.Says = func(*Write) (_, skip string) { return "", "its effect is checked instead" }
		}
		app.Kinds[name] = model.Kind{Schema: max(AppSchema, w.Since), Sealable: true}
		app.Requests[name] = Request{
			About: w.About, Meanings: w.Meanings, ForAgents: w.ForAgents,
			Schema:    Schema{Required: w.Required, Optional: w.Optional, Strict: true, ExactCase: true},
			MinSchema: max(AppSchema, w.Since), Writes: w.Says, ByService: w.ByService,
			Precondition: w.precondition, Projected: true,
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Views)) {
		v := p.Views[name]
		optional := Fields{"subscribe": Boolean, "patches": Boolean}
		maps.Copy(optional, v.Optional)
		meanings := Meanings{
			"subscribe": "show the view again after every change",
			"patches":   "with subscribe, from node release 5 on: after the first reply, send only the edits of the view",
		}
		maps.Copy(meanings, v.Meanings)
		app.Requests[name] = Request{
			About: v.About, Meanings: meanings, ForAgents: v.ForAgents,
			RequestTraits: model.RequestTraits{ReadOnly: true, Subscribes: subscribes, MayPatch: true},
			Schema:        Schema{Required: v.Required, Optional: optional, Strict: true, ExactCase: true},
			MinSchema:     max(AppSchema, v.Since), Precondition: viewPrecondition, Projected: true,
		}
	}
	return app
}

func subscribes(mode cbor.DecMode, body []byte) bool {
	var f Values
	return mode.Unmarshal(body, &f) == nil && f.Bool("subscribe")
}

// patchSchema is the schema of the first release that sends patches.
const patchSchema = 5

func viewPrecondition(f *Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	fields := As[Values](r.Body)
	switch {
	case fields.Has("patches") && truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < patchSchema:
		return "the host's release sends no patches", false
	case fields.Bool("patches") && !fields.Bool("subscribe"):
		return "it asks for patches without subscribing", false
	}
	return "", !fields.Bool("subscribe") || FarFromViewLimit(f, r)
}

// notAmong begins the complaint of OneOf.
const notAmong = "is none of "

// OneOf accepts some texts.
func OneOf(words ...string) Validator {
	return func(raw cbor.RawMessage) string {
		var word string
		if cbor.Unmarshal(raw, &word) != nil || !slices.Contains(words, word) {
			return notAmong + quoted(words)
		}
		return ""
	}
}

// Identity accepts a user's key.
func Identity(raw cbor.RawMessage) string { return BytesOf(len(decode.Key{}))(raw) }

// Creates expects an operation that creates a vertex, then sets a register for each of some fields that the request has,
// and then makes further mutations.
func Creates(vertexType string, fields []string, more ...Mutation) Expectation {
	return func(w *Write) (why, skip string) {
		return Mutations(slices.Concat([]Mutation{{model.CreateNode, vertexType}}, w.setsGiven(0, fields), more)...)(w)
	}
}

// Sets expects an operation that sets a register of the element in one field for each of some fields that the request has.
func Sets(element string, fields ...string) Expectation {
	return func(w *Write) (why, skip string) { return Mutations(w.setsGiven(Field(element), fields)...)(w) }
}

func (w *Write) setsGiven(element any, fields []string) (all []Mutation) {
	for _, name := range fields {
		if w.Fields[name] != nil {
			all = append(all, Mutation{model.SetRegister, element, name, Field(name)})
		}
	}
	return all
}

// Deletion describes the request that deletes a vertex, which only some users may do.
func Deletion(field string, who model.Actors, types ...string) WriteSpec {
	return WriteSpec{
		Required: Fields{field: ElementID}, Names: map[string][]string{field: types},
		Denial: func(s *Scene, f Values) string {
			return cmp.Or(s.Forbids(who, f.Element(field)), s.TakesOthersWork(f.Element(field)))
		},
		Says: Mutations(Mutation{model.DeleteElement, Field(field)}),
	}
}

// By returns the one way to create or delete an element.
func By(who model.Actors) []model.Permit { return []model.Permit{{Who: who}} }

// Registers returns the permissions for registers that the same users may write. Pass the result of an earlier call, or nil.
func Registers(props map[string][]model.Permit, who model.Actors, names ...string) map[string][]model.Permit {
	all := map[string][]model.Permit{}
	maps.Copy(all, props)
	for _, name := range names {
		all[name] = []model.Permit{{Who: who, Codes: []uint64{model.SetRegister}}}
	}
	return all
}
