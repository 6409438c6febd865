package markup

import (
	"cmp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// formulaOf converts an element of Office Math (ECMA-376, 22.1) that holds a row of others: an equation or an argument.
func (x *docx) formulaOf(row element, l look) formula {
	var parts []formula
	afterRun := false
	for _, e := range x.mathChildren(row) {
		if e.name() != "r" {
			parts = append(parts, x.structureOf(e, l))
		} else if afterRun { // Word splits a number wherever it likes
			parts[len(parts)-1].text += x.mathRun(e, l)
		} else {
			parts = append(parts, formula{text: x.mathRun(e, l)})
		}
		afterRun = e.name() == "r"
	}
	return sequence(parts)
}

func (x *docx) mathChildren(row element) []element {
	return x.collect(nil, row, func(name string) bool {
		return !isSilent(name) && !isWrapper(name) && name != "del" && name != "moveFrom" && name != "AlternateContent"
	})
}

// mathRun returns the text of a run, which may have properties both of Office Math and of a paragraph's runs.
func (x *docx) mathRun(run element, l look) (text string) {
	for _, e := range x.collect(nil, run, func(name string) bool { return name == "rPr" || name == "t" || name == "sym" || name == "br" }) {
		switch {
		case e.name() == "rPr":
			l = x.runLook(e, l)
		case l.hidden:
			x.Note(flow.NoteHidden)
		case !x.Admit(x.sightOf(&l)):
			text += " "
		case e.name() == "sym":
			text += string(x.symbolOf(e))
		case e.name() == "br":
			text += " "
		default:
			text += e.text()
		}
	}
	return text
}

// signOf returns a character among the properties of a structure. One that is present may be empty.
func signOf(properties element, name, fallback string) string {
	value, present := properties.child(name).lookUp("val")
	if !present {
		return fallback
	}
	return value
}

func (x *docx) structureOf(e element, l look) formula {
	name := e.name()
	properties := e.child(name + "Pr")
	part := func(name string) formula { return x.formulaOf(e.child(name), l) }
	if properties.child("ctrlPr", "del").exists() { // the structure is deleted, but perhaps not all in it
		x.Note(noteTracked)
		return formula{text: strings.TrimSpace(joined(x.formulasOf(x.mathChildren(e), l), " ").text)}
	}
	switch name {
	case "f":
		if properties.value("type") == "noBar" {
			return stack(part("num"), part("den"))
		}
		return fraction(part("num"), part("den"))
	case "rad":
		if properties.child("degHide").isOn() {
			return root(formula{}, part("e"))
		}
		return root(part("deg"), part("e"))
	case "sSub", "sSup", "sSubSup":
		return scripted(part("e"), part("sub"), part("sup"))
	case "sPre":
		return prescripted(part("e"), part("sub"), part("sup"))
	case "limLow":
		return scripted(part("e"), part("lim"), formula{})
	case "limUpp":
		return scripted(part("e"), formula{}, part("lim"))
	case "nary":
		return formula{text: signOf(properties, "chr", "∫") + scriptsOf(part("sub"), part("sup")) + " " + part("e").grouped()}
	case "func":
		return formula{text: part("fName").text + " " + part("e").grouped()}
	case "d":
		content := joined(x.formulasOf(e.all("e"), l), signOf(properties, "sepChr", "|"))
		return formula{text: signOf(properties, "begChr", "(") + content.text + signOf(properties, "endChr", ")")}
	case "acc":
		return accented(part("e"), cmp.Or(properties.value("chr"), "\u0302"))
	case "bar":
		if properties.value("pos") == "top" {
			return accented(part("e"), "\u0305")
		}
		return accented(part("e"), "\u0332")
	case "groupChr":
		return formula{text: signOf(properties, "chr", "⏟") + part("e").grouped()}
	case "phant":
		if properties.child("show").exists() && !properties.child("show").isOn() {
			return formula{text: " "}
		}
		return part("e")
	case "box", "borderBox":
		return part("e")
	case "eqArr":
		return joined(x.formulasOf(e.all("e"), l), "; ")
	case "m":
		return x.matrixOf(e, l)
	}
	return unknownFormula(x.Document, name, x.formulasOf(x.mathChildren(e), l))
}

// formulasOf converts arguments. An unknown element may have runs in their place.
func (x *docx) formulasOf(arguments []element, l look) (all []formula) {
	for _, e := range arguments {
		if e.name() == "r" {
			all = append(all, formula{text: x.mathRun(e, l)})
		} else {
			all = append(all, x.formulaOf(e, l))
		}
	}
	return all
}

func (x *docx) matrixOf(e element, l look) formula {
	var rows []formula
	for _, row := range e.all("mr") {
		rows = append(rows, joined(x.formulasOf(row.all("e"), l), ", "))
	}
	return matrix(rows)
}
