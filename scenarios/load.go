package scenarios

import (
	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// Load reads a scenario from a YAML or JSON file. The error lists every mistake with its line. The scenario remembers its
// file: errors of a run name their lines too, and Warnings returns the file's warnings.
func Load(path string) (Scenario, error) { return LoadWith(path, Extensions{}) }

// LoadWith is Load for a file that may use extensions, which the scenario keeps.
func LoadWith(path string, x Extensions) (Scenario, error) {
	b, err := bounded.ReadRegular(path, bounded.Limit{Bytes: spec.MaxFile, Of: "a scenario"})
	if err != nil {
		return Scenario{}, err
	}
	s, err := spec.Read(path, b, x, func(s Scenario) error { return dryRun(withDataFolder(s, path)) })
	return withDataFolder(s, path), err
}

// Parse is Load for the content of a file. The scenario is plain data, and does not remember the file.
func Parse(file string, b []byte) (Scenario, error) { return ParseWith(file, b, Extensions{}) }

// ParseWith is Parse with extensions, which the scenario keeps.
func ParseWith(file string, b []byte, x Extensions) (Scenario, error) {
	s, err := spec.Read(file, b, x, dryRun)
	return spec.WithoutSource(s), err
}

// Warnings returns the warnings about the file that a scenario was loaded from, each with its line. They include what
// is assumed about its latency file.
func Warnings(s Scenario) (warnings []string) {
	if doc := spec.Source(&s); doc != nil {
		for _, w := range doc.Warnings {
			warnings = append(warnings, w.Error())
		}
		for _, note := range latencyNotes(s) {
			warnings = append(warnings, yamlfile.Problem{File: doc.File, Line: doc.Line("network.file"), Path: "network.file", What: note}.Error())
		}
	}
	return warnings
}

// SetWarnings returns the warnings about the overrides of Settings.Set.
func SetWarnings(set map[string]string) []string { return spec.SetWarnings(set) }

// maxDryRun is the most nodes for which a file that already has a mistake is searched for more.
const maxDryRun = 1000

// dryRun returns the mistakes that show only when a run is prepared.
func dryRun(s Scenario) error {
	if s.Nodes > maxDryRun {
		return nil
	}
	_, err := newBuilder(s, Settings{Seed: 1}, nil, nil, nil)
	return err
}

// ParseYAML parses the syntax of an untrusted YAML file. It expands aliases and merge keys, and rejects tags and deep nesting.
func ParseYAML(b []byte) (f *ast.File, err error) { return yamlfile.Parse(b) }
