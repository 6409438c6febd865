package bridge

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Version numbers the interface between the page's scripts and a node's WebAssembly, which a release replaces alone. Raise it,
// here and in src/worker/wasm.ts, with any change that the other side could not ignore.
const Version = 1

// Choose returns the artefact that a tab must run, or nil for the bundled one. It takes a setup.Update in JSON, and the
// launcher's records and the stamp of the disk's format in CBOR.
func Choose(updateJSON, recordsCBOR []byte) ([]byte, error) {
	var update setup.Update
	var records []record
	err := json.Unmarshal(updateJSON, &update)
	if err == nil {
		err = cbor.Unmarshal(recordsCBOR, &records)
	}
	if err != nil {
		return nil, fmt.Errorf("the driver sent a malformed update: %w", err)
	}
	return update.Choose(stepRecords(records))
}

// updateState is what the page shows of the launcher, besides the releases.
type updateState struct {
	manifestProblem, artefactProblem string // with the latest downloads, or ""
}

// followUpdate returns an Update of src/step.ts if the launcher's state may have changed in a step, and otherwise nil.
func (b *Boot) followUpdate(in step.Input, effects []step.Effect) fields {
	l := b.node.Launcher()
	if l == nil {
		return nil
	}
	committed, _ := in.(*step.Committed)
	changed := committed != nil && step.IsUpdateID(committed.ID)
	for _, e := range effects {
		note, _ := e.(*step.Note)
		if note != nil && note.Kind == step.NoteUpdate {
			changed = b.update.onNote(note) || changed
		}
	}
	if !changed {
		return nil
	}
	problem := cmp.Or(b.update.manifestProblem, b.update.artefactProblem)
	return fields{"kind": "Update", "running": hashOf(l.Running()), "next": hashOf(l.Next()), "problem": problem}
}

// hashOf returns an artefact's hash in hexadecimal, or "" if there is none.
func hashOf(a launcher.Artefact, exists bool) string {
	if !exists {
		return ""
	}
	return hex.EncodeToString(a.Hash[:])
}

// onNote reports whether the page must learn of a note now. It learns of a new manifest once that is on the disk.
func (u *updateState) onNote(n *step.Note) bool {
	switch n.Text {
	case step.UpdateAccepted:
		*u = updateState{}
		return false
	case step.UpdateStaged:
		u.artefactProblem = ""
	case step.UpdateExpired:
		u.manifestProblem = "the manifest has expired"
	case step.UpdateRefused:
		if n.Peer != 0 { // the user can do nothing about a peer
			return false
		}
		if n.Op == (launcher.Hash{}) {
			u.manifestProblem = string(n.Data)
		} else {
			u.artefactProblem = string(n.Data)
		}
	}
	return true
}
