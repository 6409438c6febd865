// Package pdf converts a PDF. PDFium, in the sandbox, reads the file and lists each page's characters, links and images. This
// package then infers the blocks from their positions, in integers and at a cost in fuel.
package pdf

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"strings"
	"unicode/utf16"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// margin is how far from its start and its end a file may have its header and its last line.
const margin = 1024

// HasHeader reports whether a file is a PDF, as opposed to a page that mentions the header.
func HasHeader(file []byte) bool {
	before, _, found := bytes.Cut(file[:min(len(file), margin)], []byte("%PDF-"))
	return found && !bytes.Contains(before, []byte("<"))
}

// reader calls PDFium, whose public headers describe the functions and the constants.
type reader struct {
	*sandbox.Library
	*flow.Document
	pdf     int32
	form    int32 // PDFium's environment for forms, from the first field on
	scratch int32 // the address of scratchSize bytes for results

	bytesOfText, lines int    // so far
	renderFuel         uint64 // used by probe
}

const scratchSize = 4096

func (r *reader) allocate(size int32) int32 { return r.Call("malloc", max(size, 1)) }

// Parse converts a file with a fresh instance of Module.
func Parse(l *sandbox.Library, file []byte) *ingest.Result {
	return flow.Build(ingest.PDF, func(d *flow.Document, body *flow.Flow) {
		r := &reader{Library: l, Document: d}
		count := r.open(file)
		d.SetTitle(r.wideText("FPDF_GetMetaText", r.pdf, r.name("Title")))
		var lines []*line
		scans := 0
		for number := range count {
			page, isScan := r.readPage(number)
			lines = append(lines, page...)
			if isScan {
				scans++
			}
		}
		r.noteExtras()
		if scans > 0 && r.bytesOfText == 0 {
			flow.Refuse(ingest.Scan, "it has images but no text, like a scan; run it through character recognition first")
		} else if scans > 0 {
			d.Note(fmt.Sprintf("it has images but no text, like a scan, on %d of %d pages", scans, count))
		}
		arrange(body, lines, r.outline())
	})
}

// noteExtras reports the content of a file that is on none of its pages.
func (r *reader) noteExtras() {
	const firstXFA = 2
	if r.Call("FPDF_GetFormType", r.pdf) >= firstXFA {
		r.Note("the parts of its form that only XFA describes were left out")
	}
	if r.Call("FPDFDoc_GetAttachmentCount", r.pdf) > 0 {
		r.Note("attached files were left out")
	}
}

// open loads a file, and returns its number of pages.
func (r *reader) open(file []byte) (pages int32) {
	const errPassword, errSecurity = 4, 5
	// PDFium would rebuild such a file from what is left, and silently lose pages.
	if end := bytes.TrimRight(file, "\x00 \r\n"); !bytes.Contains(end[max(len(end)-margin, 0):], []byte("%%EOF")) {
		flow.Refuse(ingest.Truncated, "it ends without %%EOF")
	}
	r.Call("FPDF_InitLibrary")
	size := int32(len(file))
	r.scratch = r.allocate(scratchSize)
	at := r.allocate(size)
	r.Store(at, file)
	if r.pdf = r.Call("FPDF_LoadMemDocument", at, size, 0); r.pdf == 0 {
		if code := r.Call("FPDF_GetLastError"); code == errPassword || code == errSecurity {
			flow.Refuse(ingest.Password, "it is protected by a password; save a copy without one")
		}
		flow.Refuse(ingest.Damaged, "PDFium cannot open it")
	}
	if pages = r.Call("FPDF_GetPageCount", r.pdf); pages > ingest.MaxPages {
		flow.Refuse(ingest.TooLarge, fmt.Sprintf("it has %d pages; the limit is %d", pages, ingest.MaxPages))
	}
	return pages
}

// bytes calls a function whose last parameters are a buffer and its size, and whose result is the size that it needs.
func (r *reader) bytes(name string, args ...int32) []byte {
	size := r.Call(name, append(args, 0, 0)...)
	if size <= 0 {
		return nil
	}
	at := r.allocate(size)
	r.Call(name, append(args, at, size)...)
	b := bytes.Clone(r.Memory(at, size))
	r.Call("free", at)
	return b
}

func (r *reader) text(name string, args ...int32) string {
	return strings.TrimRight(string(r.bytes(name, args...)), "\x00")
}

func (r *reader) wideText(name string, args ...int32) string {
	b := r.bytes(name, args...)
	units := make([]uint16, len(b)/2)
	for i := range units {
		units[i] = binary.LittleEndian.Uint16(b[2*i:])
	}
	return strings.TrimRight(string(utf16.Decode(units)), "\x00")
}

// word returns the i-th 32 bits of the scratch space.
func (r *reader) word(i int32) uint32 { return binary.LittleEndian.Uint32(r.Memory(r.scratch+4*i, 4)) }

func (r *reader) float(i int32) float64 { return float64(math.Float32frombits(r.word(i))) }

// double returns the i-th 64 bits of the scratch space.
func (r *reader) double(i int32) float64 {
	return math.Float64frombits(binary.LittleEndian.Uint64(r.Memory(r.scratch+8*i, 8)))
}

// name puts a name for a dictionary's key into the scratch space, and returns its address.
func (r *reader) name(key string) int32 {
	r.Store(r.scratch, append([]byte(key), 0))
	return r.scratch
}

// length converts points to tenths of one. It clamps, because converting a number out of range depends on the processor.
func length(points float64) int {
	if math.IsNaN(points) {
		return 0
	}
	return int(math.Round(10 * min(max(points, -1e5), 1e5)))
}

// box is a rectangle. y grows upwards.
type box struct{ left, top, right, bottom int }

// box returns the FS_RECTF in the scratch space.
func (r *reader) box() box {
	b := r.Memory(r.scratch, 16)
	at := func(i int) int { return length(float64(math.Float32frombits(binary.LittleEndian.Uint32(b[4*i:])))) }
	return spanning(at(0), at(1), at(2), at(3))
}

func spanning(x0, y0, x1, y1 int) box { return box{min(x0, x1), max(y0, y1), max(x0, x1), min(y0, y1)} }

// turn is a number of quarter turns, clockwise, as in a page's /Rotate. That of a text is the one which makes it upright.
type turn int32

func (t turn) point(x, y int) (int, int) {
	for range t {
		x, y = y, -x
	}
	return x, y
}

func (t turn) box(b box) box {
	x0, y0 := t.point(b.left, b.top)
	x1, y1 := t.point(b.right, b.bottom)
	return spanning(x0, y0, x1, y1)
}

// outline returns the level of each bookmark. The set of those seen ends a cycle.
func (r *reader) outline() map[bookmark]int {
	const maxLevel, maxBookmarks = 6, 10_000
	levels, seen := map[bookmark]int{}, map[int32]bool{}
	var visit func(parent int32, level int)
	visit = func(parent int32, level int) {
		b := r.Call("FPDFBookmark_GetFirstChild", r.pdf, parent)
		for ; b != 0 && !seen[b] && len(seen) < maxBookmarks; b = r.Call("FPDFBookmark_GetNextSibling", r.pdf, b) {
			seen[b] = true
			page := r.Call("FPDFDest_GetDestPageIndex", r.pdf, r.Call("FPDFBookmark_GetDest", r.pdf, b))
			if levels[bookmarkOf(page, r.wideText("FPDFBookmark_GetTitle", b))] = level; level < maxLevel {
				visit(b, level+1)
			}
		}
	}
	visit(0, 1)
	return levels
}
