package module

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Network lets a module exchange direct frames with the same module on other nodes, for data that does not belong in the
// graph. The node keeps them within its limits on links, send credit and rates. It neither authenticates nor encrypts them
// end to end, and never retries: the module publishes addresses and public keys in the graph, and does these itself.
type Network interface {
	// Address returns the address under which peers reach this node, or 0 if that is not known.
	Address() step.Addr
	// Connect dials a peer ahead of the first frame. An unused link is closed again after some seconds.
	Connect(peer step.Addr)
	// SendDirect sends a frame of at most wire.MaxDirectBody bytes, and reports whether it did. It does not:
	//   - before a link to the peer is open, which it dials
	//   - if the peer lacks protocol 4 or does not replicate the space
	//   - while the link has no send credit, or is over its rate
	//   - if it is a chunk or a caret for which the budget of the link has no room
	SendDirect(peer step.Addr, log *journal.Log, topic string, channel step.Channel, body []byte) bool
	// OnDirect registers the handler of a topic until the node restarts. Frames without a handler are dropped. The
	// handler must not modify the body.
	OnDirect(topic string, handle func(log *journal.Log, body []byte))

	// DeviceSecret derives a secret from the device key, so it is the same after a restart.
	DeviceSecret(purpose string) [32]byte
	// BootSecret derives a secret from the boot entropy, so it is never stored and ends with this boot.
	BootSecret(purpose string) [32]byte
}

// StatefulOn is Stateful for a module that needs the node's host as an H, like one of Stateless.
func StatefulOn[H, T any](name string, newInstance func(H) T, handlers Handlers[T]) Module {
	m := Stateful(name, func(h Host) T { return newInstance(h.(H)) }, handlers)
	m.runsOn = func(h Host) bool { _, ok := h.(H); return ok }
	return m
}

// Wake creates the instance of the module that wakes on a topic, if a node with a newest protocol has one.
func (r *Router) Wake(topic string, h Host, instances *Instances, protocol uint8) {
	for i := range r.modules {
		m := &r.modules[i]
		if topic != "" && m.WakesOn == topic && protocol >= m.MinProtocol {
			instances.of(m, i, h)
		}
	}
}
