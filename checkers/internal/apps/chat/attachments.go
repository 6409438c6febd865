package chat

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Limits in bytes: of the size that an attachment states, and of its data.
const (
	maxFileSize = 1 << 50
	maxData     = 8 << 20
)

func addAttachment() apps.WriteSpec {
	return apps.WriteSpec{
		About: "Attaches a file to a message, with its data or only by its size and hash. Only the message's author may. " +
			"Needs release 4, and release 5 for data.",
		Meanings: apps.Meanings{
			"data":       "the content, 1 byte to 8 MiB or to the operator's limit",
			"hash":       "the SHA-256 of the content; needed without data",
			"media_type": "such as image/png",
			"name":       "the file's name",
			"size":       "in bytes; needed without data",
		},
		Required: apps.Fields{"message": apps.ElementID, "name": apps.TextOf(1, maxName), "media_type": mediaType},
		Optional: apps.Fields{"data": apps.BytesUpTo(apps.MaxLargeFile), "size": apps.IntRange(0, maxFileSize), "hash": apps.BytesOf(sha256.Size)},
		Names:    map[string][]string{"message": {"Message"}},
		Denial:   denyAttachment, MayDeny: apps.AboveDefaultLimit(maxData), Says: attachmentSays,
	}
}

func mediaType(raw cbor.RawMessage) string {
	text := apps.As[string](raw)
	slash := strings.IndexByte(text, '/')
	if slash < 1 || slash == len(text)-1 || len(text) > 255 {
		return "is not a media type, such as image/png"
	}
	return ""
}

func denyAttachment(s *apps.Scene, f apps.Values) string {
	data := apps.As[[]byte](f["data"])
	sum := sha256.Sum256(data)
	switch {
	case !f.Has("data") && (!f.Has("size") || !f.Has("hash")):
		return "it has neither data nor a size and a hash"
	case !f.Has("data"):
	case s.Schema() < model.ContentSchema:
		return "the host's release takes no data"
	case len(data) == 0:
		return "its data is empty"
	case f.Has("size") && f.Int("size") != int64(len(data)), f.Has("hash") && !bytes.Equal(apps.As[[]byte](f["hash"]), sum[:]):
		return "its size or hash is not that of its data"
	}
	return cmp.Or(apps.FileTooLarge(s, f, maxData), s.Forbids(model.ItsCreator, f.Element("message")))
}

func attachmentSays(w *apps.Write) (why, skip string) {
	var size, hash any = apps.Field("size"), apps.Field("hash")
	if w.Fields["data"] != nil {
		data := apps.As[[]byte](w.Fields["data"])
		sum := sha256.Sum256(data)
		size = len(data)
		hash = sum[:]
	}
	return apps.Creates("Attachment", []string{"name", "media_type"},
		apps.Mutation{model.SetRegister, 0, "size", size}, apps.Mutation{model.SetRegister, 0, "hash", hash},
		apps.Mutation{model.CreateRelation, "attached_to", 0, apps.Field("message")})(w)
}
