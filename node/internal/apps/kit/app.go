// Package kit turns the declaration of an application into a module: its types become domain rules, its writes validate
// their fields and sign one operation each, and its views are maintained incrementally (APP, NODE-3).
//
// An application has no storage and no networking. It reads a Space and fills in a Draft.
package kit

import (
	"bytes"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Schema is the schema version that introduced the applications.
const Schema = 4

// PromiseSchema is the schema from which deletions leave other elements alone, and notifications and presence follow edits
// and crashes. Older schemas keep their released behaviour.
const PromiseSchema = 5

// App declares an application.
type App struct {
	Name   string
	Since  uint8 // the node release that introduced its requests, if that is later than 4
	Types  []Type
	Writes map[string]Write // by the name of the request, which is also the kind of its operation
	Views  map[string]View

	Service func(Service) // starts the work that a server does without a client; may be nil
}

// Write is a request that signs one operation.
type Write struct {
	Fields Fields
	// Draft fills in the operation, or denies the request. The elements that the fields name are live and have their
	// types. It sees the committed state, without the node's operations that are still on their way to the disk.
	Draft func(s *Space, a Args, d *Draft) error
}

// View is a request that reads. Every view also takes the field "subscribe", and its reply also has "role". A user without a
// role gets nothing else.
type View struct {
	Fields Fields
	// Render must be a function of what it reads through s. The elements that the fields name may be absent.
	Render func(s *Space, a Args) Object
}

// Object is a view or a part of one. A nil slice in it is encoded as an empty list.
type Object = map[string]any

// Module returns the application's module.
func (app App) Module() module.Module {
	handlers := module.Handlers[*instance]{}
	for _, name := range slices.Sorted(maps.Keys(app.Writes)) {
		handlers[name] = app.Writes[name].serve
	}
	for _, name := range slices.Sorted(maps.Keys(app.Views)) {
		v := app.Views[name]
		fields := Fields{"subscribe": Bool().Optional()}
		maps.Copy(fields, v.Fields)
		v.Fields = fields
		handlers[name] = v.serve
	}
	m := module.Stateful(app.Name, newInstance, handlers)
	m.MinProtocol = max(wire.V4, app.Since)
	if app.Service != nil {
		m = module.WithService(m, func(in *instance, h module.ServiceHost) { app.Service(Service{h, in}) })
	}
	for _, t := range app.Types {
		m.Rules = append(m.Rules, t.rules()...)
	}
	return m
}

// instance is an application on one node.
type instance struct {
	host   module.Host
	caches map[*journal.Log]*cache // of the spaces that have a subscription
	states map[stateKey]any
}

func newInstance(h module.Host) *instance {
	return &instance{host: h, caches: map[*journal.Log]*cache{}}
}

// Read returns a space as the signed-in user sees it now, for a module that is not declared as an App. It has no cache.
func Read(h module.Host, log *journal.Log) *Space { return newInstance(h).space(log) }

// space returns a space as the signed-in user sees it now. The result is valid during the current step.
func (in *instance) space(log *journal.Log) *Space {
	h := in.host
	s := &Space{Me: h.Identity(), Role: h.Role(log), host: h, log: log, graph: h.Graph(log), cache: in.caches[log]}
	if s.instance = in; s.cache != nil {
		s.cache.update(s)
	}
	return s
}

func (w Write) serve(in *instance, r module.Request) error {
	a, err := w.Fields.Parse(r)
	if err != nil {
		return err
	}
	s := in.space(r.Log)
	if err := w.Fields.CheckElements(s, a); err != nil {
		return r.Wrap(err)
	}
	d := s.NewDraft(r.Name)
	if err := w.Draft(s, a, d); err != nil {
		return r.Wrap(err)
	}
	return in.host.Author(r, d.Draft)
}

func (v View) serve(in *instance, r module.Request) error {
	a, err := v.Fields.Parse(r)
	if err != nil {
		return err
	}
	if !a.Bool("subscribe") {
		in.host.Show(r.ID, v.encode(in.space(r.Log), a))
		return nil
	}
	key := string(r.Body)
	var shown cbor.RawMessage
	return r.Wrap(in.host.Subscribe(r.ID, func() (any, bool) {
		if in.caches[r.Log] == nil {
			in.caches[r.Log] = &cache{}
		}
		s := in.space(r.Log)
		view := Memo(s, key, op.Element{}, func() cbor.RawMessage { return v.encode(s, a) })
		s.cache.awaitDeadline(s)
		changed := !bytes.Equal(view, shown)
		shown = view
		return view, changed
	}))
}

// encode renders the view for the signed-in user.
func (v View) encode(s *Space, a Args) cbor.RawMessage {
	view := Object{}
	if s.Role != op.None {
		maps.Copy(view, v.Render(s, a))
	}
	view["role"] = RoleName(s.Role)
	return s.Encode(view)
}

// RoleName returns the name by which views show a role.
func RoleName(r op.Role) string { return [...]string{"none", "guest", "member", "admin", "owner"}[r] }
