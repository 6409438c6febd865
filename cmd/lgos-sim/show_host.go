package main

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/output/appview"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shownRun is a run that was stopped at the moment to show.
type shownRun struct {
	world   sim.View
	stage   *scenarios.Stage
	clients map[sim.HostID]bool // the hosts that have a client
}

func newShownRun(o *scenarios.Outcome) (*shownRun, error) {
	plan, err := o.PlanFile()
	if err != nil {
		return nil, err
	}
	stage, err := plan.Stage()
	if err != nil {
		return nil, err
	}
	run := &shownRun{world: o.World, stage: stage, clients: map[sim.HostID]bool{}}
	for _, s := range plan.Plan.Scripts {
		run.clients[s.Host] = true
	}
	return run, nil
}

// open returns a host's replica. Nobody signs in on a host without a client, so that is read as its own user would read it.
func (run *shownRun) open(h sim.HostID, space string) (*appview.Replica, error) {
	host := appview.NewHost(run.stage, h, run.world.Up(h), func(q string) []byte { return run.world.Inspect(h, q) })
	if !run.clients[h] {
		host = host.As(run.stage.Hosts[h-1].Identity)
	}
	return appview.Open(host, space)
}

// candidates returns the hosts that --host allows, best first: honest ones before Byzantine ones, and those with a client
// before the others.
func (run *shownRun) candidates(flag hostFlag) (hosts []sim.HostID, err error) {
	switch {
	case flag.group != "":
		hosts, err = hostsOfGroup(run.stage, flag.group)
	case flag.number != 0:
		hosts = []sim.HostID{sim.HostID(flag.number)}
	default:
		for i := range run.stage.Hosts {
			hosts = append(hosts, sim.HostID(i+1))
		}
	}
	rank := func(h sim.HostID) int {
		switch {
		case run.stage.Hosts[h-1].Liar != "":
			return 2
		case !run.clients[h]:
			return 1
		}
		return 0
	}
	slices.SortStableFunc(hosts, func(a, b sim.HostID) int { return cmp.Compare(rank(a), rank(b)) })
	return hosts, err
}

// printFirst prints from the first of the hosts that can show what was asked for. One whose user has no role in the space
// shows nothing, so it is the last resort. If none can, the error is that of the first host that has applications at all.
func (run *shownRun) printFirst(out io.Writer, hosts []sim.HostID, space string, print func(io.Writer, *appview.Replica) error) error {
	var withoutRole []*appview.Replica
	var openErr, printErr error
	try := func(r *appview.Replica) bool {
		var text bytes.Buffer
		err := print(&text, r)
		if err != nil {
			printErr = firstError(printErr, err)
			return false
		}
		_, printErr = text.WriteTo(out)
		return true
	}
	for _, h := range hosts {
		r, err := run.open(h, space)
		switch {
		case err != nil:
			openErr = firstError(openErr, err)
		case !r.HasRole():
			withoutRole = append(withoutRole, r)
		case try(r):
			return printErr
		}
	}
	if printErr == nil && len(withoutRole) > 0 && try(withoutRole[0]) {
		return printErr
	}
	err := firstError(printErr, openErr)
	if len(hosts) > 1 {
		return fmt.Errorf("none of %d hosts can show it: %w", len(hosts), err)
	}
	return err
}
