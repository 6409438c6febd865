package keyinfo

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func TestKeywords(t *testing.T) {
	got := Keywords([]string{"The budget review", "Review, review the plan", "review of the BUDGET", "lunch"}, 5)
	if want := []string{"review", "budget"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSentencesOfDocument(t *testing.T) {
	block := func(kind string, content ...any) guest.Map { return guest.Map{"type": kind, "content": content} }
	text := func(s string) guest.Map { return guest.Map{"type": "text", "text": s} }
	doc := block("doc",
		block("heading", text("Beacons store digests")),
		block("paragraph", text("Hello. Beacons store "), text("signed digests. Beacons store digests.")),
		block("blockquote", block("paragraph", text("Feeds show recent events. Feeds show events"))))
	got := Sentences(Paragraphs(doc), 2)
	if want := []string{"Beacons store signed digests.", "Feeds show recent events."}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := Sentences([]string{"", "of the"}, 2); got != nil {
		t.Errorf("a text without content words gave %q", got)
	}
}

func TestShortenKeepsCharactersWhole(t *testing.T) {
	if got := Shorten("маяк", 3); got != "м…" {
		t.Errorf("got %q", got)
	}
}
