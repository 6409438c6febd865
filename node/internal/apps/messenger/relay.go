package messenger

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Nodes of release 4 do not speak to the content store. With them, chunks travel under the keys of the two devices. The
// plaintext of such a frame is its kind, the file's id, the index of a chunk (1 byte) and, in a chunk, its bytes.
const (
	fileTopic  = "file"
	fileHeader = 1 + idBytes + 1
)

// Kinds of file frames.
const (
	wantChunk = iota + 1
	hereIsChunk
	noSuchChunk
)

func fileFrame(kind byte, file op.Element, index int, chunk []byte) []byte {
	return slices.Concat([]byte{kind}, file[:], []byte{byte(index)}, chunk)
}

// relay returns the way in which this device gets a file's chunks from the devices that have announced a copy.
func (m *media) relay(log *journal.Log, self endpoint, file op.Element, f *manifest) *content.Relay {
	devices := map[op.Element]endpoint{}
	return &content.Relay{
		Valid: f.matches,
		Holders: func() (holders []content.Holder) {
			s := kit.Read(m.host, log)
			for _, h := range slices.Backward(holdersOf(s, enclosing(s, file), file)) { // a recent copy is the likeliest to be there still
				if h.address != self.address && m.hasRole(log, h) {
					devices[h.element] = h
					holders = append(holders, content.Holder{Addr: h.address, Device: h.element})
				}
			}
			return holders
		},
		Ask: func(from content.Holder, index int) bool {
			body := m.crypto.seal(direction{self, devices[from.Device]}, m.deviceKey(), fileFrame(wantChunk, file, index, nil), m.host.Effects())
			return body != nil && m.host.SendDirect(from.Addr, log, fileTopic, step.Reliable, body)
		},
	}
}

// onFileFrame takes a frame from another user's device to this one.
func (m *media) onFileFrame(log *journal.Log, body []byte) {
	s := kit.Read(m.host, log)
	from, to := endsOf(body)
	sender, known := deviceAt(s, from)
	self, _ := deviceAt(s, to)
	if !known || !m.owns(self, m.deviceKey()) {
		return
	}
	frame := m.crypto.open(direction{sender, self}, m.deviceKey(), body, m.host.Effects())
	if len(frame) < fileHeader {
		return
	}
	file, index := op.Element(frame[1:]), int(frame[fileHeader-1])
	var chunk []byte
	switch frame[0] {
	case wantChunk:
		m.serveChunk(s, log, direction{self, sender}, file, index)
		return
	case hereIsChunk:
		chunk = frame[fileHeader:]
		chargeBytes(len(chunk), m.host.Effects())
	}
	m.host.Content().Relayed(log, file.Op(), content.Holder{Addr: sender.address, Device: sender.element}, index, chunk)
}

// serveChunk answers a request if this device has announced a copy, and the requesting user may read the file's room. Any
// other request gets no answer, since the graph may only be behind, and the request will be repeated.
func (m *media) serveChunk(s *kit.Space, log *journal.Log, reply direction, file op.Element, index int) {
	f := manifestOf(s, file)
	if f == nil || !m.mayReceive(log, reply.to, file) || !slices.Contains(holdersOf(s, enclosing(s, file), file), reply.from) {
		return
	}
	store, frame := m.host.Content(), fileFrame(noSuchChunk, file, index, nil)
	chunk := store.Plaintext(log, file.Op(), refOf(s, file, f), index)
	if chunk != nil {
		frame = fileFrame(hereIsChunk, file, index, chunk)
	}
	body := m.crypto.seal(reply, m.deviceKey(), frame, m.host.Effects())
	store.Send(reply.to.address, log, fileTopic, body, func() bool { return m.mayReceive(log, reply.to, file) })
}

// mayReceive reports whether a device may have a file's plaintext.
func (m *media) mayReceive(log *journal.Log, to endpoint, file op.Element) bool {
	s := kit.Read(m.host, log)
	r := readable(s, file, fileType)
	return r != nil && r.admits(to.user) && m.hasRole(log, to) && s.TypeOf(to.element) == deviceType
}
