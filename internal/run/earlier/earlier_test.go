package earlier

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

const summary = `fail    host 3 panicked: index out
        of range
fail    compute/consent: ran (and 1 more; also
        violated: safety property compute/correct-result)
fail    assertions/a: expected "x. assertions/quoted: expected y", got "z": it does not hold.
        assertions/b: expected 1, got 2: it does not hold. assertions/c: it was not checked
  fail    policy  expected to fail, and it did: policy/role: wrong
digest  0123
`

func TestParse(t *testing.T) {
	r := parse(summary)
	want := []string{"compute/consent", "compute/correct-result", "assertions/a", "assertions/b"}
	if !slices.Equal(r.Violated, want) || r.Digest != "0123" {
		t.Errorf("got %q and the digest %q", r.Violated, r.Digest)
	}
	if !r.Says(results.Fail, "host 3 panicked: index out of range\n  at f") || r.Says(results.Fail, "host 3 pani") || r.Says(results.Invalid, "host 3") {
		t.Errorf("the rows are %q", r.rows)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(summary)
	f.Fuzz(func(t *testing.T, text string) {
		if r := parse(text); len(r.rows) == 0 && len(r.Violated) > 0 {
			t.Errorf("%q are violated without a failure", r.Violated)
		}
	})
}
