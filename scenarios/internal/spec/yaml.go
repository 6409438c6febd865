package spec

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// MaxFile limits the size of a scenario file. The largest built-in scenario has 3 KiB, and the parser takes seconds for the
// worst input of this size.
const MaxFile = 128 << 10

// Read decodes a scenario file, fills in the defaults and validates it. The error lists every mistake with its line. The
// scenario remembers its file, so that later errors can name their lines too.
//
// A file with mistakes is also passed to dryRun, if it is sound enough, to find the mistakes that show only when a run is
// prepared. A file without is not, since those may depend on the run's settings.
func Read(file string, b []byte, x Extensions, dryRun func(Scenario) error) (Scenario, error) {
	var s Scenario
	if len(b) > MaxFile {
		return s, fmt.Errorf("%s: over %d bytes, the limit for a scenario", file, MaxFile)
	}
	if err := CheckExtensions(x); err != nil {
		return s, err
	}
	if !x.IsEmpty() {
		s = s.With(x)
	}
	doc, ok := yamlfile.Decode(file, b, &s, UnionsWith(x))
	if !ok {
		return s, doc.Err()
	}
	complete(&s, doc, b)
	warnOfIgnored(&s, doc)
	warnOfOldReleases(&s, doc)
	warnOfUnknownDevices(&s, doc)
	warnOfDeadNetwork(&s, doc)
	err := errors.Join(Validate(&s), checkNamesAreOneLine(&s), checkGroupNames(&s), checkScript(&s))
	if len(s.Work)+len(s.Steps) == 0 {
		err = errors.Join(err, errors.New("work: the scenario needs at least one workload, or steps"))
	}
	if err == nil && doc.Err() != nil {
		err = dryRun(s)
	}
	doc.Add(err)
	s.source = doc
	return s, doc.Err()
}

// complete fills in what a decoded file leaves out, or says in other words.
func complete(s *Scenario, doc *yamlfile.Document, text []byte) {
	normalize(s)
	resolveNewest(s)
	readZeros(s, doc)
	if !doc.Has("seed") {
		s.Seed = seedInComment(text)
	}
	fillDefaults(s, doc)
	placeScript(s, doc)
}

// Source returns the document that a scenario was read from, or nil.
func Source(s *Scenario) *yamlfile.Document { return s.source }

// WithoutSource returns the scenario as plain data.
func WithoutSource(s Scenario) Scenario {
	s.source = nil
	return s
}

// Blame says which scenario an error is about: by file and line if it was read from a file, and otherwise by name.
func Blame(s *Scenario, err error) error {
	if s.source == nil {
		return fmt.Errorf("scenario %s: %w", s.Name, err)
	}
	return located{s.source.Locate(err), err}
}

// located is an error with its lines. It wraps the original, which callers may inspect.
type located struct {
	yamlfile.Problems
	cause error
}

func (e located) Unwrap() []error { return []error{e.Problems, e.cause} }

// YAML prints the scenario in the form that Parse reads.
func (s Scenario) YAML() ([]byte, error) {
	s.Network = withExplicitTransport(s.Network)
	text, err := yaml.MarshalWithOptions(withoutLines(s), yaml.IndentSequence(true), yaml.UseLiteralStyleIfMultiline(true))
	if err != nil {
		return nil, err
	}
	for _, f := range writtenZeros(reflect.ValueOf(&s).Elem()) {
		text = fmt.Appendf(text, "%s: %s\n", f.Key, zeroText(f.Value))
	}
	return text, nil
}
