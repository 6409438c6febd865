package browsertest

import (
	"os/exec"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestEveryday has two users reload amid their work, paste, print, mention and call each other, tidy channels, search and export.
func TestEveryday(t *testing.T) {
	slow.Skip(t)
	run(t, "everyday.mjs")
}

// TestMishaps has a document outlast its deletion and its author's removal, and a file a restored server. One file has 20 MB.
func TestMishaps(t *testing.T) {
	slow.Skip(t)
	for _, subject := range []string{"documents", "files"} {
		t.Run(subject, func(t *testing.T) { run(t, "mishaps.mjs", subject) })
	}
}

// TestScreens runs axe-core and looks for jargon on each screen, at 1,100 and 390 px.
func TestScreens(t *testing.T) {
	slow.Skip(t)
	run(t, "screens.mjs")
}

// TestComfort has a user join on a phone with a slow link. It uses each section on a phone, and checks rooms' titles, the counts
// of what is unread, keys on request, and that the page says when it shows only a part of the space.
func TestComfort(t *testing.T) {
	slow.Skip(t)
	run(t, "comfort.mjs")
}

// TestFormats reads an export with unzip, as a stream and with a Markdown renderer, and pastes from other editors.
func TestFormats(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	if _, err := exec.LookPath("unzip"); err != nil {
		t.Fatal("unzip is missing: run scripts/setup.sh --all")
	}
	run(t, "formats.mjs")
}
