package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestListHasOneLinePerScenario(t *testing.T) {
	var listed, all []string
	for line := range strings.Lines(must(t, "list")) {
		if strings.HasPrefix(line, "   ") {
			t.Errorf("the first sentence of %s does not fit on one line", listed[len(listed)-1])
		} else if strings.HasPrefix(line, "  ") {
			listed = append(listed, strings.Fields(line)[0])
		}
	}
	for _, s := range scenarios.All() {
		all = append(all, s.Name)
	}
	if got := strings.Fields(must(t, "list", "--names")); !slices.Equal(got, all) {
		t.Errorf("list --names printed %v, want the order of scenarios.All", got)
	}
	if slices.Sort(listed); !slices.Equal(listed, slices.Sorted(slices.Values(all))) {
		t.Errorf("list printed %v", listed)
	}
}

func TestListFilter(t *testing.T) {
	for filter, want := range map[string]string{
		"nat-hell":              "nat-hell\n",                        // a name
		"VERSION Skew Chromium": "browser-quota\n",                   // a topic and a description
		"hyparview paper":       "hyparview-paper\n",                 // all words
		"reproduces":            "hyparview-paper\nplumtree-paper\n", // a description
	} {
		if got := must(t, append([]string{"list", "--names"}, strings.Fields(filter)...)...); got != want {
			t.Errorf("list --names %s: got %q, want %q", filter, got, want)
		}
	}
	if got, want := must(t, "list", "calm-day"), "Baseline and combined\n  calm-day            Clients chat and edit with no faults\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := must(t, "list", "calm-day", "-v"); !strings.Contains(got, "must become durable") {
		t.Errorf("-v lacks the second sentence: %s", got)
	}
	if code, _, errs := command(t, "list", "unicorn"); code != exitUsage || !strings.Contains(errs, `no scenario matches "unicorn"`) {
		t.Errorf("exit %d: %s", code, errs)
	}
}

func TestNoRequirementIDsInOutput(t *testing.T) {
	id := regexp.MustCompile(`\b((VM|SEC|SIM|REP|NET|NODE|TASK|VER)-\d|APP-[A-Z]|I\d+\b)`)
	for _, s := range scenarios.All() {
		if found := id.FindString(must(t, "describe", s.Name)); found != "" {
			t.Errorf("describe %s prints the requirement id %s; move it to a comment", s.Name, found)
		}
	}
}
