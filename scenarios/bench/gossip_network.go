package bench

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// rates returns the rates that a network gives every host, or 0 where it gives none.
func rates(n *scenarios.Network) (up, down scenarios.BitRate) {
	if n.Bandwidth && !hasSiteRates(n) {
		return cmp.Or(n.Up, spec.DefaultUp), cmp.Or(n.Down, spec.DefaultDown)
	}
	return n.Up, n.Down
}

// hasSiteRates reports whether hosts may have the rates of their region, or of their node in a latency file.
func hasSiteRates(n *scenarios.Network) bool {
	overridden := n.Up != 0 && n.Down != 0
	hasSites := n.Kind == "regions" || n.Kind == "matrix"
	return hasSites && !overridden && (n.Bandwidth || n.FileRates)
}

// hasUnequalRates reports whether rates does not describe every link.
func hasUnequalRates(s *scenarios.Scenario) bool {
	ownRates := func(g scenarios.Group) bool { return g.Up != 0 || g.Down != 0 }
	return hasSiteRates(&s.Network) || len(s.Rates) > 0 || slices.ContainsFunc(s.Groups, ownRates)
}

// congestionNames returns a network's congestion control as a part of GossipCase.Model, and in words.
func congestionNames(n *scenarios.Network) (model, words string) {
	switch spec.CongestionOf(n) {
	case netsim.DCSCTP:
		return spec.WebRTC, "congestion control of Chromium and pion"
	case netsim.SCTP:
		return "sctp", "SCTP congestion control"
	case netsim.SCTPWithoutRestart:
		return "sctp keep-window", "SCTP congestion control without restart after idling"
	}
	return "", "no congestion control"
}

// sharedWindow is a word of GossipCase.Model. The rows of v0.7 and earlier never have it.
const sharedWindow = "shared-window"

// networkModel returns GossipCase.Model for a scenario.
func networkModel(s *scenarios.Scenario) string {
	var words []string
	if up, down := rates(&s.Network); up != 0 || down != 0 {
		words = append(words, fmt.Sprintf("%g:%g Mbit", up/1e6, down/1e6))
	}
	if hasUnequalRates(s) {
		words = append(words, "own rates")
	}
	if s.Network.SharesWindow() {
		words = append(words, sharedWindow)
	}
	if model, _ := congestionNames(&s.Network); model != "" {
		words = append(words, model)
	}
	return strings.Join(words, " ")
}

// describeNetwork returns GossipCase.Network for a scenario, in two lines.
func describeNetwork(s *scenarios.Scenario) string {
	n := &s.Network
	latency := "latencies of personal devices (median round trip 200 ms)"
	switch {
	case n.Kind == "regions":
		latency = "latencies between regions"
	case n.Kind == "fixed":
		latency = fmt.Sprintf("a latency of %v", n.Latency)
	case n.Kind == "matrix" && n.File != "":
		latency = "latencies of " + n.File
	}
	limits := "unlimited rates"
	switch up, down := rates(n); {
	case up != 0 && down != 0 && !hasUnequalRates(s):
		limits = fmt.Sprintf("%v up and %v down", up, down)
	case spec.HasRates(s):
		limits = "the scenario's rates"
	}
	_, control := congestionNames(n)
	if n.Congestion && !n.SharesWindow() {
		control += ", which unreliable messages bypass"
	}
	jitter := fmt.Sprintf("%.4g %%", 100*n.Jitter)
	if n.JitterTime > 0 {
		jitter += " + " + n.JitterTime.String()
	}
	return fmt.Sprintf("%s, jitter %s, loss %.4g %%,\n%s, %s", latency, jitter, 100*n.Loss, limits, control)
}

// transportFlags returns the flags that make bench gossip use the transport, and the model of unreliable messages, with which
// other rows were measured, unless args choose them.
func transportFlags(other []results.Measure, args []string) (flags []string) {
	has := func(model string) bool {
		name := regexp.MustCompile(`/network [^/]*` + model + `/`)
		return slices.ContainsFunc(other, func(m results.Measure) bool { return name.MatchString(m.Name) })
	}
	isChosen := func(key string) bool {
		return slices.ContainsFunc(args, func(arg string) bool { return strings.Contains(arg, key+"=") })
	}
	if !isChosen("transport") && !has(spec.WebRTC) && has("sctp") {
		flags = append(flags, "--set=transport="+spec.RFC4960)
	}
	hasCongestion := has(spec.WebRTC) || has("sctp[^/]*")
	if !isChosen(spec.UnreliableKey) && hasCongestion && !has(sharedWindow+"[^/]*") {
		flags = append(flags, "--set="+spec.UnreliableKey+"="+spec.BypassWindow)
	}
	return flags
}

// networks returns a heading with each network of the table's cases.
func (t GossipTable) networks() string {
	var seen []string
	var b strings.Builder
	for _, c := range t.Cases {
		if c.Network != "" && !slices.Contains(seen, c.Network) {
			seen = append(seen, c.Network)
			fmt.Fprintf(&b, "network: %s\n", strings.ReplaceAll(c.Network, "\n", "\n         "))
		}
	}
	if len(seen) > 0 {
		b.WriteByte('\n')
	}
	return b.String()
}

// measureName returns the start of the names of a row's measures. It has the model in place of the settings that chose it.
// So only rows of one model have equal names, and those without a model have the names of builds that knew no other.
func (r GossipRow) measureName() string {
	if r.Degree == r.DefaultDegree {
		r.Degree = 0
	}
	words := slices.DeleteFunc(r.settings(), func(w string) bool {
		key, _, _ := strings.Cut(w, "=")
		return slices.Contains([]string{"bandwidth", "congestion", "transport", spec.UnreliableKey}, key)
	})
	if r.Scenario != "" {
		words = append(words, "scenario "+r.Scenario)
	}
	if r.Model != "" {
		words = append(words, "network "+r.Model)
	}
	if r.Seed != 1 {
		words = append(words, fmt.Sprintf("seed %d", r.Seed))
	}
	return strings.Join(words, "/") + "/"
}
