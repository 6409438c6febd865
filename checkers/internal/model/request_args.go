package model

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Fits reports whether the patches lie within a text of n characters and are short enough for one operation. The string
// describes a patch that is out of range.
func (w *RequestArgs) Fits(n int) (string, bool) {
	for _, p := range w.Patches {
		if p.At > n || p.Out > n-p.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", p.Out, p.At, n), false
		}
		n += utf8.RuneCountInString(p.In) - p.Out
	}
	return "", !slices.ContainsFunc(w.Patches, func(p TextPatch) bool { return len(p.In) > MaxOperationBytes/2 })
}

// RequestArgs are the arguments of a request that checkers compare with its host's state.
type RequestArgs struct {
	Type      string      `cbor:"type"`
	Element   []byte      `cbor:"element"`
	From      []byte      `cbor:"from"`
	To        []byte      `cbor:"to"`
	Child     []byte      `cbor:"child"`
	Parent    []byte      `cbor:"parent"`
	Item      []byte      `cbor:"item"`
	Behind    []byte      `cbor:"behind"`
	Key       string      `cbor:"key"`
	At        int         `cbor:"at"`
	Length    int         `cbor:"length"`
	Prop      string      `cbor:"prop"`
	Patches   []TextPatch `cbor:"patches"`
	Version   [][]byte    `cbor:"version"`
	Subscribe bool        `cbor:"subscribe"`
	Quorum    int         `cbor:"quorum"`
	Workers   int         `cbor:"workers"`
	Blind     bool        `cbor:"commit_reveal"`
	Bundle    []byte      `cbor:"bundle"`
}

// Property returns the property that a request names. The request must have a valid element.
func (w *RequestArgs) Property() PropertyRef { return PropertyRef{decode.ElementID(w.Element), w.Prop} }

// CursorBytes is the size of a cursor in a text.
const CursorBytes = 36

// TextPatch deletes Out characters of a text at position At and inserts In there.
type TextPatch struct {
	_       struct{} `cbor:",toarray"`
	At, Out int
	In      string
}
