package browsertest

import (
	"path/filepath"
	"testing"
)

// TestReleaseProfiles opens the browser profile of each release with today's page, which must show the same user the same
// data, and go on writing.
func TestReleaseProfiles(t *testing.T) {
	top, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	profiles, _ := filepath.Glob(filepath.Join(top, "internal/release/testdata/*/files/profile.json"))
	if len(profiles) == 0 {
		t.Fatal("no release has a stored profile")
	}
	for _, profile := range profiles {
		files := filepath.Dir(profile)
		t.Run(filepath.Base(filepath.Dir(files)), func(t *testing.T) { run(t, "stored-profile.mjs", files) })
	}
}
