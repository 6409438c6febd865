package parsers

import (
	"fmt"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
)

const testStyles = `<w:style w:styleId="Secret"><w:rPr><w:vanish/></w:rPr></w:style>
<w:style w:styleId="Answer"><w:basedOn w:val="Secret"/></w:style>
<w:style w:styleId="Pale"><w:rPr><w:color w:val="FFFFFF"/></w:rPr></w:style>
<w:style w:styleId="Banner"><w:basedOn w:val="Pale"/><w:pPr><w:shd w:val="clear" w:fill="1F3864"/></w:pPr></w:style>
<w:style w:styleId="Banded"><w:tblStylePr w:type="firstRow"><w:tcPr><w:shd w:fill="000000"/></w:tcPr></w:tblStylePr></w:style>
<w:style w:styleId="Raised"><w:rPr><w:vertAlign w:val="superscript"/></w:rPr></w:style>
<w:style w:styleId="H1"><w:name w:val="heading 1"/><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style>
<w:style w:styleId="H2"><w:name w:val="heading 2"/><w:pPr><w:numPr><w:numId w:val="4"/></w:numPr></w:pPr></w:style>`

func level(depth int, format, pattern, more string) string {
	return fmt.Sprintf(`<w:lvl w:ilvl="%d"><w:start w:val="1"/><w:numFmt w:val=%q/><w:lvlText w:val=%q/>%s</w:lvl>`, depth, format, pattern, more)
}

func instance(id, template int, overrides string) string {
	return fmt.Sprintf(`<w:num w:numId="%d"><w:abstractNumId w:val="%d"/>%s</w:num>`, id, template, overrides)
}

var testNumbering = `<w:abstractNum w:abstractNumId="0">` + level(0, "decimal", "%1.", "") + level(1, "lowerLetter", "(%2)", "") +
	level(2, "lowerRoman", "%3)", `<w:lvlRestart w:val="0"/>`) + `</w:abstractNum>` +
	`<w:abstractNum w:abstractNumId="1">` + level(0, "upperRoman", "Article %1", "") +
	level(1, "decimal", "%1.%2", `<w:isLgl/><w:pStyle w:val="H2"/>`) + level(2, "hebrew1", "%3.", "") + `</w:abstractNum>` +
	instance(1, 0, "") + instance(2, 0, `<w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride>`) +
	instance(3, 0, `<w:lvlOverride w:ilvl="0">`+level(0, "bullet", "•", "")+`</w:lvlOverride>`) + instance(4, 1, "") + instance(5, 0, "")

func numbered(list, depth int) string {
	return fmt.Sprintf(`<w:numPr><w:ilvl w:val="%d"/><w:numId w:val="%d"/></w:numPr>`, depth, list)
}

func item(list, depth int, text string) string { return samples.Paragraph(numbered(list, depth), text) }
func styled(style, text string) string {
	return samples.Paragraph(`<w:pStyle w:val="`+style+`"/>`, text)
}
func inParagraph(content string) string { return "<w:p>" + content + "</w:p>" }
func runWith(properties, text string) string {
	return "<w:r><w:rPr>" + properties + "</w:rPr><w:t>" + text + "</w:t></w:r>"
}
func equation(content string) string { return inParagraph("<m:oMath>" + content + "</m:oMath>") }
func mathRun(text string) string     { return "<m:r><m:t>" + text + "</m:t></m:r>" }
func argument(name, text string) string {
	return "<m:" + name + ">" + mathRun(text) + "</m:" + name + ">"
}

// complexField has no result unless one is given.
func complexField(data, instruction, result string) string {
	if result != "" {
		result = `<w:r><w:fldChar w:fldCharType="separate"/></w:r>` + result
	}
	return `<w:r><w:fldChar w:fldCharType="begin">` + data + `</w:fldChar></w:r>` + instruction + result + `<w:r><w:fldChar w:fldCharType="end"/></w:r>`
}

func instruction(text string) string { return "<w:r><w:instrText>" + text + "</w:instrText></w:r>" }

var run = samples.Run

var docxCases = []reading{
	{"an unknown element", inParagraph(run("3") + "<x:cell>" + run("0") + "</x:cell>" + run("5")), "3 0 5", "cell"},
	{"an unknown element's own text", inParagraph(run("3") + "<w:r><x:digit>9</x:digit></w:r>" + run("0")), "3 0", "digit"},
	{"an unknown block", "<x:group>" + samples.Paragraph("", "a") + "</x:group>" + run("b"), "a ¶ b", "group"},
	{"known elements in a word", inParagraph(run("un") + `<w:proofErr/><w:bookmarkStart/><w:smartTag>` + run("tie") + "</w:smartTag>" + run("d")), "untied", ""},
	{"a shape", inParagraph(run("3") + "<w:r><w:drawing><wp:inline/></w:drawing></w:r>" + run("0")), "3 0", "drawings"},
	{"symbols", inParagraph(run("5 ") + `<w:r><w:sym w:font="Symbol" w:char="F06D"/></w:r>` + run("g ") + runWith(`<w:rFonts w:ascii="Symbol"/>`, "W") +
		`<w:r><w:sym w:font="Wingdings" w:char="F0FE"/><w:sym w:font="Marlett" w:char="F021"/></w:r>`), "5 μg Ω☑\ufffd", "symbol fonts"},
	{"dingbats", inParagraph(`<w:r><w:sym w:font="Wingdings 2" w:char="F050"/><w:sym w:font="Wingdings 2" w:char="004F"/></w:r>` +
		runWith(`<w:rFonts w:ascii="Wingdings"/>`, "J\uf0e0") + runWith(`<w:rFonts w:ascii="Webdings"/>`, "a")), "✓✗☺→✔", ""},
	{"scripts", inParagraph(run("10") + runWith(`<w:rStyle w:val="Raised"/>`, "2") + runWith(`<w:vertAlign w:val="superscript"/>`, "4") +
		run(" H") + runWith(`<w:vertAlign w:val="subscript"/>`, "2") + run("O 5") + runWith(`<w:position w:val="6"/>`, "2")), "10²⁴ H₂O 5²", "superscripts"},

	{"a root", equation(`<m:rad><m:radPr><m:degHide m:val="1"/></m:radPr><m:deg/>` + argument("e", "9") + "</m:rad>"), "√9", "equations"},
	{"brackets", equation(mathRun("2") + "<m:d>" + argument("e", "a+b") + "</m:d>"), "2(a+b)", "equations"},
	{"a power", equation(mathRun("1") + mathRun("5×") + "<m:sSup>" + argument("e", "10") + argument("sup", "3") + "</m:sSup>"), "15×10³", "equations"},
	{"a mixed number", equation(mathRun("1") + "<m:f>" + argument("num", "1") + argument("den", "2") + "</m:f>"), "1 1/2", "equations"},
	{"a sum", equation(`<m:nary><m:naryPr><m:chr m:val="∑"/></m:naryPr>` + argument("sub", "i=1") + argument("sup", "n") + argument("e", "i") + "</m:nary>"),
		"∑ᵢ₌₁ⁿ i", "equations"},
	{"a function", equation("<m:func>" + argument("fName", "sin") + argument("e", "2x") + "</m:func>"), "sin (2x)", "equations"},
	{"displayed equations", inParagraph("<m:oMathPara><m:oMath>" + mathRun("x=1") + "</m:oMath><m:oMath>" + mathRun("2y=3") + "</m:oMath></m:oMathPara>"),
		"x=1↵2y=3", "equations"},
	{"a matrix", equation("<m:m><m:mr>" + argument("e", "1") + argument("e", "2") + "</m:mr></m:m>"), "[1, 2]", "equations"},
	{"a deletion in an equation", equation(mathRun("1") + "<w:del>" + mathRun("9") + "</w:del>" + mathRun("0")), "10", "tracked"},
	{"an unknown structure", equation("<m:new>" + argument("e", "1") + argument("e", "2") + "</m:new>"), "new(1, 2)", "new"},

	{"a deleted item", item(1, 0, "a") + `<w:p><w:pPr>` + numbered(1, 0) + `<w:rPr><w:del/></w:rPr></w:pPr><w:del>` + run("gone") + "</w:del></w:p>" + item(1, 0, "b"),
		"[1. a ¶ 2. b]", "tracked"},
	{"items under numbered headings", styled("H1", "A") + item(1, 1, "x") + item(1, 1, "y") + styled("H1", "B") + item(1, 1, "z"),
		"# 1. A ¶ [a. x ¶ b. y] ¶ # 2. B ¶ [a. z]", ""},
	{"an inner list after a paragraph", item(1, 0, "A") + item(1, 1, "x") + item(1, 1, "y") + samples.Paragraph("", "text") + item(1, 1, "z") + item(1, 0, "B"),
		"[1. A ¶ [a. x ¶ b. y]] ¶ text ¶ [c. z] ¶ [2. B]", ""},
	{"a level that never restarts", item(1, 0, "A") + item(1, 2, "x") + item(1, 0, "B") + item(1, 2, "y"), "[1. A ¶ [i. x] ¶ 2. B ¶ [ii. y]]", ""},
	{"lists of one template", item(1, 0, "a") + item(5, 0, "b") + item(2, 0, "c") + item(2, 0, "d"), "[1. a] ¶ [2. b] ¶ [7. c ¶ 8. d]", ""},
	{"a bullet by an override", item(3, 0, "a"), "[- a]", ""},
	{"labels of several levels", item(4, 0, "A") + item(4, 1, "x") + item(4, 0, "B") + styled("H2", "y"), "Article I A ¶ 1.1 x ¶ Article II B ¶ # 2.1 y", ""},
	{"another script's numbers", item(4, 2, "a"), "[1. a]", "digits"},
	{"an undefined list", item(9, 0, "a"), "a", "does not define"},

	{"a hidden character style", inParagraph(run("Q") + runWith(`<w:rStyle w:val="Answer"/>`, "key")), "Q", "hidden"},
	{"a hidden paragraph style", item(1, 0, "a") + samples.Paragraph(`<w:pStyle w:val="Answer"/>`+numbered(1, 0), "key") + item(1, 0, "b"), "[1. a ¶ 2. b]", "hidden"},
	{"a run that reveals itself", `<w:p><w:pPr><w:pStyle w:val="Secret"/></w:pPr>` + run("key") + runWith(`<w:vanish w:val="0"/>`, "shown") + "</w:p>", "shown", "hidden"},
	{"a hidden table style", `<w:tbl><w:tblPr><w:tblStyle w:val="Secret"/></w:tblPr><w:tr><w:tc>` + samples.Paragraph("", "key") + "</w:tc></w:tr></w:tbl>", "{}", "hidden"},
	{"a hidden equation", `<w:p><w:pPr><w:pStyle w:val="Secret"/></w:pPr><m:oMath>` + mathRun("42") + "</m:oMath></w:p>" + samples.Paragraph("", "a"), "a", "hidden"},

	{"check boxes", inParagraph(complexField(`<w:ffData><w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox></w:ffData>`, instruction("FORMCHECKBOX"), "") +
		run("yes") + complexField(`<w:ffData><w:checkBox><w:default w:val="0"/></w:checkBox></w:ffData>`, instruction("FORMCHECKBOX"), "") + run("no")), "☒ yes ☐ no", ""},
	{"a drop-down list", inParagraph(complexField(`<w:ffData><w:ddList><w:result w:val="1"/><w:listEntry w:val="a"/><w:listEntry w:val="b"/></w:ddList></w:ffData>`,
		instruction("FORMDROPDOWN"), "")), "b", ""},
	{"a field in an instruction", inParagraph(complexField("", instruction("IF ")+complexField("", instruction("PAGE"), run("3")), run("4"))), "4", ""},
	{"a field without a result", inParagraph(run("1") + complexField("", instruction(`EQ \f(1,2)`), "") + run("5")), "1 5", "fields"},
	{"skipped and deleted cells", `<w:tbl><w:tr><w:trPr><w:gridBefore w:val="2"/><w:gridAfter w:val="1"/></w:trPr><w:tc><w:tcPr><w:cellDel/></w:tcPr></w:tc><w:tc>` +
		samples.Paragraph("", "a") + "</w:tc></w:tr></w:tbl>", "{ |  | a | }", "tracked"},
}

func TestDOCX(t *testing.T) {
	for _, c := range docxCases {
		c.check(t, markup.Parse(samples.StyledDOCX(c.source, testStyles, testNumbering)))
	}
}
