package convergence

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// maxMarkBoundaryWork bounds the characters that checkMarkBoundaries folds in a run.
const maxMarkBoundaryWork = 1 << 16

// checkMarkBoundaries checks which marks typed text gets (VM-3, APP-EDITOR). For each name, it must get the mark of its
// left neighbour if that mark grows or the right neighbour has the same value, and otherwise none. All replicas agree
// on a link that has swallowed the next word, so no other check would notice one.
//
// The edits are in the order of their ids, so those within the bound are an unbiased sample.
func (c *Checker) checkMarkBoundaries(edits []*model.Operation) {
	type spaceText struct {
		*model.Space
		model.PropertyRef
	}
	writes, grows := map[spaceText][]*model.Operation{}, map[decode.Key]bool{}
	marked := map[spaceText]string{} // the kind of an operation that marks the text
	for _, s := range c.History.Spaces {
		if len(edits) == 0 {
			return
		}
		for _, o := range s.StoredOps() {
			for _, x := range c.History.PropertyChanges(o) {
				text := spaceText{s, x.PropertyRef}
				if x.Code == model.EditText || x.Code == model.MarkText {
					writes[text] = append(writes[text], o)
				}
				if x.Code != model.MarkText || !o.Honest {
					continue
				}
				marked[text] = o.Kind
				var args struct {
					Grows bool `cbor:"grows"`
				}
				if r := c.History.RequestOf(o); r != nil && c.History.CBOR.Unmarshal(r.Body, &args) == nil {
					grows[o.ID] = args.Grows
				}
			}
		}
	}
	p, work, excusableWork := c.props.markBoundaries, 0, 0
	for _, o := range edits {
		changes, r := c.History.PropertyChanges(o), c.History.RequestOf(o)
		if len(changes) != 1 || r == nil {
			continue // text-edit-intent counts these
		}
		text := spaceText{o.Space, changes[0].PropertyRef}
		if marked[text] == "" || c.History.Vocabulary.SchemaOf(marked[text]) > truth.SchemaIn(c.History.Truth.Host(o.Host), r.Life) {
			continue // the text has no marks, or the author's release knows none
		}
		if work > maxMarkBoundaryWork {
			p.Skip(skipSampled)
			continue
		}
		switch base, skip := c.baseEdits(o, writes[text]); {
		case skip != "":
			p.Skip(skip)
		case base.excuse == nil:
			work += len(base.edits) + c.checkTypedMarks(o, text.PropertyRef, base, grows)
		case excusableWork > maxExcusableWork:
			p.Skip(skipSampled)
		default:
			excusableWork += len(base.edits) + c.checkTypedMarks(o, text.PropertyRef, base, grows)
		}
	}
}

// checkTypedMarks checks the text that an edit's last patch inserts: the neighbours of earlier ones may have changed
// since. It returns the number of characters folded.
func (c *Checker) checkTypedMarks(o *model.Operation, text model.PropertyRef, base baseText, grows map[decode.Key]bool) int {
	p := c.props.markBoundaries
	var args model.RequestArgs
	if c.History.CBOR.Unmarshal(c.History.RequestOf(o).Body, &args) != nil || len(args.Patches) == 0 || args.Patches[len(args.Patches)-1].In == "" {
		return 0
	}
	typed, offset := args.Patches[len(args.Patches)-1].In, 0
	for _, patch := range args.Patches[:len(args.Patches)-1] {
		offset += utf8.RuneCountInString(patch.In)
	}
	chars, marks, err := spec.Layout(append(base.edits, o.ToSpec()), text.Element, text.Prop)
	at, n := slices.Index(chars, spec.Character{Op: o.ID, Offset: uint64(offset)}), utf8.RuneCountInString(typed)
	unknown := slices.ContainsFunc(marks, func(m spec.Mark) bool { _, ok := grows[m.Op]; return !ok })
	if err != nil || at < 0 || unknown {
		p.Skip(skipUndecodable)
		return len(chars)
	}
	left, right := at-1, at+n
	for left >= 0 && chars[left].Hidden {
		left--
	}
	for right < len(chars) && chars[right].Hidden {
		right++
	}
	marks = slices.DeleteFunc(marks, func(m spec.Mark) bool { return m.To <= left || m.From > right })
	if len(marks) == 0 {
		return len(chars)
	}
	before, after, want := marksOn(marks, left), marksOn(marks, right), markSet{}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if m := before[name]; grows[m.Op] || bytes.Equal(m.Value, after.value(name)) {
			want[name] = m
		}
	}
	got := marksOn(marks, at)
	wrong := got.differences(want)
	if len(wrong) == 0 {
		p.Check()
		return len(chars)
	}
	// Anchors cannot always express what is wanted. With no hidden character between the neighbours they can, unless a
	// name is on both sides or is used both with and without growth. Otherwise some other position must do better.
	avoidable := right-left-1 == n && slices.ContainsFunc(wrong, func(name string) bool {
		uses := map[bool]bool{}
		for _, m := range marks {
			if m.Name == name {
				uses[grows[m.Op]] = true
			}
		}
		return len(uses) == 1 && (before[name] == nil || after[name] == nil)
	})
	for gap := left + 1; gap <= right && !avoidable; gap++ {
		avoidable = len(winners(marks, func(m *spec.Mark) bool { return m.CoversGap(gap) }).differences(want)) == 0
	}
	atEnd := winners(marks, func(m *spec.Mark) bool { return m.CoversGap(len(chars)) })
	hasEqualAtEnd := right == len(chars) && slices.ContainsFunc(before.differences(want), func(name string) bool {
		return bytes.Equal(before.value(name), atEnd.value(name))
	})
	name, excuse := wrong[0], cmp.Or(base.excuse, c.excuses.conflictingMarks.If(!avoidable))
	p.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID).Known(c.defectOfTypedMark(o, hasEqualAtEnd)).
		Want("%s", want.describe(name)).Got("%s", got.describe(name)),
		"host %d signed operation %s (text.edit), whose text %q got the wrong mark %q between neighbours with %s and %s",
		o.Host, o, excerpt([]rune(typed)), name, before.describe(name), after.describe(name))
	return len(chars)
}

// markSet holds the mark in effect for each name.
type markSet map[string]*spec.Mark

// marksOn returns the marks in effect on a character. There are none outside the text.
func marksOn(marks []spec.Mark, i int) markSet {
	return winners(marks, func(m *spec.Mark) bool { return m.From <= i && i < m.To })
}

// winners returns for each name the last of the marks that covers accepts, unless that one is a removal.
func winners(marks []spec.Mark, covers func(*spec.Mark) bool) markSet {
	set := markSet{}
	for i := range marks {
		if m := &marks[i]; !covers(m) {
			continue
		} else if bytes.Equal(m.Value, []byte{model.CBORNull}) {
			delete(set, m.Name)
		} else {
			set[m.Name] = m
		}
	}
	return set
}

func (s markSet) value(name string) []byte {
	if m := s[name]; m != nil {
		return m.Value
	}
	return nil
}

func (s markSet) describe(name string) string {
	if s[name] == nil {
		return "none"
	}
	return model.DiagnoseCBOR(s.value(name))
}

// differences returns the names whose values differ between two sets, ascending.
func (s markSet) differences(other markSet) []string {
	both := maps.Clone(s)
	maps.Copy(both, other)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool { return bytes.Equal(s.value(name), other.value(name)) })
}
