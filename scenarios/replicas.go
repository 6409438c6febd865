package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/netsim"
)

// HonestReplicas returns the honest hosts that replicate the whole of each space, by the space's id.
func (o *Outcome) HonestReplicas() map[[32]byte]netsim.HostSet {
	replicas := map[[32]byte]netsim.HostSet{}
	for i, h := range o.hosts {
		if !h.Honest {
			continue
		}
		for _, space := range h.Spaces {
			hosts := replicas[space]
			hosts.Add(netsim.HostID(i + 1))
			replicas[space] = hosts
		}
	}
	return replicas
}
