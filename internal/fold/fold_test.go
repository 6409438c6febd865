package fold

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestText(t *testing.T) {
	file, err := os.ReadFile("testdata/texts.json")
	if err != nil {
		t.Fatal(err)
	}
	var texts []struct{ Typed, Folded string }
	if err := json.Unmarshal(file, &texts); err != nil || len(texts) == 0 {
		t.Fatalf("no texts: %v", err)
	}
	for _, x := range texts {
		if got := Text(x.Typed); got != x.Folded {
			t.Errorf("%q is folded to %q, want %q", x.Typed, got, x.Folded)
		}
	}
}

// TestSearch checks which phrases find a text: all of a phrase's words must be among the text's.
func TestSearch(t *testing.T) {
	for _, c := range []struct{ text, found, missed string }{
		{"Meet at the café, 3.14", "CAFE 3.14", "caf 14"},
		{"Отчёт готов, мой друг", "отчет МОЙ", "мои"},
		{"Ann’s at l'école", "ann ann's ecole l’ecole", "anns"},
		{"明天下午开会讨论预算Q3", "预算 开会 会 讨论预算 q3", "算预 天开"},
		{"コンピュータゲームをする", "ゲーム ｹﾞｰﾑ する", "ケーム"},
		{"ประชุมเรื่องงบประมาณ", "งบประมาณ ประชุม", "ชุมชน"},
		{"예산을 논의했다", "예산 논의", "산예"},
	} {
		words := slices.Collect(Words(c.text))
		finds := func(phrase string) bool {
			return !slices.ContainsFunc(slices.Collect(Words(phrase)), func(w string) bool { return !slices.Contains(words, w) })
		}
		for _, phrase := range strings.Fields(c.found) {
			if !finds(phrase) {
				t.Errorf("%q does not find %q", phrase, c.text)
			}
		}
		for _, phrase := range strings.Fields(c.missed) {
			if finds(phrase) {
				t.Errorf("%q finds %q", phrase, c.text)
			}
		}
	}
}

func TestEmoji(t *testing.T) {
	if Emoji("❤\uFE0F") != Emoji("❤") || Emoji("👍🏽") == Emoji("👍") {
		t.Error("presentation must not matter, and a skin tone must")
	}
}

// FuzzWords checks that a text finds itself, however it is searched for.
func FuzzWords(f *testing.F) {
	f.Add("L’été 预算Q3 \xff ｶﾞ\u0301")
	f.Fuzz(func(t *testing.T, text string) {
		words := slices.Collect(Words(text))
		for term := range Terms(text) {
			if term == "" || !slices.Contains(words, term) {
				t.Errorf("the term %q is not among %q", term, words)
			}
		}
	})
}
