package intent

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// A spanning cell excuses its own table, but neither the table around it nor the next one.
func TestSpanningCellExcusesOnlyItsTable(t *testing.T) {
	type object = map[string]any
	node := func(kind string, children ...object) object { return object{"type": kind, "content": children} }
	cell, wide := node("tableCell"), node("tableCell")
	wide["attrs"] = object{"colspan": 2}
	ragged := func(first object) object { return node("table", node("tableRow", first), node("tableRow", cell, cell)) }
	for name, c := range map[string]struct {
		content    object
		violations int
	}{
		"alone":                 {node("doc", ragged(wide)), 0},
		"after a regular table": {node("doc", node("table", node("tableRow", cell)), ragged(wide)), 0},
		"before a ragged table": {node("doc", ragged(wide), ragged(cell)), 1},
		"inside a ragged table": {node("doc", ragged(node("tableCell", ragged(wide)))), 1},
	} {
		var blocks []object
		var list func(n object, parent id)
		list = func(n object, parent id) {
			for _, child := range n["content"].([]object) {
				b := id{byte(len(blocks) + 1)}
				blocks = append(blocks, object{"block": b[:], "parent": parent[:], "type": child["type"]})
				list(child, b)
			}
		}
		list(c.content, id{})
		body := decode.Encode(object{"exists": true, "blocks": blocks, "content": c.content})
		checker := New(model.NewHistory(&truth.Truth{Hosts: []truth.Host{{Honest: true, Protocol: 5, Schema: 5}}}, model.Vocabulary{}))
		x := &inspection{Checker: checker, view: decodeView(newDocument(id{}, decode.Key{}), id{}, body), host: 1, life: 1}
		x.checkRectangles()
		if len(x.findings) != c.violations {
			t.Errorf("%s: %d violations, want %d", name, len(x.findings), c.violations)
		}
	}
}
