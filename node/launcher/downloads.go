package launcher

import (
	"bytes"
	"crypto/sha256"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// downloads is the state of the launcher's requests to the static host.
type downloads struct {
	fetchingManifest bool
	fetching         *Artefact // the artefact that is being downloaded
	tried            Hash      // the last artefact requested since the last check
	unavailable      Hash      // the last one that the static host failed to deliver, so that peers are asked
}

// check fetches the manifest, and permits another try of whatever has failed since the last check.
func (l *Launcher) check() {
	l.out.SetTimer(checkTimer, l.cfg.Check)
	l.tried, l.paused = Hash{}, false
	if !l.fetchingManifest {
		l.fetchingManifest = true
		l.out.Run(manifestJob, step.Fetch, []byte(step.UpdateManifestKey))
	}
}

func (l *Launcher) onDownloaded(in *step.JobDone) bool {
	switch in.ID {
	case manifestJob:
		l.fetchingManifest = false
		if in.Err == "" {
			l.offerManifest(in.Out, 0)
		}
		if l.expired() && !l.expiryNoted {
			l.expiryNoted = true
			l.note(step.UpdateExpired).N = int64(l.manifest.Sequence)
		}
	case artefactJob:
		a := *l.fetching
		if l.fetching = nil; in.Err != "" || !l.offerArtefact(a, in.Out, 0) {
			l.unavailable = a.Hash
		}
	default:
		return false
	}
	return true
}

// offerManifest adopts a manifest if it is genuine and newer. It returns the version of a genuine one, and otherwise the
// zero version. An expired one is adopted too: its withdrawals and rotations still hold.
func (l *Launcher) offerManifest(file []byte, from step.Addr) version {
	if l.manifest != nil && bytes.Equal(file, l.manifest.file) {
		return l.manifest.version()
	}
	m, err := open(file, l.cfg.Root, l.cfg.Verify)
	l.out.Cost += m.cost()
	if err == nil && !m.continues(l.manifest) {
		err = errors.New("the manifest rests on a retired key")
	}
	if err != nil {
		l.refuse(from, Hash{}, err.Error())
		return version{}
	}
	if !m.version().after(l.manifest.version()) {
		l.refuse(from, Hash{}, "the manifest is not newer than the installed one")
		return m.version()
	}
	l.manifest, l.acceptedAt, l.expiryNoted, l.dirty = m, l.now.Mono, false, true
	n := l.note(step.UpdateAccepted)
	n.Peer, n.N = from, int64(m.Sequence)
	l.applyMinimum()
	l.announce()
	return m.version()
}

// offerArtefact takes a downloaded file for staging, and reports whether it is the artefact.
func (l *Launcher) offerArtefact(a Artefact, file []byte, from step.Addr) bool {
	if sha256.Sum256(file) != a.Hash {
		l.refuse(from, a.Hash, "the artefact does not match its hash")
		return false
	}
	if l.unsaved == nil && !l.stored(a.Hash) {
		l.unsaved = &heldArtefact{a, file, from}
	}
	return true
}

func (l *Launcher) refuse(from step.Addr, artefact Hash, why string) {
	n := l.note(step.UpdateRefused)
	n.Peer, n.Op, n.Data = from, artefact, []byte(why)
}

// fetchArtefact asks the static host for the missing artefact, once in each check interval, and peers once that has failed.
func (l *Launcher) fetchArtefact() {
	a := l.missing()
	if l.transfer.from != nil && (a == nil || a.Hash != l.transfer.of.Hash) {
		l.endTransfer()
	}
	if a == nil || l.unsaved != nil {
		return
	}
	if l.fetching == nil && l.tried != a.Hash {
		l.fetching, l.tried = a, a.Hash
		l.out.Run(artefactJob, step.Fetch, []byte(artefactKey(a.Hash)))
	}
	if l.unavailable == a.Hash && l.transfer.from == nil {
		l.beginTransfer(*a)
	}
}
