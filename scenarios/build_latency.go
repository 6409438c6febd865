package scenarios

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// readLatencies reads the network's file, if it has one, and records in the scenario how it was read. A plan that has no
// unit is older than that record, and gets the guess of its time.
func (b *builder) readLatencies(fromPlan bool) error {
	n := &b.scenario.Network
	if !spec.ReadsLatencyFile(n) {
		return nil
	}
	text, err := b.data.open(n.File)
	if err != nil {
		return fmt.Errorf("network.file: %w", err)
	}
	if b.latency, err = latencyfile.Read(text, latencyfile.Options{Unit: n.Unit, Times: n.Times, FirstGuess: fromPlan}); err != nil {
		return fmt.Errorf("network.file: cannot read %s: %w", n.File, err)
	}
	for i, note := range b.latency.Notes {
		b.latency.Notes[i] = n.File + ": " + note
	}
	n.Unit, n.Times = cmp.Or(b.latency.Unit, n.Unit), b.latency.Times
	return nil
}

// latencyNotes returns what a run of the scenario assumes about its latency file. A run reports any error.
func latencyNotes(s Scenario) []string {
	b := builder{scenario: s, data: &dataFiles{folder: s.DataFolder}}
	if s.Network.File == best || b.readLatencies(false) != nil || b.latency == nil {
		return nil
	}
	return b.latency.Notes
}

// dataWarnings returns the record's warnings about data files. A scenario from a file has its latency notes among its own
// Warnings instead.
func (b *builder) dataWarnings() (warnings []string) {
	if b.latency != nil && spec.Source(&b.scenario) == nil {
		warnings = append(warnings, b.latency.Notes...)
	}
	for _, m := range b.measured {
		warnings = append(warnings, m.warnings()...)
	}
	for _, name := range b.data.names {
		if len(b.data.bytes[name]) > maxStoredFile {
			warnings = append(warnings, fmt.Sprintf("%s has over %d MiB, so the plan holds no copy of it: keep the file for a replay, or gzip it", name, maxStoredFile>>20))
		}
	}
	return warnings
}
