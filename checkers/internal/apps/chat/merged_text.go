package chat

import (
	"regexp"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// This file is the reference for a message's text in schema 4. It follows the definition at lens.MergedText, naively.

const (
	mergingSchema = 4
	mergeBudget   = 64 // three-way merges for one text
)

// lenses returns the changes of chat's graph format.
func lenses() []model.Lens {
	word := regexp.MustCompile(`(?s).*?[ \t\r\n\x{2e80}-\x{9fff}]`)
	show := func(r *model.Register) cbor.RawMessage {
		return textMerger{r.Initial, word}.valueOf(r.Edits, mergeBudget)
	}
	return []model.Lens{{Type: "Message", Prop: "text", Schema: mergingSchema, Show: show}}
}

// textMerger merges the edits of one message.
type textMerger struct {
	initial cbor.RawMessage
	word    *regexp.Regexp
}

// valueOf returns the message's text after some of its edits, which are given with the last writer first.
func (m textMerger) valueOf(edits []*model.Edit, budget int) cbor.RawMessage {
	if len(edits) == 0 {
		return m.initial
	}
	heads, lastWriter := model.Heads(edits), edits[0].Value
	merges := len(heads) - 1
	if merges == 0 || merges > budget {
		return lastWriter
	}
	text, ok := asText(lastWriter)
	for n := 1; n < len(heads); n++ {
		shared := slices.DeleteFunc(slices.Clone(edits), func(e *model.Edit) bool {
			return !heads[n].Follows(e) || !slices.ContainsFunc(heads[:n], func(h *model.Edit) bool { return h.Follows(e) })
		})
		base, _ := asText(m.valueOf(shared, (budget-merges)/merges))
		earlier, isText := asText(heads[n].Value)
		if text = m.merge(base, earlier, text); !ok || !isText || text == "" || len(text) > maxText {
			return lastWriter
		}
	}
	return decode.Encode(text)
}

// asText decodes a value if it is a string.
func asText(value cbor.RawMessage) (string, bool) {
	var v any
	_ = cbor.Unmarshal(value, &v) // what cannot be decoded is no string
	text, ok := v.(string)
	return text, ok
}

// merge merges two texts that were derived from a base.
func (m textMerger) merge(base, earlier, later string) string {
	words := func(text string) []string { return m.word.FindAllString(text+" ", -1) }
	from := words(base)
	a, b := align(from, words(earlier)), align(from, words(later))
	var out strings.Builder
	for place := range 2*len(from) + 1 {
		out.WriteString(combine(a.inserted[place], b.inserted[place]))
		if i := place / 2; place%2 == 1 && a.kept[i] && b.kept[i] {
			out.WriteString(from[i])
		}
	}
	text := out.String()
	if text != "" && strings.Contains(" \t\r\n", text[len(text)-1:]) {
		text = text[:len(text)-1]
	}
	return text
}

// alignment is an edit as a change of its base. Place 2i is before word i, and place 2i+1 is that word's own.
type alignment struct {
	kept     map[int]bool
	inserted map[int][]string // by place
}

// align keeps the common prefix and a longest common subsequence of the rest.
func align(base, edited []string) alignment {
	matches := commonWords(base, edited)
	a := alignment{map[int]bool{}, map[int][]string{}}
	i, j := 0, 0
	for _, next := range append(matches, [2]int{len(base), len(edited)}) {
		place := 2 * i
		if next[0] > i {
			place++
		}
		a.inserted[place], a.kept[next[0]] = edited[j:next[1]], true
		i, j = next[0]+1, next[1]+1
	}
	return a
}

// commonWords returns the positions in both lists of the words that an edit keeps, ascending.
func commonWords(base, edited []string) (matches [][2]int) {
	p := 0
	for ; p < len(base) && p < len(edited) && base[p] == edited[p]; p++ {
		matches = append(matches, [2]int{p, p})
	}
	longest := make([][]uint16, len(base)+1) // of base[p:i] and edited[p:j]
	for i := p; i <= len(base); i++ {
		longest[i] = make([]uint16, len(edited)+1)
		for j := p + 1; i > p && j <= len(edited); j++ {
			if longest[i][j] = max(longest[i-1][j], longest[i][j-1]); base[i-1] == edited[j-1] {
				longest[i][j] = longest[i-1][j-1] + 1
			}
		}
	}
	for i, j := len(base), len(edited); i > p && j > p; {
		switch {
		case base[i-1] == edited[j-1]:
			i, j = i-1, j-1
			matches = slices.Insert(matches, p, [2]int{i, j})
		case longest[i-1][j] >= longest[i][j-1]:
			i--
		default:
			j--
		}
	}
	return matches
}

// combine joins what two edits inserted at one place. Words with which both begin or end appear once.
func combine(a, b []string) string {
	switch {
	case len(a) > 0 && len(b) > 0 && a[0] == b[0]:
		return a[0] + combine(a[1:], b[1:])
	case len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1]:
		return combine(a[:len(a)-1], b[:len(b)-1]) + a[len(a)-1]
	}
	return strings.Join(a, "") + strings.Join(b, "")
}
