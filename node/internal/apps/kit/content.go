package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Publish makes data the content of the vertex that the draft's first mutation creates. Call it last, and only from
// content.Schema on. The error is a denial.
func (d *Draft) Publish(data []byte) error {
	return d.space.host.(content.Provider).Content().Publish(d.space.log, &d.Draft, data)
}

// Content returns the reference to a vertex's content. ok is false if it has none, or the node's release cannot use it.
func (s *Space) Content(e op.Element) (ref content.Ref, ok bool) {
	created := s.Creation(e)
	if created == nil || e.Index() != 0 || s.Schema() < content.Schema {
		return ref, false
	}
	return content.RefOf(created)
}

// HeldContent returns the content of a vertex, if this node has all of it.
func (s *Space) HeldContent(e op.Element) (_ content.File, held bool) {
	ref, stored := s.Content(e)
	if !stored {
		return content.File{}, false
	}
	return s.host.(content.Provider).Content().Held(s.log, e.Op(), ref)
}

// PublishAgain makes the content of a vertex that of the draft too, and reports whether it could. hash is the SHA-256 of the data.
func (d *Draft) PublishAgain(e op.Element, hash []byte) bool {
	file, held := d.space.HeldContent(e)
	if !held {
		return false
	}
	ref, _ := d.space.Content(e)
	data := file.Verified(0, ref.Size, hash)
	return data != nil && d.Publish(data) == nil
}

// CheckFile returns a denial if a file is larger than the node allows, given the request's limit in release 5.
func (s *Space) CheckFile(data []byte, released int) error {
	return s.host.(content.Provider).Content().CheckFile(s.log, len(data), released)
}
