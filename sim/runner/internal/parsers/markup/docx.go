package markup

import (
	"cmp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// docx converts the parts of a WordprocessingML document (ECMA-376).
type docx struct {
	*archive
	styles
	links relations // of the part that is being converted

	notes    map[string]note   // by kind and id
	cited    []note            // in the order of their first references
	images   map[string]string // the address of each part that was embedded
	fields   []field           // those that are open, from the outermost on
	boxes    []*element        // text boxes, which follow their paragraph
	numbered map[listLevel]int // the items so far, for a list that goes on after other paragraphs
}

// note is a footnote or an endnote.
type note struct {
	content *element
	links   relations
	number  int // 0 until it is cited
}

func parseDOCX(d *flow.Document, body *flow.Flow, file []byte) {
	a := openArchive(file)
	top := a.relationsOf("")
	main := cmp.Or(top.byType["officeDocument"].target, "word/document.xml")
	content := a.parse(main).child("body")
	if content == nil {
		flow.Refuse(ingest.Unsupported, "it is a ZIP archive, but not a Word document")
	}
	x := &docx{archive: a, links: a.relationsOf(main), notes: map[string]note{}, images: map[string]string{}, numbered: map[listLevel]int{}}
	partOf := func(kind string) string { return cmp.Or(x.links.byType[kind].target, "word/"+kind+".xml") }
	x.styles = newStyles(a.parse(partOf("styles")), a.parse(partOf("numbering")))
	for _, kind := range []string{"footnote", "endnote"} {
		links := a.relationsOf(partOf(kind + "s"))
		for _, e := range a.parse(partOf(kind + "s")).all(kind) {
			x.notes[kind+"Reference"+e.attribute("id")] = note{content: e, links: links}
		}
	}
	if title := a.parse(cmp.Or(top.byType["core-properties"].target, "docProps/core.xml")).child("title"); title != nil {
		d.SetTitle(string(title.text))
	}
	if x.links.byType["header"].target+x.links.byType["footer"].target != "" {
		d.Note("headers and footers were left out")
	}
	x.addBlocks(body, content)
	var items []*flow.Flow
	for i := 0; i < len(x.cited); i++ { // a note may cite another
		x.links, items = x.cited[i].links, append(items, d.NewFlow())
		x.addBlocks(items[i], x.cited[i].content)
	}
	body.List(true, 1, items)
}

// blocksOf returns the paragraphs and tables of a container, without what wraps them and what was deleted.
func blocksOf(container *element, blocks []*element) []*element {
	for _, e := range container.children {
		switch e.name {
		case "p", "tbl", "altChunk":
			blocks = append(blocks, e)
		case "AlternateContent":
			blocks = blocksOf(alternative(e), blocks)
		case "del", "moveFrom", "sdtPr":
		default:
			blocks = blocksOf(e, blocks)
		}
	}
	return blocks
}

// alternative picks one of several forms of the same content.
func alternative(e *element) *element {
	return cmp.Or(e.child("Fallback"), e.child("Choice"), &element{})
}

// openList is a list that further paragraphs may continue.
type openList struct {
	listLevel
	first int
	items []*flow.Flow
}

// addBlocks converts a container. The format has no lists, only paragraphs that name a level of one.
func (x *docx) addBlocks(f *flow.Flow, container *element) {
	var open []openList
	innermost := func() *flow.Flow {
		if len(open) == 0 {
			return f
		}
		items := open[len(open)-1].items
		return items[len(items)-1]
	}
	closeWhile := func(done func(listLevel) bool) {
		for len(open) > 0 && done(open[len(open)-1].listLevel) {
			l := open[len(open)-1]
			open = open[:len(open)-1]
			innermost().List(l.ordered, l.first, l.items)
		}
	}
	for _, e := range blocksOf(container, nil) {
		level, isItem := x.listOf(e)
		isItem = isItem && x.headingLevel(e) == 0
		closeWhile(func(l listLevel) bool { return !isItem || l.depth >= level.depth && l != level })
		if isItem {
			if len(open) == 0 || open[len(open)-1].listLevel != level {
				open = append(open, openList{listLevel: level, first: max(level.start, 1) + x.numbered[level]})
			}
			if len(open) == 1 { // an inner list starts anew in each item
				x.numbered[level]++
			}
			open[len(open)-1].items = append(open[len(open)-1].items, f.NewFlow())
		}
		x.addBlock(innermost(), e)
	}
	closeWhile(func(listLevel) bool { return true })
}

func (x *docx) addBlock(f *flow.Flow, e *element) {
	switch {
	case e.name == "tbl":
		x.addTable(f, e)
	case e.name == "altChunk":
		f.Note("documents inside the document were left out")
	case strings.HasSuffix(x.nameOf(e), "quote"):
		quote := f.NewFlow()
		x.addParagraph(quote, e)
		f.Quote(quote)
	default:
		x.addParagraph(f, e)
	}
}

func (x *docx) addParagraph(f *flow.Flow, e *element) {
	f.Heading = x.headingLevel(e)
	x.addInline(f, e, flow.Style{})
	f.End()
	boxes := x.boxes
	f.Heading, x.boxes = 0, nil
	for _, box := range boxes {
		x.addBlocks(f, box)
	}
}

// addTable converts a table. A cell that spans rows is stored as one cell in each, of which the later ones continue it.
func (x *docx) addTable(f *flow.Flow, table *element) {
	var rows [][]*flow.Cell
	above := map[int]*flow.Cell{} // by first column
	for _, row := range table.all("tr") {
		if row.child("trPr", "del") != nil {
			continue
		}
		var cells []*flow.Cell
		column, current := min(number(row.value("trPr", "gridBefore")), ingest.MaxSpan), map[int]*flow.Cell{}
		for _, e := range row.all("tc") {
			c, merge := above[column], e.child("tcPr", "vMerge")
			if c == nil || merge == nil || merge.attribute("val") == "restart" {
				c = &flow.Cell{Flow: f.NewFlow(), Header: row.child("trPr").toggle("tblHeader", false)}
				c.Columns, cells = min(max(number(e.value("tcPr", "gridSpan")), 1), ingest.MaxSpan), append(cells, c)
			}
			x.addBlocks(c.Flow, e)
			c.Rows, current[column] = c.Rows+1, c
			column += c.Columns
		}
		rows, above = append(rows, cells), current
	}
	f.Table(rows)
}
