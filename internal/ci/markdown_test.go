package ci

import (
	"html"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	markdownhtml "github.com/yuin/goldmark/renderer/html"

	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestSummaryKeepsCommands checks that a backtick in a path does not end the code span of a replay command.
func TestSummaryKeepsCommands(t *testing.T) {
	var b strings.Builder
	(&Find{Line: "lgos-sim run 'a`b.yaml'"}).markdown(&b, "title")
	if want := "``lgos-sim run 'a`b.yaml'``\n"; !strings.Contains(b.String(), want) {
		t.Errorf("no %q in\n%s", want, &b)
	}
}

// typed is a user's text with every kind of markup.
const typed = "1. **a** _b_ [c](http://d) ![e](f) <i>g</i> &amp; ~~h~~ `i` ``` \\| j|k  l\\ www.m.org n@o.org #"

// asHTML returns GitHub's kind of Markdown as HTML, without the tags of inline code.
func asHTML(t *testing.T, markdown string) string {
	var b strings.Builder
	md := goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(markdownhtml.WithUnsafe()))
	if err := md.Convert([]byte(markdown), &b); err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer("<code>", "", "</code>", "").Replace(b.String())
}

func TestSummaryShowsTextAsTyped(t *testing.T) {
	const text = "START " + typed + " END"
	r := report(t)
	f := r.Finds[0]
	f.Why, f.Run, f.OnBase, f.Expired, f.Unshrunk, f.Story, f.Line, f.Replay, f.source, f.line = text, text, text, text, text, "```\n"+text, text, text, text, 1
	f.also = []string{text}
	r.Plans = []Trial{{Name: text, Outcome: results.Fail, Why: text, Line: text}}
	k := r.Known[0].Known
	k.File, k.Scenario, k.Reason, k.Property = text, text, text, text
	r.Commit, r.Error, r.Undirected, r.Compared.With, r.Notices, r.Left = text, text, text, text, []string{text}, []string{text}
	r.performance.with, r.performance.skipped = text, []string{text}
	shown := regexp.MustCompile(`(?s)START.*?END`).FindAllString(asHTML(t, r.Markdown()), -1)
	if len(shown) < 24 {
		t.Errorf("the text is shown only %d times in\n%s", len(shown), r.Markdown())
	}
	for _, got := range shown {
		if strings.Contains(got, "<") || html.UnescapeString(got) != text {
			t.Errorf("it shows %s", got)
		}
	}
}

func FuzzCell(f *testing.F) {
	for _, text := range []string{typed, "- a", "---", "    a", "`", "a\n# b", "a | b", "a\\|b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		oneLine := strings.ReplaceAll(text, "\n", "")
		if !utf8.ValidString(text) || strings.ContainsFunc(oneLine, logtext.IsControl) || strings.TrimSpace(text) == "" {
			return
		}
		for markdown, tag := range map[string]string{cell(text): "p", "| a |\n|---|\n| " + cell(text) + " |": "td"} {
			_, got, _ := strings.Cut(asHTML(t, markdown), "<"+tag+">")
			got, _, _ = strings.Cut(strings.ReplaceAll(got, "<br>", "\n"), "</"+tag+">")
			if strings.Contains(got, "<") || strings.TrimSpace(html.UnescapeString(got)) != strings.TrimSpace(text) {
				t.Errorf("%q is shown as %q, from %q", text, got, markdown)
			}
		}
	})
}
