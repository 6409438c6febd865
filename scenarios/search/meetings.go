package search

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// period is a closed interval of virtual time.
type period struct{ begin, end time.Duration }

const forever = time.Duration(math.MaxInt64)

// presence says when a feature acted on a host.
type presence struct {
	feature string
	period
	isFault   bool
	viaServer bool // the host was only connected to a server with the feature
}

// meets reports whether two features of one host met. A fault meets a feature of servers only on a server.
func (a presence) meets(b presence) bool {
	if a.isFault && b.viaServer || b.isFault && a.viaServer {
		return false
	}
	return a.begin <= b.end && b.begin <= a.end
}

// activity observes when clients were at work, and which hosts were connected.
type activity struct {
	clients map[clientKey][]period
	links   map[sim.HostID][]observedLink
}

type clientKey struct {
	host   sim.HostID
	script int // index into the plan's scripts
}

type observedLink struct {
	conn step.Conn
	peer sim.HostID
	period
}

// clientPause is the time without a request or reply after which a client is no longer at work.
const clientPause = 10 * time.Second

func (a *activity) observe(e *sim.Event) {
	if a.clients == nil {
		a.clients, a.links = map[clientKey][]period{}, map[sim.HostID][]observedLink{}
	}
	switch e.Kind {
	case sim.OnRequest:
		a.work(e, e.Input.(*step.Request).ID)
	case sim.OnReply:
		a.work(e, e.Effect.(*step.Reply).Request)
	case sim.OnConnUp:
		up := e.Input.(*step.ConnUp)
		a.links[e.Host] = append(a.links[e.Host], observedLink{up.Conn, sim.HostID(up.Peer), period{e.Key.At, forever}})
	case sim.OnConnDown:
		a.endLinks(e, func(c step.Conn) bool { return c == e.Input.(*step.ConnDown).Conn })
	case sim.OnClose:
		a.endLinks(e, func(c step.Conn) bool { return c == e.Effect.(*step.Close).Conn })
	case sim.OnCrash:
		a.endLinks(e, func(step.Conn) bool { return true })
	}
}

func (a *activity) work(e *sim.Event, request uint64) {
	key := clientKey{e.Host, int(request>>32) - 1} // the simulator numbers requests by client
	periods, now := a.clients[key], e.Key.At
	last := len(periods) - 1
	if last >= 0 && now-periods[last].end < clientPause {
		periods[last].end = now
		return
	}
	a.clients[key] = append(periods, period{now, now})
}

func (a *activity) endLinks(e *sim.Event, ends func(step.Conn) bool) {
	links := a.links[e.Host]
	for i := range links {
		if links[i].end == forever && ends(links[i].conn) {
			links[i].end = e.Key.At
		}
	}
}

// pairsMet names the pairs of features that acted on one host at the same time, sorted.
func (a *activity) pairsMet(s *scenarios.Scenario, o *scenarios.Outcome) []string {
	met := map[[2]string]bool{}
	for _, features := range a.presences(s, o) {
		for x, ofX := range features {
			for y, ofY := range features {
				if x < y && !met[[2]string{x, y}] && anyMeet(ofX, ofY) {
					met[[2]string{x, y}] = true
				}
			}
		}
	}
	var names []string
	for pair := range maps.Keys(met) {
		names = append(names, pairName(pair[0], pair[1]))
	}
	slices.Sort(names)
	return names
}

func anyMeet(some, others []presence) bool {
	return slices.ContainsFunc(some, func(p presence) bool { return slices.ContainsFunc(others, p.meets) })
}

// presences returns where and when each feature of a run acted, by host and feature.
func (a *activity) presences(s *scenarios.Scenario, o *scenarios.Outcome) map[sim.HostID]map[string][]presence {
	all := map[sim.HostID]map[string][]presence{}
	add := func(h sim.HostID, p presence) {
		if all[h] == nil {
			all[h] = map[string][]presence{}
		}
		all[h][p.feature] = append(all[h][p.feature], p)
	}
	settings := map[sim.HostID][]generate.Setting{}
	for _, g := range s.Groups {
		ofGroup := generate.SettingsOf(s, g)
		for h := range o.Groups[g.Name].All() {
			settings[h] = ofGroup
		}
	}
	for h, own := range settings {
		for _, setting := range own {
			add(h, presence{feature: setting.Feature, period: period{0, forever}})
		}
		for _, l := range a.links[h] {
			for _, setting := range settings[l.peer] {
				if setting.Serves || setting.Attacks {
					add(h, presence{feature: setting.Feature, period: l.period, viaServer: setting.Serves})
				}
			}
		}
	}
	for client, periods := range a.clients {
		if client.script < 0 || client.script >= len(o.Workloads) || o.Workloads[client.script] == "" {
			continue // it makes steps, or probes the core
		}
		for _, p := range periods {
			add(client.host, presence{feature: generate.WorkPrefix + o.Workloads[client.script], period: p})
		}
	}
	for _, f := range o.Record.Faults {
		for _, h := range hostsHit(f) {
			add(h, presence{feature: generate.FaultPrefix + f.Kind, period: period{time.Duration(f.Begin), time.Duration(f.End)}, isFault: true})
		}
	}
	return all
}

// hostsHit returns the hosts of a fault window, or none if it had no effect.
func hostsHit(f results.Fault) (hosts []sim.HostID) {
	if len(f.Effects) == 0 {
		return nil
	}
	for _, arg := range f.Args {
		isOtherSide := arg.Name == "to" && f.Kind != (&fault.OfflineSpec{}).Kind()
		if arg.Name == "hosts" || arg.Name == "from" || isOtherSide {
			set, _ := netsim.ParseHosts(arg.Value) // the run has parsed it already
			hosts = slices.AppendSeq(hosts, set.All())
		}
	}
	return hosts
}
