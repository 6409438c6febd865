package models

import (
	"strings"
	"testing"
)

func TestIsLoop(t *testing.T) {
	for text, want := range map[string]bool{
		"": false, "No, no, no, no. We meet on Monday, and on Tuesday, and on Friday.": false, "It costs 1000000000000000000000000000.": false,
		"We went to " + strings.Repeat("the market, ", 4): true, strings.Repeat("and the one of the red, and the one of the blue, ", 3) + strings.Repeat("and the one of the ", 2): true,
	} {
		if isLoop(text) != want {
			t.Errorf("isLoop(%q) is %v", text, !want)
		}
	}
}

func TestLanguageMarksAreNoPhonemes(t *testing.T) {
	if got := phonemesOf("hɛlˈoʊ (ko)mˈindʑu(en-us)\n ænd (hi)ɾˈaːm(en-us)\n"); got != "hɛlˈoʊ mˈindʑu ænd ɾˈaːm" {
		t.Errorf("got %q", got)
	}
}
