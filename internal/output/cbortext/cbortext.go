// Package cbortext formats CBOR for people.
package cbortext

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
)

// escapes matches a surrogate pair, another \u escape, or an escaped backslash, which must not be read as the start of one.
var escapes = regexp.MustCompile(`\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2}|\\u[0-9a-f]{4}|\\\\`)

// Diagnose returns diagnostic notation in which text is as it was written. Only characters that could control a terminal or
// reorder the line stay escaped.
func Diagnose(b []byte) (string, error) {
	text, err := replycbor.Diagnose(b)
	text = strings.ReplaceAll(text, "\x7f", `\u007f`) // the one control character that the library leaves
	return escapes.ReplaceAllStringFunc(text, unescape), err
}

func unescape(escape string) string {
	const length = len(`\u0000`)
	var units []uint16
	for rest := escape; len(rest) >= length; rest = rest[length:] {
		unit, _ := strconv.ParseUint(rest[2:length], 16, 16) // the pattern admits only hexadecimal digits
		units = append(units, uint16(unit))
	}
	runes := utf16.Decode(units)
	if len(runes) != 1 || ControlsTerminal(runes[0]) {
		return escape
	}
	return string(runes)
}

// ControlsTerminal reports whether a terminal would act on a character instead of showing it, or reorder the line.
func ControlsTerminal(r rune) bool {
	return unicode.IsControl(r) || unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
}
