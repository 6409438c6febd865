package device

import (
	"os"
	"path/filepath"
	"testing"
)

// TestLibrarySearch checks the places that work without a checkout, from the last resort to the first choice.
func TestLibrarySearch(t *testing.T) {
	home := t.TempDir()
	t.Chdir(home)
	t.Setenv("HOME", home)
	t.Setenv("XDG_CACHE_HOME", "")
	t.Setenv("LGOS_ORT", "")
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	if path, err := libraryPath(Options{}); err == nil {
		t.Fatalf("found %s before anything was installed", path)
	}
	named := filepath.Join(home, "named")
	for _, dir := range []string{filepath.Join(cache, "lgos-sim"), filepath.Dir(self), named} {
		want := filepath.Join(dir, libraryName)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(want, nil, 0o644); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { os.Remove(want) })
		if dir == named {
			t.Setenv("LGOS_ORT", named)
		}
		if got, err := libraryPath(Options{}); got != want {
			t.Errorf("got %q (%v), want %s", got, err, want)
		}
	}
}
