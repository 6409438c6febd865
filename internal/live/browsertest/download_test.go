package browsertest

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// maxDownload limits the bytes that a first visit downloads. TestThreeProfiles checks that it loads nothing below jobs/.
const maxDownload = 5_000_000

// TestDownloadSize adds up all files of the page as the server of make dist sends them to a browser: with Brotli, if there is such a
// copy.
func TestDownloadSize(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	web := packedPage(t)
	sizes, total := map[string]int64{}, int64(0)
	err := fs.WalkDir(web, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		_, err = fs.Stat(web, strings.TrimSuffix(name, ".gz")+".br")
		if err == nil {
			return nil
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		sizes[strings.TrimSuffix(name, ".br")] = info.Size()
		total += info.Size()
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"index.html", "app.js", "app.css", "node.js", "node.wasm"} {
		if sizes[name] == 0 {
			t.Errorf("bin/web/%s is missing or empty", name)
		}
	}
	if t.Logf("%d bytes: %v", total, sizes); total > maxDownload {
		t.Errorf("the download has %d bytes, want at most %d", total, maxDownload)
	}
}

// packedPage returns a copy of the page without its jobs and updates, compressed as make dist does.
func packedPage(t *testing.T) fs.FS {
	folder := t.TempDir()
	err := os.CopyFS(folder, os.DirFS(filepath.Join(root, "bin", "web")))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"jobs", "update"} {
		err = os.RemoveAll(filepath.Join(folder, name))
		if err != nil {
			t.Fatal(err)
		}
	}
	out, err := exec.Command(filepath.Join(root, "scripts", "web.sh"), "pack", folder).CombinedOutput()
	if err != nil {
		t.Fatalf("scripts/web.sh pack: %v\n%s", err, out)
	}
	return os.DirFS(folder)
}
