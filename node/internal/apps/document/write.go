package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const (
	// maxDraftBytes leaves room in an operation for the last piece, the header and the envelope of a sealed space.
	maxDraftBytes = 44 << 10
	maxPieceBytes = 4 << 10
	// maxPieceMutations is what one piece can add: five marks and a long value.
	maxPieceMutations = 6
	// mutationBytes is more than a mutation takes beside its value or text, with a terminator and its deletion.
	mutationBytes = 64
)

// piece is the unit in which content is spread over drafts: a block without its content, or some text.
type piece struct {
	block  *Node // nil for text
	parent int   // the number of the block's container among the pieces, or -1
	span
	site *site // set if it is the first piece of an insertion elsewhere
}

// site is where content is inserted.
type site struct {
	parent      op.Element
	left, right op.Anchor // the characters between which the next draft inserts
}

// Writer turns content of any size into a sequence of drafts, each within the limits of an operation. A draft refers to
// the earlier ones, so each must be signed before the next is made. After any prefix, the document is a valid prefix of
// the content. The drafts are a function of the content and of the ids of the operations.
type Writer struct {
	document op.Element
	site
	inherits bool    // marks around that place may extend over it
	title    *string // of the document that the next draft creates, if it does

	pieces       []piece
	blocks       []op.Element // by piece, for those that are written
	signedBlocks int
}

// NewWriter returns the writer of a new document. Its content must be in normal form (see Parse). The first mutation of
// the first draft creates the Document.
func NewWriter(title string, content Node) *Writer {
	title = AsTitle(title)
	w := &Writer{site: site{left: op.Anchor{Nil: true}, right: op.Anchor{Nil: true}}, title: &title}
	w.flatten(content.Content, -1)
	return w
}

// Insertion is blocks for a container of a document. The position must be that of a marker, or the end.
type Insertion struct {
	Parent   op.Element
	Position int
	Blocks   []Node
}

// NewInsertion returns the writer of insertions, which must fit in one draft. If there are several, no mark may span their
// positions.
func NewInsertion(document op.Element, body *crdt.Text, insertions ...Insertion) *Writer {
	w := &Writer{document: document, inherits: len(insertions) == 1}
	for _, x := range insertions {
		at, first := site{parent: x.Parent}, len(w.pieces)
		_, at.left, at.right = body.Gap(x.Position)
		w.flatten(x.Blocks, -1)
		w.pieces[first].site = &at
	}
	return w
}

func (w *Writer) flatten(nodes []Node, parent int) {
	for i := range nodes {
		n := &nodes[i]
		if n.Type != Text && n.Type != HardBreak {
			w.pieces = append(w.pieces, piece{block: n, parent: parent})
			w.flatten(n.Content, len(w.pieces)-1)
			continue
		}
		for rest := n.characters(); rest != ""; {
			cut := min(len(rest), maxPieceBytes)
			for cut < len(rest) && !utf8.RuneStart(rest[cut]) {
				cut--
			}
			w.pieces, rest = append(w.pieces, piece{span: span{rest[:cut], n.Marks}}), rest[cut:]
		}
	}
}

// Done reports whether all content is in drafts.
func (w *Writer) Done() bool { return len(w.blocks) == len(w.pieces) }

// Document returns the document. A new one is known once its first draft is signed.
func (w *Writer) Document() op.Element { return w.document }

// Fill adds as much content as fits to a draft, whose kind must be of schema 4. The draft may have other mutations, but
// no text edits. It keeps room for 8 further mutations and 4 KiB.
func (w *Writer) Fill(d *op.Draft) {
	if w.title != nil {
		w.document = d.Add(op.Mutation{Code: op.CreateNode, Type: DocumentType})
		d.Add(op.Mutation{Code: op.Register, Element: w.document, Prop: Title, Value: codec.Encode(*w.title)})
		w.parent, w.title = w.document, nil
	}
	b := batch{Writer: w, draft: d, bytes: len(d.Body())}
	reserved := 8 + 1 + maxPieceMutations // for the caller, the text and the next piece
	if w.inherits {
		reserved += len(MarkTypes())
	}
	for !w.Done() && len(d.Mutations)+len(b.marks)+reserved <= op.MaxMutations && b.bytes <= maxDraftBytes {
		b.add(w.pieces[len(w.blocks)])
	}
	b.finish()
}

// Signed gives the writer the id of the operation that its last draft became.
func (w *Writer) Signed(id op.ID) {
	resolve := func(e *op.Element) {
		if e.Op().IsZero() {
			*e = op.ElementOf(id, e.Index())
		}
	}
	resolve(&w.document)
	resolve(&w.parent)
	for ; w.signedBlocks < len(w.blocks); w.signedBlocks++ {
		resolve(&w.blocks[w.signedBlocks])
	}
	if !w.left.Nil && w.left.Op.IsZero() {
		w.left.Op = id
	}
}

// batch is the part of the content that goes into one draft.
type batch struct {
	*Writer
	draft       *op.Draft
	bytes       int // an upper bound of the draft's size
	text        strings.Builder
	length      uint32        // of text and of the insertions, in characters
	insertions  []op.TextEdit // at earlier sites
	terminators []op.TextEdit
	marks       []markRange
}

type markRange struct {
	Mark
	value    []byte
	from, to uint32
}

func (b *batch) add(p piece) {
	var block op.Element
	before := len(b.draft.Mutations)
	if p.site != nil {
		b.endInsertion()
		b.site = *p.site
	}
	if p.block == nil {
		b.addText(p.span)
	} else {
		parent := b.parent
		if p.parent >= 0 {
			parent = b.blocks[p.parent]
		}
		block = CreateBlock(b.draft, p.block.Type, p.block.Attrs, parent, p.block.PlainText())
		if p.block.Nesting() == 0 {
			b.terminate()
			b.write(Marker(block))
		}
	}
	b.blocks = append(b.blocks, block)
	for _, m := range b.draft.Mutations[before:] {
		b.bytes += mutationBytes + len(m.Value)
	}
}

func (b *batch) addText(s span) {
	from := b.length
	b.write(s.text)
	for _, m := range s.marks {
		if i := slices.IndexFunc(b.marks, func(r markRange) bool { return r.to == from && r.equal(m) }); i >= 0 {
			b.marks[i].to = b.length
			continue
		}
		value := MarkValue(b.draft, b.document, m)
		b.marks = append(b.marks, markRange{m, value, from, b.length})
		b.bytes += mutationBytes + len(value)
	}
}

func (b *batch) write(text string) {
	b.text.WriteString(text)
	b.length += uint32(utf8.RuneCountInString(text))
	b.bytes += len(text)
}

// terminate ends the current leaf, if the draft has written to one.
func (b *batch) terminate() {
	if b.text.Len() > 0 {
		b.terminators = append(b.terminators, op.TextEdit{At: op.Anchor{Offset: b.length}, N: 1})
		b.write(Terminator)
	}
}

// endInsertion ends the text at the current site, if there is any.
func (b *batch) endInsertion() {
	b.terminate()
	if b.text.Len() > 0 {
		b.insertions = append(b.insertions, op.TextEdit{Insert: true, Left: b.left, Right: b.right, Text: b.text.String()})
		b.text.Reset()
	}
}

// finish adds the text and its marks to the draft.
func (b *batch) finish() {
	if b.length == 0 {
		return
	}
	b.endInsertion()
	b.draft.Add(op.Mutation{Code: op.Text, Element: b.document, Prop: Body, Edits: slices.Concat(b.insertions, b.terminators)})
	b.left = op.Anchor{Offset: b.length - 1}
	mark := func(name string, value []byte, begin, end uint32) {
		bounds := op.TextEdit{Left: op.Anchor{Offset: begin}, Right: op.Anchor{Offset: end}}
		b.draft.Add(op.Mutation{Code: op.TextMark, Element: b.document, Prop: Body, Key: name, Value: value, Edits: []op.TextEdit{bounds}})
	}
	if b.inherits {
		for _, name := range MarkTypes() {
			mark(name, codec.Encode(nil), 0, 2*b.length-1)
		}
	}
	for _, r := range b.marks {
		end := 2 * r.to // before the next character
		if r.Type == Link {
			end-- // after the last one
		}
		mark(r.Type, r.value, 2*r.from, end)
	}
}
