package launcher

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const deviceBytes = 16

// records is the launcher's part of the disk, and what it has yet to write there. The disk has:
//
//	update/manifest       the newest manifest, as it was served
//	update/artefact/HASH  an artefact that the host may run; others are deleted
//	update/current        the hash of the artefact that was last started
//	update/device         the device id
type records struct {
	device    []byte
	current   Hash           // the artefact that was last started
	artefacts []heldArtefact // verified, and on the disk
	obsolete  []string       // keys of the artefacts to delete: damaged ones, and those that the host may not run
	diskNeeds uint8          // the oldest disk format that could read the node's records at boot
	storage   step.Estimate  // the latest one

	saved, saving smallRecords  // as the disk has them, and as the last commit of them has
	dropped       []Hash        // the verified artefacts among the obsolete ones
	stamps        []step.Record // the node's records under journal.FormatPrefix, as it has last written them

	dirty      bool          // the manifest or current has changed since they were last committed
	unsaved    *heldArtefact // verified, but not on the disk yet
	committing bool
	paused     bool // the disk has failed or lacks room, so no commit is tried until the next check
}

// smallRecords are the records from which a boot derives its choices.
type smallRecords struct {
	manifest *signed
	device   []byte
	current  Hash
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
			l.manifest, _ = open(r.Value, l.cfg.Root, l.cfg.Verify)
		case r.Key == step.UpdateDeviceKey && len(r.Value) == deviceBytes:
			l.device = r.Value
		case r.Key == step.UpdateCurrentKey && len(r.Value) == len(Hash{}):
			l.current = Hash(r.Value)
		case strings.HasPrefix(r.Key, step.UpdateArtefactKey):
			if h := sha256.Sum256(r.Value); r.Key == artefactKey(h) {
				l.artefacts = append(l.artefacts, heldArtefact{Artefact: Artefact{Hash: h}, file: r.Value})
			} else {
				l.obsolete = append(l.obsolete, r.Key)
			}
		}
	}
	l.dirty = len(l.obsolete) > 0 || l.manifest != nil && l.device == nil
	l.saved = smallRecords{l.manifest, l.device, l.current}
	l.followStamps(disk, nil)
}

// followStamps records a change of the node's records that say which releases can read its disk.
func (l *Launcher) followStamps(put []step.Record, deleted []string) {
	l.stamps = slices.DeleteFunc(l.stamps, func(r step.Record) bool { return slices.Contains(deleted, r.Key) })
	for _, r := range put {
		if strings.HasPrefix(r.Key, journal.FormatPrefix) {
			l.stamps = slices.DeleteFunc(l.stamps, func(old step.Record) bool { return old.Key == r.Key })
			l.stamps = append(l.stamps, r)
		}
	}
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
	if l.committing || l.paused || !l.dirty && l.unsaved == nil {
		return
	}
	switch {
	case l.dirty:
		l.saveRecords()
	case !l.mayRun(l.unsaved.Hash):
		l.unsaved = nil
		return
	case l.hasRoomFor(l.unsaved.file):
		l.out.Commit(artefactCommit, true, []step.Record{{Key: artefactKey(l.unsaved.Hash), Value: l.unsaved.file}}, nil)
	default:
		l.out.Commit(estimateCommit, false, nil, nil) // it brings a new estimate for the next check
	}
	l.committing = true
}

// saveRecords commits the small records, and deletes the artefacts that the manifest has made useless.
func (l *Launcher) saveRecords() {
	put := []step.Record{{Key: step.UpdateCurrentKey, Value: slices.Clone(l.current[:])}, {Key: step.UpdateDeviceKey, Value: l.device}}
	if l.manifest != nil {
		put = append(put, step.Record{Key: step.UpdateManifestKey, Value: l.manifest.file})
		l.artefacts = slices.DeleteFunc(l.artefacts, func(a heldArtefact) bool {
			useless := !l.mayRun(a.Hash)
			if useless {
				l.obsolete = append(l.obsolete, artefactKey(a.Hash))
				l.dropped = append(l.dropped, a.Hash)
			}
			return useless
		})
	}
	l.out.Commit(recordsCommit, true, put, l.obsolete)
	l.saving = smallRecords{l.manifest, l.device, l.current}
	l.dirty = false
}

// hasRoomFor reports whether an artefact leaves the last quarter of a known quota to the user's own writes. A host that
// cannot go on with its release takes that too.
func (l *Launcher) hasRoomFor(file []byte) bool {
	s := l.storage
	return s.Quota == 0 || s.Usage+int64(len(file)) <= s.Quota-s.Quota/4 || l.mustLeave()
}

func (l *Launcher) onCommitted(in *step.Committed) bool {
	if l.storage = in.Storage; !step.IsUpdateID(in.ID) {
		return false
	}
	l.committing, l.paused = false, in.Err != 0 || in.ID == estimateCommit
	switch {
	case in.ID == recordsCommit && l.paused:
		l.dirty = true
	case in.ID == recordsCommit:
		l.obsolete, l.dropped = nil, nil
		l.saved = l.saving
	case !l.paused:
		n := l.note(step.UpdateStaged)
		n.Op, n.N, n.Peer = l.unsaved.Hash, int64(l.unsaved.Release), l.unsaved.from
		l.artefacts, l.unsaved = append(l.artefacts, *l.unsaved), nil
		l.announce()
	}
	return true
}
