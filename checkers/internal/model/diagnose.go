package model

import (
	"fmt"
	"regexp"
	"strconv"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxDiagnosis limits the characters of a value in a message.
const maxDiagnosis = 160

var (
	diagnoser, _ = cbor.DiagOptions{MaxNestedLevels: step.MaxReplyDepth}.DiagMode() // the options are valid

	elementInHex = regexp.MustCompile(`h'([0-9a-f]{12})[0-9a-f]{52}([0-9a-f]{2})'`)
	longHex      = regexp.MustCompile(`h'([0-9a-f]{12})[0-9a-f]{20,}'`)
	escapedRune  = regexp.MustCompile(`\\\\|\\u[0-9a-f]{4}`)
)

// DiagnoseCBOR renders a CBOR value for a message. It abbreviates ids, and keeps the beginning of a long value.
func DiagnoseCBOR(part cbor.RawMessage) string {
	if len(part) == 0 {
		return "nothing"
	}
	text, err := diagnoser.Diagnose(part)
	if err != nil {
		return fmt.Sprintf("%d malformed bytes that begin with %.16x", len(part), []byte(part))
	}
	text = elementInHex.ReplaceAllString(text, "$1.$2")
	text = longHex.ReplaceAllString(text, "h'$1…'")
	text = escapedRune.ReplaceAllStringFunc(text, unescapePrintable)
	if utf8.RuneCountInString(text) > maxDiagnosis {
		return string([]rune(text)[:maxDiagnosis-1]) + "…"
	}
	return text
}

// unescapePrintable returns the character of an escape such as \u044f, unless it could disturb a terminal.
func unescapePrintable(escape string) string {
	code, err := strconv.ParseUint(escape[2:], 16, 16)
	if err != nil || !strconv.IsPrint(rune(code)) {
		return escape
	}
	return string(rune(code))
}
