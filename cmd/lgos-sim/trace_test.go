package main

import (
	"strings"
	"testing"
)

// TestTraceNames checks that --names changes ids and nothing else, and that timers have names without it.
func TestTraceNames(t *testing.T) {
	args := []string{"trace", "calm-day@1", "--nodes", "12", "--host", "3", "--to", "2s"}
	plain, named := must(t, args...), must(t, append(args, "--names")...)
	if strings.Contains(plain, "timer 540") || !strings.Contains(plain, "<- timer compare-heads\n") || !strings.Contains(named, "request client") {
		t.Errorf("want the names of timers by default and those of requests with --names, got\n%s\nand\n%s", plain, named)
	}
	a, b := strings.Fields(plain), strings.Fields(named)
	if len(a) != len(b) {
		t.Fatalf("%d words by default, %d with --names", len(a), len(b))
	}
	for i := range a {
		if a[i] != b[i] && strings.Trim(a[i], "0123456789,") != "" {
			t.Errorf("--names changed %q, which is no id, to %q", a[i], b[i])
		}
	}
}
