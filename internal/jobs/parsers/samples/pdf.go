package samples

import (
	"fmt"
	"slices"
	"strings"
)

// The contents of pages.
const (
	PlainPage = "BT /R 18 Tf 72 700 Td (Survey) Tj ET BT /R 10 Tf 72 670 Td (Linked) Tj ( words fill this line to its very) Tj 0 -12 Td (end.) Tj " +
		"0 -12 Td (Then ) Tj /B 10 Tf (km) Tj /B 7 Tf 4 Ts (2) Tj /B 10 Tf 0 Ts (.) Tj ET "
	ListAndTable = `BT /R 10 Tf 72 600 Td (\225 Rope) Tj 0 -12 Td (\225 Lamp) Tj 0 -12 Td (2. Go) Tj 0 -40 Td ` +
		"(a) Tj 60 0 Td (b) Tj 60 0 Td (c) Tj -120 -12 Td (d) Tj 60 0 Td (e) Tj 60 0 Td (f) Tj ET "
	Picture = "q 50 0 0 50 72 100 cm /I Do Q "
)

// PDF describes a file. Its pages have the fonts /R, /B (bold) and /U, and the image /I.
type PDF struct {
	Pages     []string // their contents
	Filter    string   // the entry of contents that a filter has encoded
	Entries   string   // of each page
	Catalog   string   // further entries of that
	Resources string   // further entries of those
	XObjects  string   // further entries of those
	Objects   []string // further ones, numbered from FirstObject on
	Alphabet  []rune   // what the glyphs of /U stand for
}

// FirstObject is the number of the first of PDF.Objects.
const FirstObject = 6

// PDFOf returns a PDF of one page, which has a link at the start of its second line.
func PDFOf(content string) []byte { return FilteredPDF("", content) }

// FilteredPDF is PDFOf for content that a filter has encoded.
func FilteredPDF(filter, content string) []byte {
	const link = "/Annots[<</Subtype/Link/Rect[70 665 103 682]/A<</S/URI/URI(https://example.org/)>>>>]"
	return PDF{Pages: []string{content}, Filter: filter, Entries: link}.Bytes()
}

// firstCode is that of the first glyph of /U. All from there to z have a shape in Helvetica.
const firstCode = '0'

// Show returns the operator that draws a text in the font /U, from left to right. Alphabet must have its characters.
func (p PDF) Show(text string) string {
	var codes []byte
	for _, r := range text {
		code := byte(' ')
		if r != ' ' {
			code = firstCode + byte(slices.Index(p.Alphabet, r))
		}
		codes = append(codes, code)
	}
	return fmt.Sprintf("<%x> Tj ", codes)
}

func stream(entries, data string) string {
	return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", entries, len(data), data)
}

func (p PDF) toUnicode() string {
	pairs := "<20> <0020>\n"
	for i, r := range p.Alphabet {
		pairs += fmt.Sprintf("<%02x> <%04x>\n", firstCode+i, r)
	}
	return stream("", fmt.Sprintf("begincmap 1 begincodespacerange <00> <ff> endcodespacerange %d beginbfchar\n%sendbfchar endcmap",
		len(p.Alphabet)+1, pairs))
}

// Bytes returns the file.
func (p PDF) Bytes() []byte {
	font := func(name, entries string) string {
		return "<</Type/Font/Subtype/Type1/Encoding/WinAnsiEncoding/BaseFont/" + name + entries + ">>"
	}
	objects := append([]string{
		"<</Type/Catalog/Pages 2 0 R" + p.Catalog + ">>", "",
		"<<" + p.Resources + "/XObject<</I 4 0 R" + p.XObjects + ">>/Font<</R" + font("Helvetica", "") +
			"/B" + font("Helvetica-Bold", "") + "/U" + font("Helvetica", "/ToUnicode 5 0 R") + ">>>>",
		stream("/Subtype/Image/Width 3/Height 2/ColorSpace/DeviceGray/BitsPerComponent 8", "sketch"), p.toUnicode(),
	}, p.Objects...)
	var kids, file, table strings.Builder
	for _, content := range p.Pages {
		number := len(objects) + 1
		fmt.Fprintf(&kids, "%d 0 R ", number)
		page := fmt.Sprintf("<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents %d 0 R/Resources 3 0 R%s>>", number+1, p.Entries)
		objects = append(objects, page, stream(p.Filter, content))
	}
	objects[1] = fmt.Sprintf("<</Type/Pages/Count %d/Kids[%s]>>", len(p.Pages), &kids)
	file.WriteString("%PDF-1.4\n")
	for i, object := range objects {
		fmt.Fprintf(&table, "%010d 00000 n \n", file.Len())
		fmt.Fprintf(&file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(nil, "%sxref\n0 %d\n0000000000 65535 f \n%strailer<</Size %[2]d/Root 1 0 R>>\nstartxref\n%[4]d\n%%%%EOF\n",
		&file, len(objects)+1, &table, file.Len())
}
