package model

import (
	"fmt"
	"slices"
	"unicode/utf8"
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
	Channel   []byte      `cbor:"channel"`
	Thread    []byte      `cbor:"thread"`
	Message   []byte      `cbor:"message"`
	Emoji     string      `cbor:"emoji"`
	Prop      string      `cbor:"prop"`
	Patches   []TextPatch `cbor:"patches"`
	Version   [][]byte    `cbor:"version"`
	Subscribe bool        `cbor:"subscribe"`
	Quorum    int         `cbor:"quorum"`
	Workers   int         `cbor:"workers"`
	Bundle    []byte      `cbor:"bundle"`
}

// TextPatch deletes Out characters of a text at position At and inserts In there.
type TextPatch struct {
	_       struct{} `cbor:",toarray"`
	At, Out int
	In      string
}
