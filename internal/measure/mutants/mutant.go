package mutants

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// harmless is the CaughtBy of an edit that is no bug, such as a retuning: all its runs must pass.
const harmless = "nothing"

const (
	seedBudget = 3   // default number of seeds within which a mutant must be caught
	maxSeeds   = 100 // the most that a mutant's file may ask for
)

// Mutant is one known bug, as described by its file.
type Mutant struct {
	Name     string            `yaml:"-"`
	File     string            `yaml:"file"`               // slash-separated path in the module
	Find     string            `yaml:"find"`               // occurs in the file exactly once
	Replace  string            `yaml:"replace"`            // replaces Find
	About    string            `yaml:"about"`              // what it breaks, in a sentence
	Scenario string            `yaml:"scenario"`           // the scenario that exposes it: a name, or a file in the module
	Set      map[string]string `yaml:"set,omitempty"`      // --set values for the scenario
	Nodes    int               `yaml:"nodes,omitempty"`    // 0 is the scenario's own number
	Seeds    int               `yaml:"seeds,omitempty"`    // it must be caught within 1..Seeds; 0 is 3
	OpensTo  string            `yaml:"opens_to,omitempty"` // the Byzantine strategy whose defence it disables, if any
	CaughtBy string            `yaml:"caught_by"`          // a checker, ledger or panic; nothing for a harmless edit
	Property string            `yaml:"property,omitempty"` // id of a property of that checker that must be violated; empty is any
	Silent   []string          `yaml:"silent"`             // checkers that must not fail

	Also       []MutantEdit `yaml:"also,omitempty"`        // further edits, such as the same change in the checkers
	Says       string       `yaml:"says,omitempty"`        // a phrase that the failure's message must contain
	Against    string       `yaml:"against,omitempty"`     // the runs are --against this build, and must pass without it
	NotAgainst string       `yaml:"not_against,omitempty"` // the run that catches it must pass --against this build
}

// MutantEdit is one replacement in a source file.
type MutantEdit struct {
	File    string `yaml:"file"`
	Find    string `yaml:"find"`
	Replace string `yaml:"replace"`
}

// check returns the first invalid field and what is wrong with it.
func (e MutantEdit) check() (field, why string) {
	switch {
	case e.File == "" || !filepath.IsLocal(filepath.FromSlash(e.File)) || !strings.HasSuffix(e.File, ".go") || strings.HasSuffix(e.File, "_test.go"):
		return "file", fmt.Sprintf("%q is no source file within the module", e.File)
	case e.Find == "":
		return "find", "there is nothing to find"
	case e.Find == e.Replace:
		return "replace", "it changes nothing"
	}
	return "", ""
}

// isIn reports whether the mutant's file is a given one, or in a given folder.
func (m *Mutant) isIn(path string) bool {
	path = filepath.ToSlash(filepath.Clean(path))
	return m.File == path || strings.HasPrefix(m.File, path+"/")
}

// edits returns all edits of the mutant, in order.
func (m *Mutant) edits() []MutantEdit {
	return append([]MutantEdit{{m.File, m.Find, m.Replace}}, m.Also...)
}

// maxMutant is the largest size of a mutant's file, in bytes.
const maxMutant = 64 << 10

// ReadMutant reads a mutant's file strictly. Errors name the file and the line.
func ReadMutant(path string) (Mutant, error) {
	m := Mutant{Name: folder.YAML.Stem(path)}
	b, err := bounded.ReadFile(path, bounded.Limit{Bytes: maxMutant, Of: "a mutant"})
	if err != nil {
		return m, err
	}
	lines, err := decode(b, &m)
	if err != nil {
		return m, fmt.Errorf("%s: %w", path, err)
	}
	if field, why := m.check(); why != "" {
		if line, ok := lines[field]; ok {
			return m, fmt.Errorf("%s:%d: %s: %s", path, line, field, why)
		}
		return m, fmt.Errorf("%s: %s: %s", path, field, why)
	}
	return m, nil
}

// decode parses a mutant and returns the line of each field. It turns the parser's panics on broken input into errors.
func decode(b []byte, m *Mutant) (lines map[string]int, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("not YAML: %v", r)
		}
	}()
	f, err := scenarios.ParseYAML(b)
	if err != nil {
		return nil, err
	}
	if len(f.Docs) != 1 {
		return nil, fmt.Errorf("a file holds one document, this has %d", len(f.Docs))
	}
	body, ok := f.Docs[0].Body.(ast.MapNode)
	if !ok {
		return nil, fmt.Errorf("the document must be a mapping")
	}
	if err := yaml.NodeToValue(f.Docs[0].Body, m, yaml.Strict()); err != nil {
		return nil, err
	}
	lines = map[string]int{}
	for it := body.MapRange(); it.Next(); {
		lines[it.Key().String()] = it.Key().GetToken().Position.Line
	}
	return lines, nil
}

// check returns the first invalid field and what is wrong with it.
func (m *Mutant) check() (field, why string) {
	s, known := scenarios.Find(m.Scenario)
	names := search.Judges()
	for i, e := range m.edits() {
		if field, why := e.check(); why != "" && i == 0 {
			return field, why
		} else if why != "" {
			return "also", fmt.Sprintf("edit %d: %s: %s", i, field, why)
		}
	}
	switch {
	case m.NotAgainst != "" && (m.Against == "" || m.Against == m.NotAgainst):
		return "not_against", "it needs against, with the other build that catches the mutant"
	case m.Says != "" && m.CaughtBy == harmless:
		return "says", "a harmless edit has no failure"
	case strings.TrimSpace(m.About) == "":
		return "about", "what does it break?"
	case m.predictsNothing():
	case !known && !m.ownScenario():
		return "scenario", fmt.Sprintf("%q is neither a scenario nor a .yaml within the module", m.Scenario)
	case m.OpensTo != "" && !slices.ContainsFunc(s.Groups, func(g scenarios.Group) bool { return g.Liar != nil && g.Liar.Kind() == m.OpensTo }):
		return "opens_to", fmt.Sprintf("scenario %s seats no liar of kind %q", m.Scenario, m.OpensTo)
	case m.Nodes < 0 || m.Nodes == 1:
		return "nodes", fmt.Sprintf("%d are too few", m.Nodes)
	case m.Seeds < 0 || m.Seeds > maxSeeds:
		return "seeds", fmt.Sprintf("%d is not in 1..%d", m.Seeds, maxSeeds)
	case m.CaughtBy == harmless && (m.Property != "" || m.OpensTo != "" || len(m.Silent) > 0):
		return "caught_by", "no checker may fail for a harmless edit: remove property, opens_to and silent"
	case m.CaughtBy == harmless:
	case m.CaughtBy != search.Ledger && m.CaughtBy != search.Panic && !m.caughtByScript() && !slices.Contains(names, m.CaughtBy):
		return "caught_by", fmt.Sprintf("%q is none of %s, %s, %s, %s", m.CaughtBy, strings.Join(names, ", "), search.Ledger, search.Panic, harmless)
	case m.Property != "" && !m.caughtByScript() && !slices.Contains(search.PropertiesOf(m.CaughtBy), m.Property):
		return "property", fmt.Sprintf("%q is not one of the properties of %s: %v", m.Property, m.CaughtBy, search.PropertiesOf(m.CaughtBy))
	case slices.Contains(s.Expect, "fail "+m.CaughtBy):
		return "caught_by", fmt.Sprintf("scenario %s makes %s fail without any bug", m.Scenario, m.CaughtBy)
	case len(m.Silent) == 0:
		return "silent", "name the checkers that must not fail"
	}
	for _, c := range m.Silent {
		if c == m.CaughtBy || !slices.Contains(names, c) {
			return "silent", fmt.Sprintf("%q is no other checker: they are %s", c, strings.Join(names, ", "))
		}
	}
	return "", ""
}

// predictsNothing reports whether the mutant is only a bug, for generated runs to find.
func (m *Mutant) predictsNothing() bool {
	return m.Scenario == "" && m.CaughtBy == "" && m.Property == "" && len(m.Silent) == 0
}

// ownScenario reports whether the scenario is a file.
func (m *Mutant) ownScenario() bool {
	return strings.HasSuffix(m.Scenario, ".yaml") && filepath.IsLocal(filepath.FromSlash(m.Scenario))
}

// caughtByScript reports whether the steps or the assertions of the mutant's scenario must catch it.
func (m *Mutant) caughtByScript() bool {
	if m.CaughtBy != results.StepsChecker && m.CaughtBy != results.AssertionsChecker {
		return false
	}
	builtIn, _ := scenarios.Find(m.Scenario)
	return m.ownScenario() || len(builtIn.Steps)+len(builtIn.Assert) > 0
}

// apply returns the mutated sources by file, or the reason why an edit does not apply.
func (m *Mutant) apply(root string) (sources map[string][]byte, why string) {
	sources = map[string][]byte{}
	for _, e := range m.edits() {
		b, edited := sources[e.File]
		if !edited {
			var err error
			if b, err = os.ReadFile(filepath.Join(root, filepath.FromSlash(e.File))); err != nil {
				return nil, err.Error()
			}
		}
		if n := bytes.Count(b, []byte(e.Find)); n != 1 {
			return nil, fmt.Sprintf("what it replaces occurs %d times in %s", n, e.File)
		}
		sources[e.File] = bytes.Replace(b, []byte(e.Find), []byte(e.Replace), 1)
	}
	return sources, ""
}

func (m *Mutant) seeds() int {
	if m.Seeds == 0 {
		return seedBudget
	}
	return m.Seeds
}

// line returns the arguments of lgos-sim that run the mutant's scenario.
func (m *Mutant) line(seed int) []string {
	args := []string{"run", m.Scenario, "--seed", fmt.Sprint(seed)}
	if m.Nodes > 0 {
		args = append(args, "--nodes", fmt.Sprint(m.Nodes))
	}
	for _, k := range sorted(m.Set) {
		args = append(args, "--set", k+"="+m.Set[k])
	}
	if m.Against != "" {
		args = append(args, "--against", m.Against)
	}
	return args
}
