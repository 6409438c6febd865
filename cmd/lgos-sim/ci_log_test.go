//go:build !lean

package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestUsersTextIsNoWorkflowCommand has text that wrapping moves to the start of a line, and names with a line break.
func TestUsersTextIsNoWorkflowCommand(t *testing.T) {
	slow.Skip(t)
	scenario := `duration: 4s
groups: [{name: NAME, count: 1, role: owner}, {name: bob, count: 1, role: member}]
steps: [{at: 2s, by: NAME, do: graph_create, with: {type: note}}]
assert: [{query: 'note | count', equals: "##[error]a` + strings.Repeat(" ::error::b", 20) + `"}]
`
	const twoLines = `"a\n::error::b"`
	enterFolder(t, map[string]string{"one.yaml": strings.ReplaceAll(scenario, "NAME", "ann"), "two.yaml": strings.ReplaceAll(scenario, "NAME", twoLines)})
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	check := func(code int, line, want string) {
		t.Helper()
		got, out, errs := command(t, strings.Fields(line)...)
		if got != code || !strings.Contains(out+errs, want) || regexp.MustCompile(`(?m)^\s*::|##\[`).MatchString(out+errs) {
			t.Errorf("%s: exit %d; want %d, %q and no command in\n%s%s", line, got, code, want, out, errs)
		}
	}
	check(exitFail, "ci one.yaml --seeds 1 --repeat 0 -j 1 --commit abc1234 --annotations none --out out", `\::error::b`)
	check(exitFail, "run one.yaml --device cpu --out run", `\::error::b`)
	check(exitUsage, "check two.yaml", "groups[0].name: "+twoLines)

	putFile(t, "stored.yaml", strings.ReplaceAll(contentOf(t, filepath.Join("run", results.PlanName)), "name: ann", "name: "+twoLines))
	check(exitPass, "explain stored.yaml", `(a\n::error::b)`)
}
