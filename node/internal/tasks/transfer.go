package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Bytes that do not fit into one message are named by their hash, and the receiver pulls them in chunks.
const (
	chunkSize   = 16 << 10
	window      = limits.TransferWindow * chunkSize // bytes that have been requested and have not arrived
	maxPartials = limits.PartialTransfers
)

// inline returns the bytes if they travel inside the message that names them, and otherwise nil.
func inline(b []byte) []byte {
	if len(b) > chunkSize {
		return nil
	}
	return b
}

// download is the receiving end of a transfer.
type download struct {
	peer      step.Addr
	hash      hash
	size      uint32
	data      []byte
	requested uint32 // the offset up to which chunks have been requested
}

// newDownload starts with the bytes that came inline, or with what an earlier download from the peer has left.
func (ts *Tasks) newDownload(peer step.Addr, h hash, size uint32, inlined []byte) *download {
	d := &download{peer: peer, hash: h, size: size}
	if size <= chunkSize {
		d.data = inlined
		return d
	}
	if i := slices.IndexFunc(ts.partials, d.sameAs); i >= 0 {
		d.data = ts.partials[i].data
		ts.partials = slices.Delete(ts.partials, i, i+1)
	}
	return d
}

func (d *download) sameAs(o *download) bool {
	return o != nil && d.peer == o.peer && d.hash == o.hash && d.size == o.size
}

// park keeps an unfinished download for a later attempt.
func (ts *Tasks) park(d *download) {
	if d == nil || len(d.data) == 0 || d.ended() {
		return
	}
	if ts.partials = append(ts.partials, d); len(ts.partials) > maxPartials {
		ts.partials = slices.Delete(ts.partials, 0, 1)
	}
}

// ended reports whether no more chunks are to come.
func (d *download) ended() bool { return d.size <= chunkSize || uint32(len(d.data)) == d.size }

// intact reports whether a download that has ended holds the bytes that were named.
func (ts *Tasks) intact(d *download) bool {
	return uint32(len(d.data)) == d.size && ts.hashOf(d.data) == d.hash
}

// rewind forgets the requests that a lost link may have swallowed.
func (d *download) rewind() { d.requested = 0 }

// attemptKey identifies an attempt's assignment on the path to its worker, and its chunks on the path from their sender.
func attemptKey(id uint64) flow.Key { return flow.Key{Kind: flow.Task, ID: id} }

// pull fills the window of an attempt's download with requests. On a link that has been found slow, that may be a single one.
func (ts *Tasks) pull(d *download, conn step.Conn, id uint64, request func(offset uint32)) {
	arrived, l, now := uint32(len(d.data)), ts.cfg.Overlay.Link(conn), ts.now.Mono
	for d.requested = max(d.requested, arrived); d.requested < min(d.size, arrived+window); d.requested += chunkSize {
		if l != nil {
			path := l.Download()
			if d.requested > arrived && !path.Allows(flow.Inputs, now) {
				return
			}
			path.Send(attemptKey(id), int(min(chunkSize, d.size-d.requested)), now)
		}
		request(d.requested)
	}
}

// measure reports to a link's paths what a message answers.
func (ts *Tasks) measure(l *overlay.Link, m *message) {
	if m.Type == msgInput || m.Type == msgOutput {
		l.Download().Answer(attemptKey(m.ID), ts.now.Mono)
	}
	l.Upload().Answer(attemptKey(m.ID), ts.now.Mono)
}

// add appends a chunk, and reports whether it was the next one.
func (d *download) add(m *message) bool {
	if d == nil || d.ended() || m.Offset != uint32(len(d.data)) || uint32(len(m.Data)) != min(chunkSize, d.size-m.Offset) {
		return false
	}
	d.data = append(d.data, m.Data...)
	return true
}

// upload is the sending end of an attempt's transfers.
type upload struct {
	sent    int
	reached uint32 // the end of the furthest chunk sent
}

// chunk returns the chunk at an offset, and whether it goes further than all before. It returns nil for a bad offset,
// and once the peer has asked for far more than lost links explain.
func (u *upload) chunk(b []byte, offset uint32) (chunk []byte, progress bool) {
	if offset%chunkSize != 0 || offset >= uint32(len(b)) || u.sent > 4*len(b)+16*window {
		return nil, false
	}
	end := min(offset+chunkSize, uint32(len(b)))
	progress = end > u.reached
	u.sent, u.reached = u.sent+int(end-offset), max(u.reached, end)
	return b[offset:end], progress
}
