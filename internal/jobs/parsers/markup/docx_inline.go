package markup

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

func (x *docx) addChildren(f *flow.Flow, parent element, l look) {
	for e := parent.first(); e.exists(); e = e.next() {
		x.addInline(f, e, l)
	}
}

// addInline converts an element of a paragraph. It is small because it recurses, and the sandbox counts a large function
// as several levels.
func (x *docx) addInline(f *flow.Flow, e element, l look) {
	content, apart := x.enter(f, e, &l)
	if apart {
		f.Separate()
	}
	x.addChildren(f, content, l)
	if apart {
		f.Separate()
	}
}

// enter converts an element, or returns the one whose children stand for it and changes the look to theirs.
func (x *docx) enter(f *flow.Flow, e element, l *look) (content element, apart bool) {
	switch name := e.name(); name {
	case "rPr", "pPr":
	case "r":
		*l = x.runLook(e.child("rPr"), *l)
		l.Script = cmp.Or(l.Script, shiftOf(e))
		return e, false
	case "hyperlink":
		l.Link = x.targetOf(e)
		return e, false
	case "fldSimple":
		l.Link = cmp.Or(x.linkOf(e.attribute("instr")), l.Link)
		if !e.first().exists() {
			x.noteEmptyField(f, e.attribute("instr"))
		}
		return e, false
	case "AlternateContent":
		return alternative(e), false
	case "del", "moveFrom":
		f.Note(noteTracked)
	case "fldChar", "instrText":
		x.readField(f, e, *l)
	case "oMathPara": // each equation has a line of its own
		for _, equation := range x.collect(nil, e, func(name string) bool { return name == "oMath" }) {
			f.Break()
			x.addLeaf(f, equation, *l)
		}
		f.Break()
	default:
		if isWrapper(name) {
			return e, false
		}
		if !x.addLeaf(f, e, *l) {
			x.Unknown(name)
			return e, true
		}
	}
	return element{}, false
}

// shiftOf returns the script of a short run that is raised or lowered by hand. Longer ones are only aligned that way.
func shiftOf(run element) flow.Script {
	const least, maxBytes = 4, 4 // the first is in half points
	shift := number(run.value("rPr", "position"))
	text := run.child("t")
	switch {
	case max(shift, -shift) < least || len(text.text()) > maxBytes || !strings.ContainsAny(text.text(), "0123456789"):
		return flow.Baseline
	case shift > 0:
		return flow.Superscript
	}
	return flow.Subscript
}

func (x *docx) targetOf(link element) string {
	target, anchor := x.links.byID[link.attribute("id")].target, link.attribute("anchor")
	if anchor != "" {
		target += "#" + anchor
	}
	return x.Address(target)
}

// addLeaf converts an element that has no runs of the paragraph in it, and reports whether it knows the element.
func (x *docx) addLeaf(f *flow.Flow, e element, l look) (known bool) {
	name := e.name()
	if name != "t" && isSilent(name) || x.inInstruction() {
		return true
	}
	if l.hidden && name != "oMath" && name != "commentReference" { // the runs of an equation have their own properties
		f.Note(flow.NoteHidden)
		return true
	}
	if len(x.fields) > 0 {
		l.Link = cmp.Or(x.fields[len(x.fields)-1].link, l.Link)
	}
	switch name {
	case "t":
		x.addText(f, e.text(), l)
	case "tab", "ptab":
		f.Text("\t", l.Style)
	case "br", "cr":
		f.Break()
	case "noBreakHyphen":
		x.addSeen(f, "\u2011", &l)
	case "softHyphen":
		f.Text("\u00ad", l.Style)
	case "sym":
		x.addSeen(f, string(x.symbolOf(e)), &l)
	case "commentReference":
		f.Note("comments were left out")
	case "footnoteReference", "endnoteReference":
		x.cite(f, name+e.attribute("id"))
	case "drawing", "pict", "object":
		x.addDrawing(f, e)
	case "oMath":
		f.Note(noteEquations)
		f.Apart(x.formulaOf(e, l).text, l.Style)
	case "ruby":
		x.addChildren(f, e.child("rubyBase"), l)
		f.Text("(", l.Style)
		x.addChildren(f, e.child("rt"), l)
		f.Text(")", l.Style)
	default:
		return false
	}
	return true
}

func (x *docx) addText(f *flow.Flow, text string, l look) {
	if l.symbols != 0 {
		decoded, known := l.symbols.DecodeText(text)
		if !known {
			x.Note(flow.NoteUnknownSymbols)
		}
		text = decoded
	}
	x.addSeen(f, strings.ReplaceAll(text, "\n", " "), &l)
}

// cite adds the number of a note, which the list at the end of the document has.
func (x *docx) cite(f *flow.Flow, key string) {
	n, exists := x.notes[key]
	if !exists {
		f.Note("references to notes that the file lacks were left out")
		f.Separate()
		return
	}
	if n.number == 0 {
		n.number = len(x.cited) + 1
		x.notes[key] = n
		x.cited = append(x.cited, n)
	}
	f.Note("footnotes and endnotes were numbered from 1 on, and listed at the end")
	f.Text("["+strconv.Itoa(n.number)+"]", flow.Style{})
}
