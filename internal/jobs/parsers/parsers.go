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
