//go:build !wasm

package live

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const founder = user("ann")

// threeSpaces is a stopped server's data folder with a first space and two founded ones. founder is in all.
type threeSpaces struct {
	data       string
	ids        [3][]byte
	operations [3]int
}

func newThreeSpaces(t *testing.T) *threeSpaces {
	s := start(t, withSpaces(optionsIn(t.TempDir())))
	x := &threeSpaces{data: s.options.Data}
	x.ids[0] = s.space.id[:]
	check(t, founder.present(t, s.URL, s.MemberToken))
	for i := 1; i < len(x.ids); i++ {
		var owner *native.Node
		owner, x.ids[i] = founder.foundAnother(t, s.URL, x.ids[0], fmt.Sprint("Space ", i))
		createChannel(t, owner)
		check(t, owner.Close())
	}
	for i, id := range x.ids {
		x.operations[i] = activityOf(t, s, founder.member(id))[0].Operations
	}
	check(t, s.Close())
	return x
}

// folder returns that of a space, relative to the data folder.
func (x *threeSpaces) folder(space int) string {
	if space == 0 {
		return "."
	}
	return filepath.Join(spacesFolder, folderOf(op.SpaceID(x.ids[space])))
}

func copyOf(t testing.TB, data string) string {
	dir := filepath.Join(t.TempDir(), "copy")
	check(t, os.CopyFS(dir, os.DirFS(data)))
	return dir
}

// expectWhole verifies that a server has all operations of each space but one.
func (x *threeSpaces) expectWhole(t *testing.T, s *Server, except int) {
	t.Helper()
	for i, id := range x.ids {
		a := activityOf(t, s, founder.member(id))[0]
		switch {
		case i == except && a.Refused != "" && i > 0:
			t.Errorf("the damaged space refuses its owner for good: %s", a.Refused)
		case i != except && (a.Counts == nil || a.Operations < x.operations[i]):
			t.Errorf("space %d has %+v, want at least %d operations", i, a, x.operations[i])
		}
	}
}

// logBook collects the lines of a server's log.
type logBook struct {
	mu   sync.Mutex
	text strings.Builder
}

func (b *logBook) add(line string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.text.WriteString(line + "\n")
}

func (b *logBook) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

func healthOf(t testing.TB, s *Server) (h health, status int) {
	status = getJSON(t, s.URL+healthPath, &h)
	return h, status
}

// damages maps a name to the new content of a file, given its own and that of another space. nil removes the file.
var damages = map[string]func(own, foreign []byte) []byte{
	"missing": func(_, _ []byte) []byte { return nil },
	"empty":   func(_, _ []byte) []byte { return []byte{} },
	"cut":     func(own, _ []byte) []byte { return own[:min(len(own)/2, 3*os.Getpagesize())] },
	"garbled": garble,
	"foreign": func(_, foreign []byte) []byte { return foreign },
}

// garble leaves the header pages of a store, or the first half of a smaller file.
func garble(own, _ []byte) []byte {
	kept := min(len(own)/2, 2*os.Getpagesize())
	return append(own[:kept], bytes.Repeat([]byte{0xff}, len(own)-kept)...)
}

func damageFile(t testing.TB, path, foreignPath string, damage func(own, foreign []byte) []byte) {
	own, err := os.ReadFile(path)
	check(t, err)
	foreign, err := os.ReadFile(foreignPath)
	check(t, err)
	check(t, os.Remove(path))
	if content := damage(own, foreign); content != nil {
		check(t, os.WriteFile(path, content, 0o600))
	}
}

// TestDamageCostsNoOtherSpace damages each file of the first space and of a founded one, in each way. The other spaces must start,
// and come back whole from a backup of the stopped server, and from one of the running server.
func TestDamageCostsNoOtherSpace(t *testing.T) {
	t.Parallel()
	x := newThreeSpaces(t)
	for space, label := range []string{"first", "founded"} {
		for _, file := range savedFiles {
			for name := range damages {
				if name == "garbled" || !testing.Short() {
					t.Run(label+"/"+file+"/"+name, func(t *testing.T) { x.checkDamage(t, space, file, name) })
				}
			}
		}
	}
}

func (x *threeSpaces) checkDamage(t *testing.T, space int, file, damage string) {
	o := withSpaces(optionsIn(copyOf(t, x.data)))
	path := filepath.Join(o.Data, x.folder(space), file)
	damageFile(t, path, filepath.Join(x.data, x.folder(2), file), damages[damage])
	if space == 0 && file == serverFile && damage == "foreign" {
		path = "belongs to another space than " + serverFile // nothing shows which of the two files is the wrong one
	}
	isSilent := damage == "missing" && file != serverFile // as in a folder with --no-beacon
	x.checkBackup(t, o.Data, space, path, isSilent)

	var log logBook
	o.Log = log.add
	s := start(t, o)
	x.expectWhole(t, s, space)
	h, status := healthOf(t, s)
	switch {
	case file == beaconFile && damage != "foreign":
		x.expectWhole(t, s, -1) // the server has written it again
	case file == serverFile && damage == "missing" && space > 0:
		x.expectWhole(t, s, -1) // from the escrow in beaconFile
	case file == beaconStore && (damage == "missing" || damage == "empty"):
		if !strings.Contains(log.String(), path+" is missing or empty") || h.Founded.Missing != space {
			t.Errorf("the health is %+v, and the log has %q", h, log.String())
		}
	case !strings.Contains(log.String(), path):
		t.Errorf("the log does not name the file: %q", log.String())
	case space == 0 && (status != http.StatusServiceUnavailable || h.Status != "damaged" || h.Founded.Failing != 0):
		t.Errorf("the health is %d, %+v, want a damaged first space alone", status, h)
	case space > 0 && (status != http.StatusOK || h.Founded != foundedHealth{Spaces: 2, Failing: 1}):
		t.Errorf("the health is %d, %+v, want one failing space of two", status, h)
	}
	x.checkBackup(t, o.Data, space, path, true)
}

// checkBackup verifies that a backup names a damaged file, unless it may be silent, and that it restores the other spaces.
func (x *threeSpaces) checkBackup(t *testing.T, data string, space int, damaged string, maySaveAll bool) {
	t.Helper()
	backup := filepath.Join(t.TempDir(), "backup")
	saved, err := Backup(data, backup)
	check(t, err)
	leftOut := fmt.Sprint(errors.Join(saved.LeftOut...))
	namesIt := strings.Contains(leftOut, damaged) && !strings.Contains(leftOut, "in use")
	if !namesIt && (len(saved.LeftOut) > 0 || !maySaveAll) {
		t.Errorf("the backup leaves out %s, want the damage of %s", leftOut, damaged)
	}
	o := withSpaces(optionsIn(t.TempDir()))
	restored, err := Restore(backup, o.Data)
	if err != nil || len(restored.LeftOut) > 0 {
		t.Fatalf("the restore gives %v, and leaves out %v", err, restored.LeftOut)
	}
	s := start(t, o)
	x.expectWhole(t, s, space)
	check(t, s.Close())
}

// TestDamagedCopiesCostNoSpace damages the stores that no backup has.
func TestDamagedCopiesCostNoSpace(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	x := newThreeSpaces(t)
	for _, file := range []string{ownerStore, gatewayStore} {
		o := withSpaces(optionsIn(copyOf(t, x.data)))
		o.NoBeacon, o.Gun = file == ownerStore, file == gatewayStore
		check(t, os.WriteFile(filepath.Join(o.Data, file), []byte("text"), 0o600))
		s := start(t, o)
		x.expectWhole(t, s, 0)
		if h, _ := healthOf(t, s); h.Status != "damaged" {
			t.Errorf("with a damaged %s, the health is %+v", file, h)
		}
		x.checkBackup(t, o.Data, -1, "no file", true)
	}
}

// TestRestoreSetsDamageAside restores what v0.7 wrote for a folder with a garbled store.
func TestRestoreSetsDamageAside(t *testing.T) {
	t.Parallel()
	x := newThreeSpaces(t)
	garbled := filepath.Join(x.folder(1), beaconStore)
	entries := []string{formatEntry, spacesFormat}
	for space := range x.ids {
		for _, name := range savedFiles {
			name = filepath.Join(x.folder(space), name)
			content, err := os.ReadFile(filepath.Join(x.data, name))
			check(t, err)
			if name == garbled {
				content = garble(content, nil)
			}
			entries = append(entries, filepath.ToSlash(name), string(content))
		}
	}
	backup, o := filepath.Join(t.TempDir(), "backup"), withSpaces(optionsIn(t.TempDir()))
	check(t, os.WriteFile(backup, archiveOf(t, entries...), 0o600))
	restored, err := Restore(backup, o.Data)
	check(t, err)
	expectError(t, errors.Join(restored.LeftOut...), filepath.Join(o.Data, garbled)+" is damaged")
	if !exists(filepath.Join(o.Data, garbled+damagedSuffix)) {
		t.Error("the damaged store is gone")
	}
	s := start(t, o)
	x.expectWhole(t, s, 1)
	if h, _ := healthOf(t, s); h.Founded.Missing != 1 {
		t.Errorf("the health is %+v, want one missing space", h)
	}
}

// TestWhollyDamagedSpaceIsAwaited has a backup in which no file of a space is usable. It must not look removed.
func TestWhollyDamagedSpaceIsAwaited(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	x := newThreeSpaces(t)
	for _, name := range savedFiles {
		check(t, os.WriteFile(filepath.Join(x.data, x.folder(1), name), []byte("text"), 0o600))
	}
	x.checkBackup(t, x.data, 1, x.folder(1), false)
}

// TestDamageOnFurtherServer damages each file of a further server's first space and of a founded one.
func TestDamageOnFurtherServer(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	o := withSpaces(optionsIn(t.TempDir()))
	o.BeaconURLs = []string{freeURL(t)}
	first := start(t, o)
	second := startFurther(t, first, 1)
	founder.join(t, first.URL, first.MemberToken)
	var spaces [2][]byte
	for i := range spaces {
		own, err := founder.register(t, first.URL, first.space.id[:], fmt.Sprint("Space ", i))
		check(t, err)
		spaces[i] = own.Space
		foundedIn(t, second, own.Space)
	}
	check(t, second.Close())
	for _, folder := range []string{".", filepath.Join(spacesFolder, folderOf(op.SpaceID(spaces[0])))} {
		for _, file := range []string{beaconFile, beaconStore} {
			damaged := second.options
			damaged.Data = copyOf(t, second.options.Data)
			path := filepath.Join(damaged.Data, folder, file)
			damageFile(t, path, path, garble)
			s, err := StartBeacon(damaged, "")
			check(t, err)
			h, _ := healthOf(t, s)
			isWhole := activityOf(t, s, founder.member(spaces[1]))[0].Counts != nil
			if !isWhole || !IsFurtherBeacon(damaged.Data) || (h.Status == "damaged") == (h.Founded.Failing == 1) {
				t.Errorf("with %s damaged, the health is %+v, and the other space runs: %v", path, h, isWhole)
			}
			saved, err := Backup(damaged.Data, filepath.Join(t.TempDir(), "backup"))
			check(t, errors.Join(err, s.Close()))
			expectError(t, errors.Join(saved.LeftOut...), path)
		}
	}
}
