//go:build !lean

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

// undeletable is a story whose deleted message stays on disk, because no beacon can certify its erasure.
const undeletable = `duration: 6s
sample: 30s
tail: 100s
spaces: [club]
charters: [{space: club, retention: 15s}]
groups: [{name: ann, count: 1, role: owner}, {name: others, count: 2, role: member}]
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: ann, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {by: ann, do: delete_message, with: {message: $m}}
`

// TestFromAnExcuseToItsExplanation follows the commands that a sweep prints, and gives the flag to each other command.
func TestFromAnExcuseToItsExplanation(t *testing.T) {
	const flag = " --no-excuse gone/no-checkpoints"
	const violation = "[excuse gone/no-checkpoints is off"
	t.Chdir(t.TempDir())
	err := os.WriteFile("club.yaml", []byte(undeletable), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(line string, exit int, phrase string) string {
		t.Helper()
		code, out, errs := command(t, strings.Fields(line)...)
		if code != exit || !strings.Contains(strings.Join(strings.Fields(out+errs), " "), phrase) {
			t.Fatalf("%s: want exit %d and %q, got %d:\n%s%s", line, exit, phrase, code, out, errs)
		}
		return out
	}
	find := func(pattern, out string) string {
		t.Helper()
		match := regexp.MustCompile(pattern).FindStringSubmatch(out)
		if match == nil {
			t.Fatalf("no %s in:\n%s", pattern, out)
		}
		return match[1]
	}
	const printed = `lgos-sim (.*no-excuse.*)`

	expect("sweep club.yaml -j 1 --seeds 1 --repeat 0", exitPass, "gone/no-checkpoints, 2 cases in 1 run")
	out := expect("sweep club.yaml -j 1 --seeds 2 --repeat 0 --resume", exitPass, "gone/no-checkpoints, 4 cases in 2 runs")
	out = expect(find(printed, out), exitFail, violation)
	expect("replay "+find(`plan    (.*)`, out), exitPass, violation)
	expect("sweep club.yaml -j 1 --seeds 1 --repeat 1"+flag, exitFail, violation)

	expect("run club.yaml --device cpu --out failed"+flag, exitFail, violation)
	record, err := results.Load("failed")
	if err != nil {
		t.Fatal(err)
	}
	expect(find(printed, record.Command()), exitFail, violation)

	expect("run club.yaml --device cpu --out passed -v", exitPass, "not-stored 0 checked, 1 excused (gone/no-checkpoints)")
	out = expect("replay passed"+flag, exitFail, violation)
	expect(find(printed, out), exitFail, violation)
	expect("explain club.yaml@1 --moments 0"+flag, exitPass, violation)
	expect("shrink passed --tries 6"+flag, exitPass, violation)
	expect("explain passed/shrunk.yaml --moments 0", exitPass, violation)

	expect("run club.yaml --no-excuse gone/no-checkpoint", exitUsage, "did you mean gone/no-checkpoints?")
	expect("describe checker gone", exitPass, "gone/no-checkpoints (excuse)")
	expect("describe gone/no-checkpoints", exitPass, "its space has no checkpoints")
}
