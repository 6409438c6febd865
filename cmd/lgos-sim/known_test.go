package main

import (
	"fmt"
	"strings"
	"testing"
)

// TestKnownFailureHidesNoOther runs ci on a file whose assertions old and new both fail.
func TestKnownFailureHidesNoOther(t *testing.T) {
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	enterFolder(t, map[string]string{"claims.yaml": `nodes: 3
duration: 6s
work: [{kind: broadcasts, operations: 5}]
steps: [{at: 1s, by: 1, do: graph_create, with: {type: memo}}]
assert:
  - {name: old, query: 'note | count', equals: 1, invariant: true}
  - {name: new, query: 'note | count', equals: 2}
`})
	entry := func(checker, property string) string {
		return fmt.Sprintf("- {scenario: claims, seeds: all, checker: %s, property: %q, reason: open, expiry: 2099-12-31}\n", checker, property)
	}
	for _, c := range []struct {
		known string
		code  int
		want  string
	}{
		{entry("assertions", "assertions/old"), exitFail, "assertions/new"},
		{entry("assertions", "assertions/old") + entry("assertions", "assertions/new") + entry("steps", "steps/line-4"), exitPass, "0 distinct failures"},
		{entry("assertions", "assertions/olt"), exitUsage, "did you mean assertions/old?"},
		{entry("steps", "steps/line-5"), exitUsage, "steps/line-4"},
	} {
		putFile(t, "known.yaml", c.known)
		code, out, errs := command(t, strings.Fields("ci claims.yaml --known known.yaml --seeds 1 --repeat 0 -j 1 --commit abc1234 --out o")...)
		if code != c.code || !strings.Contains(unwrapped(out+errs), c.want) {
			t.Errorf("%swant exit %d and %q, got %d:\n%s%s", c.known, c.code, c.want, code, out, errs)
		}
	}

	// Without known failures, a sweep keeps the records of only 20 runs that fail alike. Here it must read them all.
	putFile(t, "known.yaml", entry("assertions", ""))
	out := must(t, strings.Fields("ci claims.yaml --known known.yaml --seeds 21 --repeat 0 -j 1 --commit abc1234 --out o")...)
	wantAll(t, unwrapped(out), "fails in 22 of 22 runs", "it excuses both assertions/new and assertions/old")
}
