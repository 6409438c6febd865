package main

import (
	"os"
	"strings"
	"testing"
)

func TestBatchExcusesAMinority(t *testing.T) {
	enterFolder(t, map[string]string{
		"roles.yaml": "nodes: 8\nwork: [{kind: roles}]\nfaults: [{kind: offline}]\n", // in seed 2 the only owner is offline
		"idle.yaml":  tinyScenario + "faults: [{kind: gpu-loss}]\n",
	})
	out := must(t, "run", "roles.yaml", "--seeds", "1..3", "--device", "cpu", "--out", "o", "--junit", "junit.xml")
	index, _ := os.ReadFile("o/index.txt")
	junit, _ := os.ReadFile("junit.xml")
	for _, c := range [][2]string{
		{out, "excused roles: conservation had nothing to check in 1 of 3 seeds (2)"},
		{out, "pass    3 runs: 2 as expected, 1 excused"},
		{string(index), "excused  roles@2"},
		{string(junit), `failures="0" errors="0" skipped="1"`},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("no %q in:\n%s", c[1], c[0])
		}
	}
	for _, args := range [][]string{{"roles.yaml@2"}, {"roles.yaml@1", "roles.yaml@3", "idle.yaml@1"}} {
		code, out, _ := command(t, append([]string{"run", "--device", "cpu"}, args...)...)
		if code != exitNotGreen || !strings.Contains(out, "Remedy:") {
			t.Errorf("%v: want exit %d and a remedy, got %d:\n%s", args, exitNotGreen, code, out)
		}
	}
	code, _, errs := command(t, "check", "idle.yaml", "--strict")
	if code != exitUsage || !strings.Contains(errs, "idle.yaml:4: faults[0]: the run will be invalid") {
		t.Errorf("check --strict: want exit %d and the line, got %d:\n%s", exitUsage, code, errs)
	}
}
