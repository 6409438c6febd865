package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// SignalFigures say who does signaling, and how nodes keep to them.
type SignalFigures struct {
	Services, Relays     []sim.HostID
	Lying                []sim.HostID  // of the services
	RedialMin, RedialMax time.Duration // a service is dialled again after half to all of a wait that doubles between these
	Renewal              time.Duration // a node registers again this often
	Lease                time.Duration // a service keeps a silent client so long
}

// IsHonestService tells whether a host is an honest service.
func IsHonestService(f *SignalFigures, h sim.HostID) bool {
	return slices.Contains(f.Services, h) && !slices.Contains(f.Lying, h)
}

// LacksRelay tells whether there are NATs and no relay, so that some pairs may never connect.
func LacksRelay(f *SignalFigures) bool { return len(f.Services) > 0 && len(f.Relays) == 0 }
