// Package flow assembles documents for the parsers of all formats. Whatever the order of its calls, it builds only trees
// that are valid in the editor's schema, and it enforces the limits on a document's size.
package flow

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Document collects a result. Past a limit its methods panic with an *ingest.Refusal, which Build turns into the result.
type Document struct {
	result      ingest.Result
	nodes, text int
	attributes  int // bytes of addresses and descriptions
	imageData   int
	unknown     []string // the names of elements; see Unknown
	images      map[string]bool
}

// Build returns the result of a parser, which fills in the body or panics through Refuse.
func Build(format string, parse func(d *Document, body *Flow)) (result *ingest.Result) {
	defer func() {
		if r := recover(); r != nil {
			refusal, ok := r.(*ingest.Refusal)
			if !ok {
				panic(r)
			}
			result = &ingest.Result{Format: format, Refusal: refusal}
		}
	}()
	d := &Document{result: ingest.Result{Format: format}, images: map[string]bool{}}
	body := d.NewFlow()
	parse(d, body)
	d.result.Content = &ingest.Node{Type: "doc", Content: d.fit(body.Blocks(), ingest.MaxDepth)}
	if len(d.unknown) > 0 {
		d.Note("unknown elements were kept apart from the text around them, or left out: " + strings.Join(d.unknown, ", "))
	}
	if d.text == 0 {
		d.Note("it has no text")
	}
	return &d.result
}

// Refuse ends a call of Build.
func Refuse(reason ingest.Reason, why string) {
	panic(&ingest.Refusal{Reason: reason, Why: Clip(why, ingest.MaxLabel)})
}

// Clip makes a text valid and puts it on one line of at most n bytes.
func Clip(s string, n int) string {
	s = strings.Join(strings.Fields(clean(s)), " ")
	return strings.Clone(strings.TrimSpace(strings.ToValidUTF8(s[:min(len(s), n)], "")))
}

// clean replaces invalid bytes, and drops byte-order marks and control characters other than tabs and line feeds.
func clean(s string) string {
	if isClean(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' && r != '\n' || r >= 0x7f && r < 0xa0 || r == 0xfeff {
			return -1
		}
		return r
	}, s)
}

// isClean reports whether clean has nothing to do. It looks at bytes, since all text passes through it.
func isClean(s string) bool {
	for i := 0; i < len(s); i++ {
		c := s[i]
		if c < ' ' && c != '\t' && c != '\n' || c == 0x7f ||
			c == 0xc2 && i+1 < len(s) && s[i+1] < 0xa0 || c == 0xef && strings.HasPrefix(s[i:], "\ufeff") {
			return false
		}
	}
	return utf8.ValidString(s)
}

// clean is the function clean for the document's text. Of the changes, only those that no reader could see have no note.
func (d *Document) clean(s string) string {
	cleaned := clean(s)
	if cleaned != s && cleaned != strings.ReplaceAll(strings.ReplaceAll(s, "\r", ""), "\ufeff", "") {
		d.Note("control characters were left out, or invalid bytes replaced by U+FFFD")
	}
	return cleaned
}

// SetTitle records the title that the file's metadata has.
func (d *Document) SetTitle(title string) { d.result.Title = d.label(title) }

// label clips a title or a description.
func (d *Document) label(text string) string {
	whole := Clip(text, len(text))
	if len(whole) > ingest.MaxLabel {
		d.Note("titles and descriptions of images were cut at " + strconv.Itoa(ingest.MaxLabel) + " bytes")
	}
	return Clip(whole, ingest.MaxLabel)
}

// Notes that several formats have.
const (
	NoteHidden    = "hidden text was left out"
	NoteDrawings  = "drawings were left out"
	NotePasswords = "the passwords in forms were left out"
)

// Unknown records that an element of a name has content, and that the parser does not know its meaning. One note lists
// the first names.
func (d *Document) Unknown(name string) {
	const maxNames, maxLength = 8, 40
	if len(d.unknown) == maxNames {
		return
	}
	name = Clip(name, maxLength)
	if !slices.Contains(d.unknown, name) {
		d.unknown = append(d.unknown, name)
	}
}

// Note tells the user of something that was guessed or left out. Each note is given once.
func (d *Document) Note(text string) {
	if !slices.Contains(d.result.Notes, text) {
		d.result.Notes = append(d.result.Notes, text)
	}
}

// Embed records an image that the file contains, and returns its address.
func (d *Document) Embed(data []byte, mediaType string) (src string) {
	sum := sha256.Sum256(data)
	src = ingest.HashPrefix + hex.EncodeToString(sum[:])
	if !d.images[src] {
		d.images[src] = true
		d.result.Images = append(d.result.Images, ingest.Image{Src: src, Type: Clip(mediaType, ingest.MaxLabel), Size: len(data)})
		d.keepImage(data)
	}
	return src
}

func (d *Document) keepImage(data []byte) {
	size := len(data) + ingest.ImageOverhead
	if d.imageData+size > ingest.MaxImageData {
		d.Note("images beyond " + strconv.Itoa(ingest.MaxImageData>>20) + " MiB in all were not kept; the document has only their hashes")
		data = nil
		size = 0
	}
	d.imageData += size
	d.result.ImageData = append(d.result.ImageData, append([]byte{}, data...))
}

// Address returns the target of a link or an image, or "" if it is unsafe or too long. Nothing is ever fetched.
func (d *Document) Address(url string) string {
	url = strings.ReplaceAll(strings.ReplaceAll(strings.TrimSpace(clean(url)), "\t", ""), "\n", "") // as browsers do
	scheme, _, absolute := strings.Cut(strings.ToLower(url), ":")
	switch {
	case absolute && !strings.ContainsAny(scheme, "/?#") && !slices.Contains([]string{"http", "https", "mailto", "tel", "ftp"}, scheme):
		d.Note("addresses other than http, https, ftp, mailto and tel were left out")
	case len(url) > ingest.MaxAddress:
		d.Note("addresses of over " + strconv.Itoa(ingest.MaxAddress) + " bytes were left out")
	default:
		return strings.Clone(url) // a part of the file would keep all of it in memory
	}
	return ""
}

// Node returns a new node.
func (d *Document) Node(nodeType string, content ...*ingest.Node) *ingest.Node {
	d.nodes++
	CheckNodes(d.nodes)
	return &ingest.Node{Type: nodeType, Content: content}
}

// CheckNodes refuses a file that has too many nodes.
func CheckNodes(count int) {
	if count > ingest.MaxNodes {
		Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxNodes)+" blocks and runs of text")
	}
}

func (d *Document) countText(bytes int) {
	d.text += bytes
	CheckText(d.text)
}

// CheckText refuses a file that has too many bytes of text.
func CheckText(bytes int) {
	if bytes > ingest.MaxText {
		Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxText>>20)+" MiB of text")
	}
}

// countAttribute refuses a document whose result is certain to be too large, before encoding it exhausts the memory.
func (d *Document) countAttribute(value string) {
	d.attributes += len(value)
	if d.text+d.attributes > ingest.MaxResult {
		Refuse(ingest.TooLarge, "its blocks and their attributes have over "+strconv.Itoa(ingest.MaxResult>>20)+" MiB")
	}
}
