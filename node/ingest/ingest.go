// Package ingest defines the contract between a node and the parsers of HTML, DOCX and PDF (INGEST-1). Parsing is a pure
// job in the sandbox: its output, a refusal included, depends on the file's bytes alone.
package ingest

import (
	"encoding/json"
	"errors"
)

// Job is the name of the job. Its input is a file, and its output an encoded Result.
const Job = "ingest.parse"

// Limits. Sizes are in bytes. A later release may raise one.
const (
	MaxFile     = 32 << 20
	MaxUnpacked = 128 << 20 // the parts of a DOCX that are read
	MaxElements = 5_000_000 // of the XML in those parts
	MaxTags     = 1_000_000 // of HTML, with their attributes
	MaxNesting  = 128       // of the elements of XML; deeper HTML is flattened
	MaxPages    = 2000
	MaxLines    = 1_000_000 // of a PDF, counting each cell and each change of font in a line

	// These stop files that are made to be costly. They suffice for a document that reaches the limits of size.
	MaxMemory = 640 << 20
	MaxFuel   = 200_000_000_000 // about one unit for each instruction

	MaxText   = 16 << 20
	MaxNodes  = 400_000  // blocks, line breaks and runs of text
	MaxDepth  = 10       // containers around a block: a quote is one, a list two and a table three. Deeper ones are flattened
	MaxResult = 64 << 20 // with all attributes

	MaxImageData  = 8 << 20 // the images that are kept, each with ImageOverhead
	ImageOverhead = 64

	MaxAddress = 1000 // a longer one is left out
	MaxLabel   = 200  // a title or an image's description is cut
	MaxSpan    = 1000 // the columns or rows of a cell
)

// The formats, which are recognized by content.
const (
	HTML = "html"
	DOCX = "docx"
	PDF  = "pdf"

	ZipMagic = "PK\x03\x04" // the start of a DOCX
)

// Reason says why a file is refused.
type Reason string

// The reasons.
const (
	TooLarge    Reason = "size"
	TooDeep     Reason = "depth"
	OutOfMemory Reason = "memory"
	OutOfFuel   Reason = "fuel"
	Truncated   Reason = "truncated"
	Password    Reason = "password"
	Scan        Reason = "scan" // a PDF that has images, but no text
	Damaged     Reason = "damaged"
	Unsupported Reason = "format"
)

// Refusal is the reason, and a clause about the file for people.
type Refusal struct {
	Reason Reason `json:"reason"`
	Why    string `json:"why"`
}

// Result is a parsed file. It has either Refusal or Content.
type Result struct {
	Format  string   `json:"format,omitempty"` // empty if it was not recognized
	Refusal *Refusal `json:"refusal,omitempty"`
	Title   string   `json:"title,omitempty"`
	Content *Node    `json:"content,omitempty"`
	Images  []Image  `json:"images,omitempty"` // those that the file contains
	Notes   []string `json:"notes,omitempty"`  // on what was guessed or left out
	Fuel    uint64   `json:"fuel"`             // used

	// ImageData has the bytes of each of Images. They are empty for one that did not fit in MaxImageData.
	ImageData [][]byte `json:"image_data,omitempty"`
}

// Node is a node of ProseMirror JSON, in the editor's schema. Each heading at the top level begins a section.
type Node struct {
	Type    string  `json:"type"`
	Attrs   Attrs   `json:"attrs,omitzero"`
	Content []*Node `json:"content,omitempty"`
	Marks   []Mark  `json:"marks,omitempty"`
	Text    string  `json:"text,omitempty"`
}

// Mark is a mark of a text.
type Mark struct {
	Type  string `json:"type"`
	Attrs Attrs  `json:"attrs,omitzero"`
}

// Attrs holds the attributes of all nodes and marks.
type Attrs struct {
	Level    int    `json:"level,omitempty"`
	Start    int    `json:"start,omitempty"`
	Type     string `json:"type,omitempty"` // of an ordered list: a, A, i or I, or empty for digits
	Colspan  int    `json:"colspan,omitempty"`
	Rowspan  int    `json:"rowspan,omitempty"`
	Language string `json:"language,omitempty"`
	Href     string `json:"href,omitempty"`
	Src      string `json:"src,omitempty"`   // of an image in the file
	Title    string `json:"title,omitempty"` // the address of an image outside it
	Alt      string `json:"alt,omitempty"`
}

// Image describes an image.
type Image struct {
	Src  string `json:"src"`  // HashPrefix and its SHA-256 in hexadecimal
	Type string `json:"type"` // a media type
	Size int    `json:"size"`
}

// Parts of an Image.
const (
	HashPrefix  = "sha256:"
	UnknownType = "application/octet-stream"
)

// Encode returns the result as JSON.
func (r *Result) Encode() []byte {
	b, err := json.Marshal(r)
	if err != nil {
		panic(err)
	}
	return b
}

// Decode decodes the output of a job, which a faulty device may have damaged.
func Decode(output []byte) (*Result, error) {
	r := &Result{}
	if json.Unmarshal(output, r) != nil || (r.Refusal == nil) == (r.Content == nil) {
		return nil, errors.New(Job + ": the output is not a result")
	}
	return r, nil
}
