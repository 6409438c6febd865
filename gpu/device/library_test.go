package device

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// TestLibraryNames checks that each system looks for the file that setup installs there.
func TestLibraryNames(t *testing.T) {
	setup, err := os.ReadFile("../../scripts/setup.sh")
	if err != nil {
		t.Fatal(err)
	}
	for goos, want := range map[string]string{"linux": "libonnxruntime.so.1", "darwin": "libonnxruntime.dylib"} {
		if got := libraryName(goos); got != want {
			t.Errorf("%s: got %s, want %s", goos, got, want)
		}
		if !strings.Contains(string(setup), "library=third_party/ort/"+want+"\n") {
			t.Errorf("scripts/setup.sh does not install %s", want)
		}
	}
}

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
		want := filepath.Join(dir, libraryName(runtime.GOOS))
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
