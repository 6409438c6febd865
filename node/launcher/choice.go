package launcher

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"
)

// bucket returns a device's place in the rollout of an artefact, in 0..99. The artefact is hashed in, so that the same
// devices do not go first every time.
func bucket(device []byte, artefact Hash) uint8 {
	sum := sha256.Sum256(slices.Concat([]byte("lgos-cohort-1"), device, artefact[:]))
	return uint8(binary.BigEndian.Uint64(sum[:]) % 100)
}

// inCohort reports whether this host should run the manifest's candidate.
func (l *Launcher) inCohort() bool {
	m := l.manifest
	if l.current == m.Candidate {
		return true
	}
	return !m.Halted && l.device != nil && bucket(l.device, m.Candidate) < m.Percent
}

// choices returns the artefacts that this host may run, best first. It downloads the first, and starts the first that it
// holds. The list is empty if all are withdrawn or too old for the disk.
func (l *Launcher) choices() (list []Artefact) {
	m, bundled := l.manifest, l.cfg.Bundled
	order := []Hash{bundled.Hash}
	if m != nil {
		order = []Hash{m.Stable, l.current, bundled.Hash}
		if m.Stable == (Hash{}) {
			order[0] = bundled.Hash
		}
		if m.Candidate != (Hash{}) && l.inCohort() {
			order = slices.Insert(order, 0, m.Candidate)
		}
	}
	for _, h := range order {
		var a *Artefact
		if m != nil {
			a = m.find(h)
		}
		if a == nil && h == bundled.Hash {
			a = &bundled
		}
		if a != nil && !a.Withdrawn && a.DiskFormat >= l.diskNeeds && !slices.Contains(list, *a) {
			list = append(list, *a)
		}
	}
	return list
}

// mayRun reports whether an artefact is among the choices.
func (l *Launcher) mayRun(h Hash) bool {
	return slices.ContainsFunc(l.choices(), func(a Artefact) bool { return a.Hash == h })
}

// missing returns the artefact that this host should download, or nil.
//
// An expired manifest may offer a release that has been withdrawn since, so it starts no download. The exception is a host
// that cannot go on with its release: a clock that runs far ahead must not lock its user out.
func (l *Launcher) missing() *Artefact {
	list := l.choices()
	if len(list) == 0 || l.stored(list[0].Hash) || l.file(list[0].Hash) != nil {
		return nil
	}
	if l.expired() && !l.mustLeave() {
		return nil
	}
	return &list[0]
}

// mustLeave reports whether the manifest rules out the running release, now or after the grace period.
func (l *Launcher) mustLeave() bool {
	m := l.manifest
	listed := m.find(l.running.Hash)
	return l.node == nil || listed != nil && listed.Withdrawn || l.running.Release < max(m.Minimum, m.NextMinimum)
}

// earliestNow returns a time that has certainly passed, whatever the wall clock shows: that of the manifest's signature
// plus the uptime since it arrived.
func (l *Launcher) earliestNow() time.Duration { return l.manifest.Issued + l.now.Mono - l.acceptedAt }

// expired reports whether the host has a manifest, and that has expired.
func (l *Launcher) expired() bool {
	return l.manifest != nil && max(l.now.Wall, l.earliestNow()) >= l.manifest.Expires
}
