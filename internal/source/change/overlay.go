package change

import (
	"cmp"
	"fmt"
	"go/ast"
	"slices"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/internal/source/change/probe"
)

// ProbeImport follows the package's name in each file that has probes.
const ProbeImport = `; import lgosProbe "` + probePackage + `"`

// insertion is text that goes before an offset.
type insertion struct {
	at   int
	text string

	// At one offset, insertions are in the order of their ranks. Then the other ends of wrappers decide, so that those nest.
	rank     rank
	otherEnd int

	placed *span // if not nil, it gets the text's place in the result
}

type rank int

const (
	closesWrapper rank = iota
	standsAlone
	opens
)

// Overlay returns the files that have changed blocks, with a probe in each that sets its flag in probe.Blocks. Every line keeps
// its number, so a panic reads the same.
func (c *Change) Overlay() Sources {
	insertions := map[*file][]insertion{}
	for i, b := range c.Blocks {
		if b.file == nil {
			continue
		}
		at := b.file.positions.Offset(b.site.insert)
		list := []insertion{{at: at, text: fmt.Sprintf("lgosProbe.Reach(%d);", i), rank: standsAlone}}
		if b.site.conditionEnd.IsValid() {
			end := b.file.positions.Offset(b.site.conditionEnd)
			list = form{from: at, to: end, opening: "lgosProbe.Reach(" + blockMark + ") == 0 && (", closing: ")"}.insertions(i)
		}
		insertions[b.file] = append(insertions[b.file], list...)
	}
	for _, f := range c.files {
		if list := c.wrappers[f.name]; len(list) > 0 {
			insertions[f] = append(insertions[f], list...)
		}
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
			text := fmt.Sprintf("lgosProbe.Functions[%d] = 1;", len(names))
			insertions[f] = append(insertions[f], insertion{at: f.positions.Offset(function.Body.Lbrace) + 1, text: text})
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
		overlay[f.name] = f.with(list)
	}
	return overlay
}

// with returns the text of a file with some probes, and their import.
func (f *file) with(list []insertion) (text []byte) {
	list = append(slices.Clone(list), insertion{at: f.positions.Offset(f.tree.Name.End()), text: ProbeImport})
	slices.SortStableFunc(list, func(a, b insertion) int { return cmp.Or(a.at-b.at, int(a.rank-b.rank), b.otherEnd-a.otherEnd) })
	done := 0
	for _, x := range list {
		text = append(text, f.text[done:x.at]...)
		if joinsWord := unicode.IsLetter(rune(text[len(text)-1])) && unicode.IsLetter(rune(x.text[0])); joinsWord { // as after the keyword in if(x)
			text = append(text, ' ')
		}
		if x.placed != nil {
			*x.placed = span{len(text), len(text) + len(x.text)}
		}
		text = append(text, x.text...)
		done = x.at
	}
	return append(text, f.text[done:]...)
}
