package models

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

func realEmbed(t *testing.T) Embed {
	needModel(t, gpu.TextEmbed)
	return func(input []byte) ([]byte, error) { return Do(t.Context(), Options{}, gpu.TextEmbed, input) }
}

// TestSearchFindsMeaning has queries that share no word with the text that they must find.
func TestSearchFindsMeaning(t *testing.T) {
	texts := []string{"Shall we get pizza at noon?", "CI is red since the last commit", "My puppy chewed a shoe", "Flights to Rome are cheap in May"}
	for want, query := range []string{"lunch plans", "failing build", "dog", "travel deals for Italy"} {
		hits, err := Search(realEmbed(t), query, texts, 10)
		if err != nil || len(hits) != len(texts) || hits[0].Index != want {
			t.Errorf("%q: got %v (%v), want all texts, and first %q", query, hits, err, texts[want])
		}
	}
}

func TestRoute(t *testing.T) {
	teams := []Destination{{"billing", "invoices, payments and refunds"}, {"access", "passwords and signing in"}, {"bugs", "crashes and error messages"}}
	for text, want := range map[string]string{"I was charged twice": "billing", "I am locked out of my account": "access", "The app freezes on startup": "bugs"} {
		if got, score, err := Route(realEmbed(t), text, teams); got != want || score <= 0 || score > 1 {
			t.Errorf("%q goes to %q with %v (%v), want %q", text, got, score, err, want)
		}
	}
}

// TestSearchAtItsLimits uses vectors that depend on a text's number, so that it needs no model.
func TestSearchAtItsLimits(t *testing.T) {
	embed := func(input []byte) (out []byte, _ error) {
		texts, err := gpu.DecodeTexts(input)
		for _, text := range texts {
			n, _ := strconv.Atoi(string(text))
			out, _ = binary.Append(out, binary.LittleEndian, []float32{float32(n / 100), float32(n % 100), 20})
			out = append(out, bytes.Repeat([]byte{0}, 4*(gpu.EmbeddingSize-3))...)
		}
		return out, err
	}
	var texts []string
	for i := range MaxTexts {
		texts = append(texts, fmt.Sprint(i))
	}
	if hits, err := Search(embed, "3105", texts, MaxHits); err != nil || len(hits) != MaxHits || hits[0].Index != 3105 ||
		!slices.IsSortedFunc(hits, func(a, b Hit) int { return int((b.Score - a.Score) * 1e9) }) {
		t.Errorf("%d hits, starting with %v; %v", len(hits), hits[:min(len(hits), 3)], err)
	}
	for want, c := range map[string]struct {
		texts []string
		k     int
	}{
		"0 texts": {nil, 1}, "5001 texts": {append(texts, "1"), 1}, "hits, 0,": {texts, 0}, "4097 bytes": {[]string{strings.Repeat("a", 4097)}, 1},
	} {
		if _, err := Search(embed, "1", c.texts, c.k); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
