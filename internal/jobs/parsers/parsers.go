// Package parsers computes the job of package ingest. Nothing here reads a file beyond its signature: HTML and DOCX are
// parsed by the module in the folder guest, and PDF by PDFium, each in the sandbox. A module is loaded when a file needs it.
//
// Text that is certainly hidden is left out. That is:
//   - In HTML: hidden, display and visibility; the background's colour; no opacity, font size or scale; an empty clip; a box of at
//     most a pixel that cuts its content; 5,000 pixels left of or above the page.
//   - In DOCX: hidden runs, rows and shapes; the colour of the highlight, of the shading or of the white page, and no fill.
//   - In PDF: text off the page or below 0.2 points; text that leaves no trace when the page is rendered, as in a layer that is off,
//     clipped, transparent, in its background's colour or painted over; the invisible render mode, away from images.
//
// Text that is only possibly hidden is kept, with a note:
//   - In HTML: the above where an image, a variable, a positioned element, an animation, a script or a rule that is not applied may
//     reveal it; fonts below 3 pixels, offsets from 500 pixels, and other clips.
//   - In DOCX: that colour in a text box or a table whose style has shading, with an outline or a shadow, or on a page with a colour
//     or floating shapes; fonts up to 2 points; indents, frames and text boxes far off the page; lines and rows without height.
//   - In PDF: text under an image, or invisible or white on one, as character recognition writes it; text below 1.5 points, words that
//     are partly hidden, and values of forms in a layer.
//
// A colour hides text if no channel differs from the background by more than 1 of 255, and may hide it up to 20. HTML keeps signs and
// MathML that are hidden from all but screen readers, since they stand for layout such as the bar of a fraction. PDFium renders only
// the text that may be hidden, without images, and for at most 40 billion units of fuel in a file; further such text counts as
// possibly hidden.
//
// # What becomes text
//
// The editor lacks these, so they become text:
//
//   - Superscripts and subscripts: 10²⁴ and H₂O, or x^(n+k) where Unicode lacks a character. 1st, [4] and signs such as †
//     stay as they are.
//   - Office Math and MathML: 1 1/2, (a+b)/(2c), √9, "root(3, 27)", ∑ᵢ₌₁ⁿ i, [1, 2; 3, 4]. An unknown structure is "name(a,
//     b)".
//   - Fields of a form: the value or the chosen option, or ☒ and ☐. Passwords are left out.
//   - Numbers of items: a list in digits, letters or Roman numerals. A new list begins wherever the numbers do not count up.
//     A heading's number, a label such as 2.1 or Article IV, and a number below 1 are text.
//   - Over 10 containers, of which a quote is one, a list two and a table three: the innermost ones are replaced by their
//     blocks. Their items keep their numbers as text.
//
// # Limits on size
//
// A file is refused as size in these cases:
//
//   - It exceeds 32 MiB, 16 MiB of text, 400,000 blocks and runs, or 64 MiB as JSON. Hidden content counts.
//   - It is HTML with over 1,000,000 tags and attributes.
//   - It is a DOCX that unpacks to over 128 MiB or 5,000,000 elements.
//   - It is a PDF with over 2,000 pages, or 1,000,000 lines, cells and font changes.
//
// Most size limits refuse a file within about 3 billion units of fuel, but a PDF's text is counted only as its pages are
// read.
//
// # Changing and testing a parser
//
// The parsers use x/net/html, "cascadia", "csscolorparser" and PDFium ("go-pdfium"), in the sandbox. A PDF's blocks are
// inferred outside it, on the same fuel. After changing a parser, node/ingest or node/agent/guest, run "go generate
// ./internal/jobs/parsers".
//
// Two tests compare the parsers with other readers:
//
//	scripts/readers.sh
//	go test -v ./internal/jobs/parsers -run 'RealReaders|PrintedPages'
//
// The first test compares non-space characters and numbers with mammoth 1.13.1, pdfjs-dist 6.5.438 and Chromium's innerText,
// on three files and, if present, the 18 documents of the data sets. They differ only in footnotes' back links, dividing
// hyphens, the refused scan, <q> and superscripts. The second reads back a PDF that Chromium prints from Hebrew, Arabic,
// superscripts and subscripts.
package parsers

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"fmt"
	"io"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/pdf"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

//go:generate go run ../build guest

// guestModule is in the repository because its fuel enters digests, like that of the agents.
//
//go:embed guest.wasm.gz
var guestModule []byte

// Parsers holds the compiled modules. It is safe for concurrent use.
type Parsers struct {
	Fuel uint64 // for one file

	markup, pdfium func() *sandbox.Program
}

// New returns parsers with the limits of package ingest, whose engines newEngine makes.
func New(newEngine func(sandbox.Profile) *sandbox.Engine) *Parsers {
	return NewWith(func(profile sandbox.Profile) (*sandbox.Program, error) {
		if profile.Library {
			return newEngine(profile).Compile(pdf.Module())
		}
		return newEngine(profile).Compile(unpackGuest())
	})
}

// NewWith is New for a build that leaves the modules out. compile returns PDFium for the profile of a library, and
// otherwise the module in the folder guest.
func NewWith(compile func(sandbox.Profile) (*sandbox.Program, error)) *Parsers {
	const output = ingest.MaxResult + ingest.MaxImageData
	lazily := func(library bool) func() *sandbox.Program {
		return sync.OnceValue(func() *sandbox.Program {
			p, err := compile(sandbox.Profile{Memory: ingest.MaxMemory, Output: output, Trusted: true, Library: library})
			if err != nil {
				panic("the module of a parser is refused: " + err.Error())
			}
			return p
		})
	}
	return &Parsers{Fuel: ingest.MaxFuel, markup: lazily(false), pdfium: lazily(true)}
}

func unpackGuest() (module []byte) {
	r, err := gzip.NewReader(bytes.NewReader(guestModule))
	if err == nil {
		module, err = io.ReadAll(r)
	}
	if err != nil {
		panic(err)
	}
	return module
}

// Parse parses a file.
func (p *Parsers) Parse(file []byte) *ingest.Result {
	const compoundMagic = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" // of Office's container for old formats, and for encrypted files
	switch compound := bytes.HasPrefix(file, []byte(compoundMagic)); {
	case len(file) > ingest.MaxFile:
		return refuse("", ingest.TooLarge, "it has over %d MiB", ingest.MaxFile>>20)
	case len(file) == 0:
		return refuse("", ingest.Truncated, "it has no bytes")
	case compound && bytes.Contains(file, []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e")):
		return refuse(ingest.DOCX, ingest.Password, "it is protected by a password; save a copy without one")
	case compound:
		return refuse("", ingest.Unsupported, "it has a format of Office 97 to 2003; save it as DOCX")
	case bytes.HasPrefix(file, []byte(ingest.ZipMagic)):
		return p.parseMarkup(ingest.DOCX, file)
	case pdf.HasHeader(file):
		var r *ingest.Result
		o := p.pdfium().Drive(p.Fuel, func(l *sandbox.Library) { r = pdf.Parse(l, file) })
		return conclude(ingest.PDF, r, o)
	}
	return p.parseMarkup(ingest.HTML, file)
}

func (p *Parsers) parseMarkup(format string, file []byte) *ingest.Result {
	r := &ingest.Result{}
	o := p.markup().Step(&agent.Step{Args: guest.Encode(guest.Map{"file": file}), Fuel: p.Fuel})
	if o.Action == agent.Finish && decodeOutput(o.Data, r) != nil {
		o.Action, o.Data = agent.Fail, []byte("its output is not a result")
	}
	return conclude(format, r, o)
}

// decodeOutput decodes what the module in the folder guest returns.
func decodeOutput(output []byte, r *ingest.Result) error {
	mode, _ := cbor.DecOptions{MaxNestedLevels: 64, MaxArrayElements: ingest.MaxNodes}.DecMode() // the options are valid
	var encoded []byte
	err := mode.Unmarshal(output, &encoded)
	if err != nil {
		return err
	}
	return mode.Unmarshal(encoded, r)
}

// conclude returns a parser's result, or the refusal for the limit or the trap that stopped it.
func conclude(format string, r *ingest.Result, o *agent.Outcome) *ingest.Result {
	switch {
	case o.Action == agent.Finish && sizeWithoutImages(*r) <= ingest.MaxResult:
	case o.Action == agent.Finish, o.Failure == agent.TooLarge:
		r = refuse(format, ingest.TooLarge, "its blocks and their attributes have over %d MiB", ingest.MaxResult>>20)
	case o.Failure == agent.OutOfFuel:
		r = refuse(format, ingest.OutOfFuel, "parsing it takes over %d units of fuel", o.Fuel)
	case o.Failure == agent.OutOfMemory:
		r = refuse(format, ingest.OutOfMemory, "parsing it takes over %d MiB of memory", ingest.MaxMemory>>20)
	case o.Failure == agent.TooDeep:
		r = refuse(format, ingest.TooDeep, "parsing it takes over %d nested calls", agent.MaxDepth)
	default:
		r = refuse(format, ingest.Damaged, "the parser failed on it: %s", flow.Clip(string(o.Data), ingest.MaxLabel))
	}
	if r.Fuel = o.Fuel; r.Refusal != nil && r.Refusal.Reason == ingest.Unsupported {
		r.Format = ""
	}
	return r
}

func sizeWithoutImages(r ingest.Result) int {
	r.ImageData = nil
	return len(r.Encode())
}

func refuse(format string, reason ingest.Reason, why string, args ...any) *ingest.Result {
	return &ingest.Result{Format: format, Refusal: &ingest.Refusal{Reason: reason, Why: fmt.Sprintf(why, args...)}}
}
