package messenger

import (
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Limits of files, in bytes.
const (
	chunkSize    = content.ChunkSize
	maxFileSize  = content.MaxRoomFile  // the hashes of its chunks fit in one register
	maxLargeSize = content.MaxLargeSize // a larger file has no such hashes, which only relays need
)

// manifest is what the graph says of a file's content.
type manifest struct {
	size   int
	hash   [sha256.Size]byte
	chunks string // the SHA-256 of each, concatenated
}

func describe(data []byte) manifest {
	if len(data) > maxFileSize {
		return manifest{size: len(data), hash: sha256.Sum256(data)}
	}
	var hashes []byte
	for chunk := range slices.Chunk(data, chunkSize) {
		sum := sha256.Sum256(chunk)
		hashes = append(hashes, sum[:]...)
	}
	return manifest{len(data), sha256.Sum256(data), string(hashes)}
}

// manifestOf returns the manifest of a file, or nil if its registers do not fit together.
func manifestOf(s *kit.Space, e op.Element) *manifest {
	size, hash, chunks := s.Int(e, "size", 0, maxLargeSize+1), kit.Decode[[]byte](s, e, "hash"), kit.Decode[[]byte](s, e, "chunks")
	f := &manifest{size: int(size), chunks: string(chunks)}
	listed := size > 0 && size <= maxFileSize && len(chunks) == f.count()*sha256.Size
	large := size > maxFileSize && size <= maxLargeSize && len(chunks) == 0 && feature.LargeFiles.InCharter(s.CharterVersion())
	if len(hash) != len(f.hash) || !listed && !large {
		return nil
	}
	copy(f.hash[:], hash)
	return f
}

func (f *manifest) count() int { return (f.size + chunkSize - 1) / chunkSize }

// matches reports whether a chunk is the one that the manifest names.
func (f *manifest) matches(index int, chunk []byte) bool {
	sum := sha256.Sum256(chunk)
	return index < len(f.chunks)/sha256.Size && string(sum[:]) == f.chunks[index*sha256.Size:][:sha256.Size]
}

// localRef returns the reference of a file that release 4 offers or holds.
func (f *manifest) localRef() content.Ref { return content.LocalRef([]byte(f.chunks), f.size) }

// refOf returns the reference to a file's content.
func refOf(s *kit.Space, file op.Element, f *manifest) content.Ref {
	ref, ok := s.Content(file)
	if !ok {
		return f.localRef()
	}
	return ref
}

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

// offerFile announces a file and this device's copy of it.
func (m *media) offerFile(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if err := s.CheckFile(a.Bytes("data"), maxFileSize); err != nil {
		return err
	}
	if err := requireMember(s, rosterOf(s, a.Element("room"))); err != nil {
		return err
	}
	device, err := m.thisDevice(s)
	if err != nil {
		return err
	}
	data := a.Bytes("data")
	chargeBytes(2*len(data), m.host.Effects())
	f := describe(data)

	file := createFile(d, a.Element("room"), a.Text("name"), &f)
	announceCopy(d, file, device)
	if s.Schema() >= content.Schema {
		return d.Publish(data)
	}
	_, log := s.Log()
	m.host.Content().Remember(log, &d.Draft, f.localRef(), data)
	return nil
}

// Reoffer returns the operation that replaces one of the user's files by a copy with a new key. It returns none if the node lacks
// the data, or the room to store it again.
func Reoffer(s *kit.Space, file op.Element) []op.Draft {
	r := readable(s, file, fileType)
	if requireMember(s, r) != nil {
		return nil
	}
	f := manifestOf(s, file)
	if f == nil {
		return nil
	}
	d := s.NewDraft("offer_file")
	copied := createFile(d, r.room, s.Text(file, "name"), f)
	for _, e := range children(s, file, copyOf, copyType) {
		if device, isLive := deviceOf(s, e); isLive && e.Op() == file.Op() { // others' devices do not have the new ciphertext
			announceCopy(d, copied, device)
		}
	}
	d.Delete(file)
	if !d.PublishAgain(file, f.hash[:]) {
		return nil
	}
	return []op.Draft{d.Draft}
}

func createFile(d *kit.Draft, room op.Element, name string, f *manifest) op.Element {
	file := d.Create(fileType)
	d.Set(file, "name", name)
	d.Set(file, "size", f.size)
	d.Set(file, "hash", f.hash)
	d.Set(file, "chunks", []byte(f.chunks))
	d.Relate(file, inRoom, room)
	return file
}

// fetchFile replies at once that the download runs, and later with its result.
func (m *media) fetchFile(s *kit.Space, a kit.Args, r module.Request) error {
	file := a.Element("file")
	f := manifestOf(s, file)
	if f == nil || s.Role == op.None || readable(s, file, fileType) == nil {
		return r.Wrap(errNoAccess("file"))
	}
	self, err := m.thisDevice(s)
	if err != nil {
		return r.Wrap(err)
	}
	var relay *content.Relay
	if f.chunks != "" {
		relay = m.relay(r.Log, self, file, f)
	}
	return r.Wrap(m.host.Content().Fetch(content.Fetch{
		Request: r, Op: file.Op(), Ref: refOf(s, file, f), Relay: relay,
		Allowed: func() bool {
			s := kit.Read(m.host, r.Log)
			return s.Role != op.None && readable(s, file, fileType) != nil && s.TypeOf(self.element) == deviceType
		},
		Extract: func(whole content.File) ([]byte, error) { return whole.Verified(0, f.size, f.hash[:]), nil },
	}))
}

// keepFile announces that this device serves a file that it has fetched, and pins its copy.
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
	announceCopy(d, file, device)
	_, log := s.Log()
	return m.host.Content().Keep(log, &d.Draft, file.Op(), refOf(s, file, f))
}

func announceCopy(d *kit.Draft, file op.Element, device endpoint) {
	held := d.Create(copyType)
	d.Relate(held, copyOf, file)
	d.Relate(held, onDevice, device.element)
}
