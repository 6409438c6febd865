package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
)

func TestReplayRecording(t *testing.T) {
	const commit = "0123456789abcdef0123456789abcdef01234567"
	w := recordingtest.Life(t, commit)
	whole := w.Bytes()
	for _, c := range []struct {
		name    string
		file    []byte
		command string
		code    int
		want    []string
	}{
		{"no-extension", whole, "replay", 0, []string{"private keys and the plaintext", "recorded with " + commit, "stopped in order", "same digest"}},
		{"torn.lgoslife", whole[:len(whole)-40], "replay", 0, []string{fmt.Sprint("inputs ", w.Steps()-1), "cut short", "same digest"}},
		{"hung.lgoslife", w[:6].Bytes(), "replay", 0, []string{"hung in it", "hung.lgoslife --until 3"}},
		{"unbooted.lgoslife", w[0], "replay", 2, []string{"nothing was compared"}},
		{"differs.lgoslife", w.DifferingAt(5).Bytes(), "replay", 1, []string{"first at input 5", "/1/5.-1 host 1.1 <-", "git worktree add --detach ../lgos-sim-0123456"}},
		{"a.lgoslife", whole, "replay --until 1", 0, []string{"<- boot life 1", "-> dial", "host 1 up, life 1", "1 operations"}},
		{"a.lgoslife", whole, "replay --host 1 --until 0.140000000s/1/2", 0, []string{"/1/2.-1 host 1.1 <-"}},
		{"a.lgoslife", whole, "replay --until 9s/1/2", 1, []string{"input 2 is 0.140000000s/1/2"}},
		{"a.lgoslife", whole, "replay --until 999", 1, []string{fmt.Sprint("ends at input ", w.Steps())}},
		{"a.lgoslife", whole, "replay --until 0", 3, []string{"give an input's number"}},
		{"a.lgoslife", whole, "replay --host 2", 3, []string{"only host 1"}},
		{"a.lgoslife", whole, "replay --nodes 2", 3, []string{"remove --nodes"}},
		{"a.lgoslife", whole, "shrink", 3, []string{"only replay, verify"}},
		{"a.lgoslife", whole, "trace --kind boot", 0, []string{"host 1.1 <- boot"}},
		{"a.lgoslife", whole, "trace --nodes 2", 3, []string{"remove --nodes"}},
		{"a.lgoslife", whole, "show --app chat", 0, []string{"plaza"}},
		{"a.lgoslife", whole, "show --host 2", 3, []string{"hosts 1 to 1"}},
		{"a.lgoslife", whole, "verify", 0, []string{"pass driver", "pass convergence", "beacon at address 2: not recorded", "linearizability: it needs one clock"}},
		{"differs.lgoslife", w.DifferingAt(5).Bytes(), "verify", 2, []string{"input 5: this build's node does not do what was recorded"}},
		{"unbooted.lgoslife", w[0], "verify", 3, []string{"no recording holds a whole step"}},
		{"text.lgoslife", bytes.ReplaceAll(whole, []byte("\n"), []byte("\r\n")), "replay", 3, []string{"text.lgoslife: ", "as a binary file"}},
		{"edited.lgoslife", bytes.Replace(whole, []byte("plaza"), []byte("plaze"), 1), "view", 3, []string{"edited.lgoslife: input", "damaged in bytes"}},
	} {
		name := filepath.Join(t.TempDir(), c.name)
		if err := os.WriteFile(name, c.file, 0o600); err != nil {
			t.Fatal(err)
		}
		code, out, errs := command(t, append(strings.Fields(c.command), name)...)
		said := strings.Join(strings.Fields(out+errs), " ")
		for _, want := range c.want {
			if code != c.code || !strings.Contains(said, want) {
				t.Errorf("%s %s: exit %d, want %d and %q:\n%s%s", c.command, c.name, code, c.code, want, out, errs)
			}
		}
	}
}
