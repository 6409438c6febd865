package ingestion

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The images of a file are the content of the operation that creates its document, since an edit that removes one can be
// undone. That content is their number, the SHA-256 and the size of each, and then their bytes. Numbers have 4 bytes,
// big-endian.
const (
	numberBytes = 4
	entryBytes  = sha256.Size + numberBytes
)

// packImages returns the content for some images, or nil if there are none. It leaves out empty ones.
func packImages(images [][]byte) []byte {
	var table, data []byte
	for _, image := range images {
		if len(image) > 0 {
			sum := sha256.Sum256(image)
			table = binary.BigEndian.AppendUint32(append(table, sum[:]...), uint32(len(image)))
			data = append(data, image...)
		}
	}
	if table == nil {
		return nil
	}
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(len(table)/entryBytes)), table, data)
}

// rangeReader is content.File.
type rangeReader interface {
	Read(offset, n int) []byte
	Verified(offset, n int, hash []byte) []byte
}

var errNoImage = errors.New("the document was imported without this image")

func number(b []byte) int { return int(min(binary.BigEndian.Uint32(b), content.MaxSize+1)) }

// readTable returns the entries of packed images. ok is false if the content is too short to have their number.
func readTable(packed rangeReader) (table []byte, ok bool) {
	count := packed.Read(0, numberBytes)
	if count == nil {
		return nil, false
	}
	return packed.Read(numberBytes, number(count)*entryBytes), true
}

// unpackImage returns the image with a hash, or nil if the content is malformed.
func unpackImage(packed rangeReader, hash []byte) ([]byte, error) {
	table, ok := readTable(packed)
	if !ok {
		return nil, nil
	}
	offset := numberBytes + len(table)
	for entry := range slices.Chunk(table, entryBytes) {
		size := number(entry[sha256.Size:])
		if bytes.Equal(entry[:sha256.Size], hash) {
			return packed.Verified(offset, size, hash), nil
		}
		offset = min(offset+size, content.MaxSize+1)
	}
	return nil, errNoImage
}

// ImagesAgain returns the operations that add an added image again, or those with which a document was imported, under new keys.
// A document names an image by its hash, and the newest addition counts. It leaves out what the node lacks, or has no room for.
func ImagesAgain(s *kit.Space, vertex op.Element) (drafts []op.Draft) {
	switch s.TypeOf(vertex) {
	case document.ImageType:
		doc, _ := s.Target(vertex, document.ImageOf, document.DocumentType)
		d, hash := s.NewDraft("add_image"), kit.Decode[[]byte](s, vertex, document.ImageHash)
		document.CreateImage(d, doc, hash)
		if d.PublishAgain(vertex, hash) {
			drafts = append(drafts, d.Draft)
		}
	case document.DocumentType:
		packed, held := s.HeldContent(vertex)
		if !held {
			return nil
		}
		table, _ := readTable(packed)
		for entry := range slices.Chunk(table, entryBytes) {
			d, hash := s.NewDraft("add_image"), entry[:sha256.Size]
			document.CreateImage(d, vertex, hash)
			data, _ := unpackImage(packed, hash) // the table has it
			if data != nil && d.Publish(data) == nil {
				drafts = append(drafts, d.Draft)
			}
		}
	}
	return drafts
}

// hashOf returns the SHA-256 in the address of an image, or nil.
func hashOf(src string) []byte {
	digits, found := strings.CutPrefix(src, ingest.HashPrefix)
	hash, err := hex.DecodeString(digits)
	if !found || err != nil || len(hash) != sha256.Size {
		return nil
	}
	return hash
}

// ImageModule returns the module that fetches the images of documents, whether they were imported or added.
func ImageModule() module.Module {
	m := module.Stateless("images", module.Handlers[Host]{"fetch_image": fetchImage})
	m.MinProtocol = wire.V5
	return m
}

func fetchImage(h Host, r module.Request) error {
	src := kit.Custom(`"sha256:" and 64 hexadecimal digits`, func(src string) bool { return hashOf(src) != nil })
	a, err := kit.Fields{"document": kit.Element(document.DocumentType), "src": src}.Parse(r)
	if err != nil {
		return err
	}
	doc := a.Element("document")
	readable := func() bool {
		s := kit.Read(h, r.Log)
		return s.Role != op.None && s.TypeOf(doc) == document.DocumentType
	}
	if !readable() {
		return r.Wrap(step.DenyNotFound.Errorf("document is not one that you may read"))
	}
	s, hash := kit.Read(h, r.Log), hashOf(a.Text("src"))
	owner, added := document.AddedImage(s, doc, hash)
	if !added {
		owner = doc
	}
	ref, stored := s.Content(owner)
	if !stored {
		return r.Wrap(step.DenyNotFound.Errorf("the document has no such image"))
	}
	extract := func(file content.File) ([]byte, error) {
		if added {
			return file.Verified(0, ref.Size, hash), nil
		}
		return unpackImage(file, hash)
	}
	return r.Wrap(h.Content().Fetch(content.Fetch{Request: r, Op: owner.Op(), Ref: ref, Allowed: readable, Extract: extract}))
}
