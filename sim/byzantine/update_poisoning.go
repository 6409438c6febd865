package byzantine

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Actions of a Poisoner.
const (
	poisonedChunk  = "poisoned artefact"
	forgedManifest = "forged manifest"
)

// Poisoner poses as a launcher in a rollout. It offers every artefact that it has heard of, and serves other bytes (VER-2).
type Poisoner struct {
	Manifests bool `yaml:"manifests,omitempty"` // instead, claim to have a newer manifest, and serve one that it has signed itself
}

func (*Poisoner) Kind() string { return "poisoner" }

func (s *Poisoner) Lies() []string {
	if s.Manifests {
		return []string{forgedManifest}
	}
	return []string{poisonedChunk}
}

func (s *Poisoner) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &poisoner{manifests: s.Manifests} })
}

type poisoner struct {
	honest
	manifests bool
	artefacts []launcher.Artefact // those of the latest manifest
}

const manifestJob = step.UpdateID

func (s *poisoner) input(_ *wrapper, in step.Input) step.Input {
	if p, ok := in.(*step.Packet); ok && step.IsUpdateFrame(p.Bytes) {
		return nil
	}
	if done, ok := in.(*step.JobDone); ok && done.ID == manifestJob {
		return nil
	}
	return in
}

func (s *poisoner) after(l *wrapper, in step.Input, out *step.Effects) {
	if l.roundDue(in, 500*time.Millisecond, 1<<30, out) && !s.manifests {
		out.Run(manifestJob, step.Fetch, []byte(step.UpdateManifestKey))
	}
	switch in := in.(type) {
	case *step.JobDone:
		if m, err := launcher.Unverified(in.Out); in.ID == manifestJob && err == nil && len(m.Artefacts) > len(s.artefacts) {
			s.artefacts = m.Artefacts
			for _, link := range l.node.Insides().Links {
				s.advertise(link.Conn, out)
			}
		}
	case *step.Packet:
		if wire.Class(in.Bytes) == wire.ClassHello {
			s.advertise(in.Conn, out)
		} else if f, ok := launcher.DecodeFrame(in.Bytes); ok {
			s.respond(l, in.Conn, &f, out)
		}
	}
}

func (s *poisoner) advertise(c step.Conn, out *step.Effects) {
	f := launcher.Frame{Kind: launcher.Have}
	if s.manifests {
		f.Rotations = launcher.MaxRotations
	}
	for _, a := range s.artefacts[max(0, len(s.artefacts)-launcher.MaxOffers):] {
		f.Offers = append(f.Offers, a.Hash)
	}
	if s.manifests || len(f.Offers) > 0 {
		out.Send(c, step.Reliable, f.Bytes())
	}
}

func (s *poisoner) respond(l *wrapper, c step.Conn, request *launcher.Frame, out *step.Effects) {
	if request.Kind == launcher.WantManifest {
		malware := launcher.Artefact{Hash: sha256.Sum256([]byte{0xff}), Size: 1, Release: 255, DiskFormat: 255}
		m := launcher.Manifest{
			Sequence: 1 << 40, Issued: max(0, l.now.Wall), Expires: max(0, l.now.Wall) + time.Hour,
			Artefacts: []launcher.Artefact{malware}, Candidate: malware.Hash, Percent: 100,
		}
		f := launcher.Frame{Kind: launcher.GiveManifest, Data: launcher.Sign(&m, nil, ed25519.NewKeyFromSeed(l.env.Identity[:]))}
		noteByzantine(out, forgedManifest, out.Send(c, step.Reliable, f.Bytes()))
	}
	for _, a := range s.artefacts {
		if request.Kind == launcher.WantChunk && request.Artefact == a.Hash && request.Offset < a.Size {
			f := launcher.Frame{Kind: launcher.GiveChunk, Artefact: a.Hash, Offset: request.Offset}
			f.Data = bytes.Repeat([]byte{0xff}, int(min(launcher.ChunkSize, a.Size-request.Offset)))
			noteByzantine(out, poisonedChunk, out.Send(c, step.Reliable, f.Bytes()))
		}
	}
}
