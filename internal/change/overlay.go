package change

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/change/probe"
)

// ProbeImport follows the package's name in each file that has probes.
const ProbeImport = `; import lgosProbe "` + Module + `/internal/change/probe"`

// insertion is text that goes before a position.
type insertion struct {
	at   token.Pos
	text string
}

// Overlay returns the files that have changed blocks, with a probe in each that sets its flag in probe.Blocks. Every line keeps
// its number, so a panic reads the same.
func (c *Change) Overlay() Sources {
	insertions := map[*file][]insertion{}
	for i, b := range c.Blocks {
		list := []insertion{{b.site.insert, fmt.Sprintf("lgosProbe.Blocks[%d] = 1;", i)}}
		if b.site.conditionEnd.IsValid() {
			list = []insertion{{b.site.insert, fmt.Sprintf("lgosProbe.Condition(%d) == 0 && (", i)}, {b.site.conditionEnd, ")"}}
		}
		insertions[b.file] = append(insertions[b.file], list...)
	}
	return insertAll(insertions)
}

// vocabulary is the package of the node that the simulator and the checkers import too. Every run uses it, and with probes in it
// they would all have to be compiled again.
const vocabulary = nodeFolder + "/step"

// FunctionOverlay returns the node's files with a probe at the start of every function, and the functions' names in the order
// of probe.Functions.
func FunctionOverlay(node Sources) (overlay Sources, names []string, err error) {
	c, err := Between(node, node) // only to parse it
	if err != nil {
		return nil, nil, err
	}
	insertions := map[*file][]insertion{}
	for _, f := range c.files {
		for _, d := range f.declarations {
			function, ok := d.node.(*ast.FuncDecl)
			if !ok || function.Body == nil || f.folder() == vocabulary {
				continue
			}
			insertions[f] = append(insertions[f], insertion{function.Body.Lbrace + 1, fmt.Sprintf("lgosProbe.Functions[%d] = 1;", len(names))})
			names = append(names, d.name)
		}
	}
	if len(names) > probe.Max {
		return nil, nil, fmt.Errorf("the node has %d functions, and at most %d can be probed", len(names), probe.Max)
	}
	return insertAll(insertions), names, nil
}

func insertAll(insertions map[*file][]insertion) Sources {
	overlay := Sources{}
	for f, list := range insertions {
		list = append(list, insertion{f.tree.Name.End(), ProbeImport})
		slices.SortStableFunc(list, func(a, b insertion) int { return cmp.Compare(a.at, b.at) })
		var text []byte
		done := 0
		for _, x := range list {
			offset := f.positions.Offset(x.at)
			text = append(text, f.text[done:offset]...)
			text = append(text, x.text...)
			done = offset
		}
		overlay[f.name] = append(text, f.text[done:]...)
	}
	return overlay
}
