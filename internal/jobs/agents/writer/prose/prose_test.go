package prose

import (
	"fmt"
	"testing"
)

func TestComplete(t *testing.T) {
	corpus := []string{"The node signs each operation. Then it waits", "a node crashes", "one node crashes", "la la la"}
	for text, want := range map[string]string{
		"so the node": "signs each operation.", // the longer context wins over the more frequent word
		"any node":    "crashes",
		"unknown":     "",
		"":            "",
		"la":          "la la",
	} {
		if got := Complete(corpus, text, 8); got != want {
			t.Errorf("Complete(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestKeywordsPreferWhatDistinguishesASection(t *testing.T) {
	got := fmt.Sprint(Keywords([]string{"System system: the journal", "system gossip, peers, gossip", ""}, 2))
	if want := "[[journal system] [gossip peers] []]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
