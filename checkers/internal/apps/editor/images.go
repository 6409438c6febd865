package editor

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// addImage describes the write. Package files checks what becomes of its data.
func addImage() apps.WriteSpec {
	return apps.WriteSpec{
		About:    "Stores an image for a document, whose blocks name it as sha256: and its hash. Needs release 5.",
		Meanings: apps.Meanings{"data": "the image's file, 1 byte to 8 MiB"},
		Since:    model.ContentSchema,
		Required: apps.Fields{"document": apps.ElementID, "data": imageData},
		Names:    map[string][]string{"document": {"Document"}},
		Denial:   repeatsImage,
		Says: func(w *apps.Write) (why, skip string) {
			hash := sha256.Sum256(apps.As[[]byte](w.Fields["data"]))
			return apps.Creates("DocumentImage", nil,
				apps.Mutation{model.SetRegister, 0, "hash", hash[:]}, apps.Mutation{model.CreateRelation, "image_of", 0, apps.Field("document")})(w)
		},
	}
}

func imageData(raw cbor.RawMessage) string {
	if len(apps.As[[]byte](raw)) == 0 {
		return "has no bytes"
	}
	return apps.BytesUpTo(8 << 20)(raw)
}

func repeatsImage(s *apps.Scene, f apps.Values) string {
	hash := sha256.Sum256(apps.As[[]byte](f["data"]))
	equal := slices.DeleteFunc(s.Sources(f.Element("document"), "image_of", "DocumentImage"), func(image apps.ID) bool {
		return !bytes.Equal(apps.As[[]byte](s.Graph.Register(image, "hash")), hash[:])
	})
	if len(equal) > 0 && s.Creator(equal[len(equal)-1]) == s.User {
		return "the user was the last to add this image"
	}
	return ""
}
