package pagetest

import (
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// Texts returns the text of each element of an HTML file that a selector matches, with one space between its words and between
// its elements. It needs no browser. The selector is a list of ancestors and the element, each a tag, .class or #id.
func Texts(t testing.TB, file, selector string) (texts []string) {
	t.Helper()
	f, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	document, err := html.Parse(f)
	if err != nil {
		t.Fatal(err)
	}
	for n := range document.Descendants() {
		if matchesPath(n, strings.Fields(selector)) {
			texts = append(texts, textOf(n))
		}
	}
	return texts
}

func matchesPath(n *html.Node, path []string) bool {
	last := len(path) - 1
	if !matches(n, path[last]) {
		return false
	}
	for ancestor := range n.Ancestors() {
		if last > 0 && matches(ancestor, path[last-1]) {
			last--
		}
	}
	return last == 0
}

func matches(n *html.Node, selector string) bool {
	for _, a := range n.Attr {
		hasID := a.Key == "id" && selector == "#"+a.Val
		hasClass := a.Key == "class" && selector[0] == '.' && slices.Contains(strings.Fields(a.Val), selector[1:])
		if hasID || hasClass {
			return true
		}
	}
	return n.Type == html.ElementNode && n.Data == selector
}

func textOf(element *html.Node) string {
	var words []string
	for n := range element.Descendants() {
		if n.Type == html.TextNode {
			words = append(words, strings.Fields(n.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// WantTexts fails the test unless Texts returns these.
func WantTexts(t testing.TB, file, selector string, want ...string) {
	t.Helper()
	if got := Texts(t, file, selector); !slices.Equal(got, want) {
		t.Errorf("%s: want %q, got %q", selector, want, got)
	}
}
