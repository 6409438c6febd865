package publisher

import (
	"crypto/ed25519"
	"encoding/hex"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Serve implements sim.StaticHost.
func (p *Publisher) Serve(path string, at time.Duration, f sim.HostingFault) (file []byte, own bool) {
	hash, isArtefact := strings.CutPrefix(path, step.UpdateArtefactKey)
	switch {
	case !isArtefact && path != step.UpdateManifestKey:
		return nil, false
	case f.Serves == fault.ServesNothing:
		return nil, true
	case isArtefact:
		return p.serveArtefact(hash, f), true
	}
	return p.serveManifest(at, f), true
}

func (p *Publisher) serveArtefact(hash string, f sim.HostingFault) []byte {
	asked := func(a *Artefact) bool { return hex.EncodeToString(a.Hash[:]) == hash }
	i := slices.IndexFunc(p.artefacts, asked)
	switch {
	case f.Serves == fault.ServesPoisonedArtefact, f.Serves != "" && asked(p.malware):
		return p.malware.File
	case i >= 0:
		return p.artefacts[i].File
	}
	return nil
}

// editionAt returns the manifest that is current at a time.
func (p *Publisher) editionAt(at time.Duration) *Edition {
	return &p.Editions[sort.Search(len(p.Editions), func(i int) bool { return p.Editions[i].At > at })-1]
}

func (p *Publisher) serveManifest(at time.Duration, f sim.HostingFault) []byte {
	e := p.editionAt(at)
	rotations, retired := e.rotations, len(e.rotations)-1
	stolen := retired > 0 || retired == 0 && !p.rollout.OfflineKey // a key has been retired, and it is not an offline one
	switch {
	case f.Serves == fault.ServesStaleManifest:
		return p.editionAt(f.Since).File
	case f.Serves == fault.ServesWrongKey:
		return launcher.Sign(p.forge(e), rotations, p.key("attacker", 0))
	case f.Serves == fault.ServesForgedRotation:
		attacker := p.key("attacker", 0)
		// The rotation names the developer's public key as its signer, but the attacker's seed signs in its place.
		if p.rollout.OfflineKey {
			impostor := slices.Concat(attacker.Seed(), p.key("developer", 0)[ed25519.SeedSize:])
			return launcher.Sign(p.forge(e), launcher.Appoint(rotations, impostor, attacker), attacker)
		}
		impostor := slices.Concat(attacker.Seed(), p.key("developer", len(rotations))[ed25519.SeedSize:])
		return launcher.Sign(p.forge(e), launcher.Rotate(rotations, impostor, attacker), attacker)
	case f.Serves == fault.ServesRetiredKey && stolen:
		return launcher.Sign(p.forge(e), rotations[:retired], p.key("developer", retired))
	case f.Serves == fault.ServesHijackedRotation && stolen: // two rotations, so that it outranks the genuine manifest
		first, second := p.key("attacker", 0), p.key("attacker", 1)
		rotations = launcher.Rotate(launcher.Rotate(rotations[:retired], p.key("developer", retired), first), first, second)
		return launcher.Sign(p.forge(e), rotations, second)
	}
	return e.File
}

// forge returns a manifest that offers the attacker's artefact to every host, with a sequence number that the developer
// will never reach.
func (p *Publisher) forge(e *Edition) *launcher.Manifest {
	return &launcher.Manifest{
		Sequence: 1<<40 + e.Sequence, Issued: e.Issued, Expires: e.Expires,
		Artefacts: []launcher.Artefact{p.malware.Artefact}, Candidate: p.malware.Hash, Percent: 100,
	}
}
