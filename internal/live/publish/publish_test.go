//go:build !wasm

package publish

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pageWith returns a built page whose node is a text.
func pageWith(t *testing.T, node string, diskFormat uint8) string {
	dir := t.TempDir()
	release := setup.ThisRelease(sha256.Sum256([]byte(node)))
	release.DiskFormat = diskFormat
	described, err := json.Marshal(release)
	check(t, err)
	check(t, os.WriteFile(filepath.Join(dir, releaseFile), described, 0o600))
	check(t, os.WriteFile(filepath.Join(dir, nodeFile), []byte(node), 0o600))
	return dir
}

// publisher has a page with the node "bundled", and keys.
type publisher struct {
	*testing.T
	Options
	rootKey string
	root    [32]byte
}

func newPublisher(t *testing.T) *publisher {
	keys := t.TempDir()
	o := Options{To: pageWith(t, "bundled", 2), Percent: 100, Key: filepath.Join(keys, "key"), Now: time.Now(), Lifetime: time.Hour}
	return &publisher{T: t, Options: o, rootKey: filepath.Join(keys, "root")}
}

func (p *publisher) run(change func(*Options)) error {
	o := p.Options
	change(&o)
	r, err := Run(o)
	if err == nil {
		p.root = r.Root
	}
	return err
}

func (p *publisher) release(node string, diskFormat uint8) func(*Options) {
	from := pageWith(p.T, node, diskFormat)
	return func(o *Options) {
		o.From = from
		if p.root == [32]byte{} {
			o.RootKey = p.rootKey
		}
	}
}

func rollback(o *Options) { o.Action = Rollback }

func (p *publisher) manifest() []byte {
	file, err := os.ReadFile(filepath.Join(p.To, step.UpdateManifestKey))
	check(p.T, err)
	return file
}

// expectTabsRun gives a tab's launcher all that the page has, and checks what it starts.
func (p *publisher) expectTabsRun(want string) {
	p.Helper()
	records := []step.Record{{Key: step.UpdateManifestKey, Value: p.manifest()}}
	artefacts, _ := filepath.Glob(filepath.Join(p.To, step.UpdateArtefactKey, "*"))
	for _, path := range artefacts {
		file, err := os.ReadFile(path)
		check(p.T, err)
		records = append(records, step.Record{Key: step.UpdateArtefactKey + filepath.Base(path), Value: file})
	}
	update := setup.Update{Root: p.root[:], Bundled: setup.ThisRelease(sha256.Sum256([]byte("bundled")))}
	got, err := update.Choose(records)
	check(p.T, err)
	if string(got) != want {
		p.Errorf("tabs run %q, want %q, where \"\" is the bundled node", got, want)
	}
}

func (p *publisher) expectError(change func(*Options), text string) {
	p.Helper()
	before, _ := os.ReadFile(p.Key)
	err := p.run(change)
	after, _ := os.ReadFile(p.Key)
	if err == nil || !strings.Contains(err.Error(), text) || string(before) != string(after) {
		p.Errorf("got %v, want an error with %q that changes nothing", err, text)
	}
}

func TestReleasesAndRollbacks(t *testing.T) {
	p := newPublisher(t)
	for _, node := range []string{"first", "second"} {
		check(t, p.run(p.release(node, 2)))
		p.expectTabsRun(node)
	}
	check(t, p.run(func(o *Options) { o.From, o.Percent = pageWith(t, "for a few", 2), 10 }))
	for _, want := range []string{"second", "first", ""} {
		check(t, p.run(rollback))
		p.expectTabsRun(want)
	}
	p.expectError(rollback, "no release to roll back")
	p.expectError(p.release("second", 2), "was rolled back")
	check(t, p.run(p.release("migrates", 3)))
	p.expectError(rollback, "cannot read the disks that this one has migrated")
}

func TestOwnNodeCannotBeRolledBack(t *testing.T) {
	p := newPublisher(t)
	check(t, p.run(p.release("bundled", 2)))
	p.expectError(rollback, "the page's own node is ruled out too")
}

func TestOnlyTheOfflineKeyRotates(t *testing.T) {
	p := newPublisher(t)
	check(t, p.run(p.release("first", 2)))
	var stolen signingKey
	file, err := os.ReadFile(p.Key)
	check(t, err)
	check(t, json.Unmarshal(file, &stolen))
	m, rotations, err := launcher.Open(stolen.Manifest, p.root)
	check(t, err)
	thief := ed25519.NewKeyFromSeed(make([]byte, 32))
	for _, rotate := range []func([]launcher.Rotation, ed25519.PrivateKey, ed25519.PrivateKey) []launcher.Rotation{launcher.Rotate, launcher.Appoint} {
		_, _, err = launcher.Open(launcher.Sign(&m, rotate(rotations, ed25519.NewKeyFromSeed(stolen.Seed), thief), thief), p.root)
		if err == nil {
			t.Error("the signing key has appointed another")
		}
	}

	check(t, p.run(func(o *Options) { o.Action, o.RootKey = Renew, p.rootKey }))
	check(t, os.Remove(p.Key))
	check(t, p.run(func(o *Options) { o.From, o.RootKey = pageWith(t, "second", 2), p.rootKey }))
	p.expectTabsRun("second")
	_, rotations, err = launcher.Open(p.manifest(), p.root)
	if err != nil || len(rotations) != 3 {
		t.Errorf("after a stolen and a lost key, the manifest has %d rotations and %v, want 3", len(rotations), err)
	}
}

func TestBadOptions(t *testing.T) {
	p, other := newPublisher(t), newPublisher(t)
	p.expectError(func(*Options) {}, "there is no signing key")
	p.expectError(func(o *Options) { o.RootKey = filepath.Join(o.To, "root") }, "anyone could download it")
	p.expectError(func(o *Options) { o.RootKey = o.Key }, "must be two files")
	p.expectError(func(o *Options) { o.Action, o.RootKey = Renew, p.rootKey }, "nothing has been published")
	check(t, p.run(p.release("first", 2)))
	check(t, other.run(other.release("first", 2)))
	p.expectError(func(o *Options) { o.To = t.TempDir() }, "is not a built page")
	p.expectError(func(o *Options) { o.Percent = 0 }, "--percent 0")
	p.expectError(func(o *Options) { o.From, o.Percent = pageWith(t, "first", 2), 50 }, "more tabs have this release already")
	p.expectError(func(o *Options) { o.Key = p.rootKey }, "it is not a signing key")
	p.expectError(func(o *Options) { o.Key = other.Key }, "names another offline key")
	p.expectError(func(o *Options) { o.RootKey = other.rootKey }, "did not appoint")
	p.expectError(func(o *Options) { o.RootKey = p.rootKey + "-misspelt" }, "no such file")
	stale := pageWith(t, "built", 2)
	check(t, os.WriteFile(filepath.Join(stale, nodeFile), []byte("edited"), 0o600))
	p.expectError(func(o *Options) { o.From = stale }, "is not the file that node.json describes")
}
