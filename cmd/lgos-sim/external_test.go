//go:build !lean

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// externalScenario changes to a new folder, and writes nodes/set.yaml there: a scenario of the test node with a fault.
func externalScenario(t *testing.T, fault string) string {
	t.Helper()
	node, err := os.ReadFile(filepath.Join("..", "..", "internal", "repotest", "runtest", "testdata", "node.py"))
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writeScripts(t, ".", map[string]string{
		"nodes/node.py":  string(node),
		"nodes/set.yaml": "nodes: 3\nduration: 6s\ngroups: [{name: peers, command: [python3, -S, node.py, " + fault + "]}]\nwork: [{kind: history, type: set}]\n",
	})
	return filepath.Join("nodes", "set.yaml")
}

func TestNoCommandStartsWithoutAllowExec(t *testing.T) {
	file, mark := externalScenario(t, "none, mark"), filepath.Join("nodes", "started")
	must(t, "run", file, "--allow-exec", "--device", "cpu", "--record", "1", "--out", "saved")
	plan := filepath.Join("saved", "plan.yaml")
	text, err := os.ReadFile(plan)
	if err != nil || os.Remove(mark) != nil {
		t.Fatalf("the command did not run with --allow-exec: %v", err)
	}
	writeScripts(t, ".", map[string]string{"plans/plan.yaml": string(text)})
	for _, args := range [][]string{
		{"run", file}, {"run", "nodes"}, {"twice", file}, {"replay", "saved"}, {"replay", plan}, {"replay", file + "@1"},
		{"replay", "saved", "--host", "1"}, {"replay", "saved", "--until", "3s/1/1"}, {"trace", "saved"}, {"explain", "saved"},
		{"shrink", "saved"}, {"view", "saved"}, {"explore", "saved"}, {"compare", "guarantees", file},
		{"sweep", file, "--seeds", "1"}, {"sweep", "nodes", "--seeds", "1"}, {"ci", file, "--commit", "0123456"},
		{"ci", file, "calm-day", "--nodes", "8", "--commit", "0123456", "--seeds", "1"},
		{"ci", file, "--plans", "plans", "--commit", "0123456", "--seeds", "1"},
	} {
		code, stdout, stderr := command(t, args...)
		if code == exitPass || !strings.Contains(stdout+stderr, "--allow-exec") {
			t.Errorf("%v: exit %d, want a refusal that names the flag:\n%s%s", args, code, stdout, stderr)
		}
	}
	must(t, "check", file)
	for _, args := range [][]string{{"query", "saved", "*"}, {"show", "saved", "--app", "chat"}} {
		code, _, stderr := command(t, args...)
		if code != exitUsage || !strings.Contains(stderr, "external nodes") {
			t.Errorf("%v: exit %d: %s", args, code, stderr)
		}
	}
	_, err = os.Stat(mark)
	if err == nil {
		t.Error("the command ran")
	}
}

func TestTwiceNamesTheStepOfAnExternalNode(t *testing.T) {
	code, stdout, stderr := command(t, "twice", externalScenario(t, "random"), "--allow-exec")
	if code != exitFail {
		t.Errorf("exit %d: %s", code, stderr)
	}
	wantAll(t, strings.Join(strings.Fields(stdout), " "), "first at event 0.000000000s/", "of host 2")
}

func TestToolsTakeExternalNodes(t *testing.T) {
	slow.Skip(t)
	file := externalScenario(t, "lags")
	const property = "history/read-your-writes"
	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"run", file, "--device", "cpu", "--out", "saved"}, exitFail, property},
		{[]string{"replay", "saved"}, exitPass, "digest and verdicts as recorded"},
		{[]string{"trace", "saved", "--kind", "request"}, exitPass, `{"do": "add"`},
		{[]string{"explain", "saved"}, exitPass, property},
		{[]string{"shrink", "saved"}, exitPass, "shrunk.yaml"},
		{[]string{"sweep", file, "--seeds", "4", "--jobs", "2"}, exitFail, property},
		{[]string{"ci", file, "--commit", "0123456", "--seeds", "2"}, exitFail, property},
	} {
		code, stdout, stderr := command(t, append(c.args, "--allow-exec")...)
		if code != c.code || !strings.Contains(stdout, c.want) {
			t.Errorf("%v: exit %d, want %d and %q:\n%s%s", c.args, code, c.code, c.want, stdout, stderr)
		}
	}
}

func TestACrashReplaysInAnotherCheckout(t *testing.T) {
	_, stdout, _ := command(t, "run", externalScenario(t, "dies"), "--allow-exec", "--device", "cpu", "--out", "out")
	wantAll(t, stdout, "a node crashed", "  | last words\n", "nodes.log")
	wantAll(t, ciFile(t, "nodes.log"), "log last words")
	err := os.Rename("nodes", "moved")
	if err != nil {
		t.Fatal(err)
	}
	replay := func(want int, says string, args ...string) {
		t.Helper()
		code, stdout, stderr := command(t, append([]string{"replay", "--allow-exec"}, args...)...)
		if code != want || !strings.Contains(stderr, says) {
			t.Errorf("%v: exit %d, want %d and %q:\n%s%s", args, code, want, says, stdout, stderr)
		}
	}
	replay(exitUsage, "--exec-folder", "out")
	t.Chdir("moved")
	replay(exitPass, "moved; the plan was made in", "../out")
	node, err := os.ReadFile("node.py")
	if err != nil {
		t.Fatal(err)
	}
	writeScripts(t, "fixed", map[string]string{"node.py": strings.Replace(string(node), "sys.argv[1]", "'none'", 1)})
	replay(exitFail, "lacks the recorded crash", "../out", "--exec-folder", "fixed")
}
