package browsertest

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// maxDownload limits the bytes that a first visit downloads. TestThreeProfiles checks that it loads nothing below jobs/.
const maxDownload = 5_000_000

// TestDownloadSize adds up all files of the page as the server sends them to a browser: with Brotli, if there is such a copy.
func TestDownloadSize(t *testing.T) {
	prepare(t)
	web := os.DirFS(filepath.Join(root, "bin", "web"))
	sizes, total := map[string]int64{}, int64(0)
	err := fs.WalkDir(web, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case name == "jobs":
			return fs.SkipDir
		case err != nil || d.IsDir():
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
