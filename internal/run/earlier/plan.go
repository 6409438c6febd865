package earlier

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Readable returns a plan without the key enforce, which builds up to v0.6 refuse. The run is the same, but every conformance rule
// then fails it, so the other build names all that is violated. A plan that cannot be read is left to that build.
func Readable(plan []byte) []byte {
	if !bytes.Contains(plan, []byte(conformance.Key+":")) {
		return plan
	}
	p, err := scenarios.ReadPlan(results.PlanName, plan)
	if err != nil {
		return plan
	}
	p.Scenario.Enforce = nil
	delete(p.Settings.Set, conformance.Key)
	text, err := p.Bytes()
	if err != nil {
		return plan
	}
	return text
}

// TemporaryPlan writes a plan for another build into a new folder, which the caller removes.
func TemporaryPlan(text []byte) (file string, err error) {
	dir, err := os.MkdirTemp("", "lgos-before-")
	if err != nil {
		return "", err
	}
	file = filepath.Join(dir, results.PlanName)
	err = os.WriteFile(file, Readable(text), 0o644)
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return file, nil
}
