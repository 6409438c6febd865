package markup

import (
	"cmp"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// docx converts the parts of a WordprocessingML document (ECMA-376), with all tracked changes accepted.
type docx struct {
	*flow.Document
	*archive
	*styles
	numbering *numbering
	links     relations // of the part that is being converted
	table     *style    // of the innermost table

	palette    palette
	ground     ground      // of the innermost cell or text box, or of the page
	pageSize   int         // see pageSizeOf
	hasPageArt func() bool // see findPageArt

	notes  map[string]note   // by kind and id
	cited  []note            // in the order of their first references
	images map[string]string // the address of each part that was embedded
	fields []field           // those that are open, from the outermost on
	boxes  []textBox         // they follow their paragraph
}

type textBox struct {
	content element
	ground  ground
}

// note is a footnote or an endnote.
type note struct {
	content element
	links   relations
	number  int // 0 until it is cited
}

const noteTracked = "tracked changes were accepted"

func parseDOCX(d *flow.Document, body *flow.Flow, file []byte) {
	a := openArchive(file)
	top := a.relationsOf("")
	main := cmp.Or(top.byType["officeDocument"].target, "word/document.xml")
	links := a.relationsOf(main)
	a.checkUnpacked(main, links)
	document := a.parse(main)
	content := document.child("body")
	if !content.exists() {
		flow.Refuse(ingest.Unsupported, "it is a ZIP archive, but not a Word document")
	}
	x := &docx{Document: d, archive: a, links: links, table: &style{}, notes: map[string]note{}, images: map[string]string{}}
	x.readPage(document)
	partOf := func(kind string) string { return cmp.Or(x.links.byType[kind].target, "word/"+kind+".xml") }
	x.styles = newStyles(a.parse(partOf("styles")))
	x.numbering = newNumbering(d, a.parse(partOf("numbering")), x.styles)
	for _, kind := range []string{"footnote", "endnote"} {
		links := a.relationsOf(partOf(kind + "s"))
		for _, e := range a.parse(partOf(kind + "s")).all(kind) {
			x.notes[kind+"Reference"+e.attribute("id")] = note{content: e, links: links}
		}
	}
	d.SetTitle(a.parse(cmp.Or(top.byType["core-properties"].target, "docProps/core.xml")).child("title").text())
	if x.links.byType["header"].target+x.links.byType["footer"].target != "" {
		d.Note("headers and footers were left out")
	}
	x.addBlocks(body, content)
	var items []*flow.Item
	for i := 0; i < len(x.cited); i++ { // a note may cite another
		x.links = x.cited[i].links
		items = append(items, d.NewItem(flow.Marker{Ordered: true, Number: i + 1}))
		x.addBlocks(items[i].Flow, x.cited[i].content)
	}
	body.List(items)
	if x.inInstruction() {
		d.Note("the text after a field that never ends was left out")
	}
}

// readPage reads what lies behind all text. Word shows a page's colour only with some settings, and does not print it.
func (x *docx) readPage(document element) {
	links := x.links
	x.palette = palette{}
	x.pageSize = pageSizeOf(document.child("body"))
	x.hasPageArt = sync.OnceValue(func() bool { return x.findPageArt(document, links) })
	x.ground.color = flow.White
	color, valid := x.palette.parse(document.child("background").attribute("color"))
	if valid {
		x.ground.color = color.Over(flow.White)
	}
	x.ground.unknown = x.ground.color != flow.White || document.child("background").first().exists()
}

// isWrapper reports whether an element stands for its children, wherever it is.
func isWrapper(name string) bool {
	switch name {
	case "sdt", "sdtContent", "customXml", "smartTag", "ins", "moveTo", "dir", "bdo", "rubyBase":
		return true
	}
	return false
}

// isSilent reports whether an element is known to show nothing: it holds properties, or marks a place.
func isSilent(name string) bool {
	switch name {
	case "proofErr", "lastRenderedPageBreak", "bookmarkStart", "bookmarkEnd", "permStart", "permEnd", "tblGrid", "tblPrEx",
		"footnoteRef", "endnoteRef", "annotationRef", "separator", "continuationSeparator", "delText", "delInstrText":
		return true
	}
	return strings.HasSuffix(name, "Pr") || strings.HasSuffix(name, "RangeStart") || strings.HasSuffix(name, "RangeEnd")
}

// alternative picks one of several forms of the same content.
func alternative(e element) element { return cmp.Or(e.child("Fallback"), e.child("Choice")) }

// collect appends the elements in a container that are wanted, without what wraps them and what was deleted.
func (x *docx) collect(found []element, container element, wanted func(name string) bool) []element {
	for e := container.first(); e.exists(); e = e.next() {
		switch name := e.name(); {
		case wanted(name):
			found = append(found, e)
		case name == "AlternateContent":
			found = x.collect(found, alternative(e), wanted)
		case name == "del", name == "moveFrom":
			x.Note(noteTracked)
		case isWrapper(name):
			found = x.collect(found, e, wanted)
		case !isSilent(name):
			x.Unknown(name)
			found = x.collect(found, e, wanted)
		}
	}
	return found
}

// isBlock reports whether an element is a block. Runs and equations are found outside paragraphs too.
func isBlock(name string) bool {
	return name == "p" || name == "tbl" || name == "altChunk" || name == "r" || name == "oMathPara" || name == "oMath"
}

// addBlocks converts a container.
func (x *docx) addBlocks(f *flow.Flow, container element) {
	lists := openLists{outer: f}
	blocks := x.collect(nil, container, isBlock)
	for len(blocks) > 0 {
		n := 1
		if blocks[0].name() == "p" {
			for n < len(blocks) && blocks[n].name() == "p" && x.joinsNext(blocks[n-1]) {
				n++
			}
			x.addParagraph(&lists, blocks[:n])
		} else {
			lists.closeFrom(0)
			x.addBlock(f, blocks[0])
		}
		blocks = blocks[n:]
	}
	lists.closeFrom(0)
}

func (x *docx) addBlock(f *flow.Flow, e element) {
	switch e.name() {
	case "tbl":
		x.addTable(f, e)
	case "altChunk":
		f.Note("documents inside the document were left out")
	default:
		x.addInline(f, e, x.defaults.apply(look{ink: &ink{}, ground: x.ground}))
		x.endParagraph(f)
	}
}

// joinsNext reports whether a paragraph is the start of the next one. It is if it is a drop cap, or has lost its mark.
func (x *docx) joinsNext(p element) bool {
	dropCap := p.child("pPr", "framePr").attribute("dropCap")
	return dropCap == "drop" || dropCap == "margin" || x.lacksMark(p)
}

// lacksMark reports whether a paragraph's mark, which holds its number, is deleted, or is hidden with all its text.
func (x *docx) lacksMark(p element) bool {
	mark := p.child("pPr", "rPr")
	if mark.child("del").exists() || mark.child("moveFrom").exists() {
		x.Note(noteTracked)
		return true
	}
	inherited := x.lookOf(p)
	return x.runLook(mark, inherited).hidden && !x.showsRun(p, inherited)
}

// showsRun reports whether an element has a run that is not hidden.
func (x *docx) showsRun(parent element, inherited look) bool {
	for e := parent.first(); e.exists(); e = e.next() {
		if e.name() == "r" && !x.runLook(e.child("rPr"), inherited).hidden || e.name() != "r" && x.showsRun(e, inherited) {
			return true
		}
	}
	return false
}

// lookOf returns what the runs of a paragraph inherit. Bold and italic are left out, since they would mark every heading.
func (x *docx) lookOf(p element) look {
	l := x.paragraphStyle(p).run.apply(x.table.run.apply(x.defaults.apply(look{ink: &ink{}, ground: x.groundOf(p)})))
	l.Style = flow.Style{Strike: l.Strike, Script: l.Script}
	return l
}

// addParagraph converts a paragraph that is stored in parts. As in Word, the last has the properties.
func (x *docx) addParagraph(lists *openLists, parts []element) {
	last := parts[len(parts)-1]
	heading := x.headingLevel(last)
	var item listItem
	if !x.lacksMark(last) {
		item = x.numbering.count(last)
	}
	f := lists.place(item, heading > 0)
	content := f
	if strings.HasSuffix(x.paragraphStyle(last).name, "quote") {
		content = f.NewFlow()
	}
	content.Heading = heading
	if item.label != "" && (heading > 0 || !item.hasMarker) {
		content.Text(item.label+" ", flow.Style{})
	}
	for _, p := range parts {
		x.addChildren(content, p, x.lookOf(p))
	}
	x.endParagraph(content)
	if content != f {
		f.Quote(content)
	}
}

func (x *docx) endParagraph(f *flow.Flow) {
	f.End()
	f.Heading = 0
	boxes, fields := x.boxes, x.fields
	x.boxes, x.fields = nil, nil
	outer := x.ground
	for _, box := range boxes {
		x.ground = box.ground
		x.addBlocks(f, box.content)
	}
	x.ground = outer
	x.fields = fields
}
