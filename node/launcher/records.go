package launcher

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const deviceBytes = 16

// records is the launcher's part of the disk, and what it has yet to write there.
type records struct {
	device    []byte
	current   Hash           // the artefact that was last started
	artefacts []heldArtefact // verified, and on the disk
	obsolete  []string       // keys of the artefacts to delete: damaged ones, and those that the host may not run
	diskNeeds uint8          // the oldest disk format that could read the node's records at boot
	loadCost  time.Duration

	dirty      bool          // the manifest or current has changed since they were last committed
	unsaved    *heldArtefact // verified, but not on the disk yet
	committing bool
	diskFailed bool // no commit is tried until the next check
}

type heldArtefact struct {
	Artefact // of one that was read at boot, only the hash
	file     []byte
	from     step.Addr
}

func artefactKey(h Hash) string { return step.UpdateArtefactKey + hex.EncodeToString(h[:]) }

func isOwn(r step.Record) bool { return strings.HasPrefix(r.Key, step.UpdatePrefix) }

// withoutOwn returns the node's records.
func withoutOwn(list []step.Record) []step.Record {
	if !slices.ContainsFunc(list, isOwn) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), isOwn)
}

// read takes the launcher's records from a disk. The disk is trusted no more than the network: a record that does not
// verify counts as absent.
func (l *Launcher) read(disk []step.Record) {
	l.current, l.diskNeeds = l.cfg.Bundled.Hash, journal.OldestReader(disk)
	for _, r := range disk {
		switch {
		case r.Key == step.UpdateManifestKey:
			if l.manifest, _ = open(r.Value, l.cfg.Root); l.manifest != nil {
				l.loadCost += costSignature * time.Duration(1+2*len(l.manifest.rotations))
			}
		case r.Key == step.UpdateDeviceKey && len(r.Value) == deviceBytes:
			l.device = r.Value
		case r.Key == step.UpdateCurrentKey && len(r.Value) == len(Hash{}):
			l.current = Hash(r.Value)
		case strings.HasPrefix(r.Key, step.UpdateArtefactKey):
			l.loadCost += costHashByte * time.Duration(len(r.Value))
			if h := sha256.Sum256(r.Value); r.Key == artefactKey(h) {
				l.artefacts = append(l.artefacts, heldArtefact{Artefact: Artefact{Hash: h}, file: r.Value})
			} else {
				l.obsolete = append(l.obsolete, r.Key)
			}
		}
	}
	l.dirty = len(l.obsolete) > 0 || l.manifest != nil && l.device == nil
}

// stored reports whether the next boot will find an artefact.
func (l *Launcher) stored(h Hash) bool {
	return h == l.cfg.Bundled.Hash || slices.ContainsFunc(l.artefacts, func(a heldArtefact) bool { return a.Hash == h })
}

// file returns the verified bytes of an artefact, or nil.
func (l *Launcher) file(h Hash) []byte {
	if h == l.cfg.Bundled.Hash {
		return l.cfg.BundledFile
	}
	if l.unsaved != nil && l.unsaved.Hash == h {
		return l.unsaved.file
	}
	for _, a := range l.artefacts {
		if a.Hash == h {
			return a.file
		}
	}
	return nil
}

// save issues the next commit. The small records go first and alone, so that a withdrawal reaches a disk that has no room
// for an artefact. Commits are strict: a manifest that a power loss could undo would not protect against replay.
func (l *Launcher) save() {
	if l.committing || l.diskFailed || !l.dirty && l.unsaved == nil {
		return
	}
	choices := l.choices()
	useless := func(a heldArtefact) bool {
		return !slices.ContainsFunc(choices, func(c Artefact) bool { return c.Hash == a.Hash })
	}
	if l.dirty {
		put := []step.Record{{Key: step.UpdateCurrentKey, Value: slices.Clone(l.current[:])}, {Key: step.UpdateDeviceKey, Value: l.device}}
		if l.manifest != nil {
			put = append(put, step.Record{Key: step.UpdateManifestKey, Value: l.manifest.file})
		}
		for _, a := range l.artefacts {
			if l.manifest != nil && useless(a) {
				l.obsolete = append(l.obsolete, artefactKey(a.Hash))
			}
		}
		if l.manifest != nil {
			l.artefacts = slices.DeleteFunc(l.artefacts, useless)
		}
		l.out.Commit(recordsCommit, true, put, l.obsolete)
		l.dirty, l.committing = false, true
	} else if useless(*l.unsaved) {
		l.unsaved = nil
	} else {
		l.out.Commit(artefactCommit, true, []step.Record{{Key: artefactKey(l.unsaved.Hash), Value: l.unsaved.file}}, nil)
		l.committing = true
	}
}

func (l *Launcher) onCommitted(in *step.Committed) bool {
	if !step.IsUpdateID(in.ID) {
		return false
	}
	l.committing, l.diskFailed = false, in.Err != 0
	switch {
	case in.ID == recordsCommit && l.diskFailed:
		l.dirty = true
	case in.ID == recordsCommit:
		l.obsolete = nil
	case !l.diskFailed:
		n := l.note(step.UpdateStaged)
		n.Op, n.N, n.Peer = l.unsaved.Hash, int64(l.unsaved.Release), l.unsaved.from
		l.artefacts, l.unsaved = append(l.artefacts, *l.unsaved), nil
		l.announce()
	}
	return true
}
