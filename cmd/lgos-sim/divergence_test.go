package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

func TestFirstDivergence(t *testing.T) {
	// Each letter is the digest at one second. A space is a second without a checkpoint.
	record := func(digests string) *results.Record {
		r := &results.Record{Virtual: results.Seconds(time.Duration(len(digests)) * time.Second)}
		for i, digest := range digests {
			if digest != ' ' {
				r.Checkpoints = append(r.Checkpoints, results.Checkpoint{At: results.Seconds(time.Duration(i+1) * time.Second), Digest: string(digest)})
			}
		}
		return r
	}
	for _, c := range []struct{ name, earlier, run, want string }{
		{"equal", "ab d", "ab d", ""},
		{"an old record has more checkpoints", "abcdefg", "ab d f ", ""},
		{"the run has more", "ab d", "abcd", ""},
		{"another digest", "abcd", "axyz", "in the virtual second that ends at 2 s"},
		{"another digest after a thinned period", "abcdef", "ab d x", "between 4s and 6s of virtual time"},
		{"the run ends earlier", "abcd", "ab", "in the virtual second that ends at 3 s"},
	} {
		got := ""
		if d, differs := firstDivergence(record(c.earlier).Checkpoints, record(c.run)); differs {
			got = d.String()
		}
		if got != c.want {
			t.Errorf("%s: want %q, got %q", c.name, c.want, got)
		}
	}
}

// recordIdleRun runs two nodes that do nothing for a time, and returns the run's folder and the size of its record.
func recordIdleRun(t *testing.T, idle time.Duration) (dir string, size int64) {
	t.Helper()
	dir = t.TempDir()
	file := filepath.Join(t.TempDir(), "idle.yaml")
	scenario := "nodes: 2\nduration: 10s\nnetwork: {kind: fixed, latency: 20ms}\nwork: [{kind: chat, operations: 6}]\n" +
		"gaps: [{at: 5s, length: " + idle.String() + "}]\n"
	if err := os.WriteFile(file, []byte(scenario), 0o644); err != nil {
		t.Fatal(err)
	}
	must(t, "run", file, "--device", "cpu", "--out", dir)
	info, err := os.Stat(filepath.Join(dir, results.FileName))
	if err != nil {
		t.Fatal(err)
	}
	return dir, info.Size()
}

// TestRecordsBarelyGrowWithIdleTime notices any part of a record that has an entry for each second or so.
func TestRecordsBarelyGrowWithIdleTime(t *testing.T) {
	_, short := recordIdleRun(t, time.Hour)
	dir, long := recordIdleRun(t, 4*time.Hour)
	if long-short > 120_000 {
		t.Errorf("want two doublings of the idle time to add at most 120 kB, got %d and %d bytes", short, long)
	}
	expectReplay(t, []string{dir}, exitPass, "digest and verdicts as recorded")
}

func TestRecordOfThirtyIdleDaysReplays(t *testing.T) {
	slow.Skip(t)
	dir, size := recordIdleRun(t, 30*24*time.Hour-10*time.Minute) // with the rest of the run, nearly the limit
	if size > 10_000_000 {
		t.Errorf("want a record of at most 10 MB, got %d bytes", size)
	}
	expectReplay(t, []string{dir}, exitPass, "digest and verdicts as recorded")
}
