package views

import (
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
)

// TestWords checks that case folding makes different spellings of a word equal.
func TestWords(t *testing.T) {
	for _, text := range []string{"STRASSE ᏣᎳᎩ", "Straße ꮳꮃꭹ"} {
		if got := Words(text, false); !slices.Equal(got, []string{"strasse", "ꮳꮃꭹ"}) {
			t.Errorf("%q: %q", text, got)
		}
	}
}

// TestParseQueryRejects lists texts that are not queries. The node's own tests have the same list.
func TestParseQueryRejects(t *testing.T) {
	for _, text := range []string{"", "Message[", "Message[text=]", "Message[text~7]", "Message[text=1", "Message -> ", "Message ->x:0 *", "Message ->x:9999 *", "Message | most", "Message | count more",
		"Message | first", "Message | first 0", "Message | mean", `Message | sum ""`, `Message[""=1]`, `Message[text@"-"]`, "Message[text@7]", "#", "#abc", "#" + strings.Repeat("00", 34), "Message <-> ", "*]", `"a`, "a-b", "note[a;b]"} {
		if _, ok := ParseQuery(text); ok {
			t.Errorf("%q parses", text)
		}
	}
}

// FuzzParseQuery checks that any text parses or is rejected, and that a parsed query can be evaluated.
func FuzzParseQuery(f *testing.F) {
	f.Add(`Channel[name="the yard"] <-in_channel:2 Message[votes>1.5,"a b"] | sum votes`)
	f.Add(`#00ff[*@"the yard"] <->*:2 * | first 3`)
	g := &Graph{elements: []*Element{{Kind: "note", meta: map[string]cbor.RawMessage{"colour": {0x61, 'a'}}}}}
	f.Fuzz(func(t *testing.T, text string) {
		if q, ok := ParseQuery(text); ok {
			g.Evaluate(q)
		}
	})
}
