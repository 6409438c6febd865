package browsertest

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// life is what the replay of a recording shows.
type life struct {
	*recording.Result
	recovered []byte     // the ids of the operations that the node had before its first request or connection
	saved     [][32]byte // the operations that it wrote and reported as saved
	durable   int        // how many writes it reported as durable
	isLeaf    bool       // at its end
}

// replayAll replays the recordings of saveRecordings natively. Each must reproduce its digests and a durable write, and must
// have booted from a disk with all that the profile's earlier lives had saved.
func replayAll(t *testing.T, folder string) (lives, killed int) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*"+recording.Extension))
	if err != nil {
		t.Fatal(err)
	}
	saved := map[string][][32]byte{} // by profile
	for _, file := range files {
		name, l := filepath.Base(file), replayLife(t, file)
		t.Logf("%s: %d steps, %d durable writes", name, l.Steps, l.durable)
		if l.Differs != nil || l.Panic != nil || l.durable == 0 || l.Target != "js/wasm" {
			t.Errorf("%s: want the recorded digests of js/wasm and a durable write, got %+v", name, *l.Result)
		}
		parts := strings.Split(name, ".")
		profile, ending := parts[0], parts[2]
		for _, id := range saved[profile] {
			if !bytes.Contains(l.recovered, id[:]) {
				t.Errorf("%s: the disk lacks the operation %x, which an earlier life had saved", name, id)
			}
		}
		saved[profile] = append(saved[profile], l.saved...)

		wasKilled := strings.HasPrefix(ending, "killed")
		if wasKilled && l.End != recording.Killed || ending == "taken-over" && l.End != recording.Closed {
			t.Errorf("%s: the recording says that %v", name, l.End)
		}
		if wasKilled {
			killed++
			if out, err := exec.Command(filepath.Join(root, "bin", "lgos-sim"), "replay", file).CombinedOutput(); err != nil {
				t.Errorf("lgos-sim replay %s: %v\n%s", name, err, out)
			}
		}
	}
	return len(files), killed
}

func replayLife(t *testing.T, file string) (l life) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var bootSteps uint32
	booting := true
	l.Result, err = recording.Replay(bytes.NewReader(content), recording.Options{Each: func(e *recording.Entry, effects []step.Effect) error {
		switch e.In.(type) {
		case *step.Boot, *step.Loaded:
		default:
			booting = false
		}
		if booting {
			bootSteps++
		}
		for _, e := range effects {
			if note, ok := e.(*step.Note); ok && note.Kind == step.NoteSaved {
				l.saved = append(l.saved, note.Op)
			} else if ok && note.Kind == step.NoteLeaf {
				l.isLeaf = note.N == 1
			} else if reply, ok := e.(*step.Reply); ok && reply.Status == step.Durable {
				l.durable++
			}
		}
		return nil
	}})
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	booted, err := recording.Replay(bytes.NewReader(content), recording.Options{Until: bootSteps})
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	l.recovered = booted.Node.Inspect(fmt.Sprintf("%s %x", step.InspectOps, l.Setup.Space))
	return l
}
