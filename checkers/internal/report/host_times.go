package report

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostMetric identifies one host's part of a distribution.
type hostMetric struct {
	name string
	host sim.HostID
}

// KeepHostTimes makes the checker keep the values of its distributions by host, for assertions about the metrics of a
// group. It must be called before the run.
func (t *Builder) KeepHostTimes() { t.hostTimes = map[hostMetric][]time.Duration{} }

// AddHostTime attributes one value of a distribution to a host.
func (t *Builder) AddHostTime(name string, h sim.HostID, d time.Duration) {
	if t.hostTimes != nil {
		key := hostMetric{name, h}
		t.hostTimes[key] = append(t.hostTimes[key], d)
	}
}

// HostTimes returns a host's values of a distribution.
func (t *Builder) HostTimes(name string, h sim.HostID) []time.Duration {
	return t.hostTimes[hostMetric{name, h}]
}
