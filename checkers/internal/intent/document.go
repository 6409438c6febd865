package intent

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// document is what users have asked of one document.
type document struct {
	id    id
	space decode.Key

	mayBeErased, mayBeRestored bool

	edits        []*edit
	toggles      []*toggle
	open         []*edit // see openEdits
	characters   map[rune]*character
	inView       []*character         // those of the last view that was inspected
	cards        map[string]*block    // the latest form of each block, by its encoding
	latest       map[id]*block        // the same, by id
	columns      *families            // cells that were shown in one column
	creators     map[decode.Key]*edit // of blocks, by the beginning of their ids
	shown        map[id]bool          // the blocks that a view has had, or whose text an edit has changed
	blocks       []id                 // the same, in the order in which they became known
	parents      map[id][]id          // every container in which a block has been shown
	texts        map[id][]rune        // of each block, as it was first shown in the main line
	tables       map[id]*table
	kinds        map[id]string // as each block was last shown
	placeholders map[id]bool   // the paragraphs that were shown in place of a missing cell's; an edit of one creates a block
	firstIn      map[id]*view  // the first view of the main line that had each block

	editIndex
	kinship kinship
}

func newDocument(e id, space decode.Key) *document {
	return &document{
		characters: map[rune]*character{}, cards: map[string]*block{}, latest: map[id]*block{},
		editIndex: editIndex{textEdits: map[id][]*edit{}}, kinship: kinship{certain: newFamilies(nil), createdAt: map[id][]id{}},
		kinds: map[id]string{}, placeholders: map[id]bool{}, columns: newFamilies(nil),
		id: e, space: space, creators: map[decode.Key]*edit{},
		firstIn: map[id]*view{}, shown: map[id]bool{}, parents: map[id][]id{}, texts: map[id][]rune{}, tables: map[id]*table{},
	}
}

// edit is a request that changes a document's content, with what it meant as far as that is known.
type edit struct {
	*request
	op       string
	block    id        // zero for the creation of the document
	proposal *proposal // nil in the main line
	typed    []rune
	lackedBy container.Bitset // the hosts that lack some payload of its operation

	characters []*character // of typed

	known       bool   // the block's text was known, and so the following are
	removed     []rune // by type
	left, right rune   // beside the typed text or the split; 0 at an end of the block
	into        id     // the block into which a merge went; zero if that is not known

	// For a deletion with the field last: the blocks from its block up to that one, or nil if they are not known.
	deleted []id

	seen *view // the main line as its host showed it last; may be nil

	behind        []*edit // those of its host that were unanswered when it arrived
	unseenChanges bool    // blocks may have changed while it waited
}

// mayCount reports whether an edit may have taken effect in the main line.
func (e *edit) mayCount() bool { return !e.denied && (e.proposal == nil || e.proposal.mayBeAccepted()) }

func (e *edit) changesText() bool { return e.op == "type" || e.op == "split" || e.op == "merge" }

func (e *edit) deletesSeveral() bool { return e.op == "delete" && e.fields.Has("last") }

func (e *edit) inserts() bool { return e.op == "insert" || e.op == "insert_column" }

func (c *Checker) addEdit(r *request) {
	d, f := r.document, r.fields
	e := &edit{request: r, op: f.Text("op"), block: f.Element("block"), seen: c.clientOf(r.host).memoryOf(d).last}
	if e.seen == nil { // its client has the block's id from another
		e.seen = d.firstIn[e.block]
	}
	line := d.id
	switch {
	case r.do == "suggest_block_op":
		e.proposal = &proposal{document: d}
	case f.Has("branch"):
		line = f.Element("branch")
		e.proposal = c.proposals[line]
	}
	switch e.op {
	case "type":
		e.typed = []rune(f.Text("text"))
	case "insert", "insert_column":
		e.typed = textOfContent(f.Text("content"))
	}
	e.behind = d.unanswered(r)
	blocksKnown := !slices.ContainsFunc(e.behind, (*edit).changesBlocks)
	if r.basis != nil && r.basis.line == line && r.basis.find(e.block) != nil {
		e.known = true
		e.locate(r.basis.find(e.block).text)
		before := r.basis.textBefore(e.block)
		if before != nil && e.op == "merge" && blocksKnown {
			e.into = before.id
		}
		if e.deletesSeveral() && blocksKnown {
			e.deleted = r.basis.between(e.block, f.Element("last"))
		}
	} else {
		e.locateInFirstText()
	}
	if e.changesText() { // a story may name a block that it has never viewed
		d.addBlock(e.block)
	}
	r.edit = e
	d.add(e)
}

// locateInFirstText locates an edit without a view, which is possible if no other edit may have changed its block.
func (e *edit) locateInFirstText() {
	text, shown := e.document.texts[e.block]
	e.known = shown && !e.document.mayHaveChanged(e.block, func(other *edit) bool {
		return other != e && (other.mayCount() || !other.denied && other.proposal == e.proposal)
	})
	e.locate(text)
}

// locate finds what an edit's positions meant in its block's text.
func (e *edit) locate(text []rune) {
	from := e.fields.Int("at")
	to := from
	if e.op == "type" {
		to += e.fields.Int("length")
	}
	e.known = e.known && 0 <= from && from <= to && to <= int64(len(text))
	if !e.known {
		return
	}
	e.removed = text[from:to]
	if from > 0 {
		e.left = text[from-1]
	}
	if to < int64(len(text)) {
		e.right = text[to]
	}
}

func (d *document) add(e *edit) {
	d.edits = append(d.edits, e)
	d.open = append(d.open, e)
	d.list(e)
	for _, value := range e.typed {
		c := d.character(value)
		c.addTypist(e)
		e.characters = append(e.characters, c)
	}
}

// creator returns the edit that created a block, or nil if its client never learnt of that.
func (d *document) creator(b id) *edit {
	if b == d.id { // it stands for the text outside all blocks
		return nil
	}
	return d.creators[decode.Key(b[:len(decode.Key{})])]
}

// mayHaveChanged reports whether some of the edits may have changed the text with which a block was inserted.
func (d *document) mayHaveChanged(b id, counts func(*edit) bool) bool {
	creator := d.creator(b)
	if creator == nil || !creator.inserts() {
		return true
	}
	return slices.ContainsFunc(d.textEdits[b], counts) || slices.ContainsFunc(d.blindMerges, counts) || d.mayBeUndone(creator)
}

func (d *document) addBlock(b id) {
	if !d.shown[b] {
		d.shown[b] = true
		d.blocks = append(d.blocks, b)
		d.kinship.orphans = append(d.kinship.orphans, b)
	}
}

func (d *document) learnBlocks(v *view) {
	for _, b := range v.blocks {
		if !b.learnt {
			d.learnBlock(v, b)
		}
		if b.kind == "table" {
			d.learnColumns(v.grid(b.id))
		}
	}
}

func (d *document) learnBlock(v *view, b *block) {
	d.addBlock(b.id)
	d.kinds[b.id] = b.kind
	d.placeholders[b.id] = b.placeholder && holdsText(b.kind)
	if b.placeholder && !slices.Contains(d.kinship.placeholders, b.id) {
		d.kinship.placeholders = append(d.kinship.placeholders, b.id)
	}
	if b.parent != d.id && !slices.Contains(d.parents[b.id], b.parent) {
		d.parents[b.id] = append(d.parents[b.id], b.parent)
	}
	if v.line != d.id {
		return
	}
	b.learnt = true
	d.firstIn[b.id] = cmp.Or(d.firstIn[b.id], v)
	for _, c := range b.characters {
		c.firstIn = cmp.Or(c.firstIn, b.id)
	}
}
