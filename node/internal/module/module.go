// Package module defines how request handlers and applications plug into a node.
//
// A Module is a named table of request handlers. A Router merges the tables of all modules, and is immutable, so that
// all nodes of a process share one. The only per-node part is a module's instance, which is created when the node
// first receives one of the module's requests. Handlers reach the node through Host, or through an interface that
// their own package declares; they never see the node itself.
package module

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Request is one client request. A handler may keep it in order to reply in a later step.
type Request struct {
	ID   uint64       // the replies carry it
	Name string       // the body's "do" field
	Body []byte       // a CBOR map
	Log  *journal.Log // of the space that the request names; nil if the module is Spaceless
	Mode codec.Mode   // of Decode; the route sets it
}

// Handlers maps request names to their handlers, which receive the module's instance of type T. A handler replies
// through the host, now or in a later step, or it returns an error, which denies the request: with the code of a
// *step.Denial, or else as invalid. Replies enter the run's digest, and so does the text of such an error.
type Handlers[T any] map[string]func(T, Request) error

// Views maps the names of read-only requests to functions that compute their replies from a given state, which need not
// be the node's current one. A reply must depend on nothing but the request's body, the graph and the authors of the
// graph's operations in the request's log: other nodes compute it as a task, and are convicted if it differs. Whether a
// view fails must depend on the body alone.
type Views map[string]func(Request, *graph.Graph) (any, error)

// Module is a set of requests and their handlers. Build one with Stateless or Stateful.
type Module struct {
	Name        string
	Extends     string      // the name of the module whose application it is a part of, if that is another
	MinProtocol uint8       // a node whose newest protocol is older does not know the requests
	Spaceless   bool        // the requests name no space
	Rules       []Rule      // an application's domain rules, which every replica enforces
	Lenses      []lens.Lens // the changes of its graph format since its first schema
	Views       Views       // those of its requests that a task of the kind "view" may ask for
	WakesOn     string      // a topic whose direct frames create its instance, as its first request does

	// Mode is how its requests are decoded, apart from those in Lenient. A new module leaves it at codec.Strict.
	Mode codec.Mode
	// Lenient gives the fields of those requests that were released ignoring other keys, and still do. It takes no new
	// request, and none in which an ignored key can widen a right or lift a limit.
	Lenient map[string][]string

	shows      []string // see Showing
	writes     []string // see WithWrites
	dependence Dependence

	start       func(instance any, h ServiceHost) // nil unless the module has a service
	newInstance func(Host) any
	handlers    Handlers[any]
	runsOn      func(Host) bool // nil if every host will do
}

// Stateless returns a module whose handlers receive the node's host as an H. H is Host, or an interface that lists what
// the module needs; the node must implement it.
func Stateless[H any](name string, handlers Handlers[H]) Module {
	m := Stateful(name, func(h Host) H { return h.(H) }, handlers)
	m.runsOn = func(h Host) bool { _, ok := h.(H); return ok }
	return m
}

// RunsOn reports whether a host has all that the module needs.
func (m *Module) RunsOn(h Host) bool { return m.runsOn == nil || m.runsOn(h) }

// Stateful returns a module that keeps state in each node. A node calls newInstance once, before the first handler.
// The state is lost when the node restarts: what must last belongs in the graph.
func Stateful[T any](name string, newInstance func(Host) T, handlers Handlers[T]) Module {
	m := Module{Name: name, newInstance: func(h Host) any { return newInstance(h) }, handlers: Handlers[any]{}}
	for _, request := range slices.Sorted(maps.Keys(handlers)) {
		handle := handlers[request]
		m.handlers[request] = func(instance any, r Request) error { return handle(instance.(T), r) }
	}
	return m
}

// WithRules returns the module with domain rules.
func (m Module) WithRules(rules ...Rule) Module {
	m.Rules = rules
	return m
}

// WithLenses returns the module with lenses.
func (m Module) WithLenses(lenses ...lens.Lens) Module {
	m.Lenses = lenses
	return m
}

// WithViews returns the module with views that workers can compute.
func (m Module) WithViews(views Views) Module {
	m.Views = views
	return m
}

// Showing returns the module with the views that it renders from a replica alone. An excerpt of the space can serve those.
func (m Module) Showing(names ...string) Module {
	m.shows = names
	return m
}

// Shows reports whether Showing has listed a request.
func (m *Module) Shows(name string) bool { return slices.Contains(m.shows, name) }

// Sealed reports whether the operation bodies of a space are encrypted (SEC-1).
func Sealed(log *journal.Log) bool { return log.Op(0).Charter.Secrecy != op.Plain }
