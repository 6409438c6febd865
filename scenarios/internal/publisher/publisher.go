// Package publisher plays the developer and the static host of a rollout. It signs a manifest for each of a scenario's
// publications, and serves the one of the moment, or the forgery that a fault calls for.
package publisher

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxManifests limits the manifests of a run, most of which only renew their predecessor.
const maxManifests = 5000

// Artefact is the file that stands in for a build.
type Artefact struct {
	launcher.Artefact
	Name string
	File []byte
}

// NewArtefact returns the artefact of a build: its name, padded to size with bytes that follow from the name.
func NewArtefact(name string, release, diskFormat uint8, size int) *Artefact {
	file := make([]byte, size)
	_, _ = rand.NewChaCha8(sha256.Sum256([]byte(name))).Read(file) // it never fails
	copy(file[:size/2], "lgos-artefact-1\n"+name+"\n")
	return &Artefact{launcher.Artefact{Hash: sha256.Sum256(file), Size: uint32(size), Release: release, DiskFormat: diskFormat}, name, file}
}

// Edition is a manifest that the static host serves from a virtual time on.
type Edition struct {
	launcher.Manifest
	At   time.Duration
	File []byte

	rotations []launcher.Rotation
}

// Publisher holds everything that is published in a run.
type Publisher struct {
	Editions []Edition // in the order of time

	rollout   spec.Rollout
	artefacts []*Artefact
	malware   *Artefact // what forged manifests offer
	seed      sim.Seed
	wall0     time.Duration
}

// New returns a publisher that has signed nothing yet. artefacts must have each build that the rollout names.
func New(r spec.Rollout, artefacts []*Artefact, seed sim.Seed, wall0 time.Duration) *Publisher {
	return &Publisher{rollout: r, artefacts: artefacts, malware: NewArtefact("\x00malware", 255, 255, r.Size), seed: seed, wall0: wall0}
}

// key returns the nth key of the developer or the attacker.
func (p *Publisher) key(owner string, n int) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%032d", p.seed.Stream(fmt.Sprintf("rollout/%s/%d", owner, n)).Uint64()))
}

// Root returns the developer's first public key, which ships with every launcher.
func (p *Publisher) Root() [32]byte {
	return [32]byte(p.key("developer", 0).Public().(ed25519.PublicKey))
}

// Publish signs the manifests of a run that lasts until end: one at the start, one for each publication, one when a grace
// period ends, and one whenever the last has used up half its lifetime.
func (p *Publisher) Publish(end time.Duration) error {
	var e Edition
	entries := p.rollout.Publish
	if p.rollout.OfflineKey {
		p.rotate(&e)
	}
	for at := time.Duration(0); at <= end; {
		if len(p.Editions) == maxManifests {
			return fmt.Errorf("rollout.expiry: with %v the run needs over %d manifests: raise it", p.rollout.Expiry, maxManifests)
		}
		e.At, e.Issued, e.Expires, e.Artefacts = at, p.wall0+at, p.wall0+at+p.rollout.Expiry, slices.Clone(e.Artefacts)
		e.Sequence++
		e.endGrace()
		for ; len(entries) > 0 && entries[0].At == at; entries = entries[1:] {
			p.apply(&e, entries[0])
			if entries[0].RotateKey {
				p.rotate(&e)
			}
		}
		e.File = launcher.Sign(&e.Manifest, e.rotations, p.key("developer", len(e.rotations)))
		p.Editions = append(p.Editions, e)
		at += p.rollout.Expiry / 2
		if len(entries) > 0 {
			at = min(at, entries[0].At)
		}
		if e.NextMinimum != 0 {
			at = min(at, e.GraceEnds-p.wall0)
		}
	}
	return nil
}

// rotate replaces the signing key by the developer's next key.
func (p *Publisher) rotate(e *Edition) {
	next := p.key("developer", len(e.rotations)+1)
	if p.rollout.OfflineKey {
		e.rotations = launcher.Appoint(e.rotations, p.key("developer", 0), next)
	} else {
		e.rotations = launcher.Rotate(e.rotations, p.key("developer", len(e.rotations)), next)
	}
}

// endGrace puts an announced minimum into force if its time has come.
func (e *Edition) endGrace() {
	if e.NextMinimum != 0 && e.Issued >= e.GraceEnds {
		e.Minimum, e.NextMinimum, e.GraceEnds = e.NextMinimum, 0, 0
	}
}

// apply changes a manifest as an entry of the scenario says.
func (p *Publisher) apply(e *Edition, entry spec.Publication) {
	switch {
	case entry.Release != "":
		if e.Percent == 100 && !e.Halted { // a completed rollout is what the next one starts from
			e.Stable = e.Candidate
		}
		e.Candidate, e.Percent, e.Halted = p.list(e, entry.Release).Hash, uint8(spec.FirstCohort(entry)), false
	case entry.Rollback != "":
		e.Stable, e.Candidate, e.Percent, e.Halted = p.list(e, entry.Rollback).Hash, launcher.Hash{}, 0, false
	case entry.Percent != 0:
		e.Percent, e.Halted = uint8(entry.Percent), false
	case entry.Halt:
		e.Halted = true
	}
	if entry.Withdraw != "" {
		p.list(e, entry.Withdraw).Withdrawn = true
	}
	if entry.Minimum != 0 {
		e.NextMinimum, e.GraceEnds = entry.Minimum, e.Issued+entry.Grace
		e.endGrace()
	}
}

// list returns a build's entry in a manifest, which it adds if there is none.
func (p *Publisher) list(e *Edition, name string) *launcher.Artefact {
	a := p.artefacts[slices.IndexFunc(p.artefacts, func(a *Artefact) bool { return a.Name == name })]
	i := slices.IndexFunc(e.Artefacts, func(listed launcher.Artefact) bool { return listed.Hash == a.Hash })
	if i < 0 {
		i, e.Artefacts = len(e.Artefacts), append(e.Artefacts, a.Artefact)
	}
	return &e.Artefacts[i]
}
