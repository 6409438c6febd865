package bench

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

func count(name, unit, better string, v float64) results.Measure {
	return results.Measure{Name: name, Kind: results.Counted, Unit: unit, Better: better, Values: []float64{v}}
}

// noisy returns a measure that is compared by a rank test, or nothing if the value was not measured.
func noisy(kind results.Kind, name, unit string, v float64) []results.Measure {
	if !(v > 0) || math.IsInf(v, 0) {
		return nil
	}
	return []results.Measure{{Name: name, Kind: kind, Unit: unit, Better: "lower", Values: []float64{v}}}
}

func digest(name, text string) []results.Measure {
	if text == "" {
		return nil
	}
	return []results.Measure{{Name: name, Kind: results.Hashed, Text: text}}
}

// measures converts our engine's rows. The number of floods depends on timing, so the digest covers only the first.
// Allocations are rounded per 1,000 deliveries, because the runtime makes a few of its own.
func (t *Table) measures() (out []results.Measure) {
	for _, r := range t.Rows {
		threads, parallel := strings.CutPrefix(r.Tool, parallelTool)
		if r.Tool != ours && !parallel || r.Deliveries <= 0 {
			continue
		}
		name := fmt.Sprintf("%s/%d/", r.Workload, r.Hosts)
		if parallel { // its digest is that of the sequential row
			name += threads + " threads/"
			out = append(out, noisy(results.Timed, name+"cpu", "ns", r.CPUSeconds*1e9/float64(r.Deliveries))...)
			out = append(out, noisy(results.Timed, name+"wall", "ns", r.Wall*1e9/float64(r.Deliveries))...)
			continue
		}
		out = append(out, noisy(results.Timed, name+"cpu", "ns", r.CPUSeconds*1e9/float64(r.Deliveries))...)
		out = append(out, noisy(results.Occupied, name+"peak", "B", float64(r.PeakBytes))...)
		out = append(out, count(name+"allocations", "in 1,000 deliveries", "lower", math.Round(1000*r.Allocs)))
		out = append(out, digest(name+"digest", r.Digest)...)
	}
	return out
}

// measures converts the gossip rows. Only CPU and wall time are noisy: latencies are virtual, so they are exact for a seed.
// A name includes the degree unless that is the strategy's default, as it is in every table and baseline that records
// none. Only rows of equal degree thus have equal names.
func (t *GossipTable) measures() (out []results.Measure) {
	for _, r := range t.Rows {
		name := r.measureName()
		out = append(out, noisy(results.Timed, name+"cpu", "s", r.CPU)...)
		out = append(out, noisy(results.Timed, name+"wall", "s", r.Wall)...)
		out = append(out, count(name+"events", "", "lower", float64(r.Events)))
		for _, m := range r.Figures {
			if slices.Contains(r.LowerBounds, m.Name) { // no bound is better than another, or comparable with a time
				out = append(out, count(name+m.Name+lowerBoundSuffix, m.Unit, "", m.Value))
				continue
			}
			out = append(out, count(name+m.Name, m.Unit, betterDirection(m), m.Value))
		}
		out = append(out, digest(name+"digest", r.Digest)...)
	}
	return out
}

// betterDirection returns Measure.Better for a gossip metric. Those that describe the setup or a theory have none.
func betterDirection(m results.Metric) string {
	neutral := []string{
		owedMetric, offeredMetric, achievedMetric, "neighbours per node", "crashes and closed tabs", "Byzantine actions", "broadcasts held to their law",
		"by percolation at this size", "in an endless graph", "that views of 5 and 30 allow", "reliability in HyParView's paper",
	}
	switch {
	case slices.Contains(neutral, m.Name):
		return ""
	case m.Unit == "%":
		return "higher"
	}
	return "lower"
}

func (t *CRDTTable) measures() (out []results.Measure) {
	for _, r := range t.Rows {
		name := fmt.Sprintf("%s/%d/%s", r.Of, r.Count, r.What)
		switch {
		case r.What == "document":
			out = append(out, count(name, r.Unit, "lower", r.Ours))
		case r.Unit == "B":
			out = append(out, noisy(results.Occupied, name, r.Unit, r.Ours)...)
		default:
			out = append(out, noisy(results.Timed, name, r.Unit, r.Ours)...)
		}
	}
	if t.Checked > 0 {
		out = append(out, count("traces checked", "", "", float64(t.Checked)))
	}
	return out
}

func (t *GPUTable) measures() (out []results.Measure) {
	for _, r := range t.Rows {
		name, equal := fmt.Sprintf("%s/%d/%s/", r.Kernel, r.Size, r.Device), 0.0
		if r.Sized { // another input than the customary one of that size
			name = fmt.Sprintf("%s/size %d/%s/", r.Kernel, r.Size, r.Device)
		}
		if r.Dims != "" {
			name = fmt.Sprintf("%s/%s/%s/", r.Kernel, r.Dims, r.Device)
		}
		if r.Equal {
			equal = 1
		}
		out = append(out, noisy(results.Timed, name+"time", "s", r.Median)...)
		out = append(out, noisy(results.Timed, name+"compute", "s", r.Phases.Compute)...)
		out = append(out, count(name+"work", r.Unit, "", float64(r.Work)), count(name+"equal bits", "", "higher", equal))
	}
	return out
}
