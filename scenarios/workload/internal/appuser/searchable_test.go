package appuser

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

func TestSearchableLengthensOnlyCommonTexts(t *testing.T) {
	sent := func(at time.Duration, text string) string {
		return Searchable(at, "send_message", Fields{"text": text})["text"].(string)
	}
	for _, text := range []string{"a", "b c", "𠀁"} {
		got := sent(1, text)
		if !strings.HasPrefix(got, text) || !checkers.IsSearchable(got) {
			t.Errorf("%q became %q, want a longer text that can be searched for", text, got)
		}
		if got != sent(1, text) || got == sent(2, text) {
			t.Errorf("%q: want the same text at the same time only", text)
		}
	}
	for _, text := range []string{"", " ", "a phrase that is long enough"} {
		if got := sent(1, text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}
