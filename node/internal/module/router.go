package module

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
)

// Router finds the handler of a request. It is immutable, and safe to share between nodes.
type Router struct {
	modules []Module
	routes  map[string]*Route
	rules   *RuleSet
	lenses  lens.Set
	views   Views
}

// Route is the handler of one request name.
type Route struct {
	Module *Module
	index  int // of the module, in the router and in Instances
	handle func(any, Request) error
	mode   codec.Mode
	fields []string // if mode is codec.Lenient
}

// Instances holds one node's module instances. The zero value is ready for use.
type Instances []any

// NewRouter returns the router of some modules. It fails if two of them handle the same request, or on invalid
// rules, lenses or views.
func NewRouter(modules ...Module) (*Router, error) {
	rules, err := newRuleSet(modules)
	if err != nil {
		return nil, err
	}
	r := &Router{modules: slices.Clone(modules), routes: map[string]*Route{}, rules: rules, views: Views{}}
	for i := range r.modules {
		m := &r.modules[i]
		for _, name := range slices.Sorted(maps.Keys(m.handlers)) {
			if other := r.routes[name]; other != nil {
				return nil, fmt.Errorf("modules %s and %s both handle the request %q", other.Module.Name, m.Name, name)
			}
			r.routes[name] = &Route{Module: m, index: i, handle: m.handlers[name], mode: m.Mode}
		}
		for _, name := range slices.Sorted(maps.Keys(m.Lenient)) {
			if m.handlers[name] == nil {
				return nil, fmt.Errorf("module %s lists %q as lenient, but does not handle that request", m.Name, name)
			}
			r.routes[name].mode = codec.Lenient
			r.routes[name].fields = m.Lenient[name]
		}
		for k := range m.Lenses {
			if r.lenses, err = r.lenses.With(&m.Lenses[k]); err != nil {
				return nil, fmt.Errorf("module %s: lens %s %w", m.Name, &m.Lenses[k], err)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(m.Views)) {
			if m.handlers[name] == nil {
				return nil, fmt.Errorf("module %s has a view %q, but does not handle that request", m.Name, name)
			}
			r.views[name] = m.Views[name]
		}
	}
	return r, nil
}

// Rules returns the domain rules of all modules.
func (r *Router) Rules() *RuleSet { return r.rules }

// Lenses returns the lenses through which a schema reads the graph.
func (r *Router) Lenses(schema uint64) lens.Set { return r.lenses.In(schema) }

// Names returns the names of all requests, sorted.
func (r *Router) Names() []string { return slices.Sorted(maps.Keys(r.routes)) }

// Views returns the views of all modules that workers can compute.
func (r *Router) Views() Views { return r.views }

// Route returns the route of a request on a node whose newest protocol is the given one, or nil if there is none.
func (r *Router) Route(name string, protocol uint8) *Route {
	if route := r.routes[name]; route != nil && protocol >= route.Module.MinProtocol {
		return route
	}
	return nil
}

// Ignored returns the keys of a request's body that its handler ignores. There are none unless the request is lenient.
func (r *Route) Ignored(body []byte) []string {
	if r.mode != codec.Lenient {
		return nil
	}
	return codec.Ignored(body, r.fields)
}

// Serve handles a request on one node, and creates the module's instance there if this is its first request.
func (r *Route) Serve(h Host, instances *Instances, request Request) error {
	request.Mode = r.mode
	return r.handle(instances.of(r.Module, r.index, h), request)
}

// of returns the instance of the module with an index, and creates it if necessary.
func (all *Instances) of(m *Module, index int, h Host) any {
	if missing := index + 1 - len(*all); missing > 0 {
		*all = append(*all, make(Instances, missing)...)
	}
	if (*all)[index] == nil {
		(*all)[index] = m.newInstance(h)
	}
	return (*all)[index]
}
