package messenger

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of files, in bytes.
const (
	chunkSize   = 16 << 10
	maxFileSize = 2_000_000 // the hashes of its chunks fit in one register
	maxStored   = 16 << 20  // for all files of a node; the least recently used go first
)

// manifest is what the graph says of a file's content.
type manifest struct {
	size   int
	hash   [sha256.Size]byte
	chunks string // the SHA-256 of each, concatenated
}

func describe(data []byte) manifest {
	var hashes []byte
	for chunk := range slices.Chunk(data, chunkSize) {
		sum := sha256.Sum256(chunk)
		hashes = append(hashes, sum[:]...)
	}
	return manifest{len(data), sha256.Sum256(data), string(hashes)}
}

// manifestOf returns the manifest of a file, or nil if its registers do not fit together.
func manifestOf(s *kit.Space, e op.Element) *manifest {
	size, hash, chunks := s.Int(e, "size", 0, maxFileSize+1), kit.Decode[[]byte](s, e, "hash"), kit.Decode[[]byte](s, e, "chunks")
	f := &manifest{size: int(size), chunks: string(chunks)}
	if size == 0 || size > maxFileSize || len(hash) != len(f.hash) || len(chunks) != f.count()*sha256.Size {
		return nil
	}
	copy(f.hash[:], hash)
	return f
}

func (f *manifest) count() int { return (f.size + chunkSize - 1) / chunkSize }

// holdersOf returns the devices of members that have announced a copy of a file, oldest first.
func holdersOf(s *kit.Space, r *roster, file op.Element) (holders []endpoint) {
	seen := map[op.Element]bool{}
	for _, e := range children(s, file, copyOf, copyType) {
		if device, ok := deviceOf(s, e); ok && r.has(device.user) && !seen[device.element] {
			seen[device.element], holders = true, append(holders, device)
		}
	}
	return holders
}

// blob holds the verified chunks of a file for one user, so that another who signs in cannot get them by naming their hashes.
type blob struct {
	manifest
	user  op.Key
	parts [][]byte // nil where a chunk is missing
	held  int
}

// put adds a chunk, and reports whether it is the one that the manifest names.
func (b *blob) put(index int, chunk []byte) bool {
	sum := sha256.Sum256(chunk)
	if index >= len(b.parts) || len(chunk) != min(chunkSize, b.size-index*chunkSize) ||
		string(sum[:]) != b.chunks[index*sha256.Size:][:sha256.Size] {
		return false
	}
	if b.parts[index] == nil {
		b.parts[index] = chunk
		b.held++
	}
	return true
}

func (b *blob) complete() bool { return b.held == len(b.parts) }

// content returns the file, or nil if the chunks do not add up to its hash.
func (b *blob) content() []byte {
	data := bytes.Join(b.parts, nil)
	if sha256.Sum256(data) != b.hash {
		return nil
	}
	return data
}

// store holds a node's whole and partial files in memory, the most recently used last.
type store []*blob

// find returns a user's blob of a file, or nil.
func (st *store) find(user op.Key, f manifest) *blob {
	i := slices.IndexFunc(*st, func(b *blob) bool { return b.user == user && b.manifest == f })
	if i < 0 {
		return nil
	}
	b := (*st)[i]
	*st = append(slices.Delete(*st, i, i+1), b)
	return b
}

// open is like find, but adds an empty blob if there is none. Each counts with its full size, and at least as one chunk.
func (st *store) open(user op.Key, f manifest) *blob {
	if b := st.find(user, f); b != nil {
		return b
	}
	b, total := &blob{manifest: f, user: user, parts: make([][]byte, f.count())}, 0
	*st = append(*st, b)
	for i := len(*st) - 1; i >= 0; i-- {
		if total += max((*st)[i].size, chunkSize); total > maxStored {
			*st = slices.Delete(*st, 0, i+1)
			break
		}
	}
	return b
}

// offerFile announces a file and this device's copy of it.
func (m *media) offerFile(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if err := requireMember(s, rosterOf(s, a.Element("room"))); err != nil {
		return err
	}
	device, err := m.thisDevice(s)
	if err != nil {
		return err
	}
	data := a.Bytes("data")
	chargeBytes(2*len(data), m.host.Effects())
	b := m.store.open(s.Me, describe(data))
	b.parts, b.held = slices.Collect(slices.Chunk(data, chunkSize)), b.count()

	file := d.Create(fileType)
	d.SetGiven(file, a, "name")
	d.Set(file, "size", b.size)
	d.Set(file, "hash", b.hash)
	d.Set(file, "chunks", []byte(b.chunks))
	d.Relate(file, inRoom, a.Element("room"))
	announceCopy(d, file, device)
	return nil
}

// keepFile announces that this device serves a file that it has fetched.
func (m *media) keepFile(s *kit.Space, a kit.Args, d *kit.Draft) error {
	file := a.Element("file")
	r, f := readable(s, file, fileType), manifestOf(s, file)
	if f == nil {
		return errNoAccess("file")
	}
	if err := requireMember(s, r); err != nil {
		return err
	}
	device, err := m.thisDevice(s)
	if err != nil {
		return err
	}
	if b := m.store.find(s.Me, *f); b == nil || !b.complete() {
		return step.DenyUnsupported.Errorf("this node does not have the file: get it with fetch_file")
	}
	announceCopy(d, file, device)
	return nil
}

func announceCopy(d *kit.Draft, file op.Element, device endpoint) {
	held := d.Create(copyType)
	d.Relate(held, copyOf, file)
	d.Relate(held, onDevice, device.element)
}
