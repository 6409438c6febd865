// Package change finds the blocks of the node that an edit has changed, and instruments them with probes.
package change

import (
	"cmp"
	"errors"
	"fmt"
	"go/token"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/change/probe"
)

// Change is the difference between two versions of the node, as far as a run can execute it.
type Change struct {
	Blocks []Block // the index is the number of the block's probe
	Lines  []Line  // sorted by file and number

	Expressions []Expression // sorted by file and line; see ProbeExpressions

	// Unaimed describes the edits that have no block, each as a file with a remark.
	Unaimed []string

	Before, After Sources

	files        []*file
	changesNames bool                   // it has an edit outside any function
	wrappers     map[string][]insertion // the probes of the expressions, by file
}

// Block is a place in the code that gets a probe.
type Block struct {
	Function string // the declaration around it, as in "node/crdt.Text.Save"
	File     string
	Kind     Kind

	file *file // nil unless its kind is Reach
	site site
}

// Kind says when the probe of a block fires.
type Kind uint8

const (
	Reach      Kind = iota // a statement runs
	Outcome                // a condition has one of its values, or an expression the same as its old version
	Difference             // an expression has another value than its old version
)

// Line is a changed line. It has run if any of its blocks has.
type Line struct {
	File   string
	Number int
	Blocks []int
}

// Between compares two complete versions of the node. Comments, layout, and moves within a package are no change. A deleted
// line counts as the block around it, and a changed constant, package variable, type or field as its uses.
func Between(before, after Sources) (*Change, error) {
	c := &Change{Before: before, After: after}
	f := finder{change: c, numbers: map[place]int{}, lines: map[lineKey][]int{}, names: map[nameKey][]lineKey{}}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if !isGoSource(name) {
			continue
		}
		parsed, err := parse(name, after[name])
		if err != nil {
			return nil, err
		}
		c.files = append(c.files, parsed)
	}
	edited := editedFiles(before, after)
	f.earlier = declarationsByName(edited)
	for _, file := range c.files {
		if slices.Equal(before[file.name], file.text) {
			continue
		}
		for _, d := range file.declarations {
			f.compare(d)
		}
	}
	c.changesNames = len(f.names) > 0
	f.followNames()
	f.findUnused()
	f.findUnaimed(edited)
	c.Unaimed = f.unaimedTexts()
	if len(c.Blocks) > probe.Max {
		return nil, fmt.Errorf("%d blocks have changed, and at most %d can be probed", len(c.Blocks), probe.Max)
	}
	for key, blocks := range f.lines {
		slices.Sort(blocks)
		c.Lines = append(c.Lines, Line{key.file, key.number, slices.Compact(blocks)})
	}
	slices.SortFunc(c.Lines, func(a, b Line) int { return cmp.Or(cmp.Compare(a.File, b.File), a.Number-b.Number) })
	return c, nil
}

// ErrNone means that nothing differs of what the node is built from.
var ErrNone = errors.New("no code of the node has changed")

// editedFiles returns the earlier versions of the Go files that were edited or removed, if they parse.
func editedFiles(before, after Sources) (files []*file) {
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if slices.Equal(before[name], after[name]) || !isGoSource(name) {
			continue
		}
		parsed, err := parse(name, before[name])
		if err == nil {
			files = append(files, parsed)
		}
	}
	return files
}

// declarationsByName groups the declarations of some files. A package can have several of one name, such as init.
func declarationsByName(files []*file) map[string][]*declaration {
	all := map[string][]*declaration{}
	for _, f := range files {
		for _, d := range f.declarations {
			all[d.name] = append(all[d.name], d)
		}
	}
	return all
}

// finder collects the blocks and lines of a Change.
type finder struct {
	change  *Change
	numbers map[place]int // of the blocks
	lines   map[lineKey][]int
	earlier map[string][]*declaration // those of the edited files
	names   map[nameKey][]lineKey     // the changed names, each with the lines that changed it
	outside []outsideEdit
	unaimed []unaimedEdit
}

type place struct {
	file *file
	site site
}

type lineKey struct {
	file   string
	number int
}

// compare adds what differs between a declaration and its earlier versions.
func (f *finder) compare(d *declaration) {
	earlier := f.earlier[d.name]
	for _, e := range d.editsSince(earlier) {
		line := lineKey{d.file.name, e.line}
		if !f.addAt(d, e.at, line) {
			f.addOutside(d, e, earlier)
		}
	}
}

// addAt makes the code at a position a block of some lines. It reports whether there is code at that position.
func (f *finder) addAt(d *declaration, at token.Pos, lines ...lineKey) bool {
	s, ok := d.siteAt(at)
	if !ok {
		return false
	}
	block := f.block(d, s)
	for _, line := range lines {
		f.lines[line] = append(f.lines[line], block)
	}
	// Most runs evaluate a changed condition. Those that take its branch are rarer, and as likely to show a bug.
	if s.branch.IsValid() {
		branch, _ := d.siteAt(s.branch)
		f.block(d, branch)
	}
	return true
}

// block returns the number of the block at a site, which it adds if it is new.
func (f *finder) block(d *declaration, s site) int {
	key := place{d.file, site{insert: s.insert, conditionEnd: s.conditionEnd}}
	number, known := f.numbers[key]
	if !known {
		number = len(f.change.Blocks)
		f.numbers[key] = number
		f.change.Blocks = append(f.change.Blocks, Block{Function: d.name, File: d.file.name, file: d.file, site: s})
	}
	return number
}
