package release

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestReleaseDisksUpgrade upgrades the spaces on each release's stored disks. Their owner must be shown the same as before, by
// the node that upgrades and by one that imports the upgrade.
func TestReleaseDisksUpgrade(t *testing.T) {
	upgraded, older := 0, 0
	paths, _ := filepath.Glob(filepath.Join("testdata", "*", "files", diskFile))
	for _, path := range paths {
		d, err := loadDisk(filepath.Dir(path))
		if err != nil {
			t.Fatal(err)
		}
		if d.Release >= wire.V6 { // its spaces were founded with version 3
			continue
		}
		older++
		t.Run(path, func(t *testing.T) { upgraded += checkUpgrade(t, d, nil) })
	}
	stories, _ := filepath.Glob(filepath.Join("testdata", "*", "files", storyFile))
	for _, path := range stories {
		var story storedStory
		b, err := readGzip(path)
		if err != nil || json.Unmarshal(b, &story) != nil {
			t.Fatalf("%s cannot be read: %v", path, err)
		}
		t.Run(path, func(t *testing.T) { upgraded += checkUpgrade(t, &story.Disk, story.Reads) })
	}
	if upgraded != 2*older+len(stories) {
		t.Errorf("%d spaces were upgraded, want the two of each of %d releases and those of %d stories", upgraded, older, len(stories))
	}
}

// checkUpgrade returns the number of the disk's spaces that it has upgraded.
func checkUpgrade(t *testing.T, d *storedDisk, reads map[string][]byte) (upgraded int) {
	d.Release = wire.Newest
	n := mustBoot(t, d, d.Records)
	before := shownBy(t, n, reads)
	copied := mustBoot(t, d, d.Records)
	for name := range sorted(n.spaces) {
		if mustAsk(t, n, "view_charter", name, map[string]any{})["version"] == uint64(3) {
			continue
		}
		mustAsk(t, n, "upgrade_space", name, map[string]any{})
		mustAsk(t, copied, "import_space", name, map[string]any{"bundle": mustAsk(t, n, "export_space", name, map[string]any{})["bundle"]})
		for _, x := range []*loneNode{n, copied} {
			charter, trash := mustAsk(t, x, "view_charter", name, map[string]any{}), mustAsk(t, x, "view_trash", name, map[string]any{})
			if charter["version"] != uint64(3) || trash["enabled"] != true || trash["total"] != uint64(0) {
				t.Errorf("%s: want version 3 and an empty trash, got %v and %v", name, charter, trash)
			}
		}
		upgraded++
	}
	for _, x := range []*loneNode{n, copied} {
		after := shownBy(t, x, reads)
		for _, key := range slices.Sorted(maps.Keys(before)) {
			if !reflect.DeepEqual(before[key], withoutRoomRights(after[key])) {
				t.Errorf("%s has changed:\nbefore %v\nafter  %v", key, before[key], after[key])
			}
		}
	}
	return upgraded
}

// withoutRoomRights removes the fields that a room's view gains under charter version 3.
func withoutRoomRights(view any) any {
	items, _ := view.([]any)
	for _, item := range items {
		switch room := item.(type) {
		case map[any]any:
			delete(room, "manager")
			delete(room, "barred")
		case map[string]any:
			delete(room, "manager")
			delete(room, "barred")
		}
	}
	return view
}

// shownBy returns the state of a node's spaces, its applications' views with those of each item, and the replies to some reads.
func shownBy(t *testing.T, n *loneNode, reads map[string][]byte) map[string]any {
	all, err := n.views()
	if err != nil {
		t.Fatal(err)
	}
	for name, id := range sorted(n.spaces) {
		for _, query := range []string{step.InspectState, step.InspectVoid, step.InspectRights} {
			all[name+" "+query] = slices.Clone(inspector(n.Inspect).ask(query, id[:]))
		}
	}
	for _, part := range []struct{ list, field, view string }{
		{"view_inbox", "channel", "view_channel"}, {"view_rooms", "room", "view_room"},
		{"view_courses", "course", "view_course"}, {"view_goals", "goal", "view_progress"},
	} {
		items, _ := all[part.list].([]any)
		var views []any
		for _, item := range items {
			views = append(views, mustAsk(t, n, part.view, plainSpace, map[string]any{part.field: item.(map[any]any)[part.field]}))
		}
		all[part.view] = views
	}
	for name, body := range sorted(reads) {
		reply, err := n.request(name, body)
		if err != nil {
			t.Fatal(err)
		}
		all["story's "+name] = reply[storyResults[name]]
	}
	return all
}

func mustBoot(t *testing.T, d *storedDisk, records []step.Record) *loneNode {
	t.Helper()
	n, err := d.boot(records)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func mustAsk(t *testing.T, n *loneNode, do, space string, fields map[string]any) map[string]any {
	t.Helper()
	reply, err := n.ask(do, space, fields)
	if err != nil {
		t.Fatal(err)
	}
	return reply
}
