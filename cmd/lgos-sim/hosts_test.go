package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// namedStory has hosts that cannot show the applications: old runs an earlier release, and strangers have no role.
const namedStory = `duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 5, role: member, kernel: 3}
  - {name: strangers, count: 2}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: "Привет café \e[2J"}}
`

// firstHosts returns the number of the first host of each group.
func firstHosts(t *testing.T, run string) map[string]string {
	t.Helper()
	target, err := findRun(run)
	if err != nil {
		t.Fatal(err)
	}
	o, err := target.run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	shown, err := newShownRun(o)
	if err != nil {
		t.Fatal(err)
	}
	first := map[string]string{}
	for i, h := range shown.stage.Hosts {
		if first[h.Group] == "" {
			first[h.Group] = fmt.Sprint(i + 1)
		}
	}
	return first
}

func TestGroupsStandForHosts(t *testing.T) {
	enterFolder(t, map[string]string{"s.yaml": namedStory})
	first := firstHosts(t, "s.yaml@3")
	must(t, "run", "s.yaml@3", "--record", "bob,"+first["ann"], "--out", "o", "--device", "cpu")
	for _, group := range []string{"ann", "bob"} {
		_, err := os.Stat("o/host-" + first[group] + ".recording")
		if err != nil {
			t.Error(err)
		}
	}
	for _, line := range []string{"replay o", "trace s.yaml@3 --to 1s", "query o Message", "show o --app chat"} {
		args := append(strings.Fields(line), "--host")
		byName := must(t, append(args, "bob")...)
		if byNumber := must(t, append(args, first["bob"])...); byName != byNumber || byName == "" {
			t.Errorf("%s: by name\n%s\nby number\n%s", line, byName, byNumber)
		}
		code, _, errs := command(t, append(args, "bobb")...)
		if code != exitUsage || !strings.Contains(errs, `unknown group "bobb"`) {
			t.Errorf("%s: want exit %d for an unknown group, got %d: %s", line, exitUsage, code, errs)
		}
	}
	_, _, errs := command(t, "query", "o", "Message", "--host", "old")
	if !strings.Contains(errs, "old has 5 hosts; this is its first, host "+first["old"]) {
		t.Errorf("no note about a group of several: %q", errs)
	}
	for who, sent := range map[string]bool{"ann": true, "bob": false} {
		out := must(t, "show", "o", "--view", "view_chat_participant", "--with", "who="+who, "--json")
		if strings.Contains(out, "café") != sent {
			t.Errorf("who=%s: want the message shown: %v, got\n%s", who, sent, out)
		}
	}
}

func TestQueryPrintsTextAsWritten(t *testing.T) {
	enterFolder(t, map[string]string{"s.yaml": namedStory})
	if out := must(t, "query", "s.yaml@1", "Message"); !strings.Contains(out, `text="Привет café \u001b[2J"`) {
		t.Errorf("want the text with only its control character escaped, got %q", out)
	}
}

func TestShowPicksAHost(t *testing.T) {
	enterFolder(t, map[string]string{"s.yaml": namedStory})
	first := firstHosts(t, "s.yaml@3")
	if first["ann"] == "1" || first["bob"] == "1" {
		t.Fatal("host 1 can show the applications; choose another seed")
	}
	want := must(t, "show", "s.yaml@3", "--app", "chat", "--host", first["ann"])
	if got := must(t, "show", "s.yaml@3", "--app", "chat"); got != want || !strings.Contains(got, "hall") {
		t.Errorf("want ann's page\n%s\ngot\n%s", want, got)
	}
	code, _, errs := command(t, "show", "s.yaml@3", "--host", "old")
	if code != exitFail || !strings.Contains(errs, "none of 5 hosts can show it") {
		t.Errorf("want exit %d and the reason, got %d: %s", exitFail, code, errs)
	}
}
