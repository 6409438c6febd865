package markup

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"golang.org/x/text/encoding/unicode"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// archive is a DOCX file: a ZIP archive of parts that refer to each other.
type archive struct {
	parts    map[string]*zip.File // by name, in lower case
	unpacked uint64
	elements int // of the parts that are parsed
}

func openArchive(file []byte) *archive {
	const directoryEnd, maxComment = "PK\x05\x06", 1 << 16
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // names never reach a file system
		const size = 22
		if at := bytes.LastIndex(file, []byte(directoryEnd)); at < max(len(file)-maxComment-size, 0) || at+size > len(file) {
			flow.Refuse(ingest.Truncated, "it ends before its ZIP directory does")
		}
		flow.Refuse(ingest.Damaged, "its ZIP directory cannot be read")
	}
	a := &archive{parts: map[string]*zip.File{}}
	for _, f := range z.File {
		a.parts[strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))] = f
	}
	return a
}

func checkUnpackedSize(size uint64) {
	if size > ingest.MaxUnpacked {
		flow.Refuse(ingest.TooLarge, "it unpacks to over "+strconv.Itoa(ingest.MaxUnpacked>>20)+" MiB")
	}
}

// checkUnpacked refuses a file whose main part, with its definitions, notes and images, is too large. It unpacks nothing.
func (a *archive) checkUnpacked(main string, links relations) {
	parts := map[*zip.File]bool{a.parts[strings.ToLower(main)]: true}
	for _, id := range slices.Sorted(maps.Keys(links.byID)) {
		r := links.byID[id]
		if !r.external && slices.Contains([]string{"styles", "numbering", "footnotes", "endnotes", "image"}, r.kind) {
			parts[a.parts[strings.ToLower(r.target)]] = true
		}
	}
	delete(parts, nil)
	size := a.unpacked
	for f := range parts {
		size += min(f.UncompressedSize64, ingest.MaxUnpacked+1)
	}
	checkUnpackedSize(size)
}

// read returns a part, or nil if there is none. Package zip fails if a part is longer than the directory says, so the
// limit on that size holds before anything is unpacked. A tally, unless it is nil, counts the part meanwhile.
func (a *archive) read(name string, tally *xmlTally) []byte {
	const piece = 256 << 10
	f := a.parts[strings.ToLower(name)]
	if f == nil {
		return nil
	}
	const encrypted = 1
	if f.Flags&encrypted != 0 {
		flow.Refuse(ingest.Password, "its ZIP archive is encrypted")
	}
	a.unpacked += min(f.UncompressedSize64, ingest.MaxUnpacked+1)
	checkUnpackedSize(a.unpacked)
	data := bytes.NewBuffer(make([]byte, 0, f.UncompressedSize64+bytes.MinRead))
	r, err := f.Open()
	for counted := 0; err == nil; {
		_, err = io.CopyN(data, r, int64(max(piece, data.Len()-counted))) // so that a long text is not searched again and again
		if tally != nil {
			counted += tally.add(data.Bytes()[counted:])
		}
	}
	if err != io.EOF {
		flow.Refuse(ingest.Damaged, name+" cannot be unpacked: "+err.Error())
	}
	return data.Bytes()
}

// parse returns the root element of a part. The format has only UTF-8 and UTF-16.
func (a *archive) parse(name string) element {
	data := bytes.TrimPrefix(a.read(name, &xmlTally{elements: a.elements}), []byte("\ufeff"))
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		data = decode(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), data)
	}
	source := unsafe.String(unsafe.SliceData(data), len(data)) // nothing else has these bytes, and a copy may not fit
	root := parseXML(name, source, ingest.MaxElements-a.elements)
	if root.exists() {
		a.elements += len(root.part.tags)
	}
	return root
}

// relation is a reference from one part to another, or to an address outside the file.
type relation struct {
	target   string
	kind     string // the last word of its type
	external bool
}

// relations holds those of a part by id, and the first of each kind.
type relations struct{ byID, byType map[string]relation }

// relationsOf returns the relations of a part, or of the whole file for "".
func (a *archive) relationsOf(part string) relations {
	folder, name := path.Split(part)
	all := relations{map[string]relation{}, map[string]relation{}}
	for _, e := range a.parse(folder + "_rels/" + name + ".rels").all("Relationship") {
		r := relation{e.attribute("Target"), path.Base(e.attribute("Type")), e.attribute("TargetMode") == "External"}
		if rooted, ok := strings.CutPrefix(r.target, "/"); ok && !r.external {
			r.target = rooted
		} else if !r.external {
			r.target = path.Join(folder, r.target)
		}
		all.byID[e.attribute("Id")] = r
		if all.byType[r.kind].target == "" {
			all.byType[r.kind] = r
		}
	}
	return all
}
