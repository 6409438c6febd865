package editor

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func derivedID(a, b apps.ID) apps.ID {
	sum := sha256.Sum256(slices.Concat(a[:], b[:]))
	return apps.ID(append(sum[:], 0xff))
}

// isDerived reports whether an id is that of a placeholder, or of a later piece of a wrapper.
func isDerived(id apps.ID) bool { return id[32] == 0xff }

// leaves returns the leaves that are shown, in reading order.
func (l *layout) leaves() []leaf {
	entries := l.shown(l.root.entries)
	if len(entries) == 0 {
		entries = []*item{l.segments[0].own}
	}
	return l.flow(entries, nil, map[*item]bool{})
}

// content returns a leaf with the text of its live segments, and what nodes of schema 4 have put behind those.
func (l *layout) content(e *item) leaf {
	x := leaf{block: e.block}
	for _, s := range slices.DeleteFunc(slices.Clone(e.segments), func(s *segment) bool { return !s.isLive() }) {
		x.segments = append(x.segments, s.id)
		x.chars = append(x.chars, s.chars...)
		x.runs = append(x.runs, s.runs...)
		for _, next := range l.segments[slices.Index(l.segments, s)+1:] {
			if next.isLive() {
				break
			}
			for _, c := range next.chars {
				if len(next.deletedBy) == 0 || slices.ContainsFunc(next.deletedBy, func(o *model.Operation) bool { return l.saw(c.inserter, o) }) {
					x.chars = append(x.chars, c)
					x.runs = append(x.runs, [2]int{c.position, c.position + 1})
				}
			}
		}
	}
	return x
}

func (l *layout) isUsed(e *item) bool { return e.kept || len(l.content(e).chars) > 0 }

func (e *item) isInNewCell() bool { return isCell(e.owner.kind) && e.owner.creator == e.creator }

func (l *layout) isInUse(made *creation) bool {
	return slices.ContainsFunc(made.leaves, func(e *item) bool { return (!made.undone || e.isInNewCell()) && l.isUsed(e) })
}

func (l *layout) shows(e *item) bool {
	switch {
	case e.isEmptied() || isCell(e.kind) && (e.under == nil || len(e.under.deletedBy) > 0):
		return false
	case e.marker == nil:
		return slices.ContainsFunc(e.entries, l.shows)
	case e.id == l.document:
		return len(l.content(e).chars) > 0
	case l.isUsed(e):
		return true
	case e.needsText:
		return false
	case e.made.undone:
		return e.isInNewCell() && l.isInUse(e.made)
	}
	twins := e.made.twins
	return twins == nil || l.isInUse(e.made) || (*twins)[0] == e.made && !slices.ContainsFunc(*twins, l.isInUse)
}

func (l *layout) shown(items []*item) []*item {
	return slices.DeleteFunc(slices.Clone(items), func(e *item) bool { return !l.shows(e) })
}

// cellsOf returns the cells of a row that are shown, in the order of their columns.
func (l *layout) cellsOf(row *item) (cells []*item) {
	for _, c := range row.origin.columns {
		cells = append(cells, slices.DeleteFunc(l.shown(row.entries), func(cell *item) bool { return cell.under != c })...)
	}
	return cells
}

// flattened replaces tables with the leaves in their cells.
func (l *layout) flattened(entries []*item) (leaves []*item) {
	for _, e := range entries {
		if e.kind != "table" {
			leaves = append(leaves, e)
		}
		for _, row := range l.shown(e.entries) {
			for _, cell := range l.cellsOf(row) {
				leaves = append(leaves, l.flattened(l.shown(cell.entries))...)
			}
		}
	}
	return leaves
}

// flow returns the leaves of the root's or a cell's entries. A wrapper that was opened before comes again as a piece.
func (l *layout) flow(entries []*item, around []block, opened map[*item]bool) (leaves []leaf) {
	room := nestingIn(l.scene) - len(around)
	if room < 3 {
		entries = l.flattened(entries)
	}
	var stored []*item
	var open []block
	for _, e := range entries {
		wrappers := e.wrappers()
		wrappers = wrappers[:min(len(wrappers), room)]
		if e.kind == "table" {
			wrappers = wrappers[:min(len(wrappers), room-3)]
		}
		if len(wrappers) > 0 && isList(wrappers[len(wrappers)-1].kind) {
			wrappers = wrappers[:len(wrappers)-1]
		}
		for depth, w := range wrappers {
			b := w.block
			switch {
			case depth < len(stored) && stored[depth] == w:
				continue
			case depth < len(stored) && isList(w.kind) && open[depth].kind == w.kind && (opened[w] || isDerived(open[depth].id)):
				b = open[depth]
			case opened[w]:
				b.id = derivedID(w.id, e.id)
			}
			opened[w] = true
			stored = append(stored[:depth], w)
			open = append(open[:depth], b)
		}
		stored, open = stored[:len(wrappers)], open[:len(wrappers)]
		if e.kind == "table" {
			leaves = append(leaves, l.table(e, slices.Concat(around, open, []block{e.block}), opened)...)
			continue
		}
		x := l.content(e)
		x.path = slices.Concat(around, open)
		leaves = append(leaves, x)
	}
	return leaves
}

// spans reports whether a cell takes several rows or columns.
func (b block) spans() bool {
	attrs, _ := b.node["attrs"].(apps.Object)
	one := apps.EncodeView(1)
	return isCell(b.kind) && !(bytes.Equal(apps.EncodeView(attrs["colspan"]), one) && bytes.Equal(apps.EncodeView(attrs["rowspan"]), one))
}

func (l *layout) table(table *item, path []block, opened map[*item]bool) (leaves []leaf) {
	rows := l.shown(table.entries)
	padded := !slices.ContainsFunc(rows, func(row *item) bool {
		return row.marker != nil || slices.ContainsFunc(l.cellsOf(row), (*item).spans)
	})
	for _, row := range rows {
		if row.marker != nil {
			x := l.content(row)
			x.path = path
			leaves = append(leaves, x)
			continue
		}
		inRow, filler := l.cellsOf(row), "tableHeader"
		if slices.ContainsFunc(inRow, func(cell *item) bool { return cell.kind == "tableCell" }) {
			filler = "tableCell"
		}
		for _, c := range table.columns {
			cells := slices.DeleteFunc(slices.Clone(inRow), func(cell *item) bool { return cell.under != c })
			isShown := slices.ContainsFunc(c.cells, func(cell *item) bool { return slices.Contains(rows, cell.owner) && l.shows(cell) })
			cell := newBlock(derivedID(row.id, c.first.id), filler, nil)
			var entries []*item
			for _, x := range slices.Backward(cells) {
				cell = x.block
				entries = append(l.shown(x.entries), entries...)
			}
			cell.column = c.first.id
			around := slices.Concat(path, []block{row.block, cell})
			leaves = append(leaves, l.flow(entries, around, opened)...)
			if len(cells) == 0 && padded && isShown {
				leaves = append(leaves, leaf{block: newBlock(derivedID(cell.id, cell.column), "paragraph", nil), path: around, placeholder: true})
			}
		}
	}
	return leaves
}
