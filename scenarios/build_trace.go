package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// traceLatency is the one-way latency between the writers of an enlarged scenario, if the trace's bounds allow it.
const traceLatency = 180 * time.Millisecond

// fitTraces enlarges a scenario whose writer groups have fixed sizes and fewer hosts than a trace has agents. The last
// of those groups and the default number of nodes grow by the shortfall. Random placement will not keep many writers
// within the trace's latency bounds, so all hosts then get the same latency, without jitter.
func fitTraces(s *Scenario, data *dataFiles) {
	for _, w := range s.Work {
		t, ok := w.Spec.(*workload.Trace)
		if !ok {
			continue
		}
		hosts, last, fixed := 0, -1, len(t.Writers) > 0
		for _, name := range t.Writers {
			last = slices.IndexFunc(s.Groups, func(g Group) bool { return g.Name == name })
			if fixed = fixed && last >= 0 && s.Groups[last].Count > 0; fixed {
				hosts += s.Groups[last].Count
			}
		}
		if !fixed {
			continue
		}
		rec, err := data.recording(t.File)
		if err != nil || rec.Agents <= hosts { // addExpectedTexts reports an unreadable trace
			continue
		}
		s.Groups = slices.Clone(s.Groups)
		s.Groups[last].Count += rec.Agents - hosts
		s.Nodes += rec.Agents - hosts
		if t.Near > 0 || t.Far > 0 {
			n := &s.Network
			n.Kind, n.File, n.Unit, n.Jitter, n.Latency = "fixed", "", "", 0, max(traceLatency, t.Near)
			n.JitterTime = 0
			if t.Far > 0 {
				n.Latency = min(n.Latency, t.Far)
			}
		}
	}
}
