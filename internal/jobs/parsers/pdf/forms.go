package pdf

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// value is what a field of a form, or a text typed onto a page, shows. Both are annotations, outside the page's content.
type value struct {
	glyph
	top, bottom int
}

// readValues returns the values on a page, and reports its other annotations.
func (r *reader) readValues(page int32, bounds box, upright turn) (values []value) {
	const linkType, freeTextType, popupType, widgetType = 2, 3, 16, 20
	for i := range r.Call("FPDFPage_GetAnnotCount", page) {
		annotation := r.Call("FPDFPage_GetAnnot", page, i)
		var text string
		switch r.Call("FPDFAnnot_GetSubtype", annotation) {
		case linkType, popupType:
		case widgetType:
			text = r.fieldValue(annotation)
		case freeTextType:
			text = r.entry(annotation, "Contents")
		default:
			r.Note("comments, stamps and other annotations were left out")
		}
		text = strings.Join(strings.Fields(text), " ")
		if text != "" && r.Call("FPDFAnnot_GetRect", annotation, r.scratch) != 0 {
			b := r.box()
			if r.Admit(r.sightOfValue(annotation, b, bounds)) {
				r.Note("the values of its form were placed by their positions on the page")
				values = append(values, newValue(text, upright.box(b), upright))
			}
		}
		r.Call("FPDFPage_CloseAnnot", annotation)
	}
	return values
}

// sightOfValue returns the sight of an annotation, given its box and the page's.
func (r *reader) sightOfValue(annotation int32, b, page box) flow.Sight {
	const hiddenFlags = 1<<1 | 1<<5
	extent := min(b.right-b.left, b.top-b.bottom)
	switch {
	case r.Call("FPDFAnnot_GetFlags", annotation)&hiddenFlags != 0, !b.overlaps(page), extent < leastPainted:
		return flow.Hidden
	case r.Call("FPDFAnnot_HasKey", annotation, r.name("OC")) != 0, extent < leastLegible: // its layer may be off
		return flow.Doubtful
	}
	return flow.Seen
}

func newValue(text string, b box, upright turn) value {
	const object, size = '\ufffc', 100 // a neutral character, since the text is in reading order already
	f := &font{size: size, baseline: max(b.top-size, b.bottom), turn: upright}
	return value{glyph{text: text, char: object, left: b.left, right: b.right, font: f, afterSpace: true}, b.top, b.bottom}
}

func (r *reader) entry(annotation int32, key string) string {
	return r.wideText("FPDFAnnot_GetStringValue", annotation, r.name(key))
}

// openForm lets PDFium resolve what fields inherit. The environment has no callbacks, so nothing in the form runs.
func (r *reader) openForm() {
	const version, size = 2, 1024 // over that of an FPDF_FORMFILLINFO
	info := make([]byte, size)
	binary.LittleEndian.PutUint32(info, version)
	at := r.allocate(size)
	r.Store(at, info)
	r.form = r.Call("FPDFDOC_InitFormFillEnvironment", r.pdf, at)
}

func (r *reader) fieldValue(widget int32) string {
	const pushButton, checkBox, radioButton, comboBox, listBox, textField, signature = 1, 2, 3, 4, 5, 6, 7
	const passwordFlag = 1 << 13
	if r.form == 0 {
		r.openForm()
	}
	stored := r.wideText("FPDFAnnot_GetFormFieldValue", r.form, widget)
	switch r.Call("FPDFAnnot_GetFormFieldType", r.form, widget) {
	case pushButton:
		r.Note("the buttons of its form were left out")
		return ""
	case signature:
		r.Note("signatures were left out")
		return ""
	case checkBox, radioButton:
		state := r.entry(widget, "AS")
		if state == "" {
			state = stored
		}
		return flow.CheckBox(state != "" && state != "Off")
	case comboBox, listBox:
		return r.choices(widget, stored)
	case textField:
		if stored != "" && r.Call("FPDFAnnot_GetFormFieldFlags", r.form, widget)&passwordFlag != 0 {
			r.Note(flow.NotePasswords)
			return ""
		}
		return stored
	}
	return r.unlistedValue(widget, passwordFlag)
}

// unlistedValue reads a widget that the form does not list, as happens when a tool merges files.
func (r *reader) unlistedValue(widget int32, passwordFlag int) string {
	if r.entry(widget, "AS") != "" {
		return flow.CheckBox(r.entry(widget, "AS") != "Off")
	}
	if r.Call("FPDFAnnot_HasKey", widget, r.name("FT")) == 0 {
		r.Note("fields that its form does not list may lack their values")
	}
	if r.Call("FPDFAnnot_GetNumberValue", widget, r.name("Ff"), r.scratch+8) != 0 && int(r.float(2))&passwordFlag != 0 {
		r.Note(flow.NotePasswords)
		return ""
	}
	return r.entry(widget, "V")
}

// choices returns the labels of the selected options, since the stored value may be a code.
func (r *reader) choices(widget int32, stored string) string {
	var labels []string
	for i := range r.Call("FPDFAnnot_GetOptionCount", r.form, widget) {
		if r.Call("FPDFAnnot_IsOptionSelected", r.form, widget, i) != 0 {
			labels = append(labels, r.wideText("FPDFAnnot_GetOptionLabel", r.form, widget, i))
		}
	}
	if len(labels) == 0 {
		return stored
	}
	return strings.Join(labels, ", ")
}

// insert puts a value into the nearest row that is level with it, and reports whether there is one.
func (r *reader) insert(rows [][]glyph, v value) bool {
	best, least := -1, 0
	for i, row := range rows {
		f := row[0].font
		middle := f.baseline + f.size/3
		aside := max(row[0].left-v.right, v.left-row[len(row)-1].right, 0)
		distance := aside + 4*abs(middle-v.font.baseline)
		if f.turn == v.font.turn && v.bottom <= middle && middle <= v.top && (best < 0 || distance < least) {
			best, least = i, distance
		}
	}
	r.Charge(50 * len(rows))
	if best < 0 {
		return false
	}
	row := rows[best]
	at := slices.IndexFunc(row, func(g glyph) bool { return (g.left+g.right)/2 > v.left })
	if at < 0 {
		at = len(row)
	} else {
		row[at].afterSpace = true
	}
	beside := *row[max(at-1, 0)].font
	beside.face = face{}
	v.font = &beside
	r.Charge(20 * len(row))
	rows[best] = slices.Insert(slices.Clip(row), at, v.glyph)
	return true
}
