package samples

import (
	"bytes"
	"compress/zlib"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Book is a long text of random words, in paragraphs of 50 words, of which every fifth group of five is bold.
type Book struct {
	Words       int    // a multiple of WordsPerPage
	Alphabet    string // of at most 70 letters
	Letters     int    // of the average word
	RightToLeft bool
}

// The layout of a Book.
const (
	WordsPerPage = 500

	wordsPerRun      = 5
	runsPerParagraph = 10
)

// Runs returns the text in groups of five words.
func (b Book) Runs() []string {
	random, alphabet := rand.New(rand.NewPCG(1, 2)), []rune(b.Alphabet)
	vocabulary := make([]string, 5000)
	for i := range vocabulary {
		for range b.Letters - 2 + random.IntN(5) {
			vocabulary[i] += string(alphabet[random.IntN(len(alphabet))])
		}
	}
	runs := make([]string, b.Words/wordsPerRun)
	for i := range runs {
		words := make([]string, wordsPerRun)
		for j := range words {
			words[j] = vocabulary[random.IntN(len(vocabulary))]
		}
		runs[i] = strings.Join(words, " ")
	}
	return runs
}

// write formats each paragraph from its runs.
func (b Book) write(paragraph, plain, bold string) string {
	var text strings.Builder
	for runs := range slices.Chunk(b.Runs(), runsPerParagraph) {
		var content strings.Builder
		for i, run := range runs {
			if i%5 == 2 {
				fmt.Fprintf(&content, bold, run)
			} else {
				fmt.Fprintf(&content, plain, run)
			}
		}
		fmt.Fprintf(&text, paragraph, &content)
	}
	return text.String()
}

// HTML returns the book as a word processor exports it, with a styled element for each run.
func (b Book) HTML() []byte {
	const head = "<!doctype html><meta charset=utf-8><style>.c1{font-weight:400}.c2{font-weight:700}</style>"
	return []byte(head + b.write("<p class=c0>%s</p>\n", `<span class="c1" lang="x">%s </span>`, `<span class="c2" lang="x">%s </span>`) + "</html>")
}

// DOCX returns the book with fonts, sizes and revision marks on each run, as Word writes them.
func (b Book) DOCX() []byte {
	run := func(properties string) string {
		return `<w:r w:rsidRPr="00A41C7E"><w:rPr><w:rFonts w:ascii="Garamond" w:hAnsi="Garamond" w:cs="Garamond"/>` + properties +
			`<w:color w:val="000000"/><w:sz w:val="22"/><w:szCs w:val="22"/><w:lang w:val="en-GB"/></w:rPr><w:t xml:space="preserve">%s </w:t></w:r>`
	}
	return DOCXOf(b.write(`<w:p w:rsidR="00A41C7E"><w:pPr><w:spacing w:after="120"/><w:jc w:val="both"/></w:pPr>%s</w:p>`, run(""), run("<w:b/>")))
}

// PDF returns the book with two runs on each line, and WordsPerPage on each page.
func (b Book) PDF() []byte {
	p := PDF{Alphabet: []rune(b.Alphabet), Filter: "/Filter/FlateDecode"}
	z := zlib.NewWriter(nil)
	for page := range slices.Chunk(b.Runs(), WordsPerPage/wordsPerRun) {
		var content bytes.Buffer
		z.Reset(&content)
		fmt.Fprint(z, "BT /U 7 Tf 30 760 Td ")
		for runs := range slices.Chunk(page, 2) {
			line := []rune(strings.Join(runs, " "))
			if b.RightToLeft {
				slices.Reverse(line)
			}
			fmt.Fprint(z, p.Show(string(line)), "0 -9 Td ")
		}
		fmt.Fprint(z, "ET")
		_ = z.Close() // writing to memory cannot fail
		p.Pages = append(p.Pages, content.String())
	}
	return p.Bytes()
}
