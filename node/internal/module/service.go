package module

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ServiceHost is what a node offers to a service: the part of a module that works without a client (NODE-6). Only a server
// with an identity of its own runs services, so they cost other nodes nothing.
type ServiceHost interface {
	Host
	Clock

	// Logs returns the logs of the spaces that the node replicates, ascending by id.
	Logs() []*journal.Log
	// AuthorUnasked is Author without a request or replies. It fails while a user is signed in instead of the server.
	AuthorUnasked(*journal.Log, op.Draft) error
}

// WithService returns a module with a service. start is called at the end of each boot with the instance, of the type that
// the module's handlers receive. It should only set timers and listeners: a sealed space is decrypted after it returns.
func WithService[T any](m Module, start func(T, ServiceHost)) Module {
	m.start = func(instance any, h ServiceHost) { start(instance.(T), h) }
	return m
}

// StartServices starts the services that a node knows, given its newest protocol.
func (r *Router) StartServices(h ServiceHost, instances *Instances, protocol uint8) {
	for i := range r.modules {
		if m := &r.modules[i]; m.start != nil && protocol >= m.MinProtocol {
			m.start(instances.of(m, i, h), h)
		}
	}
}
