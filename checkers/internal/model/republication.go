package model

import (
	"bytes"
	"slices"
)

// Republishes reports whether an operation that no client asked for gives the same user's content a new key, after the original
// was scheduled for erasure. The copy of a file or an attachment deletes the original, and that of an image leaves it.
func (o *Operation) Republishes(original *Operation) bool {
	switch {
	case o == original || o.User != original.User || len(o.Changes()) == 0 || len(original.Changes()) == 0:
		return false
	case o.Space.history.RequestOf(o) != nil || original.Header.Clock >= o.Header.Clock:
		return false
	}
	first, last := ElementOf(original, 0), o.Changes()[len(o.Changes())-1]
	isSameData := o.Kind == original.Kind && bytes.Equal(o.contentHash(), original.contentHash())
	var isCopy bool
	switch o.Kind {
	case "add_attachment", "offer_file":
		isCopy = isSameData && last.Code == DeleteElement && last.Element == first
	case "add_image":
		isImported := last.To == first
		isCopy = isImported || isSameData && slices.ContainsFunc(original.Changes(), func(c Change) bool { return c.To == last.To })
	}
	return isCopy && original.Schedules() != nil
}

// contentHash returns the encoded hash of the file that an operation adds, or nil.
func (o *Operation) contentHash() []byte {
	for _, c := range o.Changes() {
		if c.Code == SetRegister && c.Name == "hash" {
			return c.Value
		}
	}
	return nil
}
