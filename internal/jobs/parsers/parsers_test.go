package parsers

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

var sandboxed = New(sandbox.Profile.NewEngine)

func reasonOf(r *ingest.Result) ingest.Reason { return cmp.Or(r.Refusal, &ingest.Refusal{}).Reason }

// sketch renders a node on one line, with its attributes and marks.
func sketch(n *ingest.Node) (s string) {
	attrs := func(a ingest.Attrs) (all string) {
		for _, v := range []any{a.Level, a.Start, a.Type, a.Colspan, a.Rowspan, a.Language, a.Href, a.Src[:min(len(a.Src), 11)], a.Title, a.Alt} {
			if v != 0 && v != "" {
				all += fmt.Sprint(":", v)
			}
		}
		return all
	}
	if n.Type == "text" {
		for _, m := range n.Marks {
			s += m.Type + attrs(m.Attrs) + "+"
		}
		return s + "'" + n.Text + "'"
	}
	var parts []string
	for _, child := range n.Content {
		parts = append(parts, sketch(child))
	}
	short := map[string]string{"paragraph": "p", "listItem": "li", "tableRow": "tr", "tableCell": "td", "tableHeader": "th"}
	return cmp.Or(short[n.Type], n.Type) + attrs(n.Attrs) + "(" + strings.Join(parts, " ") + ")"
}

func TestStructure(t *testing.T) {
	image := fmt.Sprintf("image:sha256:%.2x", sha256.Sum256([]byte("sketch")))
	for _, c := range []struct {
		file          []byte
		format, title string
		want          string
	}{
		{[]byte(samples.HTML), ingest.HTML, "Field notes", "heading:1('Café') " +
			"p('The ' bold+'north ' bold+italic+'ridge' ' is ' link:https://example.org/map+'mapped' '.' hardBreak() 'Go') " +
			"orderedList:3(li(p('Rope') bulletList(li(p(code+'30 m'))))) blockquote(p('Quiet')) codeBlock:go('a  b') horizontalRule() " +
			"p('Days') table(tr(th:2:1(p('Day'))) tr(td:1:1(p('1')) td:1:1(p()))) " + image + ":sketch() image:photo.png()"},
		{samples.DOCX(), ingest.DOCX, "", "heading:2('Plan') orderedList:1(li(p('One') bulletList(li(p('Inner'))))) " +
			"p(bold+'Bold' ' new ' link:https://example.org/+'link' '[1]' link:#top+'up') " + image + "() orderedList:2(li(p('Two'))) " +
			"table(tr(td:1:2(p('a')) td:2:1(p('b'))) tr(td:1:1(p('c')) td:1:1(p('d')))) orderedList:1(li(p('Note')))"},
		{samples.PDFOf(samples.PlainPage + samples.ListAndTable + samples.Picture), ingest.PDF, "", "heading:1('Survey') " +
			"p(link:https://example.org/+'Linked' ' words fill this line to its very end.') p('Then ' bold+'km².') " +
			"bulletList(li(p('Rope')) li(p('Lamp'))) orderedList:2(li(p('Go'))) " +
			"table(tr(td:1:1(p('a')) td:1:1(p('b')) td:1:1(p('c'))) tr(td:1:1(p('d')) td:1:1(p('e')) td:1:1(p('f')))) " + image + "()"},
	} {
		r := sandboxed.Parse(c.file)
		if r.Refusal != nil {
			t.Errorf("%s is refused: %v", c.format, r.Refusal)
		} else if got := sketch(r.Content); got != "doc("+c.want+")" || r.Format != c.format || r.Title != c.title || len(r.Images) != 1 {
			t.Errorf("%s %q with %d images is\n%s\nwant %s %q with 1:\ndoc(%s)", r.Format, r.Title, len(r.Images), got, c.format, c.title, c.want)
		}
	}
}

func TestRefusals(t *testing.T) {
	docx, pdf, repeat := samples.DOCX(), samples.PDFOf(samples.PlainPage), func(s string, n int) []byte { return bytes.Repeat([]byte(s), n) }
	damaged := slices.Clone(docx)
	damaged[100] ^= 0xff
	encrypted := slices.Clone(docx)
	encrypted[bytes.Index(docx, []byte("PK\x01\x02"))+8] |= 1
	declaring := func(size int) []byte {
		file := samples.Zip("word/document.xml", string(repeat(" ", 1<<20)))
		binary.LittleEndian.PutUint32(file[bytes.Index(file, []byte("PK\x01\x02"))+24:], uint32(size))
		return file
	}
	bomb, understated := declaring(ingest.MaxUnpacked+1), declaring(256)
	wrapped := func(n int) []byte {
		return samples.DOCXOf("<w:p>" + strings.Repeat("<w:ins>", n) + samples.Run("x") + strings.Repeat("</w:ins>", n) + "</w:p>")
	}
	nested := func(before, open, end, after string, n int) string {
		return before + strings.Repeat(open, n) + strings.Repeat(end, n) + after
	}
	for name, c := range map[string]struct {
		file []byte
		want ingest.Reason
	}{
		"no bytes":                  {nil, ingest.Truncated},
		"a large file":              {repeat("<", ingest.MaxFile+1), ingest.TooLarge},
		"a ZIP bomb":                {bomb, ingest.TooLarge},
		"one that hides its size":   {understated, ingest.Damaged},
		"far too deep HTML":         {repeat("<div>", 2000), ""},
		"deep subscripts":           {repeat("<sub>", ingest.MaxNesting), ingest.TooDeep},
		"the deepest subscripts":    {repeat("<sub>x", ingest.MaxNesting-2), ""},
		"the deepest blocks":        {repeat("<h1><ul><li>x", ingest.MaxNesting/3-1), ""},
		"the deepest tables":        {repeat("<table><td>x", ingest.MaxNesting/4-1), ""},
		"the deepest code":          {append([]byte("<pre>"), repeat("<b>x", ingest.MaxNesting-3)...), ""},
		"the deepest MathML":        {append([]byte("<math>"), repeat("<msqrt>", ingest.MaxNesting-3)...), ""},
		"the deepest equation":      {samples.DOCXOf(nested("<m:oMath>", "<m:d><m:e>", "</m:e></m:d>", "</m:oMath>", ingest.MaxNesting/2-2)), ""},
		"the deepest DOCX tables":   {samples.DOCXOf(nested("", "<w:tbl><w:tr><w:tc>", "</w:tc></w:tr></w:tbl>", "", ingest.MaxNesting/3-1)), ""},
		"too many pages":            {samples.PDF{Pages: make([]string, ingest.MaxPages+1)}.Bytes(), ingest.TooLarge},
		"the deepest XML":           {wrapped(ingest.MaxNesting - 5), ""},
		"deeper XML":                {wrapped(ingest.MaxNesting - 4), ingest.TooDeep},
		"HTML cut in a tag":         {[]byte(samples.HTML[:strings.Index(samples.HTML, "example")]), ingest.Truncated},
		"HTML cut in a table":       {[]byte(samples.HTML[:strings.Index(samples.HTML, "</table>")]), ingest.Truncated},
		"half a DOCX":               {docx[:len(docx)/2], ingest.Truncated},
		"a DOCX without a byte":     {docx[:len(docx)-1], ingest.Truncated},
		"half a PDF":                {pdf[:len(pdf)/2], ingest.Truncated},
		"a damaged DOCX":            {damaged, ingest.Damaged},
		"an entity":                 {samples.DOCXOf(samples.Paragraph("", "&lol;")), ingest.Damaged},
		"a damaged PDF":             {[]byte("%PDF-1.4\nnothing\n%%EOF"), ingest.Damaged},
		"an encrypted ZIP":          {encrypted, ingest.Password},
		"an encrypted DOCX":         {[]byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + strings.Join(strings.Split("EncryptedPackage", ""), "\x00")), ingest.Password},
		"a scan":                    {samples.PDFOf(samples.Picture), ingest.Scan},
		"a blank page":              {samples.PDFOf(""), ""},
		"a spreadsheet":             {samples.Zip("xl/workbook.xml", "<workbook/>"), ingest.Unsupported},
		"plain text":                {[]byte("name,size\n<b>,1\n"), ingest.Unsupported},
		"an image":                  {[]byte("\x89PNG\r\n\x1a\n\x00\x00<html>"), ingest.Unsupported},
		"a page that mentions PDFs": {[]byte("<p>%PDF-1.4"), ""},
	} {
		if r := sandboxed.Parse(c.file); reasonOf(r) != c.want || (r.Content == nil) != (c.want != "") {
			t.Errorf("%s gives %.300s, want the refusal %q", name, r.Encode(), c.want)
		}
	}
}

// TestPDFBombEndsAtTheMemoryLimit gives PDFium a page whose content inflates to more than the sandbox has.
func TestPDFBombEndsAtTheMemoryLimit(t *testing.T) {
	slow.Skip(t)
	var packed bytes.Buffer
	z, _ := zlib.NewWriterLevel(&packed, zlib.BestSpeed)
	for range ingest.MaxMemory >> 20 {
		z.Write(make([]byte, 1<<20))
	}
	z.Close()
	if r := sandboxed.Parse(samples.FilteredPDF("/Filter/FlateDecode", packed.String())); reasonOf(r) != ingest.OutOfMemory {
		t.Errorf("got %.300s, want a refusal for memory", r.Encode())
	}
}

func TestFuelIsExact(t *testing.T) {
	for _, file := range [][]byte{samples.DOCX(), samples.PDFOf(samples.PlainPage)} {
		limited, want := *sandboxed, sandboxed.Parse(file)
		if limited.Fuel = want.Fuel; !bytes.Equal(limited.Parse(file).Encode(), want.Encode()) {
			t.Errorf("%s gives another result with exactly the %d units that it used", want.Format, want.Fuel)
		}
		for _, limited.Fuel = range []uint64{want.Fuel / 2, want.Fuel - 1} {
			if r := limited.Parse(file); reasonOf(r) != ingest.OutOfFuel {
				t.Errorf("%s with %d of %d units gives %s", want.Format, limited.Fuel, want.Fuel, r.Encode())
			}
		}
	}
}

// TestInterpreterAgrees covers the builds that cannot compile: their results and their fuel must be the same.
func TestInterpreterAgrees(t *testing.T) {
	slow.Skip(t)
	interpreted := New(sandbox.Profile.NewInterpreter)
	const rendered = "60 290 100 25 re f 1 g BT /R 10 Tf 72 300 Td (shown) Tj 0 -50 Td (hidden) Tj ET"
	page := samples.PlainPage + samples.ListAndTable + samples.Picture + rendered
	for _, file := range [][]byte{[]byte(samples.HTML), samples.DOCX(), samples.PDFOf(page)} {
		if got, want := interpreted.Parse(file).Encode(), sandboxed.Parse(file).Encode(); !bytes.Equal(got, want) {
			t.Errorf("the interpreter gives\n%s\nand the compiler\n%s", got, want)
		}
	}
}

// FuzzMarkup runs the parsers natively on a file, and on the same bytes as the body of a DOCX. They must not panic, and
// must give only what the editor's schema allows.
func FuzzMarkup(f *testing.F) {
	f.Add([]byte(samples.HTML), false)
	f.Add(samples.DOCX(), false)
	f.Add([]byte(samples.Body()), true)
	for _, c := range slices.Concat(htmlCases, generatedCases, hiddenHTML) {
		f.Add([]byte(c.source), false)
	}
	for _, c := range slices.Concat(docxCases, hiddenDOCX) {
		f.Add([]byte(c.source), true)
	}
	const blocks = "paragraph heading codeBlock image horizontalRule blockquote bulletList orderedList table"
	children := map[string]string{
		"doc": blocks, "blockquote": blocks, "listItem": blocks, "tableCell": blocks, "tableHeader": blocks,
		"bulletList": "listItem", "orderedList": "listItem", "table": "tableRow", "tableRow": "tableCell tableHeader",
		"paragraph": "text hardBreak", "heading": "text hardBreak", "codeBlock": "text",
	}
	var check func(*testing.T, *ingest.Node)
	check = func(t *testing.T, n *ingest.Node) {
		mayBeEmpty := children[n.Type] == "" || n.Type == "doc" || n.Type == "paragraph" || n.Type == "tableRow"
		if !utf8.ValidString(n.Text+n.Attrs.Alt+n.Attrs.Title) || (n.Type == "text") != (n.Text != "") || len(n.Content) == 0 && !mayBeEmpty ||
			n.Type == "listItem" && n.Content[0].Type != "paragraph" || n.Type == "heading" && (n.Attrs.Level < 1 || n.Attrs.Level > 6) {
			t.Fatalf("invalid node %s", sketch(n))
		}
		for _, child := range n.Content {
			if check(t, child); !slices.Contains(strings.Fields(children[n.Type]), child.Type) {
				t.Fatalf("a %s contains a %s", n.Type, child.Type)
			}
		}
	}
	f.Fuzz(func(t *testing.T, file []byte, isBody bool) {
		if isBody {
			file = samples.StyledDOCX(string(file), testStyles, testNumbering)
		}
		r := markup.Parse(file)
		if r.Refusal == nil {
			check(t, r.Content)
		}
	})
}
