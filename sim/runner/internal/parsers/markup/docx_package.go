package markup

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"path"
	"strconv"
	"strings"

	"golang.org/x/text/encoding/unicode"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// archive is a DOCX file: a ZIP archive of parts that refer to each other.
type archive struct {
	parts    map[string]*zip.File // by name, in lower case
	unpacked uint64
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

// read returns a part, or nil if there is none. Package zip fails if a part is longer than the directory says, so the
// limit on that size holds before anything is unpacked.
func (a *archive) read(name string) []byte {
	f := a.parts[strings.ToLower(name)]
	if f == nil {
		return nil
	}
	const encrypted = 1
	if f.Flags&encrypted != 0 {
		flow.Refuse(ingest.Password, "its ZIP archive is encrypted")
	}
	if a.unpacked += min(f.UncompressedSize64, ingest.MaxUnpacked+1); a.unpacked > ingest.MaxUnpacked {
		flow.Refuse(ingest.TooLarge, "it unpacks to over "+strconv.Itoa(ingest.MaxUnpacked>>20)+" MiB")
	}
	data := bytes.NewBuffer(make([]byte, 0, f.UncompressedSize64+bytes.MinRead))
	r, err := f.Open()
	if err == nil {
		_, err = data.ReadFrom(r)
	}
	if err != nil {
		flow.Refuse(ingest.Damaged, name+" cannot be unpacked: "+err.Error())
	}
	return data.Bytes()
}

// element is an XML element. Names have no namespace, so that the strict and the transitional format read alike. All
// methods work on nil, which stands for an element that is absent.
type element struct {
	name       string
	attributes []xml.Attr
	children   []*element
	text       []byte
}

// parse returns the root element of a part, or nil if there is none. Package xml expands no entities that a file declares.
func (a *archive) parse(name string) *element {
	data := bytes.TrimPrefix(a.read(name), []byte("\ufeff"))
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		data = decode(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), data)
	}
	d, open := xml.NewDecoder(bytes.NewReader(data)), []*element{{}}
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // the format has only UTF-8 and UTF-16
	for {
		token, err := d.RawToken()
		parent := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			e := &element{name: token.Name.Local, attributes: token.Attr}
			if parent.children, open = append(parent.children, e), append(open, e); len(open) > ingest.MaxNesting+1 {
				refuseNesting()
			}
		case xml.EndElement:
			if token.Name.Local != parent.name || len(open) == 1 {
				flow.Refuse(ingest.Damaged, name+" has a stray end tag")
			}
			open = open[:len(open)-1]
		case xml.CharData:
			parent.text = append(parent.text, token...)
		}
		switch {
		case err == nil:
		case err != io.EOF && d.InputOffset() < int64(len(data)):
			flow.Refuse(ingest.Damaged, name+": "+err.Error())
		case len(open) > 1 || err != io.EOF:
			flow.Refuse(ingest.Truncated, name+" ends in the middle of an element")
		case len(parent.children) == 0:
			return nil
		default:
			return parent.children[0]
		}
	}
}

// child follows a path of names, each to the first child that has it.
func (e *element) child(names ...string) *element {
	if e == nil || len(names) == 0 {
		return e
	}
	for _, c := range e.children {
		if c.name == names[0] {
			return c.child(names[1:]...)
		}
	}
	return nil
}

// all returns the children of a name, also those inside content controls and custom markup.
func (e *element) all(name string) (found []*element) {
	if e == nil {
		return nil
	}
	for _, c := range e.children {
		switch c.name {
		case name:
			found = append(found, c)
		case "sdt", "sdtContent", "customXml":
			found = append(found, c.all(name)...)
		}
	}
	return found
}

func (e *element) attribute(name string) string {
	if e != nil {
		for _, a := range e.attributes {
			if a.Name.Local == name {
				return a.Value
			}
		}
	}
	return ""
}

// value returns the value of a property.
func (e *element) value(names ...string) string { return e.child(names...).attribute("val") }

// toggle returns the state of a property that is on or off, or the inherited one if it is absent.
func (e *element) toggle(name string, inherited bool) bool {
	if e.child(name) == nil {
		return inherited
	}
	v := e.value(name)
	return v != "0" && v != "false" && v != "off" && v != "none"
}

// relation is a reference from one part to another, or to an address outside the file.
type relation struct {
	target   string
	external bool
}

// relations holds those of a part by id, and the first of each type by the type's last word.
type relations struct{ byID, byType map[string]relation }

// relationsOf returns the relations of a part, or of the whole file for "".
func (a *archive) relationsOf(part string) relations {
	folder, name := path.Split(part)
	all := relations{map[string]relation{}, map[string]relation{}}
	for _, e := range a.parse(folder + "_rels/" + name + ".rels").all("Relationship") {
		r := relation{e.attribute("Target"), e.attribute("TargetMode") == "External"}
		if rooted, ok := strings.CutPrefix(r.target, "/"); ok && !r.external {
			r.target = rooted
		} else if !r.external {
			r.target = path.Join(folder, r.target)
		}
		all.byID[e.attribute("Id")] = r
		if kind := path.Base(e.attribute("Type")); all.byType[kind].target == "" {
			all.byType[kind] = r
		}
	}
	return all
}
