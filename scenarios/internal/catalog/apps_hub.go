package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// hubDay has three beacons that sign digests. One is cut off with the remote users, so their digests are concurrent.
// It covers APP-HUB, NODE-6.
func hubDay() Scenario {
	s := appDay("hub-day", "Users follow feeds while beacons sign digests. No event may count twice, and no digest may mislead.", "hub", 110)
	for i, g := range s.Groups {
		if g.Beacon {
			s.Groups[i].Service, s.Groups[i].Role = true, "member"
		}
	}
	s.Faults = append(s.Faults, Fault{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{"beacons"}}, When: between(10*time.Second, 18*time.Second), Restart: restart(time.Second, 2*time.Second),
	}})
	return s
}
