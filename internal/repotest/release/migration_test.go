package release

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// migrate runs the newest node alone on a stored disk for some seconds, and returns the records that it leaves.
func migrate(d *storedDisk, window time.Duration) (records []step.Record) {
	config := node.Config{Store: op.NewStore(8 << 20), Kernel: kernel.Release(wire.Newest), Fanout: 2, Period: time.Second, Receipts: 1, RollbackWindow: window}
	for _, genesis := range sorted(d.Genesis) {
		config.Spaces = append(config.Spaces, node.Space{Genesis: genesis})
	}
	n, disk, timers := node.New(config), map[string][]byte{}, map[step.TimerID]time.Duration{}
	for _, r := range d.Records {
		disk[r.Key] = r.Value
	}
	queue := []step.Input{&step.Boot{Life: 8, Entropy: [32]byte{8}, Disk: d.Records}}
	for now := time.Duration(0); now < 10*time.Second; now += 50 * time.Millisecond {
		for _, id := range slices.Sorted(maps.Keys(timers)) {
			if timers[id] <= now {
				delete(timers, id)
				queue = append(queue, &step.Timer{ID: id})
			}
		}
		for ; len(queue) > 0; queue = queue[1:] {
			out := step.Effects{NextConn: 1}
			n.Step(step.Now{Mono: now}, queue[0], &out)
			for _, e := range out.List {
				switch e := e.(type) {
				case *step.SetTimer:
					timers[e.ID] = now + e.After
				case *step.Commit:
					for _, key := range e.Delete {
						delete(disk, key)
					}
					for _, r := range e.Put {
						disk[r.Key] = r.Value
					}
					queue = append(queue, &step.Committed{ID: e.ID, Strict: e.Strict})
				}
			}
		}
	}
	for key, value := range sorted(disk) {
		records = append(records, step.Record{Key: key, Value: value})
	}
	return records
}

// TestReleaseDisksMigrate migrates each release's stored disk. The newest node must read from it what the release's node
// reads from the original: before the migration, after it, and after the rollback window. So must the release's node
// within the window.
func TestReleaseDisksMigrate(t *testing.T) {
	disks, _ := filepath.Glob(filepath.Join("testdata", "*", snapshot.FilesDir, diskFile))
	if len(disks) == 0 {
		t.Fatal("there are no stored disks")
	}
	for _, disk := range disks {
		dir := filepath.Dir(disk)
		want, err := readDisk(dir)
		d, loadErr := loadDisk(dir)
		if err != nil || loadErr != nil {
			t.Fatal(err, loadErr)
		}
		expanded, contracted := migrate(d, time.Hour), migrate(d, 2*time.Second)
		if slices.ContainsFunc(contracted, func(r step.Record) bool { return strings.HasPrefix(r.Key, "op/") && len(r.Value) > 0 }) {
			t.Errorf("%s: records of format 1 outlast the window", dir)
		}
		for _, c := range []struct {
			name    string
			release uint8
			records []step.Record
		}{
			{"not migrated", wire.Newest, d.Records}, {"migrated", wire.Newest, expanded},
			{"rolled back", d.Release, expanded}, {"after the window", wire.Newest, contracted},
		} {
			changed, copied := *d, t.TempDir()
			changed.Release, changed.Records = c.release, c.records
			if err := changed.save(copied); err != nil {
				t.Fatal(err)
			}
			got, err := readDisk(copied)
			if err != nil {
				t.Fatalf("%s, %s: %v", dir, c.name, err)
			}
			if breaks := contentsOf(got).Breaks(contentsOf(want)); len(breaks) > 0 {
				t.Errorf("%s, %s: the node does not read what the release wrote:\n%s", dir, c.name, strings.Join(breaks, "\n"))
			}
		}
	}
}
