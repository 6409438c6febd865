package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestCompletion(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("calm-dawn.yaml", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	// The last word is cobra's directive: 0 lets the shell add files, 2 adds no space, 4 adds no files.
	want := map[string]string{"run canary calm-d": "calm-day calm-dawn.yaml :0", "run ./c": ":0", "query calm-day@1 c": ":4", "run --device w": "auto cpu webgpu :4"}
	for _, name := range []string{"run", "describe", "twice", "sweep", "ci"} {
		want[name+" calm-d"] = "calm-day calm-dawn.yaml :0"
	}
	for _, name := range []string{"replay", "trace", "query", "show", "explain", "shrink", "view"} {
		want[name+" calm-d"] = "calm-day@ calm-dawn.yaml :2"
	}
	for line, want := range want {
		text := must(t, append([]string{"__completeNoDesc"}, strings.Fields(line)...)...)
		if got := strings.Join(strings.Fields(text), " "); got != want {
			t.Errorf("%s<Tab>: got %q, want %q", line, got, want)
		}
	}
	if help := must(t, "help"); !regexp.MustCompile(`(?m)^  completion `).MatchString(help) {
		t.Errorf("help does not list the completion command:\n%s", help)
	}
}
