package change

import (
	"cmp"
	"fmt"
	"go/ast"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/change/probe"
)

// NoBlock stands for a probe that an Expression does not have.
const NoBlock = -1

// Expression is a changed condition, or a changed value that is assigned, returned or passed.
type Expression struct {
	File string
	Line int
	Text string // on one line; of the old expression, if it was deleted

	Condition, Deleted bool

	// The blocks that run when it is true, when it is false, and when it has another value than the old expression. Each may be NoBlock.
	True, False, Differs int

	// Uncompared says why there is no block Differs although there is an old expression.
	Uncompared string
}

// Same returns the block that runs when it has the value of the old expression, or NoBlock.
func (e Expression) Same() int {
	if e.Differs == NoBlock {
		return NoBlock
	}
	return e.Differs + 1
}

// The values of Expression.Uncompared.
const (
	hasEffects     = "that may have side effects"
	doesNotCompile = "that does not compile here"
)

// ProbeExpressions adds blocks for the changed conditions and values. If it fails, the Change stays as it was.
//
// Each probe is tried in the package's source, and kept only if the package then passes the type checker, and if what the probe
// evaluates has no side effect. So the probed node compiles if the plain one does, and behaves like it.
func (c *Change) ProbeExpressions(k *Checker) error {
	before, after := k.versionWith(c.Before, c.After), k.versionWith(c.After, c.Before)
	changed := map[string]map[string]bool{} // the declarations with blocks, by folder
	for _, b := range c.Blocks {
		folder := b.file.folder()
		if changed[folder] == nil {
			changed[folder] = map[string]bool{}
		}
		changed[folder][b.Function] = true
	}
	var all []*candidate
	for _, folder := range slices.Sorted(maps.Keys(changed)) {
		if len(after.filesIn(folder)) == 0 { // it is for another platform
			continue
		}
		p, err := after.load(folder)
		if err != nil {
			return err
		}
		list := candidatesIn(p, changed[folder], c.earlierCode(before, after, folder))
		err = after.settle(folder, list)
		if err != nil {
			return err
		}
		all = append(all, list...)
	}
	if len(c.Blocks)+4*len(all) > probe.Max {
		return fmt.Errorf("%d expressions have changed, which is too many to probe", len(all))
	}
	for _, x := range all {
		c.addExpression(x)
	}
	slices.SortStableFunc(c.Expressions, func(a, b Expression) int { return cmp.Or(cmp.Compare(a.File, b.File), a.Line-b.Line) })
	return nil
}

// candidate is an Expression whose probes are being tried.
type candidate struct {
	Expression
	in *declaration

	outcomes    *form  // nil if it has none
	comparisons []form // the best first. One that fails is removed
}

// forms returns the probes that a candidate has at present.
func (x *candidate) forms() (list []form) {
	if x.outcomes != nil {
		list = append(list, *x.outcomes)
	}
	return append(list, x.comparisons[:min(1, len(x.comparisons))]...)
}

// reject removes one of the candidate's present probes. The first reason is that for the whole expression, and so is kept.
func (x *candidate) reject(f form, why string) {
	switch {
	case f.kind == Outcome:
		x.outcomes = nil
	case len(x.comparisons) > 0 && x.comparisons[0] == f:
		x.comparisons = x.comparisons[1:]
		x.Uncompared = cmp.Or(x.Uncompared, why)
	}
}

func (c *Change) addExpression(x *candidate) {
	e := x.Expression
	e.True, e.False, e.Differs = NoBlock, NoBlock, NoBlock
	for _, f := range x.forms() {
		block := len(c.Blocks)
		c.Blocks = append(c.Blocks, Block{Function: x.in.name, File: e.File, Kind: f.kind}, Block{Function: x.in.name, File: e.File, Kind: Outcome})
		if f.kind == Outcome {
			e.True, e.False = block, block+1
		} else {
			e.Differs, e.Uncompared = block, ""
		}
		if c.wrappers == nil {
			c.wrappers = map[string][]insertion{}
		}
		c.wrappers[e.File] = append(c.wrappers[e.File], f.insertions(block)...)
	}
	if len(x.forms()) > 0 || e.Condition && e.Uncompared != "" {
		c.Expressions = append(c.Expressions, e)
	}
}

// trial is a probe in the text of a file.
type trial struct {
	candidate *candidate
	form      form
	inserted  [2]span // of its opening and closing text
}

func (t *trial) has(offset int) bool { return t.inserted[0].has(offset) || t.inserted[1].has(offset) }

// span is a range of offsets.
type span struct{ from, to int }

func (s span) has(offset int) bool { return s.from <= offset && offset < s.to }

// settle removes probes from the candidates of a package, until all that are left compile and have no side effect.
func (v *version) settle(folder string, candidates []*candidate) error {
	for {
		files, trials := v.filesIn(folder), map[string][]*trial{}
		for _, x := range candidates {
			for _, f := range x.forms() {
				trials[x.File] = append(trials[x.File], &trial{candidate: x, form: f})
			}
		}
		if len(trials) == 0 {
			return nil
		}
		for name, list := range trials {
			files[name] = withTrials(list)
		}
		p, err := v.check(folder, files)
		if err != nil {
			return fmt.Errorf("with probes: %w", err)
		}
		if len(p.errors) > 0 {
			rejectErrors(p, trials)
		} else if !v.rejectEffects(p, trials) {
			return nil
		}
	}
}

// withTrials returns the text of a file with some probes, and notes where they are.
func withTrials(trials []*trial) []byte {
	var list []insertion
	for _, t := range trials {
		for i, x := range t.form.insertions(0) {
			x.placed = &t.inserted[i]
			list = append(list, x)
		}
	}
	return trials[0].candidate.in.file.with(list)
}

// rejectErrors rejects the probes that have errors in their own text. If there are none, a probe has an effect elsewhere, as when it
// follows a function's last return. Then it rejects the nearest before the first error, or any other: so each call rejects some.
func rejectErrors(p *checkedPackage, trials map[string][]*trial) {
	rejected := false
	for _, err := range p.errors {
		at := err.Fset.PositionFor(err.Pos, false)
		for _, t := range trials[at.Filename] {
			if t.has(at.Offset) {
				t.candidate.reject(t.form, doesNotCompile)
				rejected = true
			}
		}
	}
	if rejected {
		return
	}
	at := p.errors[0].Fset.PositionFor(p.errors[0].Pos, false)
	suspects := trials[at.Filename]
	if len(suspects) == 0 {
		suspects = trials[slices.Min(slices.Collect(maps.Keys(trials)))]
	}
	distance := func(t *trial) uint { return uint(at.Offset - t.inserted[0].from) } // which is huge for one after the error
	nearest := slices.MinFunc(suspects, func(a, b *trial) int { return cmp.Compare(distance(a), distance(b)) })
	nearest.candidate.reject(nearest.form, doesNotCompile)
}

// rejectEffects rejects the probes whose function literal may have side effects, and reports whether there were any.
func (v *version) rejectEffects(p *checkedPackage, trials map[string][]*trial) (rejected bool) {
	analysis := v.purityIn(p)
	for _, f := range p.files {
		if len(trials[f.name]) == 0 {
			continue
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			literal, ok := n.(*ast.FuncLit)
			if !ok {
				return true
			}
			i := slices.IndexFunc(trials[f.name], func(t *trial) bool { return t.has(f.positions.Offset(literal.Pos())) })
			if i >= 0 && !analysis.Pure(literal, p.info) {
				t := trials[f.name][i]
				t.candidate.reject(t.form, hasEffects)
				rejected = true
			}
			return i < 0
		})
	}
	return rejected
}
