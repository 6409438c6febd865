package yamlfile

import (
	"fmt"

	"github.com/goccy/go-yaml/ast"
)

// AnchorsPrefix begins the top-level keys that are not decoded, under which a file can define its anchors.
const AnchorsPrefix = "x-"

// Limits on aliases, with which a small file could stand for an enormous one.
const (
	maxAnchors   = 1000    // the parser recurses for each in a row
	maxExpansion = 1 << 20 // bytes that all aliases together stand for
	valueBytes   = 4       // what each key, value, list and mapping counts beside its text
)

// expander replaces aliases by the values of their anchors, and merge keys by their entries. The YAML library does that only
// while it decodes, which loses the lines, and without a limit. The result shares its nodes.
type expander struct {
	anchors map[string]anchored // only complete values, so that there is no cycle
	size    int                 // of all values so far, as if they were written out
	added   int                 // the part of size that aliases stand for
	err     error               // the first
}

type anchored struct {
	value ast.Node
	size  int
}

func expandAliases(f *ast.File) error {
	var x expander
	for _, doc := range f.Docs {
		x.anchors = map[string]anchored{}
		doc.Body = x.expand(doc.Body)
	}
	return x.err
}

func (x *expander) fail(n ast.Node, format string, args ...any) {
	if x.err == nil {
		at := n.GetToken().Position
		x.err = &limitError{at.Line, at.Column, fmt.Sprintf(format, args...)}
	}
}

func (x *expander) expand(n ast.Node) ast.Node {
	if x.err != nil {
		return n
	}
	text, _ := scalarText(n)
	x.size += valueBytes + len(text)
	switch n := n.(type) {
	case *ast.AnchorNode:
		name, before := n.Name.GetToken().Value, x.size
		delete(x.anchors, name)
		value := x.expand(n.Value)
		x.anchors[name] = anchored{value, x.size - before}
		return value
	case *ast.AliasNode:
		return x.resolve(n)
	case *ast.SequenceNode:
		for i, item := range n.Values {
			n.Values[i] = x.expand(item)
		}
	case *ast.MappingValueNode:
		return x.expand(ast.Mapping(n.Start, n.IsFlowStyle, n))
	case *ast.MappingNode:
		x.mapping(n)
	}
	return n
}

func (x *expander) resolve(alias *ast.AliasNode) ast.Node {
	name := alias.Value.GetToken().Value
	a, ok := x.anchors[name]
	if !ok {
		x.fail(alias, "*%s needs an anchor &%[1]s whose value ends before it; put text that begins with * in quotes", name)
		return alias
	}
	x.size += a.size
	x.added += a.size
	if x.added > maxExpansion {
		x.fail(alias, "the aliases expand to more than %d MiB; use fewer, or do not nest them", maxExpansion>>20)
	}
	if m, ok := a.value.(*ast.MappingNode); ok { // a repeated step or assertion is known by its own line
		return ast.Mapping(alias.Start, m.IsFlowStyle, m.Values...)
	}
	return a.value
}

// mapping expands the entries of m. Its own keys override merged ones, and earlier merged ones override later ones.
func (x *expander) mapping(m *ast.MappingNode) {
	var entries, merged []*ast.MappingValueNode
	for _, e := range m.Values {
		key, ok := x.expand(e.Key).(ast.MapKeyNode)
		if !ok {
			x.fail(e.Key, "a key must be a single value")
			return
		}
		e.Key, e.Value = key, x.expand(e.Value)
		if key.IsMergeKey() {
			merged = append(merged, x.mergedBy(e)...)
		} else {
			entries = append(entries, e)
		}
	}
	given := map[string]bool{}
	own := len(entries)
	m.Values = nil
	for i, e := range append(entries, merged...) {
		name, _ := scalarText(e.Key)
		if i < own || !given[name] {
			m.Values = append(m.Values, e)
		}
		given[name] = true
	}
}

// mergedBy returns the entries that a merge key brings in.
func (x *expander) mergedBy(e *ast.MappingValueNode) (entries []*ast.MappingValueNode) {
	for _, item := range items(e.Value) {
		m, ok := item.(*ast.MappingNode)
		if !ok {
			x.fail(e.Key, "<< takes a mapping or a list of mappings, found %s", describe(item))
			return nil
		}
		entries = append(entries, m.Values...)
	}
	return entries
}
