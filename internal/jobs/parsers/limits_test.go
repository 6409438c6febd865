package parsers

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/markup"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// The letters of Tamil take three bytes each and its words are long, so its books are the largest. Those in Hebrew take
// the most work for a letter of a PDF.
var (
	tamil  = samples.Book{Alphabet: "அஆஇஈஉஊஎஏஐஒஓகஙசஞடணதநபமயரலவழளறன", Letters: 9}
	hebrew = samples.Book{Alphabet: "אבגדהוזחטיכלמנסעפצקרשת", Letters: 5, RightToLeft: true}
)

// TestBooks parses 500,000 words, which in a PDF are 1,000 pages. Fuel stands for time: ten times the words must take no
// more than twelve times as much.
func TestBooks(t *testing.T) {
	slow.Skip(t)
	for _, c := range []struct {
		name   string
		book   samples.Book
		format func(samples.Book) []byte
	}{
		{"HTML", tamil, samples.Book.HTML}, {"DOCX", tamil, samples.Book.DOCX},
		{"PDF", tamil, samples.Book.PDF}, {"right-to-left PDF", hebrew, samples.Book.PDF},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.book.Words = 50_000
			tenth := sandboxed.Parse(c.format(c.book))
			c.book.Words *= 10
			file := c.format(c.book)
			r := sandboxed.Parse(file)
			if r.Refusal != nil {
				t.Fatalf("it is refused: %v", r.Refusal)
			}
			if !slices.Equal(strings.Fields(textOf(r.Content, false)), strings.Fields(strings.Join(c.book.Runs(), " "))) {
				t.Error("its words differ")
			}
			t.Logf("%d bytes take %d units of fuel, and a tenth of the words %d", len(file), r.Fuel, tenth.Fuel)
			if r.Fuel > 12*tenth.Fuel {
				t.Error("the fuel grows faster than the text")
			}
		})
	}
}

// TestLimitsOfSizeAreTheRealOnes parses files that are just within all limits of size at once. Neither fuel nor memory may
// stop them.
func TestLimitsOfSizeAreTheRealOnes(t *testing.T) {
	slow.Skip(t)
	const paragraphs = ingest.MaxNodes / 2
	text := strings.Repeat("word ", ingest.MaxText/paragraphs/5)

	const tags = ingest.MaxTags/paragraphs - 1
	paragraph := "<p>" + text + strings.Repeat("<i> </i>", tags)
	paragraph += strings.Repeat(" ", ingest.MaxFile/paragraphs-len(paragraph))
	html := []byte("<body text=gray><p>" + text + strings.Repeat(paragraph, paragraphs-1)) // each element inherits the colour

	const elements = ingest.MaxElements/paragraphs - 6
	paragraph = samples.Paragraph("", text)
	paragraph = strings.Replace(paragraph, "<w:t ", "<w:rPr>"+strings.Repeat(`<w:sz w:val="22"/>`, elements)+"</w:rPr><w:t ", 1)
	paragraph += strings.Repeat(" ", ingest.MaxUnpacked/paragraphs-len(paragraph)-1)
	docx := samples.DOCXOf(strings.Repeat(paragraph, paragraphs))

	for _, file := range [][]byte{html, docx} {
		r := sandboxed.Parse(file)
		if r.Refusal != nil || len(r.Content.Content) != paragraphs {
			t.Errorf("%s gives %.300s", r.Format, r.Encode())
		}
		t.Logf("%s of %d bytes takes %d units of fuel", r.Format, len(file), r.Fuel)
	}
}

// TestLimitsRefuseEarly gives the sandbox files that are past one limit, and far too little fuel to parse them.
func TestLimitsRefuseEarly(t *testing.T) {
	slow.Skip(t)
	const fuel = 5_000_000_000
	hurried := *sandboxed
	hurried.Fuel = fuel
	repeat := func(s string, n int) []byte { return bytes.Repeat([]byte(s), n) }
	words := strings.Repeat("word ", 20)
	picture := samples.Zip(
		"word/document.xml", "this is not read",
		"word/_rels/document.xml.rels", `<Relationships><Relationship Id="i" Type="x/image" Target="a.png"/></Relationships>`,
		"word/a.png", strings.Repeat(" ", ingest.MaxUnpacked),
	)
	for _, c := range []struct {
		want string
		file []byte
	}{
		{"MiB of text", repeat(`<p class="a>b">`+words, ingest.MaxText/(len(words)-1)+1)},
		{"blocks and runs", repeat("<p>"+words[:40], ingest.MaxNodes/2+1)},
		{"blocks and runs", append([]byte("<table>"), repeat("<tr><td>1<td>2", ingest.MaxNodes/7+1)...)},
		{"MiB of text", samples.DOCXOf(strings.Repeat(samples.Paragraph("", strings.Repeat(words, 10)), ingest.MaxText/len(words)/5))},
		{"blocks and runs", samples.DOCXOf(strings.Repeat(samples.Paragraph("", "x"), 3*ingest.MaxNodes))},
		{"elements of XML", samples.DOCXOf(strings.Repeat("<a/>", 6*ingest.MaxElements))},
		{"unpacks", picture},
	} {
		r := hurried.Parse(c.file)
		if reasonOf(r) != ingest.TooLarge || !strings.Contains(r.Refusal.Why, c.want) {
			t.Errorf("%.20q… gives %.300s, want a refusal for its %s", c.file, r.Encode(), c.want)
		}
		t.Logf("%s is refused for its %s after %d units of fuel", r.Format, c.want, r.Fuel)
	}
}

// TestLimitsOfSizeRefuse runs natively, for speed.
func TestLimitsOfSizeRefuse(t *testing.T) {
	slow.Skip(t)
	repeat := func(s string, n int) []byte { return bytes.Repeat([]byte(s), n) }
	for want, file := range map[string][]byte{
		"blocks and runs":     repeat("<hr>", ingest.MaxNodes+1),
		"MiB of text":         append([]byte("<p>"), repeat("x", ingest.MaxText+1)...),
		"tags and attributes": repeat("<b id=a></b>", ingest.MaxTags/2+1),
		"elements of XML":     samples.DOCXOf(strings.Repeat("<a/>", ingest.MaxElements)),
		"their attributes":    append([]byte(`<a href="`+strings.Repeat("x", ingest.MaxAddress)+`">`), repeat("x<br>", ingest.MaxResult/ingest.MaxAddress+1)...),
	} {
		r := markup.Parse(file)
		if reasonOf(r) != ingest.TooLarge || !strings.Contains(r.Refusal.Why, want) {
			t.Errorf("%.20q… gives %.300s, want a refusal for its %s", file, r.Encode(), want)
		}
	}
}
