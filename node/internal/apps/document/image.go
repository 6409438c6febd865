package document

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// An image that a user adds is the content of a vertex, which blocks name by its hash. It goes only with its document, since
// an edit that removes such a block can be undone, and versions show it.
const (
	ImageType = "DocumentImage"
	ImageOf   = "image_of"
	ImageHash = "hash"
)

// AddedImage returns the newest image of a document that has a hash.
func AddedImage(s *kit.Space, doc op.Element, hash []byte) (image op.Element, ok bool) {
	for _, image := range slices.Backward(s.Sources(doc, ImageOf, ImageType)) {
		if bytes.Equal(kit.Decode[[]byte](s, image, ImageHash), hash) {
			return image, true
		}
	}
	return op.Element{}, false
}

// CreateImage adds the vertex of an image to an empty draft, whose content must then be that image.
func CreateImage(d *kit.Draft, doc op.Element, hash []byte) {
	image := d.Create(ImageType)
	d.Set(image, ImageHash, hash)
	d.Relate(image, ImageOf, doc)
}
