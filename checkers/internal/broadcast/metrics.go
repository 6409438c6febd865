package broadcast

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addMeans adds the metrics of Leitão, Pereira and Rodrigues (SRDS 2007, §2.3) as means and as series over the
// broadcasts. The means of costs cover only the later half, because the first broadcasts build the tree.
func (c *Conservation) addMeans() {
	all := slices.DeleteFunc(slices.Clone(c.broadcasts), func(b *broadcast) bool { return b.alive < 2 })
	later := all[len(all)/2:]
	mean := func(name, unit string, broadcasts []*broadcast, of func(*broadcast) float64) {
		sum := 0.0
		for _, b := range broadcasts {
			sum += of(b)
		}
		if len(broadcasts) > 0 {
			c.Metric(name, sum/float64(len(broadcasts)), unit)
		}
	}
	plot := func(name, unit string, broadcasts []*broadcast, of func(*broadcast) float64) {
		mean(name, unit, broadcasts, of)
		s := sim.Series{Name: name, Unit: unit}
		for _, b := range all {
			s.At, s.Y = append(s.At, b.began), append(s.Y, of(b))
		}
		if len(all) > 0 {
			c.Series = append(c.Series, report.Downsample(s, 2000))
		}
	}
	reliability := func(b *broadcast) float64 { return 100 * float64(min(b.hosts, b.alive)) / float64(b.alive) }
	plot("reliability", "%", all, reliability)
	mean("reliability after the failure", "%", slices.DeleteFunc(slices.Clone(all), func(b *broadcast) bool {
		return b.overlay.firstCrash == 0 || b.began < b.overlay.firstCrash
	}), reliability)
	mean("payload messages", "", later, func(b *broadcast) float64 { return float64(b.payloads) })
	mean("control messages", "", later, func(b *broadcast) float64 { return float64(b.control) })
	plot("relative message redundancy", "", later, func(b *broadcast) float64 {
		return float64(b.payloads-(b.hosts-1)) / float64(max(1, b.hosts-1))
	})
	plot("last delivery hop", "", later, func(b *broadcast) float64 { return float64(b.hops) })
	mean("copies per node and operation", "", later, func(b *broadcast) float64 {
		return float64(b.payloads+b.others) / float64(max(b.overlay.replicas, b.alive)-1)
	})
}
