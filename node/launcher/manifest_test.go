package launcher

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"slices"
	"testing"
	"time"
)

const wall0 = 1_800_000_000 * time.Second

func key(n byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, 32)) }

func root() [32]byte { return [32]byte(key(0).Public().(ed25519.PublicKey)) }

// artefact returns the file of a release, which is two and a half chunks long, and its description.
func artefact(release uint8) ([]byte, Artefact) {
	file := bytes.Repeat([]byte{release}, 5*ChunkSize/2)
	return file, Artefact{Hash: sha256.Sum256(file), Size: uint32(len(file)), Release: release, DiskFormat: 1}
}

// offering returns a manifest that rolls release 4 out to everyone.
func offering(sequence uint64) *Manifest {
	_, a := artefact(4)
	return &Manifest{Sequence: sequence, Issued: wall0, Expires: wall0 + time.Hour, Artefacts: []Artefact{a}, Candidate: a.Hash, Percent: 100}
}

func TestEveryBitIsSigned(t *testing.T) {
	file := Sign(offering(1), Rotate(nil, key(0), key(1)), key(1))
	if _, err := open(file, root(), nil); err != nil {
		t.Fatal(err)
	}
	for i := range file {
		altered := slices.Clone(file)
		altered[i] ^= 1 << (i % 8)
		if _, err := open(altered, root(), nil); err == nil {
			t.Errorf("a manifest with byte %d altered was accepted", i)
		}
	}
}

func TestInvalidManifests(t *testing.T) {
	for name, spoil := range map[string]func(m *Manifest){
		"no sequence number": func(m *Manifest) { m.Sequence = 0 },
		"never valid":        func(m *Manifest) { m.Expires = m.Issued },
		"time overflows":     func(m *Manifest) { m.GraceEnds = 1<<63 - 1 },
		"over 100 percent":   func(m *Manifest) { m.Percent = 101 },
		"unlisted artefact":  func(m *Manifest) { m.Stable = Hash{1} },
		"listed twice":       func(m *Manifest) { m.Artefacts = append(m.Artefacts, m.Artefacts[0]) },
		"huge artefact":      func(m *Manifest) { m.Artefacts[0].Size = MaxArtefact + 1 },
		"too many artefacts": func(m *Manifest) {
			for i := range MaxArtefacts {
				m.Artefacts = append(m.Artefacts, Artefact{Hash: Hash{1, byte(i)}, Size: 1})
			}
		},
	} {
		m := offering(1)
		spoil(m)
		if _, err := open(Sign(m, nil, key(0)), root(), nil); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestLargestManifestFits(t *testing.T) {
	m, rotations := offering(1<<64-1), []Rotation(nil)
	for i := range byte(MaxRotations) {
		rotations = Rotate(rotations, key(i), key(i+1))
	}
	for i := range MaxArtefacts - 1 {
		m.Artefacts = append(m.Artefacts, Artefact{Hash: Hash{1, byte(i)}, Size: MaxArtefact, Release: 255, DiskFormat: 255})
	}
	if _, err := open(Sign(m, rotations, key(MaxRotations)), root(), nil); err != nil {
		t.Error(err)
	}
}

// signBody returns the file of a manifest with any body, under the root key.
func signBody(body []byte) []byte {
	return encode(envelope{Body: body, Signature: [64]byte(ed25519.Sign(key(0), manifestText(0, body)))})
}

func TestUnknownKeysAreIgnored(t *testing.T) {
	m, err := open(signBody(encode(map[string]any{"sequence": 7, "expires": 1, "mirrors": []string{"later"}})), root(), nil)
	if err != nil || m.Sequence != 7 {
		t.Errorf("got %+v, %v", m, err)
	}
}

// FuzzManifest tries the bytes as a file and, so that the fuzzer gets past the signature, as a body.
func FuzzManifest(f *testing.F) {
	genuine := Sign(offering(1), Rotate(nil, key(0), key(1)), key(1))
	f.Add(genuine)
	f.Add(encode(offering(1)))
	f.Fuzz(func(t *testing.T, b []byte) {
		if _, err := open(b, root(), nil); err == nil && !bytes.Equal(b, genuine) {
			t.Fatal("a file that nobody signed was accepted")
		}
		m, err := open(signBody(b), root(), nil)
		if err != nil {
			return
		}
		if _, err := open(Sign(&m.Manifest, nil, key(0)), root(), nil); err != nil {
			t.Fatalf("an accepted manifest does not survive encoding: %v", err)
		}
		h := boot(t, nil)
		h.deliver(m.file)
		boot(t, h.disk).request("send_message")
	})
}

func FuzzFrame(f *testing.F) {
	_, a := artefact(4)
	for _, frame := range []Frame{
		{Kind: Have, Sequence: 9, Offers: []Hash{a.Hash}}, {Kind: WantManifest}, {Kind: GiveManifest, Data: []byte{1}},
		{Kind: WantChunk, Artefact: a.Hash, Offset: 1<<32 - 1}, {Kind: GiveChunk, Artefact: a.Hash, Data: []byte{1}},
	} {
		f.Add(frame.Bytes())
	}
	manifest := Sign(offering(1), nil, key(0))
	f.Fuzz(func(t *testing.T, b []byte) {
		if frame, ok := DecodeFrame(b); ok && !bytes.Equal(frame.Bytes(), b) {
			t.Fatalf("%x is encoded again as %x", b, frame.Bytes())
		}
		h := boot(t, nil)
		h.connect(1, a.Hash)
		h.deliver(manifest)
		h.answer(artefactJob, nil)
		h.receive(1, b)
		if h.count("staged") > 0 {
			t.Fatal("one frame staged an artefact")
		}
	})
}
