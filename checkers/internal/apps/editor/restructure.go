package editor

import (
	"bytes"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

// laterOps are the values of op that schema 5 adds.
const laterOps = "retype wrap unwrap indent outdent reparent move insert_column delete_column"

// withCurrentIDs returns a request that names the cells and leaves which have replaced placeholders.
func withCurrentIDs(leaves []leaf, f apps.Values) apps.Values {
	f = maps.Clone(f)
	for _, field := range []string{"block", "last", "to"} {
		named := f.Element(field)
		for _, l := range slices.Backward(leaves) {
			for depth := 1; isDerived(named) && depth < len(l.path); depth++ {
				b := l.path[depth]
				cell := derivedID(l.path[depth-1].id, b.column)
				if isCell(b.kind) && named == cell {
					f[field] = apps.EncodeView(b.id)
				} else if isCell(b.kind) && named == derivedID(cell, b.column) {
					f[field] = apps.EncodeView(l.id)
				}
			}
		}
	}
	return f
}

// fillPlaceholder makes a placeholder a real cell if a request changes it, or says why that must be denied.
func fillPlaceholder(l *leaf, f apps.Values) (why string) {
	name := f.Text("op")
	switch {
	case among(name, "insert_column delete_column") || name == "insert" && l.id != f.Element("block"):
	case among(name, "type split insert retype wrap"):
		l.placeholder = false
	default:
		return "its block is a placeholder"
	}
	return ""
}

// selection is some neighbouring siblings: the leaves from first up to end, and the depth of the siblings in their paths.
type selection struct{ first, end, depth int }

func (l leaf) at(depth int) block {
	if depth == len(l.path) {
		return l.block
	}
	return l.path[depth]
}

func find(leaves []leaf, id apps.ID) (x selection, found bool) {
	x.first = indexOf(leaves, id)
	if x.first < 0 {
		return x, false
	}
	for x.end = x.first; x.end < len(leaves) && leaves[x.end].within(id); {
		x.end++
	}
	for leaves[x.first].at(x.depth).id != id {
		x.depth++
	}
	return x, true
}

// restructuring is a request of schema 5 on a plain list of leaves.
type restructuring struct {
	selection
	scene  *apps.Scene
	leaves []leaf
	f      apps.Values
	block  block
	around []block // the block's containers
}

func newRestructuring(s *apps.Scene, leaves []leaf, f apps.Values) *restructuring {
	x, _ := find(leaves, f.Element("block"))
	return &restructuring{x, s, leaves, f, leaves[x.first].at(x.depth), slices.Clip(leaves[x.first].path[:x.depth])}
}

const refused = "it does not fit its blocks"

// restructured returns the leaves after a request, or why it must be denied.
func restructured(s *apps.Scene, leaves []leaf, f apps.Values) (_ []leaf, why string) {
	r := newRestructuring(s, leaves, f)
	ok := map[string]func() bool{
		"retype": r.retype, "wrap": r.wrap, "unwrap": r.unwrap, "indent": r.indent, "outdent": r.outdent, "reparent": r.reparent,
		"move": r.move, "insert_column": r.insertColumn, "delete_column": r.deleteColumn,
	}[f.Text("op")]()
	if !ok || slices.ContainsFunc(r.leaves, func(l leaf) bool { return len(l.path) > nestingIn(s) }) {
		return nil, refused
	}
	return withoutInterruptions(r.leaves), ""
}

// withoutInterruptions gives the later part of an interrupted container a new identity.
func withoutInterruptions(leaves []leaf) []leaf {
	result, opened := slices.Clone(leaves), map[apps.ID]bool{}
	for i, l := range leaves {
		shared := 0
		if i > 0 {
			shared = sharedDepth(leaves[i-1], l)
			result[i].path = slices.Concat(result[i-1].path[:shared], l.path[shared:])
		}
		for depth := shared; depth < len(l.path); depth++ {
			if opened[l.path[depth].id] {
				result[i].path[depth] = l.path[depth].renewed()
			}
			opened[l.path[depth].id] = true
		}
	}
	return result
}

func (b block) renewed() block { return block{kind: b.kind, node: b.node, token: new(bool)} }

// extend selects the siblings up to the request's last.
func (r *restructuring) extend() bool {
	last, found := find(r.leaves, r.f.Element("last"))
	if !r.f.Has("last") || r.isFilling() {
		return true
	}
	r.end = last.end
	return found && last.first >= r.first && last.depth == r.depth && slices.EqualFunc(r.leaves[last.first].path[:r.depth], r.around, block.is)
}

// isFilling reports whether the request's block was a placeholder.
func (r *restructuring) isFilling() bool { return isPlaceholder(r.block) }

// rehome replaces the first containers of some leaves.
func (r *restructuring) rehome(x selection, containers []block) {
	for i := x.first; i < x.end; i++ {
		r.leaves[i].path = slices.Concat(containers, r.leaves[i].path[x.depth:])
	}
}

func (r *restructuring) retype() bool {
	chain, ok := parseChain(r.f.Text("content"))
	if !ok || len(chain) > 1 || !mayBecome(r.block.kind, chain[0].kind) || bytes.Equal(apps.EncodeView(r.block.node), apps.EncodeView(chain[0].node)) {
		return false
	}
	changed := r.block
	changed.kind, changed.node = chain[0].kind, chain[0].node
	if r.depth == len(r.leaves[r.first].path) {
		r.leaves[r.first].block = changed
		return true
	}
	r.rehome(selection{r.first, r.end, r.depth + 1}, append(r.around, changed))
	return true
}

func (r *restructuring) wrap() bool {
	chain, ok := parseChain(r.f.Text("content"))
	if !ok || len(chain) > 1 || !among(chain[0].kind, "blockquote bulletList orderedList") || !allows("doc", r.block.kind) || !r.extend() {
		return false
	}
	first := r.first
	for _, sibling := range childrenAt(r.leaves[r.first:r.end], r.depth) {
		containers := slices.Concat(r.around, chain)
		if isList(chain[0].kind) {
			containers = append(containers, newBlock(apps.ID{}, "listItem", nil))
		}
		r.rehome(selection{first, first + len(sibling.leaves), r.depth}, containers)
		first += len(sibling.leaves)
	}
	return true
}

func (r *restructuring) unwrap() bool {
	switch x := r.selection; {
	case r.block.kind == "blockquote":
		r.rehome(selection{x.first, x.end, x.depth + 1}, r.around)
	case isList(r.block.kind):
		r.rehome(selection{x.first, x.end, x.depth + 2}, r.around)
	case r.block.kind == "listItem":
		r.rehome(selection{x.first, x.end, x.depth + 1}, r.around[:x.depth-1])
	}
	return isWrapper(r.block.kind)
}

// sublistOf returns the containers up to the list that ends an item, or up to a new one. last is the item's last leaf.
func sublistOf(last leaf, itemDepth int, kind string) []block {
	if isList(last.at(itemDepth + 1).kind) {
		return last.path[:itemDepth+2]
	}
	return slices.Concat(last.path[:itemDepth+1], []block{newBlock(apps.ID{}, kind, nil)})
}

func (r *restructuring) indent() bool {
	if r.block.kind != "listItem" || !r.extend() || r.first == 0 || sharedDepth(r.leaves[r.first-1], r.leaves[r.first]) < r.depth {
		return false
	}
	r.rehome(r.selection, sublistOf(r.leaves[r.first-1], r.depth, containerOf(r.around)))
	return true
}

func (r *restructuring) outdent() bool {
	if r.block.kind != "listItem" || !r.extend() {
		return false
	}
	if containerOf(r.around[:r.depth-1]) != "listItem" {
		return r.unwrap()
	}
	list, _ := find(r.leaves, r.around[r.depth-1].id)
	r.rehome(r.selection, r.around[:r.depth-2])
	r.rehome(selection{r.end, list.end, r.depth}, sublistOf(r.leaves[r.end-1], r.depth-2, containerOf(r.around)))
	return true
}

// flowOf returns the innermost cell among some containers, or zero.
func flowOf(containers []block) apps.ID { return leaf{path: containers}.cell() }

func (r *restructuring) reparent() bool {
	if !r.extend() || r.block.kind == "tableRow" || isCell(r.block.kind) {
		return false
	}
	containers, to := r.around, r.f.Element("to")
	if to == r.f.Element("document") {
		containers = nil
	} else if r.f.Has("to") {
		x, found := find(r.leaves, to)
		if !found || x.end < r.first || x.first > r.end || x.first >= r.first && x.end <= r.end && x.depth >= r.depth {
			return false
		}
		containers = slices.Concat(r.leaves[x.first].path[:x.depth], []block{r.leaves[x.first].at(x.depth)})
	}
	if flowOf(containers) != flowOf(r.around) || !r.f.Has("content") && slices.EqualFunc(containers, r.around, block.is) ||
		among(containerOf(containers), "table tableRow") {
		return false
	}
	chain, ok := parseChain(r.f.Text("content"))
	for _, b := range chain {
		ok = ok && isWrapper(b.kind) && allows(containerOf(containers), b.kind)
		containers = slices.Concat(containers, []block{b})
	}
	r.rehome(r.selection, containers)
	return (ok || !r.f.Has("content")) && allows(containerOf(containers), r.block.kind)
}

func (r *restructuring) move() bool {
	anchor, found := find(r.leaves, r.f.Element("to"))
	if !found || anchor.first >= r.first && anchor.end <= r.end && anchor.depth >= r.depth {
		return false
	}
	containers := r.leaves[anchor.first].path[:anchor.depth]
	at, stays := anchor.end, slices.EqualFunc(containers, r.around, block.is)
	if r.f.Bool("before") {
		at = anchor.first
	}
	if isCell(r.block.kind) || !allows(containerOf(containers), r.block.kind) || flowOf(containers) != flowOf(r.around) ||
		r.block.kind == "tableRow" && !stays || stays && (at == r.first || at == r.end) {
		return false
	}
	r.rehome(r.selection, containers)
	moved := slices.Clone(r.leaves[r.first:r.end])
	if at >= r.end {
		at -= len(moved)
	}
	r.leaves = slices.Insert(slices.Delete(r.leaves, r.first, r.end), at, moved...)
	return true
}

// column returns the cell of each row that is under the request's cell, or nil if that is none or its table has spanning cells.
func (r *restructuring) column() (cells []selection) {
	if !isCell(r.block.kind) {
		return nil
	}
	table, _ := find(r.leaves, r.around[r.depth-2].id)
	for _, row := range childrenAt(r.leaves[table.first:table.end], r.depth-1) {
		if row.isLeaf {
			return nil
		}
		for _, cell := range childrenAt(row.leaves, r.depth) {
			if cell.spans() {
				return nil
			}
			if cell.column == r.block.column {
				x, _ := find(r.leaves, cell.id)
				cells = append(cells, x)
			}
		}
	}
	return cells
}

func (r *restructuring) deleteColumn() bool {
	cells := r.column()
	for _, cell := range slices.Backward(cells) {
		r.leaves = slices.Delete(r.leaves, cell.first, cell.end)
	}
	return cells != nil
}

func (r *restructuring) insertColumn() bool {
	cells := r.column()
	row, ok := given{Type: "tableRow"}, true
	if r.f.Has("content") {
		row, ok = decodeGiven(r.f.Text("content"))
	}
	if cells == nil || !ok || row.Type != "tableRow" || row.Text != "" || len(row.Attrs)+len(row.Marks) > 0 || len(row.Content) > len(cells) {
		return false
	}
	c, insertions := content{maxNesting: nestingIn(r.scene)}, make([][]leaf, len(cells))
	for i, x := range cells {
		path := r.leaves[x.first].path[:x.depth]
		siblings, _ := find(r.leaves, path[x.depth-1].id)
		cell := given{Type: "tableHeader"}
		if slices.ContainsFunc(r.leaves[siblings.first:siblings.end], func(l leaf) bool { return l.path[x.depth].kind == "tableCell" }) {
			cell.Type = "tableCell"
		}
		if i < len(row.Content) {
			cell = row.Content[i]
		}
		known := len(c.leaves)
		c.add(cell, path)
		if c.invalid || c.weight() > maxWeight && i < len(row.Content) {
			return false
		}
		if c.weight() <= maxWeight {
			insertions[i] = c.leaves[known:]
		}
	}
	for i, x := range slices.Backward(cells) {
		if r.f.Bool("before") {
			x.end = x.first
		}
		r.leaves = slices.Insert(r.leaves, x.end, insertions[i]...)
	}
	return true
}
