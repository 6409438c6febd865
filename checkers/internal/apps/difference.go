package apps

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// WithDifference adds to a violation the first part in which two CBOR values differ.
func WithDifference(v report.Violation, want, got []byte) report.Violation {
	path, wanted, shown := firstDifference("", nilIfEmpty(want), nilIfEmpty(got))
	if path != "" {
		wanted += " at " + path
	}
	return v.Want("%s", wanted).Got("%s", shown)
}

func nilIfEmpty(b []byte) []byte {
	if len(b) == 0 {
		return nil
	}
	return b
}

// describeList describes a list by its length and, if it is the longer one, by the first item that the other lacks.
func describeList(list, other []cbor.RawMessage) string {
	text := fmt.Sprintf("%d items", len(list))
	if len(list) == 1 {
		text = "1 item"
	}
	if len(list) < len(other) {
		return text
	}
	for _, item := range list {
		if !slices.ContainsFunc(other, func(o cbor.RawMessage) bool { return bytes.Equal(o, item) }) {
			return text + " with " + model.DiagnoseCBOR(item)
		}
	}
	return text + " with a duplicate"
}

// textContext is how many characters of two long texts are shown before their first difference.
const textContext = 30

// describeTexts describes two texts from shortly before their first difference on.
func describeTexts(want, got string) (_, _ string) {
	a, b := []rune(want), []rune(got)
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	if same > 2*textContext {
		want, got = "…"+string(a[same-textContext:]), "…"+string(b[same-textContext:])
	}
	return model.DiagnoseCBOR(decode.Encode(want)), model.DiagnoseCBOR(decode.Encode(got))
}
