//go:build !wasm

package live

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// TestRestoredServerNamesItsStall needs no write to find the stall. The released fields of the health stay as they were.
func TestRestoredServerNamesItsStall(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	stallOf := func(s *Server) *stall {
		response, err := http.Get(s.URL + healthPath)
		check(t, err)
		defer response.Body.Close()
		var h health
		check(t, json.NewDecoder(response.Body).Decode(&h))
		if response.StatusCode != http.StatusOK || h.Status != "ok" {
			t.Fatalf("the health is %d, %+v; want 200, ok", response.StatusCode, h)
		}
		return h.Stall
	}
	check(t, s.Close())
	s = start(t, s.options)
	if got := stallOf(s); got != nil {
		t.Errorf("a restarted server has the stall %+v", got)
	}
	backup, o := filepath.Join(t.TempDir(), "backup"), optionsIn(filepath.Join(t.TempDir(), "restored"))
	_, err := Backup(s.options.Data, backup)
	check(t, err)
	check(t, s.Close())
	_, err = Restore(backup, o.Data)
	check(t, err)
	warning, cure := StallAfterRestore(o.Data)
	if !strings.Contains(warning, "will stall:") || !strings.Contains(cure, "--force-checkpoint") {
		t.Errorf("restore says %q and %q", warning, cure)
	}

	logged := make(chan string, 16)
	o.Log = func(line string) { logged <- line }
	awaitLine := func(part string) {
		eventually(t, "the server logs: "+part, func() bool { return len(logged) > 0 && strings.Contains(<-logged, part) })
	}
	s = start(t, o)
	if got := stallOf(s); got == nil || got.Cause != "lost-votes" || got.Cure != cure {
		t.Fatalf("the restored server has the stall %+v", got)
	}
	awaitLine(cure)
	s.forceCheckpoint()
	awaitLine("checkpoints have resumed")
	if got := stallOf(s); got != nil {
		t.Errorf("the stall %+v outlasts its cure", got)
	}
}

func TestStallsOfThreeBeacons(t *testing.T) {
	for _, c := range []struct {
		stalled, conflict, lostVotes bool
		reachable                    int
		want                         string
	}{
		{reachable: 1},
		{lostVotes: true, reachable: 3},
		{stalled: true, lostVotes: true, reachable: 1, want: "beacons-down"},
		{stalled: true, reachable: 2, want: "too-few-votes"},
		{conflict: true, reachable: 3, want: "conflict"},
	} {
		f := native.Finality{Checkpoints: true, Quorum: 2, Stalled: c.stalled, Conflict: c.conflict}
		got := ""
		if found := diagnoseStall(f, health{Beacons: 3, ReachableBeacons: c.reachable}, c.lostVotes, true); found != nil {
			got = found.Cause
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
