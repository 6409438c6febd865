package mutants

import (
	"encoding/json"
	"fmt"
	"go/token"
	"os"
	"slices"
	"strings"
	"testing"
)

// TestOperatorsAreGremlins compares our sites in a file that has every token with the output of gremlins v0.6.0:
// gremlins unleash --dry-run --output tokens.json, with every operator enabled. Only the documented omissions may
// differ.
func TestOperatorsAreGremlins(t *testing.T) {
	b, err := os.ReadFile("testdata/gremlins/tokens.json")
	if err != nil {
		t.Fatal(err)
	}
	var theirs struct {
		Files []struct {
			Name      string `json:"file_name"`
			Mutations []struct {
				Type         string
				Line, Column int
			}
		}
	}
	if err := json.Unmarshal(b, &theirs); err != nil || len(theirs.Files) != 1 {
		t.Fatal(err, len(theirs.Files))
	}
	_, list, err := findSites(token.NewFileSet(), "testdata/gremlins", theirs.Files[0].Name)
	if err != nil {
		t.Fatal(err)
	}
	ours := map[string]bool{}
	edits := map[string]bool{}
	for _, p := range list {
		ours[fmt.Sprintf("%d:%d %s", p.Line, p.Column, p.Operator)] = true
		edit := fmt.Sprintf("%d:%d %s", p.Line, p.Column, p.To)
		if edits[edit] {
			t.Errorf("%s is made twice", edit)
		}
		edits[edit] = true
	}
	for _, m := range theirs.Files[0].Mutations {
		at := fmt.Sprintf("%d:%d", m.Line, m.Column)
		twin := map[string]string{"INVERT_NEGATIVES": "ARITHMETIC_BASE", "ARITHMETIC_BASE": "INVERT_NEGATIVES"}[m.Type]
		switch {
		case ours[at+" "+m.Type]:
			delete(ours, at+" "+m.Type)
		case twin != "" && edits[at+" +"]: // the same edit under the other name
		case m.Type == "INVERT_ASSIGNMENTS" && edits[at+" ="] && !edits[at+" -="] && !edits[at+" +="]: // %= becomes %=
		default:
			t.Errorf("gremlins has %s %s, we have not", at, m.Type)
		}
	}
	for left := range ours {
		t.Errorf("we have %s, gremlins has not", left)
	}
}

// TestDraw checks that a sample is repeatable and contained in a larger one, and that each site applies, compiles, and
// is matched by its find text.
func TestDraw(t *testing.T) {
	w, err := newMutantBuilder(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(w.Temp)
	p, err := w.open("./node/kernel")
	if err != nil {
		t.Fatal(err)
	}
	some, more, again := p.sample(1, 4), p.sample(1, 9), p.sample(1, 4)
	if len(some) != 4 || !slices.Equal(some, again) || slices.Equal(some, p.sample(2, 4)) {
		t.Errorf("drew %v, then %v", some, again)
	}
	for _, s := range some {
		if !slices.Contains(more, s) {
			t.Errorf("more have no %s", s)
		}
	}
	for _, e := range p.sites {
		source, err := os.ReadFile(w.Root + "/" + e.File)
		if err != nil {
			t.Fatal(err)
		}
		m := Mutant{File: e.File}
		m.Find, m.Replace = e.unique(source)
		if got, why := m.apply(w.Root); why != "" || string(got[m.File]) != string(e.apply(source)) {
			t.Errorf("%s: %q becomes %q: %s", e.Site, m.Find, m.Replace, why)
		}
	}
	for _, dir := range []string{"node/none", "../node", "/etc"} {
		if _, err := w.open(dir); err == nil || !strings.Contains(err.Error(), dir) {
			t.Errorf("%s: %v", dir, err)
		}
	}
}
