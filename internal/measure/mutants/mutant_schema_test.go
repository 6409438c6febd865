package mutants

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestSchemaIsItsEdits checks that with each switch on, a program prints the same as with that edit alone. With none
// on, it must record at least the edits that change its output.
func TestSchemaIsItsEdits(t *testing.T) {
	w, err := newMutantBuilder(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(w.Temp)
	w.cpu = 2e9
	p, err := w.open("internal/measure/mutants/testdata/schema")
	if err != nil {
		t.Fatal(err)
	}
	sites := p.sample(1, len(p.sites))
	x, err := p.schema(w.Root, sites)
	if err != nil {
		t.Fatal(err)
	}
	if alone := len(sites) - len(x.switches); alone == 0 || alone > 12 {
		t.Errorf("%d of %d edits must be compiled alone", alone, len(sites))
	}
	compile := func(name string, files map[string][]byte) string {
		binary := filepath.Join(w.Temp, name)
		if why, err := w.Compile(binary, files, "build", "./"+p.dir); why != "" || err != nil {
			t.Errorf("%s: %s, %v", name, why, err)
		}
		return binary
	}
	together, plain := compile("together", x.files), w.process(w.Temp, compile("plain", nil))
	tape := filepath.Join(w.Temp, "tape")
	said := func(r processResult) string {
		what, _, _ := strings.Cut(r.output, "\ngoroutine") // of a panic
		return fmt.Sprint(what, r.err)
	}
	says := func(variable, value string) string {
		v := *w
		v.env = []string{variable + "=" + value}
		return said(v.process(w.Temp, together))
	}
	want := said(plain)
	if got := says(switchRecord, tape); got != want {
		t.Errorf("with no edit in force it says %q, without switches %q", got, want)
	}
	reached, err := os.ReadFile(tape)
	if err != nil {
		t.Fatal(err)
	}
	recorded := func(k int) bool { return k < len(reached) && reached[k] == 1 }
	var switched []int // the sites that have a switch
	unreached := 0
	for i := range sites {
		if k := x.switches[i]; k != 0 {
			switched = append(switched, i)
			if !recorded(k) {
				unreached++
			}
		}
	}
	switched = slow.Cases(t, 8, switched)
	inorder.Each(len(switched), 0, func(n int) {
		i := switched[n]
		k := x.switches[i]
		source, err := os.ReadFile(filepath.Join(w.Root, sites[i].File))
		if err != nil {
			t.Error(err)
			return
		}
		r := w.process(w.Temp, compile(fmt.Sprint("alone-", k), map[string][]byte{sites[i].File: sites[i].apply(source)}))
		alone, bySwitch := said(r), says(switchOn, fmt.Sprint(k))
		if !r.hung && alone != bySwitch {
			t.Errorf("%s (%s): alone it says %q, by its switch %q", sites[i], sites[i].Text, alone, bySwitch)
		}
		if alone != want && !recorded(k) {
			t.Errorf("%s (%s) changes what is said, and is not recorded", sites[i], sites[i].Text)
		}
	})
	if unreached < 3 {
		t.Errorf("%d edits are recorded as without effect", unreached)
	}
}
