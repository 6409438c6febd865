package doctest

import (
	"cmp"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestLinks checks that every relative link leads to a file, and to a heading if it names one.
func TestLinks(t *testing.T) {
	pages := manual(t)
	for _, p := range pages {
		for _, link := range p.links {
			u, err := url.Parse(link.text)
			if err != nil {
				t.Errorf("%s: %v", p.at(link.line), err)
				continue
			}
			if u.IsAbs() {
				continue
			}
			target := p.path
			if u.Path != "" {
				target = path.Join(path.Dir(p.path), u.Path)
			}
			if _, err := os.Stat(filepath.Join(checkout(t), target)); err != nil || !filepath.IsLocal(target) {
				t.Errorf("%s: link %s: the repository has no %s", p.at(link.line), link.text, target)
				continue
			}
			hasAnchor := func(q *page) bool { return q.path == target && q.anchors[u.Fragment] }
			if u.Fragment != "" && !slices.ContainsFunc(pages, hasAnchor) {
				t.Errorf("%s: link %s: %s has no such heading", p.at(link.line), link.text, target)
			}
		}
	}
}

// sourcePath matches inline code that names a file or folder of the repository. Placeholders are in capitals.
var sourcePath = regexp.MustCompile(`^(checkers|cmd|docs|gpu|internal|netsim|node|results|scenarios|scripts|sim)/[a-z0-9_./*-]*$`)

// TestPaths checks that the source files and folders named in inline code exist.
func TestPaths(t *testing.T) {
	for _, p := range manual(t) {
		for _, span := range p.spans {
			if !sourcePath.MatchString(span.text) || strings.HasPrefix(span.text, "results/runs") { // the output of runs
				continue
			}
			pattern := filepath.Join(checkout(t), strings.TrimSuffix(span.text, "..."))
			if found, _ := filepath.Glob(pattern); len(found) == 0 {
				t.Errorf("%s: the repository has no %s", p.at(span.line), span.text)
			}
		}
	}
}

// TestIndex checks that docs/README.md links to every page. A page in a folder that has a page of the same name, as
// docs/lgos/apps has, is linked from that page instead.
func TestIndex(t *testing.T) {
	byPath := map[string]*page{}
	pages := manual(t)
	for _, p := range pages {
		byPath[p.path] = p
	}
	for _, p := range pages {
		index := cmp.Or(byPath[path.Dir(p.path)+".md"], byPath["docs/README.md"])
		if index == nil {
			t.Fatal("docs/README.md is missing")
		}
		if p == index || p.path == "README.md" {
			continue
		}
		leadsHere := func(link mention) bool { return path.Join(path.Dir(index.path), link.text) == p.path }
		if !slices.ContainsFunc(index.links, leadsHere) {
			t.Errorf("%s does not link to %s", index.path, p.path)
		}
	}
}
