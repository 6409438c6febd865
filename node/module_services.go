package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// startServices signs a server in under its own identity, if it has one, and starts the modules' services.
func (n *Node) startServices() {
	if n.cfg.ServiceIdentity == nil || n.cfg.Kernel.Max < wire.V4 {
		return
	}
	n.signIn(n.cfg.ServiceIdentity)
	module.RouterOf(n).StartServices(serviceHost{host{n}, n.keys.Identity()}, &n.instances, n.cfg.Kernel.Max)
}

// serviceHost implements module.ServiceHost.
type serviceHost struct {
	host
	identity op.Key // the server's
}

func (h serviceHost) Logs() []*journal.Log { return h.n.journal.Logs() }

func (h serviceHost) AuthorUnasked(log *journal.Log, d op.Draft) error {
	if h.Identity() != h.identity {
		return step.DenyRights.Errorf("a service must not sign in a user's name")
	}
	return h.host.AuthorUnasked(log, d)
}
