//go:build !wasm

package live

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAnInterruptedFirstStartIsRepeated(t *testing.T) {
	t.Parallel()
	o := optionsIn(filepath.Join(t.TempDir(), "data"))
	o.NoBeacon = true
	s := start(t, o)
	expectFirstStart := func(when string, want bool) {
		t.Helper()
		own, err := beaconSetup(&o.NodeOptions)
		check(t, err)
		if own.FirstStart != want {
			t.Errorf("%s: want FirstStart %v, got %v", when, want, own.FirstStart)
		}
	}
	store := filepath.Join(o.Data, beaconStore)
	expectFirstStart("at first", true)
	check(t, os.WriteFile(store, nil, 0o600))
	expectFirstStart("after a crash that left an empty store", true)
	n, err := OpenBeacon(o.NodeOptions, s.URL)
	check(t, err)
	check(t, n.Close())
	check(t, os.Remove(store))
	expectFirstStart("after the loss of a store that was in use", false)
}
