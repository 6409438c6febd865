package editor

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// ImageModule returns the module that adds images to documents.
func ImageModule() module.Module {
	return kit.App{
		Name: "editor images", Extends: "editor", Since: wire.V5,
		Types: []kit.Type{{
			Name: document.ImageType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), document.ImageHash),
			Relations: []kit.Relation{{Name: document.ImageOf, To: document.DocumentType, Create: kit.AtCreation()}},
		}},
		Writes: map[string]kit.Write{
			"add_image": {Fields: kit.Fields{"document": kit.Element(document.DocumentType), "data": kit.Bytes(1, content.MaxSize)}, Draft: addImage},
		},
	}.Module()
}

func addImage(s *kit.Space, a kit.Args, d *kit.Draft) error {
	doc, hash := a.Element("document"), sha256.Sum256(a.Bytes("data"))
	newest, exists := document.AddedImage(s, doc, hash[:])
	if exists && s.Creator(newest) == s.Me { // another user's may only claim the hash
		return step.DenyNoChange.Errorf("you have already added this image to the document")
	}
	document.CreateImage(d, doc, hash[:])
	return d.Publish(a.Bytes("data"))
}
