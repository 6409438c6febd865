package spec

import (
	"fmt"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// Builtin is the parsed file of a built-in scenario.
type Builtin struct {
	file string
	text []byte
	body ast.Node
}

// ParseBuiltin parses the file of a built-in scenario.
func ParseBuiltin(file string, text []byte) (*Builtin, error) {
	parsed, err := yamlfile.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return &Builtin{file, text, parsed.Docs[0].Body}, nil
}

// Scenario returns a new scenario, as Read would, but does not validate it: each run does. It has no lines, since those name the steps
// and assertions in a plan, which a new comment would then change.
func (b *Builtin) Scenario() (Scenario, error) {
	var s Scenario
	doc := yamlfile.DecodeNode(b.file, b.body, &s, UnionsWith(Extensions{}))
	complete(&s, doc, b.text)
	return withoutLines(s), doc.Err()
}
