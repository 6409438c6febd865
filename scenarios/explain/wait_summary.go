package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// chainGroup holds the chains of all samples that have the same reasons and the same obstacle, whichever hosts they pass.
type chainGroup struct {
	chains    []chain
	times     []time.Duration // of their samples
	weight    float64         // the chains of one sample weigh 1 together
	explained float64         // the part of weight in samples that are explained, and count
}

func (g *chainGroup) end() obstacle { return g.chains[0].end }

func (o obstacle) id() string { return fmt.Sprint(o.kind, cmp.Or(o.key, o.text)) }

// waitSummary is what the hosts have stated about a delay.
type waitSummary struct {
	groups []*chainGroup // the heaviest first
	main   *chainGroup   // the heaviest with the obstacle that is the cause; nil if the waits establish none
	heldUp time.Duration // by that obstacle
}

// summarizeWaits follows the answers of all samples. They establish a cause if at least half of them are explained.
//
// A checker's deadline allows for faults that end. So the samples that only such faults explain count for a scenario's own bound, and
// for a request that has failed, but not otherwise.
func (w *storyBuilder) summarizeWaits() (s waitSummary) {
	isAnswered := func(x waitSample) bool { return x.answers[w.s.delay.question] != nil }
	if !slices.ContainsFunc(w.t.waits, isAnswered) {
		return s
	}
	isOnlyFaults := func(chains []chain) bool {
		return len(chains) > 0 && !slices.ContainsFunc(chains, func(c chain) bool { return c.end.kind != byFault })
	}
	faultsCount := isScripted(w.s.checker) || w.s.unserved != nil || isOnlyFaults(w.chainsIn(w.t.waits[len(w.t.waits)-1]))
	groups := map[string]*chainGroup{}
	counted, explained := 0, 0
	for _, x := range w.t.waits {
		chains := w.chainsIn(x)
		counts := faultsCount || !isOnlyFaults(chains)
		isExplained := counts && len(chains) > 0 && !slices.ContainsFunc(chains, func(c chain) bool { return c.end.kind == byNothing })
		if counts {
			counted++
		}
		if isExplained {
			explained++
		}
		for _, c := range chains {
			s.add(groups, c, x.at, 1/float64(len(chains)), isExplained)
		}
	}
	slices.SortStableFunc(s.groups, func(a, b *chainGroup) int { return cmp.Compare(b.weight, a.weight) })
	if explained > 0 && 2*explained >= counted {
		s.chooseMain(w.s.delay)
	}
	return s
}

func (s *waitSummary) add(groups map[string]*chainGroup, c chain, at time.Duration, weight float64, isExplained bool) {
	id := c.end.id()
	for _, x := range c.waits {
		id += "\n" + x.Text
	}
	g := groups[id]
	if g == nil {
		g = &chainGroup{}
		groups[id] = g
		s.groups = append(s.groups, g)
	}
	g.chains, g.times = append(g.chains, c), append(g.times, at)
	g.weight += weight
	if isExplained {
		g.explained += weight
	}
}

// chooseMain picks the obstacle that weighs most in the explained samples.
func (s *waitSummary) chooseMain(d *delay) {
	weights, times := map[string]float64{}, map[string][]time.Duration{}
	for _, g := range s.groups {
		id := g.end().id()
		weights[id] += g.explained
		times[id] = append(times[id], g.times...)
	}
	s.main = slices.MaxFunc(s.groups, func(a, b *chainGroup) int {
		return cmp.Or(cmp.Compare(weights[a.end().id()], weights[b.end().id()]), cmp.Compare(a.explained, b.explained))
	})
	s.heldUp = d.share(times[s.main.end().id()])
}

// share returns the part of the delay that some samples stand for.
func (d *delay) share(samples []time.Duration) time.Duration {
	return d.length() * time.Duration(len(slices.Compact(slices.Sorted(slices.Values(samples))))) / waitSamples
}

// anyOf names the hosts that have some part in the group's chains, as alternatives.
func (g *chainGroup) anyOf(part func(chain) sim.HostID) string {
	hosts := map[sim.HostID]bool{}
	for _, c := range g.chains {
		hosts[part(c)] = true
	}
	return strings.NewReplacer("hosts", "host", " and ", " or ").Replace(listed(sortedHosts(hosts)))
}

func (g *chainGroup) describeEnd() string {
	return strings.ReplaceAll(g.end().text, step.PeerMark, g.anyOf(func(c chain) sim.HostID { return c.end.host }))
}

// describeWaits words the waits of a group, without the middle of a long chain. withSources adds their names, times and files.
func (g *chainGroup) describeWaits(withSources bool) string {
	const shownAtEnd = 3
	var parts []string
	for i, x := range g.chains[0].waits {
		if i > 0 && i < len(g.chains[0].waits)-shownAtEnd {
			parts = append(parts[:1], "…")
			continue
		}
		host := g.anyOf(func(c chain) sim.HostID { return c.waits[i].host })
		text := host + " " + strings.ReplaceAll(x.Text, step.PeerMark, g.anyOf(func(c chain) sim.HostID { return c.waits[i].peer() }))
		switch {
		case withSources && x.Since > 0:
			text += fmt.Sprintf(" [%s since %s, %s]", x.Reason, clock(x.Since), x.File)
		case withSources:
			text += fmt.Sprintf(" [%s, %s]", x.Reason, x.File)
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ")
}

// concludeWaits adds a row for the main group and the heaviest others, and for the full links at their ends or at the delay's host.
func (w *storyBuilder) concludeWaits() {
	const maxGroups, leastWeight = 3, waitSamples / 20
	d := w.s.delay
	links := []linkload.Link{{Host: d.host, Direction: linkload.Up}, {Host: d.host, Direction: linkload.Down}}
	for i, g := range w.waits.groups {
		if g != w.waits.main && (i >= maxGroups || g.weight < leastWeight) {
			continue
		}
		end := g.describeEnd()
		if end != "" && g.end().kind != byNothing {
			end = "held up by " + end
		}
		w.conclude("wait", "about %s from %s: %s", span(d.share(g.times)), clock(g.times[0]), joinClauses(g.describeWaits(true), end))
		links = append(links, g.end().link)
	}
	isMute := func(x waitSample) bool {
		waits, isAsked := x.answers[d.question]
		return isAsked && waits == nil
	}
	if slices.ContainsFunc(w.t.waits, isMute) {
		w.conclude("wait", "%s from %s: the release of %s cannot state its waits", span(d.length()), clock(d.begin), hostName(d.host))
	}
	w.concludeFullLinks(links)
}

func joinClauses(clauses ...string) string {
	return strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return c == "" }), "; ")
}
