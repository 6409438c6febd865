package search

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A run can have a difference and still pass, because later writes replace the wrong state, or because no request meets it. So
// these variations change the clients' requests.

// varyRequests returns a plan with other requests around a moment, and says how they differ. The network seed changes too from the
// moment on, so no two variations are alike.
func varyRequests(dice stream, p *scenarios.PlanFile, m probed.Moment) (_ *scenarios.PlanFile, how string) {
	switch dice.IntN(5) {
	case 0, 1:
		p = keepMoves(p, func(_ sim.HostID, at time.Duration) bool { return at <= m.At })
		how = fmt.Sprintf("no move after %v", m.At.Round(time.Millisecond))
	case 2:
		if repeated := repeatBefore(p, m.At); repeated != nil {
			p, how = repeated, fmt.Sprintf("the last writes before %v repeated from another host", m.At.Round(time.Millisecond))
			break
		}
		fallthrough
	default:
		p, how = silenceHalf(dice, p, m)
	}
	reseedAfter(dice, p, m)
	return p, how
}

// keepMoves removes the moves that keep refuses. It spares what prepares a workload or belongs to a story: the moves before the
// workloads begin, and scripts with a single move, such as a step or a grant.
func keepMoves(p *scenarios.PlanFile, keep func(host sim.HostID, at time.Duration) bool) *scenarios.PlanFile {
	return editTimes(p, func(script int, list []string) []string {
		if len(list) < 2 {
			return list
		}
		return slices.DeleteFunc(list, func(text string) bool {
			at := durationOf(text)
			return at >= workloadStart && !keep(p.Plan.Scripts[script].Host, at)
		})
	})
}

// silenceHalf stops the clients of half of the hosts that have any, from the start or from the moment on.
func silenceHalf(dice stream, p *scenarios.PlanFile, m probed.Moment) (_ *scenarios.PlanFile, how string) {
	var hosts []sim.HostID
	for i, script := range p.Plan.Scripts {
		if len(times(&p.Plan.Scripts[i])) > 1 && !slices.Contains(hosts, script.Host) {
			hosts = append(hosts, script.Host)
		}
	}
	dice.Shuffle(len(hosts), func(i, j int) { hosts[i], hosts[j] = hosts[j], hosts[i] })
	silent := hosts[:(len(hosts)+dice.IntN(2))/2]
	how = fmt.Sprintf("the clients of %d of %d hosts silent", len(silent), len(hosts))
	var from time.Duration
	if dice.IntN(3) == 0 {
		from = m.At
		how += fmt.Sprintf(" from %v", from.Round(time.Millisecond))
	}
	return keepMoves(p, func(host sim.HostID, at time.Duration) bool { return at <= from || !slices.Contains(silent, host) }), how
}

// repeatBefore has other users repeat the writes of each user's last moves before a time, through the workload races. It returns nil
// unless the plan has the workload focus, whose users may be raced.
func repeatBefore(p *scenarios.PlanFile, at time.Duration) *scenarios.PlanFile {
	const repeatedMoves = 2
	focus, races := (&workload.Focus{}).Kind(), (&workload.Races{}).Kind()
	lastMoves := map[sim.HostID][]string{}
	for i, script := range p.Plan.Scripts {
		if script.Kind == focus {
			earlier := slices.DeleteFunc(times(&p.Plan.Scripts[i]), func(text string) bool { return durationOf(text) > at || durationOf(text) < workloadStart })
			lastMoves[script.Host] = earlier[max(0, len(earlier)-repeatedMoves):]
		}
	}
	q := *p
	q.Plan.Scripts = slices.Concat(p.Plan.Scripts, missingRacers(p))
	repeats := false
	repeated := editTimes(&q, func(i int, list []string) []string {
		script := q.Plan.Scripts[i]
		if script.Kind != races {
			return list
		}
		if i >= len(p.Plan.Scripts) {
			list = nil
		}
		repeats = repeats || len(lastMoves[script.Host]) > 0
		list = append(list, lastMoves[script.Host]...)
		slices.SortFunc(list, func(a, b string) int { return cmp.Compare(durationOf(a), durationOf(b)) })
		return list
	})
	if !repeats {
		return nil
	}
	return repeated
}

// durationOf reads a time of a plan that has run, and so is valid.
func durationOf(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}

// missingRacers returns scripts that repeat writes for the users of the workload focus, unless the plan has races already.
func missingRacers(p *scenarios.PlanFile) []sim.Script {
	racing := &workload.Races{Operations: 1, Same: true}
	isRacer := func(s sim.Script) bool { return s.Kind == racing.Kind() }
	for _, w := range p.Scenario.Work {
		if focus, ok := w.Spec.(*workload.Focus); ok {
			racing.Groups = focus.Groups
		}
	}
	if racing.Groups == nil || slices.ContainsFunc(p.Plan.Scripts, isRacer) {
		return nil
	}
	s := p.Scenario
	s.Work = append(slices.Clip(s.Work), scenarios.Work{Spec: racing})
	planned, err := scenarios.NewPlan(s, p.Settings)
	if err != nil { // as when all users are Byzantine
		return nil
	}
	return slices.DeleteFunc(planned.Plan.Scripts, func(s sim.Script) bool { return !isRacer(s) })
}
