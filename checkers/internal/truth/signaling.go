package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// SignalFigures list the signaling services and relays, and the timing of a node's registration.
type SignalFigures struct {
	Services, Relays     []sim.HostID
	Lying                []sim.HostID  // the Byzantine services
	LimitsCircuits       bool          // a relay ends connections after some time or some bytes
	RedialMin, RedialMax time.Duration // a node redials after half to all of a back-off that doubles within these limits
	Renewal              time.Duration // a node renews its registration this often
	Lease                time.Duration // a service keeps a silent client this long
}

// IsHonestService reports whether a host is an honest signaling service.
func IsHonestService(f *SignalFigures, h sim.HostID) bool {
	return slices.Contains(f.Services, h) && !slices.Contains(f.Lying, h)
}

// LacksRelay reports whether there are NATs but no relay, so that some pairs of hosts may never connect.
func LacksRelay(f *SignalFigures) bool { return len(f.Services) > 0 && len(f.Relays) == 0 }
