package spec

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
)

// LatencyTimes returns the values of Network.Times.
func LatencyTimes() []string { return []string{latencyfile.RoundTrip, latencyfile.OneWay} }

// ReadsLatencyFile reports whether a network takes its latencies from a file.
func ReadsLatencyFile(n *Network) bool { return n.Kind == "matrix" && n.File != "" }

func (s *Scenario) checkLatencyFile() error {
	n := &s.Network
	if !ReadsLatencyFile(n) {
		return nil
	}
	var errs []error
	if n.Unit != "" && !slices.Contains(latencyfile.Units(), n.Unit) {
		errs = append(errs, NotOneOf("network.unit", n.Unit, latencyfile.Units()))
	}
	if n.Times != "" && !slices.Contains(LatencyTimes(), n.Times) {
		errs = append(errs, NotOneOf("network.times", n.Times, LatencyTimes()))
	}
	return errors.Join(errs...)
}

// StoredData returns the data files that a scenario carries with it, by name. Only the scenario of a plan has any.
func StoredData(s *Scenario) map[string][]byte { return s.storedData }

// WithStoredData returns a scenario that carries these data files.
func WithStoredData(s Scenario, files map[string][]byte) Scenario {
	s.storedData = files
	return s
}
