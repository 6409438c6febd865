package doctest

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"
)

// page is a Markdown file, reduced to what the tests check.
type page struct {
	path    string // from the repository's root
	blocks  []block
	links   []mention
	spans   []mention // inline code
	anchors map[string]bool
}

// block is a fenced code block. Its info string is a language followed by key=value attributes.
type block struct {
	line     int // of the opening fence
	language string
	attrs    map[string]string
	text     string
}

// mention is a link target or a piece of inline code.
type mention struct {
	line int
	text string
}

func (p *page) at(line int) string { return fmt.Sprintf("%s:%d", p.path, line) }

// checkout returns the absolute path of the repository's root.
func checkout(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join("..", "..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// manual parses the README and every page of docs/.
func manual(t *testing.T) []*page {
	t.Helper()
	pages := []*page{parsePage("README.md", readFromCheckout(t, "README.md"))}
	err := fs.WalkDir(os.DirFS(checkout(t)), "docs", func(path string, _ fs.DirEntry, err error) error {
		if err == nil && strings.HasSuffix(path, ".md") {
			pages = append(pages, parsePage(path, readFromCheckout(t, path)))
		}
		return err
	})
	if err != nil || len(pages) == 1 {
		t.Fatalf("docs/ has no pages: %v", err)
	}
	return pages
}

func readFromCheckout(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(checkout(t), filepath.FromSlash(path)))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func parsePage(path string, source []byte) *page {
	p := &page{path: path, anchors: map[string]bool{}}
	line := 1 // where the current paragraph, cell or block starts
	lineOf := func(offset int) int { return 1 + bytes.Count(source[:offset], []byte("\n")) }
	tree := goldmark.New(goldmark.WithExtensions(extension.Table)).Parser().Parse(text.NewReader(source))
	ast.Walk(tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		if n.Type() == ast.TypeBlock && n.Lines().Len() > 0 {
			line = lineOf(n.Lines().At(0).Start)
		}
		switch n := n.(type) {
		case *ast.Heading:
			p.addAnchor(plainText(n, source))
		case *ast.Link:
			p.links = append(p.links, mention{line, string(n.Destination)})
		case *ast.Image:
			p.links = append(p.links, mention{line, string(n.Destination)})
		case *ast.CodeSpan:
			p.spans = append(p.spans, mention{line, plainText(n, source)})
		case *ast.CodeBlock: // indented, so without a language
			p.blocks = append(p.blocks, block{line: line})
		case *ast.FencedCodeBlock:
			b := block{line: line - 1, language: string(n.Language(source)), attrs: map[string]string{}, text: string(n.Lines().Value(source))}
			if n.Info != nil {
				for _, field := range strings.Fields(string(n.Info.Value(source)))[1:] {
					key, value, _ := strings.Cut(field, "=")
					b.attrs[key] = value
				}
			}
			p.blocks = append(p.blocks, b)
		}
		return ast.WalkContinue, nil
	})
	return p
}

func plainText(n ast.Node, source []byte) string {
	if t, ok := n.(*ast.Text); ok {
		return string(t.Value(source))
	}
	var b strings.Builder
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		b.WriteString(plainText(c, source))
	}
	return b.String()
}

var notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)

// addAnchor records the anchor that GitHub gives a heading.
func (p *page) addAnchor(heading string) {
	base := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
	anchor := base
	for n := 1; p.anchors[anchor]; n++ {
		anchor = fmt.Sprintf("%s-%d", base, n)
	}
	p.anchors[anchor] = true
}
