//go:build !wasm

package live

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// vouches reports whether a store claims to have all that its beacon ever acknowledged.
func vouches(t testing.TB, data string) (found bool) {
	t.Helper()
	db, err := bolt.Open(filepath.Join(data, beaconStore), 0o600, &bolt.Options{ReadOnly: true})
	check(t, err)
	defer db.Close()
	check(t, db.View(func(tx *bolt.Tx) error {
		key, _ := tx.Bucket([]byte("records-1")).Cursor().Seek([]byte("kbeacon/"))
		found = bytes.HasPrefix(key, []byte("kbeacon/"))
		return nil
	}))
	return found
}

func TestBackupOfRunningBeacon(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(filepath.Join(t.TempDir(), strings.Repeat("a long path ", 10)))) // longer than a socket's may be
	ann := user("ann").join(t, s.URL, s.MemberToken)
	channel := createChannel(t, ann)
	durable := make(chan op.ID, 30)
	go func() {
		defer close(durable)
		for i := range cap(durable) {
			w, err := ann.Write(contextOf(t), "send_message", native.Fields{"channel": channel, "text": fmt.Sprint(i)})
			if err == nil && w.Durable(contextOf(t)) == nil {
				durable <- w.Op
			}
		}
	}()
	before := []op.ID{<-durable, <-durable, <-durable}
	running, stopped := filepath.Join(t.TempDir(), "running"), filepath.Join(t.TempDir(), "stopped")
	saved, err := Backup(s.options.Data, running)
	check(t, err)
	if !slices.Equal(saved.Names, []string{serverFile, beaconFile, beaconStore}) {
		t.Errorf("the backup has %v", saved)
	}
	all := slices.Clone(before)
	for id := range durable {
		all = append(all, id)
	}
	_, err = Backup(s.options.Data, running)
	expectError(t, err, "exists: choose another name")
	check(t, errors.Join(ann.Close(), s.Close()))
	_, err = Backup(s.options.Data, stopped)
	check(t, err)

	for backup, want := range map[string][]op.ID{running: before, stopped: all} {
		data := filepath.Join(t.TempDir(), "restored")
		_, err = Restore(backup, data)
		check(t, err)
		if !vouches(t, s.options.Data) || vouches(t, data) {
			t.Error("only the original store may vouch for all that its beacon has acknowledged")
		}
		restored := start(t, optionsIn(data))
		if restored.MemberToken != s.MemberToken || slices.ContainsFunc(want, func(id op.ID) bool { return !holds(restored.node, id) }) {
			t.Errorf("the server from %s has another link, or lacks one of %d durable operations", backup, len(want))
		}
		_, err = Restore(backup, data)
		expectError(t, err, "is not empty")
	}
}

func formatOf(t testing.TB, backup string) string {
	content, err := os.ReadFile(backup)
	check(t, err)
	unpacked, err := gzip.NewReader(bytes.NewReader(content))
	check(t, err)
	archive := tar.NewReader(unpacked)
	_, err = archive.Next()
	check(t, err)
	format, err := io.ReadAll(archive)
	check(t, err)
	return string(format)
}

func TestBackupHasFoundedSpaces(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	ann, o := user("ann"), withSpaces(optionsIn(t.TempDir()))
	s := start(t, o)
	check(t, ann.present(t, s.URL, s.MemberToken))
	without, with := filepath.Join(t.TempDir(), "without"), filepath.Join(t.TempDir(), "with")
	_, err := Backup(o.Data, without)
	check(t, err)
	owner, space := ann.foundAnother(t, s.URL, s.space.id[:], "Thesis")
	channel := createChannel(t, owner)
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "in the backup"})
	_, err = ann.register(t, s.URL, space, "Empty")
	check(t, err)
	saved, err := Backup(o.Data, with)
	check(t, err)
	if formatOf(t, without) != "1\n" || formatOf(t, with) != "2\n" {
		t.Errorf("the formats are %q without and %q with founded spaces, want 1 and 2", formatOf(t, without), formatOf(t, with))
	}
	check(t, errors.Join(owner.Close(), s.Close()))

	o.Data = filepath.Join(t.TempDir(), "restored")
	restored, err := Restore(with, o.Data)
	check(t, err)
	want := []string{serverFile, beaconFile, beaconStore, spacesFolder}
	if !slices.Equal(saved.Names, want) || !slices.Equal(restored.Names, want) {
		t.Errorf("%v were saved and %v restored, want %v", saved, restored, want)
	}
	folder := filepath.Join(spacesFolder, folderOf(op.SpaceID(space)))
	if !vouches(t, filepath.Join(s.options.Data, folder)) || vouches(t, filepath.Join(o.Data, folder)) {
		t.Error("only the original store may vouch for all that its beacon has acknowledged")
	}
	if _, cure := StallAfterRestore(o.Data); !strings.Contains(cure, "each space that a member has founded") {
		t.Errorf("the cure is %q", cure)
	}
	s = start(t, o)
	owner = ann.enter(t, foundedIn(t, s, space), space)
	awaitText(t, owner, channel, "in the backup")
	var h health
	getJSON(t, s.URL+healthPath, &h)
	if h.Founded != (foundedHealth{Spaces: 2, Missing: 1, Stalled: 2}) {
		t.Errorf("the founded spaces' health is %+v, want both stalled, and the empty one missing", h.Founded)
	}

	// The owner ends the stall of one space, as the page does.
	stalled := func(query string) bool {
		var reply struct{ Stalled bool }
		getJSON(t, s.URL+stallPath+query, &reply)
		return reply.Stalled
	}
	eventually(t, "the owner has resumed the space", func() bool {
		check(t, owner.Read(contextOf(t), "force_checkpoint", nil, nil))
		return !stalled(fmt.Sprintf("?space=%x", space))
	})
	if !stalled("") {
		t.Error("the first space's stall has ended too")
	}
}

// archiveOf returns a backup with entries that alternate between names and contents.
func archiveOf(t testing.TB, entries ...string) []byte {
	var b bytes.Buffer
	packed := gzip.NewWriter(&b)
	archive := tar.NewWriter(packed)
	for entry := range slices.Chunk(entries, 2) {
		check(t, archive.WriteHeader(&tar.Header{Name: entry[0], Size: int64(len(entry[1]))}))
		_, err := archive.Write([]byte(entry[1]))
		check(t, err)
	}
	check(t, errors.Join(archive.Close(), packed.Close()))
	return b.Bytes()
}

// restoreBytes checks that a restore that fails leaves no file of the backup, and no folder that a server takes for new.
func restoreBytes(t testing.TB, content []byte) error {
	t.Helper()
	dir := t.TempDir()
	backup, data := filepath.Join(dir, "backup"), filepath.Join(dir, "data")
	check(t, os.WriteFile(backup, content, 0o600))
	_, err := Restore(backup, data)
	beside, _ := os.ReadDir(dir)
	if len(beside) != 2 {
		t.Errorf("after %v, the data folder's parent has %v", err, beside)
	}
	if err == nil {
		return nil
	}
	if inside := filesWith(t, data, ""); !slices.Equal(inside, []string{filepath.Join(data, lockFile)}) {
		t.Errorf("after %v, the data folder has %v", err, inside)
	}
	_, refusal := Start(optionsIn(data))
	expectError(t, refusal, "has not finished")
	return err
}

func TestBadBackups(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	path := filepath.Join(t.TempDir(), "backup")
	_, err := Backup(s.options.Data, path)
	check(t, err)
	whole, err := os.ReadFile(path)
	check(t, err)
	keys, err := os.ReadFile(filepath.Join(s.options.Data, serverFile))
	check(t, err)
	const founded = "spaces/0123456789abcdef/"
	for _, c := range []struct {
		content []byte
		text    string
	}{
		{nil, "not a file that `lgos-sim backup` wrote"},
		{archiveOf(t, "notes.txt", "text"), "not a file that `lgos-sim backup` wrote"},
		{archiveOf(t, formatEntry, "3\n"), `it has format "3"`},
		{archiveOf(t, formatEntry, spacesFormat, "spaces/../server.json", ""), `unexpected entry "spaces/../server.json"`},
		{archiveOf(t, formatEntry, spacesFormat, founded+"notes.txt", ""), "unexpected entry"},
		{archiveOf(t, formatEntry, spacesFormat, founded+serverFile, string(keys)), "it holds no keys"},
		{archiveOf(t, formatEntry, backupFormat, serverFile, string(keys), serverFile, string(keys)), `the entry "server.json" twice`},
		{archiveOf(t, formatEntry, backupFormat), "it holds no keys"},
		{archiveOf(t, formatEntry, backupFormat, "../outside", ""), `unexpected entry "../outside"`},
		{archiveOf(t, formatEntry, backupFormat, serverFile, "{}"), "server.json cannot be used"},
		{whole[:len(whole)/2], "damaged or incomplete"},
		{whole[:len(whole)-4], "damaged or incomplete"},
	} {
		expectError(t, restoreBytes(t, c.content), c.text)
	}
	_, err = Backup(t.TempDir(), filepath.Join(t.TempDir(), "backup"))
	expectError(t, err, "name the data folder with --data")
}

func FuzzRestore(f *testing.F) {
	f.Add(formatEntry, backupFormat, serverFile, `{"format": 2, "sealed": {}}`)
	f.Add(formatEntry, backupFormat, beaconFile, `{"format": 2, "beacon": true, "issuer_secret": ""}`)
	f.Add(formatEntry, spacesFormat, "spaces/0123456789abcdef/server.json", `{"format": 2, "kind": "project"}`)
	f.Fuzz(func(t *testing.T, first, format, name, content string) {
		if strings.ContainsRune(first+name, 0) || strings.HasSuffix(first, "/") || strings.HasSuffix(name, "/") {
			return // tar cannot write them
		}
		restoreBytes(t, archiveOf(t, first, format, name, content))
	})
}
