package kit

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Schema is the schema version that introduced the applications.
const Schema = 4

// PromiseSchema is the schema from which deletions leave other elements alone, and notifications and presence follow edits
// and crashes. Older schemas keep their released behaviour.
const PromiseSchema = 5

// App declares an application.
type App struct {
	Name    string
	Extends string // see module.Module
	Since   uint8  // the node release and the schema that introduced its requests and types, if that is later than 4
	Types   []Type
	Writes  map[string]Write // by the name of the request, which is also the kind of its operation
	Views   map[string]View

	Analyses map[string]Analysis

	Service func(Service) // starts the work that a server does without a client; may be nil
}

// Write is a request that signs one operation.
type Write struct {
	Fields Fields
	// Draft fills in the operation, or denies the request. The elements that the fields name are live and have their
	// types. It sees its user's earlier writes: see module.OnApplication.
	Draft func(s *Space, a Args, d *Draft) error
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
		handlers[name] = app.Views[name].handler()
	}
	for _, name := range slices.Sorted(maps.Keys(app.Analyses)) {
		handlers[name] = app.Analyses[name].handler()
	}
	m := module.Stateful(app.Name, func(h module.Host) *instance { return newInstance(h, app.Name) }, handlers)
	m = m.WithWrites(module.OnApplication, slices.Sorted(maps.Keys(app.Writes))...)
	m = m.Showing(slices.Sorted(maps.Keys(app.Views))...)
	m.Extends = app.Extends
	m.MinProtocol = max(wire.V4, app.Since)
	if app.Service != nil {
		m = module.WithService(m, func(in *instance, h module.ServiceHost) { app.Service(Service{h, in}) })
	}
	for _, t := range app.Types {
		m.Rules = append(m.Rules, t.rules(uint64(max(Schema, app.Since)))...)
	}
	return m
}

// instance is an application on one node.
type instance struct {
	host   module.Host
	app    string
	shared *shared
	states map[stateKey]any
	last   *Space // the last result of cachedSpace
}

// shared is what the applications of one node share.
type shared struct {
	caches  map[*journal.Log]*cache // of the spaces that have a subscription
	encoder codec.ViewEncoder

	memoDocuments, plainDocuments *instance // see forDocuments; nil until they are needed
}

func newInstance(h module.Host, app string) *instance {
	place := h.Shared()
	if *place == nil {
		*place = &shared{caches: map[*journal.Log]*cache{}}
	}
	return &instance{host: h, app: app, shared: (*place).(*shared)}
}

// Read returns a space as the signed-in user sees it now, for a module that is not declared as an App. It has no cache, so
// it may be called while the graph is being changed.
func Read(h module.Host, log *journal.Log) *Space { return newInstance(h, "").uncachedSpace(log) }

// Reader keeps the State of the spaces that it returns. The zero value has none.
type Reader struct{ instance *instance }

// Read is like the function Read. Each call must pass the same host.
func (r *Reader) Read(h module.Host, log *journal.Log) *Space {
	if r.instance == nil {
		r.instance = newInstance(h, "")
	}
	return r.instance.uncachedSpace(log)
}

// ReadCached is Read with the memos of an application, for a module that reads after every change.
func ReadCached(h module.Host, log *journal.Log, app string) *Space {
	return newInstance(h, app).cachedSpace(log)
}

// ReadAs is ReadCached, but uses the memos only if the space has a subscription.
func ReadAs(h module.Host, log *journal.Log, app string) *Space {
	return newInstance(h, app).space(log)
}

func (in *instance) uncachedSpace(log *journal.Log) *Space {
	h := in.host
	return &Space{Me: UserOf(h, log), Key: h.Identity(), Role: h.Role(log), host: h, log: log, graph: h.Graph(log), instance: in}
}

// WithoutMemos returns the space for a reader that is kept beyond this step, when its memos may have been dropped.
func (s *Space) WithoutMemos() *Space {
	plain := *s
	plain.cache = nil
	plain.scope = nil
	return &plain
}

// space returns a space as the signed-in user sees it now. The result is valid until the graph changes.
func (in *instance) space(log *journal.Log) *Space {
	if in.shared.caches[log] == nil {
		return in.uncachedSpace(log)
	}
	return in.cachedSpace(log)
}

// cachedSpace is space, but starts a cache if there is none.
func (in *instance) cachedSpace(log *journal.Log) *Space {
	h, c := in.host, in.shared.caches[log]
	if c == nil || c.graph != h.Graph(log) || c.key != h.Identity() || c.user != UserOf(h, log) || c.role != h.Role(log) {
		if c != nil {
			c.graph.Unsubscribe(c.watch)
		}
		c = newCache(in.uncachedSpace(log))
		in.shared.caches[log] = c
	}
	s := in.last
	if s == nil || s.cache != c {
		s = in.uncachedSpace(log)
		s.cache, s.scope = c, c.scopeOf(in.app)
		in.last = s
	}
	c.update(s)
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
	err = w.Draft(s, a, d)
	_, isVerbatim := err.(verbatim)
	switch {
	case isVerbatim:
		return err
	case err != nil:
		return r.Wrap(err)
	}
	return d.author(r)
}

// Verbatim returns a denial for a Draft whose reason is the sentence alone, without the name of the request before it.
func Verbatim(code step.DenialCode, sentence string) error {
	return verbatim{&step.Denial{Code: code, Why: sentence}}
}

type verbatim struct{ *step.Denial }

func (v verbatim) Unwrap() error { return v.Denial }

// RoleName returns the name by which views show a role.
func RoleName(r op.Role) string { return [...]string{"none", "guest", "member", "admin", "owner"}[r] }
