package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Stage describes the hosts and spaces of a run, for tools that display it.
type Stage struct {
	Hosts  []StageHost // host h is Hosts[h-1]
	Spaces []StageSpace
	Wall0  time.Duration // what a correct clock shows at the start, since 1970

	// External says that the hosts run commands. Of the processes that New returns for a host, only the latest to boot can step.
	External bool

	seats []sim.Seat
}

// StageHost describes one host and its user.
type StageHost struct {
	Group, Role, Liar, Device string // Role, Liar and Device may be empty
	Site                      string // location; empty if the network model has none
	Kernel                    uint8  // node release
	Spaces                    []int  // indices into Stage.Spaces
	Absent                    bool   // it does not take part
	Nodeless                  bool   // a signaling service or a relay
	Identity                  op.Key
}

// StageSpace is one space.
type StageSpace struct {
	Name string
	ID   op.SpaceID
}

// Stage returns the hosts and spaces with which the plan runs.
func (p *PlanFile) Stage() (*Stage, error) {
	b, err := prepare(p.Scenario, p.Settings, &p.Plan, p.Jobs)
	if err != nil {
		return nil, err
	}
	s := &Stage{Wall0: wall0, External: spec.External(&b.scenario), seats: b.config.Seats}
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		s.Hosts = append(s.Hosts, StageHost{Group: m.group.Name, Role: m.group.Role, Liar: strategyOf(m.group), Device: m.group.Device, Site: b.config.Net.Site(m.host),
			Kernel: m.group.Kernel, Spaces: m.spaces, Absent: m.absent, Nodeless: spec.Nodeless(m.group), Identity: m.identity})
		if !m.absent && !spec.Nodeless(m.group) {
			s.Hosts[i].Liar = s.seats[i].Liar // a custom process may be Byzantine in an honest group
		}
	}
	for i := range b.layout.spaces {
		s.Spaces = append(s.Spaces, StageSpace{b.layout.spaces[i].name, b.layout.spaces[i].id})
	}
	return s, nil
}

// New returns the function that creates a host's process at each boot.
func (s *Stage) New(h sim.HostID) func(life uint32) sim.Process { return s.seats[h-1].New }
