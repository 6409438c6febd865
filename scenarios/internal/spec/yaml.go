package spec

import (
	"errors"
	"fmt"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
)

// maxFile limits the size of a scenario file. The largest built-in scenario has 3 KiB, and the parser takes seconds for the
// worst input of this size.
const maxFile = 128 << 10

// Parse reads a scenario file strictly: an unknown field or a malformed value is an error with line and column.
func Parse(file string, b []byte) (Scenario, error) {
	var s Scenario
	if len(b) > maxFile {
		return s, fmt.Errorf("%s: over %d bytes", file, maxFile)
	}
	if err := Decode(b, &s); err != nil {
		return s, fmt.Errorf("%s: %w", file, err)
	}
	if err := Validate(&s); err != nil {
		return s, fmt.Errorf("%s: %w", file, err)
	}
	if len(s.Work) == 0 {
		return s, fmt.Errorf("%s: work: the scenario needs at least one workload", file)
	}
	return s, nil
}

// Decode reads one YAML mapping strictly into v. It turns the library's panics on malformed input into errors.
func Decode(b []byte, v any) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("not YAML: %v", r)
		}
	}()
	f, err := ParseYAML(b)
	if err != nil {
		return err
	}
	if len(f.Docs) == 0 || len(f.Docs) == 1 && f.Docs[0].Body == nil {
		return errors.New("the file is empty")
	}
	if len(f.Docs) != 1 {
		return fmt.Errorf("the file must hold one document, not %d", len(f.Docs))
	}
	if _, ok := f.Docs[0].Body.(ast.MapNode); !ok {
		return errors.New("the document must be a mapping")
	}
	return yaml.NodeToValue(f.Docs[0].Body, v, yaml.Strict(), yaml.DisallowUnknownField())
}

// YAML prints the scenario in the form that Parse reads.
func (s Scenario) YAML() ([]byte, error) {
	return yaml.MarshalWithOptions(s, yaml.IndentSequence(true), yaml.UseLiteralStyleIfMultiline(true))
}
