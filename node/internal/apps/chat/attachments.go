package chat

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// attachmentFields returns those of add_attachment. It needs data, or else size and hash.
func attachmentFields() kit.Fields {
	return kit.Fields{
		"message":    kit.Element(messageType),
		"name":       kit.Text(1, maxName),
		"media_type": kit.Custom("a type and a subtype, such as image/png, of at most 255 bytes", isMediaType),
		"data":       kit.Bytes(1, content.MaxLargeSize).Optional(),
		"size":       kit.Int(0, maxSize).Optional(),
		"hash":       kit.Bytes(sha256.Size, sha256.Size).Optional(),
	}
}

func isMediaType(text string) bool {
	kind, subtype, _ := strings.Cut(text, "/")
	return kind != "" && subtype != "" && len(text) <= maxMediaType
}

func addAttachment(s *kit.Space, a kit.Args, d *kit.Draft) error {
	err := describeAttachment(s, a)
	if err != nil {
		return err
	}
	if s.Creator(a.Element("message")) != s.Me {
		return step.DenyAppRule.Errorf("only the author of a message can attach a file to it")
	}
	attachment := d.Create(attachmentType)
	d.SetGiven(attachment, a, "name", "media_type", "size", "hash")
	d.Relate(attachment, attachedTo, a.Element("message"))
	if !a.Has("data") {
		return nil
	}
	return d.Publish(a.Bytes("data"))
}

// describeAttachment fills in the size and the hash of a request's data.
func describeAttachment(s *kit.Space, a kit.Args) error {
	if !a.Has("data") {
		if !a.Has("size") || !a.Has("hash") {
			return errors.New("size and hash are both needed without data")
		}
		return nil
	}
	if s.Schema() < content.Schema {
		return step.DenyUnsupported.Errorf("data needs node release 5: give size and hash instead")
	}
	if err := s.CheckFile(a.Bytes("data"), content.MaxSize); err != nil {
		return err
	}
	size, hash := int64(len(a.Bytes("data"))), sha256.Sum256(a.Bytes("data"))
	if a.Has("size") && a.Int("size") != size || a.Has("hash") && !bytes.Equal(a.Bytes("hash"), hash[:]) {
		return errors.New("size and hash must be those of data, or be left out")
	}
	a["size"] = size
	a["hash"] = hash[:]
	return nil
}

// Reattachment returns the operation that replaces one of the user's attachments by a copy with a new key. It returns none if
// the node lacks the data, or the room to store it again.
func Reattachment(s *kit.Space, attachment op.Element) []op.Draft {
	if !showsAttachment(s, attachment) {
		return nil
	}
	message, _ := s.Target(attachment, attachedTo, messageType)
	size, hash := s.Int(attachment, "size", 0, maxSize), kit.Decode[[]byte](s, attachment, "hash")
	d := s.NewDraft("add_attachment")
	copied := d.Create(attachmentType)
	d.Set(copied, "name", s.Text(attachment, "name"))
	d.Set(copied, "media_type", s.Text(attachment, "media_type"))
	d.Set(copied, "size", size)
	d.Set(copied, "hash", hash)
	d.Relate(copied, attachedTo, message)
	d.Delete(attachment)
	if _, stored := s.Content(attachment); stored && !d.PublishAgain(attachment, hash) {
		return nil
	}
	return []op.Draft{d.Draft}
}

// attachmentHost is what fetch_attachment needs from the node.
type attachmentHost interface {
	module.Host
	content.Provider
}

// AttachmentModule returns the module that fetches the data of attachments.
func AttachmentModule() module.Module {
	m := module.Stateless("attachments", module.Handlers[attachmentHost]{"fetch_attachment": fetchAttachment})
	m.MinProtocol = wire.V5
	return m
}

func fetchAttachment(h attachmentHost, r module.Request) error {
	a, err := kit.Fields{"attachment": kit.Element(attachmentType)}.Parse(r)
	if err != nil {
		return err
	}
	s, attachment := kit.Read(h, r.Log), a.Element("attachment")
	if !showsAttachment(s, attachment) {
		return r.Wrap(step.DenyNotFound.Errorf("attachment is not on a message that you may read"))
	}
	ref, stored := s.Content(attachment)
	if !stored {
		return r.Wrap(step.DenyNotFound.Errorf("the attachment was added by its hash, without data"))
	}
	size, hash := s.Int(attachment, "size", 0, content.MaxLargeSize), kit.Decode[[]byte](s, attachment, "hash")
	return r.Wrap(h.Content().Fetch(content.Fetch{
		Request: r, Op: attachment.Op(), Ref: ref,
		Allowed: func() bool { return showsAttachment(kit.Read(h, r.Log), attachment) },
		Extract: func(whole content.File) ([]byte, error) { return whole.Verified(0, int(size), hash), nil },
	}))
}

// showsAttachment reports whether the user sees an attachment on a message.
func showsAttachment(s *kit.Space, attachment op.Element) bool {
	message, attached := s.Target(attachment, attachedTo, messageType)
	return s.Role != op.None && s.TypeOf(attachment) == attachmentType && attached && s.Creator(message) == s.Creator(attachment)
}
