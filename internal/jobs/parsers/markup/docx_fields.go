package markup

import (
	"cmp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// field is a computed part of the text, such as a page number or a link. Its instruction and its result are spread over runs.
type field struct {
	instruction []byte
	hasResult   bool // the result has begun
	suppressed  bool // it is in the instruction of another, so that its result is not shown
	link        string
}

// inInstruction reports whether runs now belong to the instruction of a field.
func (x *docx) inInstruction() bool {
	n := len(x.fields)
	return n > 0 && (!x.fields[n-1].hasResult || x.fields[n-1].suppressed)
}

func (x *docx) readField(f *flow.Flow, e element, l look) {
	kind := e.attribute("fldCharType")
	if kind == "begin" {
		x.addFormField(f, e.child("ffData"), l)
		x.fields = append(x.fields, field{suppressed: x.inInstruction()})
	}
	if len(x.fields) == 0 {
		return
	}
	switch last := &x.fields[len(x.fields)-1]; {
	case kind == "end":
		if !last.hasResult && !last.suppressed && !l.hidden {
			x.noteEmptyField(f, string(last.instruction))
		}
		x.fields = x.fields[:len(x.fields)-1]
	case kind == "separate":
		last.link = x.linkOf(string(last.instruction))
		last.hasResult = true
	case e.name() == "instrText":
		last.instruction = append(last.instruction, e.text()...)
	}
}

// noteEmptyField reports a field that Word computes whenever it shows it, such as EQ or SYMBOL.
func (x *docx) noteEmptyField(f *flow.Flow, instruction string) {
	name, _, _ := strings.Cut(strings.TrimSpace(instruction), " ")
	switch strings.ToUpper(name) {
	case "", "XE", "TC", "TA", "RD", "SET", "ADDIN", "FORMCHECKBOX", "FORMDROPDOWN": // they show nothing, or their ffData
	default:
		f.Note("fields whose results the file does not store were left out")
		f.Separate()
	}
}

// addFormField adds the state of a check box or a drop-down list, which is not among the runs.
func (x *docx) addFormField(f *flow.Flow, data element, l look) {
	box, choices := data.child("checkBox"), data.child("ddList")
	switch {
	case !box.exists() && !choices.exists():
	case l.hidden:
		f.Note(flow.NoteHidden)
	case box.exists():
		f.Apart(flow.CheckBox(cmp.Or(box.child("checked"), box.child("default")).isOn()), l.Style)
	default:
		entries, chosen := choices.all("listEntry"), number(cmp.Or(choices.value("result"), choices.value("default")))
		if chosen >= 0 && chosen < len(entries) {
			f.Apart(entries[chosen].attribute("val"), l.Style)
		}
	}
}

// linkOf returns the target of an instruction HYPERLINK "address" or HYPERLINK \l "bookmark", or "".
func (x *docx) linkOf(instruction string) string {
	parts := strings.SplitN(instruction, `"`, 3)
	if len(parts) < 3 || !strings.HasPrefix(strings.TrimSpace(parts[0]), "HYPERLINK") {
		return ""
	}
	if strings.Contains(parts[0], `\l`) {
		return x.Address("#" + parts[1])
	}
	return x.Address(parts[1])
}
