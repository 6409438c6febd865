package main

import (
	"regexp"
	"testing"
)

func TestHelpIsGrouped(t *testing.T) {
	for _, cmd := range newRoot().Commands() {
		if cmd.GroupID == "" && !cmd.Hidden {
			t.Errorf("%s is in none of helpGroups", cmd.Name())
		}
	}
	want := regexp.MustCompile(`(?s)\nRun and check:.*\n  run .*\nDebug:.*\n  shrink .*\nBenchmark:\n  bench .*` +
		`\nServe a real space:.*\n  live .*\nOther:.*\n  completion .*\n  help .*\n  version [^\n]*\n\nFlags:`)
	text := must(t, "--help")
	if !want.MatchString(text) {
		t.Errorf("the help does not match %s:\n%s", want, text)
	}
}
