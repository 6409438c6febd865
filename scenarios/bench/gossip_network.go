package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// rates returns the rates of a benchmark's hosts, or 0 for an unlimited one. No benchmark has sites with their own.
func rates(n *scenarios.Network) (up, down scenarios.BitRate) {
	if n.Bandwidth {
		return cmp.Or(n.Up, spec.DefaultUp), cmp.Or(n.Down, spec.DefaultDown)
	}
	return n.Up, n.Down
}

// networkModel returns GossipCase.Model for a network.
func networkModel(n *scenarios.Network) string {
	var words []string
	if up, down := rates(n); up != 0 {
		words = append(words, fmt.Sprintf("%g:%g Mbit", up/1e6, down/1e6))
	}
	if n.Congestion {
		words = append(words, "sctp")
	}
	if n.KeepWindow {
		words = append(words, "keep-window")
	}
	return strings.Join(words, " ")
}

// describeNetwork returns GossipCase.Network for a network, in two lines.
func describeNetwork(n *scenarios.Network) string {
	latency := n.Kind + " latencies"
	switch n.Kind {
	case "lognormal":
		latency = "latencies of personal devices (median round trip 200 ms)"
	case "fixed":
		latency = fmt.Sprintf("a latency of %v", n.Latency)
	}
	limits := "unlimited rates"
	if up, down := rates(n); up != 0 {
		limits = fmt.Sprintf("%v up and %v down", up, down)
	}
	control := "no congestion control"
	if n.Congestion {
		control = "SCTP congestion control"
	}
	if n.KeepWindow {
		control += " without restart after idling"
	}
	return fmt.Sprintf("%s, jitter %.4g %%, loss %.4g %%,\n%s, %s", latency, 100*n.Jitter, 100*n.Loss, limits, control)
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
	words := slices.DeleteFunc(r.words(), func(w string) bool {
		return strings.HasPrefix(w, "bandwidth=") || strings.HasPrefix(w, "congestion=")
	})
	if r.Model != "" {
		words = append(words, "network "+r.Model)
	}
	if r.Seed != 1 {
		words = append(words, fmt.Sprintf("seed %d", r.Seed))
	}
	return strings.Join(words, "/") + "/"
}
