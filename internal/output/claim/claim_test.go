package claim

import (
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
)

var report = Claim{Command: "ci", Own: []string{"report.html"}}

// Of several commands that start at once, exactly one gets the folder, which does not exist yet.
func TestOneOfManyGetsAClaim(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "out")
	for range 30 {
		var holders atomic.Int32
		var tried, ended sync.WaitGroup
		tried.Add(6)
		for range 6 {
			ended.Go(func() {
				release, err := report.Take(dir)
				tried.Done()
				if err == nil {
					holders.Add(1)
					tried.Wait()
					release()
				}
			})
		}
		ended.Wait()
		if n := holders.Load(); n != 1 {
			t.Fatalf("%d commands held the claim", n)
		}
	}
}

func TestClaimOfAKilledCommandIsStale(t *testing.T) {
	top := t.TempDir()
	killed := holder{dir: filepath.Join(top, "out")}
	if err := killed.guarded(func() error { return killed.hold(report) }); err != nil {
		t.Fatal(err)
	}
	if _, err := report.Take(killed.dir); err == nil {
		t.Fatal("the claim does not hold")
	}
	killed.lock.Close() // as the system does
	for _, dir := range []string{killed.dir, filepath.Join(killed.dir, "new", "folder")} {
		release, err := report.Take(dir)
		if err != nil {
			t.Fatal(err)
		}
		release()
	}
	if left, err := os.ReadDir(killed.dir); len(left) > 0 || err != nil {
		t.Errorf("%v is left behind (%v)", left, err)
	}
}

func TestUnwritableFolderIsLeftToTheCommand(t *testing.T) {
	top := t.TempDir()
	file, link := filepath.Join(top, "file"), filepath.Join(top, "link")
	if os.WriteFile(file, nil, 0o644) != nil || os.Symlink("nowhere", link) != nil {
		t.Fatal("cannot make the files")
	}
	for _, dir := range []string{file, link, filepath.Join(file, "below")} {
		release, err := report.Take(dir)
		if err != nil {
			t.Fatal(err)
		}
		release()
	}
	if left, _ := os.ReadDir(top); len(left) != 2 {
		t.Errorf("want the two files, got %v", left)
	}
}
