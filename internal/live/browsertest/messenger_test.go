package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestMessenger has two users talk, share a file, search and call each other in a private room. Each plays the other's
// microphone, and the checkers pass on the recordings (APP-MESSENGER).
func TestMessenger(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	err := runMake("web") // the agents need the jobs
	if err != nil {
		t.Fatal(err)
	}
	folder, _ := run(t, "messenger.mjs")
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}

// TestTranslatedCall plays Russian speech as one Chromium's microphone. It arrives in another as sound and as an English caption.
func TestTranslatedCall(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	err := runMake("web")
	if err != nil {
		t.Fatal(err)
	}
	code, out := lgosSim(t, "models", "fetch", "speech.translate")
	if code != 0 {
		t.Fatal(out)
	}
	data, provided := datasets.Folder()
	clip, words := filepath.Join(data, "speech", "ru.wav"), `\bguys\b.*\bshould\b`
	if !provided {
		t.Log("no data sets: the project's own clip, which is in English, stands in for the Russian one")
		clip, words = root+"/scenarios/workload/calls_clip.wav", "ready for review"
	}
	clip, err = filepath.Abs(clip)
	if err != nil {
		t.Fatal(err)
	}
	folder, _ := run(t, "translation.mjs", clip, words)
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}
