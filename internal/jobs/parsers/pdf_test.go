package parsers

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
)

// textLines draws lines of one paragraph.
func textLines(lines ...string) string {
	return "BT /R 10 Tf 72 700 Td (" + strings.Join(lines, ") Tj 0 -12 Td (") + ") Tj ET "
}

func TestPDF(t *testing.T) {
	for _, c := range []reading{
		{"cells reached by spacing", "BT /R 10 Tf 72 700 Td (Rope ) Tj 4 Tc (30) Tj ET", "Rope 3 0", ""},
		{"spaced letters", "BT /R 10 Tf 3 Tc 72 700 Td (REPORT 2024) Tj ET", "REPORT 2024", ""},
		{"empty cells", "BT /R 10 Tf 72 600 Td 60 0 Td (Net) Tj 60 0 Td (Gross) Tj -120 -12 Td (Rope) Tj 60 0 Td (10) Tj 60 0 Td (12) Tj " +
			"-120 -12 Td (Lamp) Tj 120 0 Td (7) Tj ET", "{ | Net | Gross} ¶ {Rope | 10 | 12} ¶ {Lamp |  | 7}", ""},
		{"columns of one row", "BT /R 10 Tf 72 600 Td (1) Tj 60 0 Td (2) Tj 60 0 Td (3) Tj ET", "1 2 3", "columns"},
		{"scripts", "BT /R 10 Tf 72 700 Td (10) Tj /R 7 Tf 4 Ts (24) Tj /R 10 Tf 0 Ts ( kg of H) Tj /R 7 Tf -2 Ts (2) Tj /R 10 Tf 0 Ts (O, 5) Tj 4 Ts (2) Tj ET",
			"10²⁴ kg of H₂O, 5²", "superscripts"},
		{"a footnote", "BT /R 7 Tf 72 700 Td 4 Ts (1) Tj /R 10 Tf 0 Ts (25 were absent.) Tj ET", "¹25 were absent.", "superscripts"},
		{"a divided word", textLines("the recon-", "struction"), "the reconstruction", "hyphens"},
		{"a compound that occurs elsewhere", textLines("a co-op and a co-", "op"), "a co-op and a co-op", ""},
		{"a compound of known words", textLines("known well, so well-", "known"), "known well, so well-known", ""},
		{"a hyphen before a name", textLines("the anti-", "Nazi league"), "the anti-Nazi league", ""},
		{"a range", textLines("on the pages 10-", "20"), "on the pages 10-20", ""},
		{"a page number after a hyphen", textLines("the recon-") + "BT /R 10 Tf 300 40 Td (12) Tj ET", "the recon- ¶ 12", ""},
		{"a drawing", textLines("a") + "0 0 m " + strings.Repeat("9 9 l 5 0 l ", 10) + "S", "a", "drawings"},
	} {
		c.check(t, sandboxed.Parse(samples.PDF{Pages: []string{c.source}}.Bytes()))
	}
}

// TestTurnedPages draws a page in each direction, and displays it in each.
func TestTurnedPages(t *testing.T) {
	const content = "BT /R 10 Tf 72 400 Td (First) Tj 0 -30 Td (Second) Tj 0 -40 Td " +
		"(Rope) Tj 60 0 Td (3) Tj 60 0 Td (0) Tj -120 -12 Td (Lamp) Tj 60 0 Td (7) Tj 60 0 Td (5) Tj ET"
	for _, matrix := range []string{"1 0 0 1 0 0", "0 1 -1 0 612 0", "-1 0 0 -1 612 792", "0 -1 1 0 0 792"} {
		for _, degrees := range []int{0, 90, 180, 270} {
			c := reading{name: fmt.Sprint(matrix, " at ", degrees), want: "First ¶ Second ¶ {Rope | 3 | 0} ¶ {Lamp | 7 | 5}"}
			c.check(t, sandboxed.Parse(samples.PDF{Pages: []string{matrix + " cm " + content}, Entries: fmt.Sprint("/Rotate ", degrees)}.Bytes()))
		}
	}
}

func TestPDFForms(t *testing.T) {
	const widget = "/Type/Annot/Subtype/Widget/Rect[120 696 160 712]"
	for _, c := range []reading{
		{"a text", widget + "/FT/Tx/T(a)/V(4200)", "Amount: 4200 EUR", "form"},
		{"an inherited value", widget + "/Parent 7 0 R", "Amount: 17 EUR", "form"},
		{"a ticked box", widget + "/FT/Btn/T(a)/V/Yes/AS/Yes", "Amount: ☒ EUR", "form"},
		{"an empty box", widget + "/FT/Btn/T(a)/V/Off/AS/Off", "Amount: ☐ EUR", "form"},
		{"a choice", widget + "/FT/Ch/Ff 131072/T(a)/Opt[[(1)(ten)][(2)(twenty)]]/V(2)", "Amount: twenty EUR", "form"},
		{"a password", widget + "/FT/Tx/Ff 8192/T(a)/V(secret)", "Amount: EUR", "passwords"},
		{"a hidden field", widget + "/FT/Tx/F 2/T(a)/V(secret)", "Amount: EUR", "hidden"},
		{"a field off the page", "/Subtype/Widget/Rect[720 696 760 712]/FT/Tx/T(a)/V(secret)", "Amount: EUR", "hidden"},
		{"a field in a layer", widget + "/FT/Tx/OC<</Type/OCG>>/T(a)/V(4200)", "Amount: 4200 EUR", "may conceal"},
		{"a field on no line", "/Subtype/Widget/Rect[72 740 160 756]/FT/Tx/T(a)/V(Lakeside)", "Lakeside ¶ Amount: EUR", "form"},
		{"typed text", "/Subtype/FreeText/Rect[120 696 160 712]/Contents(4200)", "Amount: 4200 EUR", "form"},
		{"a comment", "/Subtype/Text/Rect[120 696 160 712]/Contents(why?)", "Amount: EUR", "comments"},
	} {
		for _, catalog := range []string{"/AcroForm<</Fields[6 0 R]>>", ""} {
			if strings.Contains(c.source, "/Parent") {
				catalog = "/AcroForm<</Fields[7 0 R]>>"
			} else if strings.Contains(c.source, "/Opt") && catalog == "" {
				continue // without the form, PDFium gives only the stored value
			}
			c.check(t, sandboxed.Parse(samples.PDF{
				Pages: []string{"BT /R 10 Tf 72 700 Td (Amount:) Tj 100 0 Td (EUR) Tj ET"}, Entries: "/Annots[6 0 R]", Catalog: catalog,
				Objects: []string{"<<" + c.source + ">>", "<</FT/Tx/T(b)/V(17)/Kids[6 0 R]>>"},
			}.Bytes()))
		}
	}
}

func reversed(text string) string {
	chars := []rune(text)
	slices.Reverse(chars)
	return string(chars)
}

// TestScripts gives each line as it stands on the page, from left to right. A bar is a wide gap.
func TestScripts(t *testing.T) {
	for _, c := range []reading{
		{"a number", "." + reversed("שקלים") + " 1,250 " + reversed("המחיר הוא"), "המחיר הוא 1,250 שקלים.", ""},
		{"a Latin name", reversed("בלבד") + " Windows 10 " + reversed("עבור מחשב"), "עבור מחשב Windows 10 בלבד", ""},
		{"brackets", "(" + reversed("כולל") + ") f(x) " + reversed("מחיר"), "מחיר f(x) (כולל)", ""},
		{"Arabic digits", reversed("كتابا") + " ١٩٨٤ " + reversed("في المكتبة"), "في المكتبة ١٩٨٤ كتابا", ""},
		{"a phrase in English", "The sign says " + reversed("לעיר") + " 24 " + reversed("בואו") + " in Hebrew.", "The sign says בואו 24 לעיר in Hebrew.", ""},
		{"a list", reversed("חבל ארוך") + " .2", "[2. חבל ארוך]", ""},
		{"a table", reversed("מחיר|כמות|שם") + "\n30|4|" + reversed("חבל"), "{מחיר | כמות | שם} ¶ {חבל | 4 | 30}", ""},
		{"lines without spaces", "图书馆今天开\n放到晚上", "图书馆今天开放到晚上", ""},
	} {
		p := samples.PDF{Alphabet: slices.Compact(slices.Sorted(slices.Values([]rune(c.source))))}
		content := "BT /U 10 Tf "
		for i, line := range strings.Split(c.source, "\n") {
			for j, cell := range strings.Split(line, "|") {
				content += fmt.Sprintf("1 0 0 1 %d %d Tm %s", 72+80*j, 700-12*i, p.Show(cell))
			}
		}
		p.Pages = []string{content + "ET"}
		c.check(t, sandboxed.Parse(p.Bytes()))
	}
}

// TestCellsOfSeveralLines draws tables in the orders in which programs do. A text is at a column and a distance from the top.
func TestCellsOfSeveralLines(t *testing.T) {
	draw := func(texts ...any) (content string) {
		for text := range slices.Chunk(texts, 3) {
			content += fmt.Sprintf("BT /R 10 Tf %d %d Td (%s) Tj ET ", 72+100*text[1].(int), 700-text[2].(int), text[0])
		}
		return content
	}
	last := draw("South", 0, 52, "55", 1, 52, "12", 2, 52)
	const south = " ¶ {South | 55 | 12}"
	for _, c := range []reading{
		{"cell by cell", draw("Beds", 0, -30, "Garden", 0, 0, "bed", 0, 12, "Seeds", 1, 0, "sown", 1, 12, "Lost", 2, 0, "North", 0, 32, "40", 1, 32, "3", 2, 32) + last,
			"Beds ¶ {Garden bed | Seeds sown | Lost} ¶ {North | 40 | 3}" + south, ""},
		{"centred", draw("Bed", 0, 6, "Seeds", 1, 0, "sown", 1, 12, "Lost", 2, 6) + last, "{Bed | Seeds sown | Lost}" + south, ""},
		{"the last cell", draw("North", 0, 0, "40", 1, 0, "recon-", 2, 0, "structed", 2, 12) + last, "{North | 40 | reconstructed}" + south, "hyphens"},
		{"line by line", draw("North", 0, 0, "40", 1, 0, "3", 2, 0, "slope", 0, 12) + last, "{North slope | 40 | 3}" + south, ""},
		{"a note below", draw("North", 0, 40, "40", 1, 40, "3", 2, 40) + last + draw("Estimate", 0, 64), "{North | 40 | 3}" + south + " ¶ Estimate", ""},
		{"lines or rows", draw("Garden", 0, 0, "Seeds", 1, 0, "Plants", 2, 0, "bed", 0, 12, "sown", 1, 12, "lost", 2, 12, "North", 0, 32, "40", 1, 32, "3", 2, 32) + last,
			"{Garden | Seeds | Plants} ¶ {bed | sown | lost} ¶ {North | 40 | 3}" + south, "lines of one cell"},
	} {
		c.check(t, sandboxed.Parse(samples.PDF{Pages: []string{c.source}}.Bytes()))
	}
}

func TestSymbolFontsInPDF(t *testing.T) {
	c := reading{"a tick", `BT /R 10 Tf 72 700 Td (Brakes ) Tj /B 10 Tf (\374) Tj ET`, "Brakes ✓", ""}
	file := strings.Replace(string(samples.PDF{Pages: []string{c.source}}.Bytes()), "Helvetica-Bold", "ABCD+Wingdings", 1)
	c.check(t, sandboxed.Parse([]byte(file)))
}
