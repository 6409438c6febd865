package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// failingBeacon is the group of the beacon that a spare must replace.
const failingBeacon = "failing"

// threeBeacons marks a run whose space has a quorum that can do without any one beacon.
const threeBeacons needs.Feature = "three beacons"

// beaconGroups returns the groups on which the main space is placed.
func (x *draft) beaconGroups() []string {
	switch {
	case x.Attackers != nil && x.Attackers.Seat == needs.Beacon:
		return []string{needs.BeaconGroup, x.Attackers.Name}
	case x.Has(needs.Spares):
		return []string{needs.BeaconGroup, failingBeacon}
	}
	return []string{needs.BeaconGroup}
}

// supplyBeacons places the main space on one to five beacons. Any two quorums share an honest one.
func (x *draft) supplyBeacons(s *spec.Scenario) {
	on := x.beaconGroups()
	g := spec.Group{Name: needs.BeaconGroup, Count: 3, Beacon: true, All: true}
	p := spec.Placement{Space: mainSpace, On: on}
	if len(on) == 1 {
		g.Count = needs.Pick(x, "beacons", 1, 1, 2, 3, 3, 3, 5)
		if x.compact {
			g.Count = needs.Pick(x, "few beacons", 1, 1, 3)
		}
		if x.Has(threeBeacons) {
			g.Count = 3
		}
		if x.OneIn("all must acknowledge", 6) && !x.Has(needs.LostDisk) {
			p.Acks = g.Count
		}
	}
	if x.OneIn("services", 3) {
		g.Service, g.Role = true, "member"
	}
	s.Groups = append(s.Groups, g)
	if !x.Has(needs.Beacons) {
		return
	}
	p.Beacons = g.Count + len(on) - 1
	if x.Has(needs.Spares) {
		x.supplySpares(s, &p)
	}
	if x.Has(needs.Keepers) {
		p.Priority = []string{"note", "refers_to", "Message"}
		s.Groups = append(s.Groups, spec.Group{Name: "keepers", Count: x.Int("keepers", 1, 2), Beacon: true, Keeper: true, Spaces: []string{mainSpace}})
	}
	s.Placements = []spec.Placement{p}
}

// supplySpares adds a spare. Unless the placement has a Byzantine beacon, one of its beacons fails until the end.
func (x *draft) supplySpares(s *spec.Scenario, p *spec.Placement) {
	p.Spares = []string{"reserve"}
	p.Silence = x.Time("silence", replica.LeastSilence, 2*replica.LeastSilence)
	s.Groups = append(s.Groups, spec.Group{Name: "reserve", Count: 1, Beacon: true, All: true})
	if p.On[1] != failingBeacon {
		return
	}
	s.Groups = append(s.Groups, spec.Group{Name: failingBeacon, Count: 1, Beacon: true, All: true})
	when := fault.When{Begin: x.Time("failure", time.Second, x.Duration/3), End: x.Duration}
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.PowerLossSpec{
		Who: fault.Who{Groups: []string{failingBeacon}}, When: when, Restart: fault.Restart{Least: when.End - when.Begin},
	}})
}
