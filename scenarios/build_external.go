package scenarios

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ErrExecNotAllowed matches the error of a run whose scenario has a command, without AllowExec.
var ErrExecNotAllowed = external.ErrNotAllowed

// AllowExec lets all runs of this process start the commands that their scenarios and plans name, until revoke is called.
// Such a command has the rights of this process. Reading, validating and planning a scenario never start one.
func AllowExec() (revoke func()) { return external.Allow() }

// CheckExec returns an error that matches ErrExecNotAllowed if a run of the scenario would start a command, and may not.
func CheckExec(s Scenario) error {
	if spec.External(&s) && !external.Allowed() {
		return fmt.Errorf("scenario %s: %w", s.Name, ErrExecNotAllowed)
	}
	return nil
}

// IsExternal reports whether a scenario's hosts run commands instead of LGOS nodes.
func IsExternal(s Scenario) bool { return spec.External(&s) }

// externalProcesses is newProcesses for external nodes. Groups with the same command share a process.
func (b *builder) externalProcesses(seed sim.Seed) (seats []sim.Seat) {
	groups := map[string][]sim.HostID{}
	for _, m := range b.layout.hosts {
		if !m.absent {
			groups[m.group.Name] = append(groups[m.group.Name], m.host)
		}
	}
	links := b.externalLinks(seed)
	for _, m := range b.layout.hosts {
		if m.absent {
			seats = append(seats, sim.Seat{Liar: absent, New: func(uint32) sim.Process { return idleProcess{} }})
			continue
		}
		programs := []*external.Program{b.programOf(m.group.Command, groups)} // by boot
		for _, command := range m.group.LaterCommands {
			programs = append(programs, b.programOf(command, groups))
		}
		seat := sim.Seat{New: func(life uint32) sim.Process {
			return programs[min(int(life), len(programs))-1].Node(m.host, links[m.host])
		}}
		seat = b.customSeat(m.host, seat)
		seats = append(seats, seat)
	}
	return seats
}

// programOf returns the run's one program for a command.
func (b *builder) programOf(command []string, groups map[string][]sim.HostID) *external.Program {
	for _, p := range b.programs {
		if slices.Equal(p.Args, command) {
			return p
		}
	}
	p := &external.Program{Args: command, Folder: b.scenario.DataFolder, Groups: groups, Timeout: sim.DefaultHangLimit}
	b.programs = append(b.programs, p)
	return p
}

// isExternalStory reports whether steps or assertions, and no workload, check a run of external nodes. It reads the plan,
// since the scenario of a shrunk one has neither steps nor workloads.
func (b *builder) isExternalStory() bool {
	plan := &b.config.Plan
	hasClaims := len(script.StepsOf(plan))+len(b.scenario.Assert) > 0
	return spec.External(&b.scenario) && hasClaims && !slices.ContainsFunc(plan.Scripts, keepsHistory)
}

// externalLinks returns the neighbours that external nodes are given: those of the topology, or else a connected random graph
// in which a host has at most node.fanout of them, rounded up to an even number. If there are no more hosts, all are linked.
func (b *builder) externalLinks(seed sim.Seed) linkGraph {
	if b.topology != nil {
		return b.topology[0]
	}
	g := linkGraph{}
	present := b.layout.topologyOrder(0)
	for _, h := range present {
		g[h] = nil
	}
	fanout := spec.Fanout(b.scenario.Node)
	if len(present) <= fanout+1 {
		for _, x := range present {
			for _, y := range present {
				g.link(x, y)
			}
		}
		return g
	}
	r := seed.Stream("neighbours")
	for range (fanout + 1) / 2 {
		ring := slices.DeleteFunc(r.Perm(len(b.layout.hosts)), func(i int) bool { return b.layout.hosts[i].absent })
		for k, i := range ring {
			g.link(sim.HostID(i+1), sim.HostID(ring[(k+1)%len(ring)]+1))
		}
	}
	return g
}

// limitPrograms gives the hang limit and stop to the external processes, which can be killed, and keeps the simulator's watchdog out
// of their way.
func (b *builder) limitPrograms(stop func() string) {
	if len(b.programs) == 0 {
		return
	}
	b.external = &externalRun{stop: stop}
	for _, p := range b.programs {
		p.Timeout = b.config.HangLimit
	}
	if b.config.HangLimit > 0 {
		b.config.HangLimit = 2*b.config.HangLimit + 5*time.Second
	}
}

func (b *builder) closePrograms() {
	for _, p := range b.programs {
		p.Close()
	}
}

// simulate runs a configuration, with the external processes that it needs.
func (b *builder) simulate(c sim.Config) (*sim.World, *sim.Result, error) {
	if b.external != nil {
		return b.simulateExternal(c)
	}
	return b.runWorld(c)
}

// viewUser is an observer that inspects a host when it sees an input, which is before the step. It gets a view only if it sees
// each event at once.
type viewUser interface{ UseView(sim.View) }

func (b *builder) runWorld(c sim.Config) (*sim.World, *sim.Result, error) {
	w, err := sim.New(c)
	if err != nil {
		return nil, nil, err
	}
	isInStep := c.Workers == 0 && !c.ConcurrentCheckers && !c.BatchCheckers
	if observer, asksHosts := b.settings.Observe.(viewUser); asksHosts && isInStep {
		observer.UseView(w)
	}
	if b.settings.Ready != nil && !c.UntilTriggered {
		b.settings.Ready(len(c.Seats))
	}
	return w, w.Run(), nil
}
