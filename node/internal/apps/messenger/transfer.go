package messenger

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A file frame's plaintext is its kind, the file's id, the index of a chunk (1 byte) and, in a chunk, its bytes.
const (
	fileTopic  = "file"
	fileHeader = 1 + idBytes + 1
)

// Kinds of file frames.
const (
	wantChunk = iota + 1
	hereIsChunk
	noSuchChunk // the holder has restarted, or has evicted the file
)

// Limits and timeouts of transfers.
const (
	window       = 4 // chunks of a file that are requested and have not arrived
	maxSources   = 4 // holders that a download uses at a time, since each needs a link
	maxDownloads = 4
	maxUploads   = 64

	transferTick = 50 * time.Millisecond
	chunkTimeout = 2 * time.Second  // then the chunk is requested again, and its holder is put last
	stallTimeout = 10 * time.Second // a download fails after this long without a new chunk
)

// download is a fetch_file request that is under way.
type download struct {
	module.Request
	*blob
	file op.Element
	self endpoint

	operations int       // the length of the log for which sources is valid
	sources    []*source // the preferred first
	inFlight   []chunkRequest
	progressAt time.Duration

	resumed, retried, rejected int // chunks
}

// source is a holder as one download sees it.
type source struct {
	endpoint
	waitingSince time.Duration // when a request could first not be sent to it; 0 if the last one was
	excluded     bool          // it lacks the file, or sent a wrong chunk
	supplied     bool
}

type chunkRequest struct {
	index int
	from  *source
	at    time.Duration
}

// upload is the sealed answer to a request for a chunk.
type upload struct {
	log  *journal.Log
	to   endpoint
	file op.Element
	body []byte
	at   time.Duration
}

// fetchFile replies at once that the download runs, and later with its result. It keeps what an earlier one has verified.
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
	if len(m.downloads) == maxDownloads {
		return r.Wrap(step.DenyLimit.Errorf("this node already fetches %d files: wait for one", maxDownloads))
	}
	d := &download{Request: r, blob: m.store.open(s.Me, *f), file: file, self: self, progressAt: m.host.Now()}
	d.resumed, m.downloads = d.held, append(m.downloads, d)
	m.host.Show(r.ID, kit.Object{"state": "running"})
	m.advance(d)
	m.scheduleTick()
	return nil
}

// advance ends a download, or fills its window.
func (m *media) advance(d *download) {
	switch now := m.host.Now(); {
	case !m.findSources(d):
		m.finish(d, nil, "the file was withdrawn, or you may no longer fetch it")
	case d.complete():
		chargeBytes(d.size, m.host.Effects())
		m.finish(d, d.content(), "the file's chunks do not add up to its announced hash")
	case now >= d.progressAt+stallTimeout:
		m.finish(d, nil, "no holder sends the missing chunks: fetch it again later to resume")
	default:
		d.expire(now)
		m.requestChunks(d)
	}
}

// findSources brings the holders up to date, and reports whether the user may still fetch the file.
func (m *media) findSources(d *download) bool {
	if d.operations == d.Log.Count() && d.user == m.host.Identity() {
		return true
	}
	s := kit.Read(m.host, d.Log)
	r := readable(s, d.file, fileType)
	if r == nil || s.Me != d.user || s.Role == op.None || s.TypeOf(d.self.element) != deviceType {
		return false
	}
	fresh := map[endpoint]bool{}
	holders := holdersOf(s, r, d.file)
	for _, h := range holders {
		fresh[h] = h.address != d.self.address && m.hasRole(d.Log, h.user)
	}
	d.sources = slices.DeleteFunc(d.sources, func(x *source) bool { return !fresh[x.endpoint] })
	for _, x := range d.sources {
		fresh[x.endpoint] = false
	}
	for _, h := range slices.Backward(holders) { // a recent copy is the likeliest to be there still
		if fresh[h] {
			d.sources = append(d.sources, &source{endpoint: h})
		}
	}
	d.operations = d.Log.Count()
	return true
}

// expire forgets the requests that are settled or overdue.
func (d *download) expire(now time.Duration) {
	d.inFlight = slices.DeleteFunc(d.inFlight, func(q chunkRequest) bool {
		if d.parts[q.index] != nil {
			return true
		}
		overdue := q.from.excluded || now >= q.at+chunkTimeout
		if overdue {
			d.retried++
			d.demote(q.from)
		}
		return overdue
	})
}

func (d *download) demote(x *source) {
	if i := slices.Index(d.sources, x); i >= 0 {
		d.sources, x.waitingSince = append(slices.Delete(d.sources, i, i+1), x), 0
	}
}

// requestChunks spreads the missing chunks over the preferred holders that can be reached now.
func (m *media) requestChunks(d *download) {
	now := m.host.Now()
	usable := slices.DeleteFunc(slices.Clone(d.sources), func(x *source) bool { return x.excluded })
	usable = usable[:min(len(usable), maxSources)]
	for index, turn := 0, 0; index < len(d.parts) && len(d.inFlight) < window && len(usable) > 0; {
		if d.parts[index] != nil || slices.ContainsFunc(d.inFlight, func(q chunkRequest) bool { return q.index == index }) {
			index++
			continue
		}
		i := turn % len(usable)
		x := usable[i]
		body := m.crypto.seal(direction{d.self, x.endpoint}, m.deviceKey(), fileFrame(wantChunk, d.file, index, nil), m.host.Effects())
		if body != nil && m.host.SendDirect(x.address, d.Log, fileTopic, step.Reliable, body) {
			d.inFlight, x.waitingSince = append(d.inFlight, chunkRequest{index, x, now}), 0
			turn++
			continue
		}
		if usable = slices.Delete(usable, i, i+1); x.waitingSince == 0 {
			x.waitingSince = now
		} else if now >= x.waitingSince+chunkTimeout {
			d.demote(x)
		}
	}
}

// finish gives the last reply: the data or, if that is nil, the reason.
func (m *media) finish(d *download, data []byte, why string) {
	m.downloads = slices.DeleteFunc(m.downloads, func(x *download) bool { return x == d })
	suppliers := slices.DeleteFunc(d.sources, func(x *source) bool { return !x.supplied })
	reply := kit.Object{
		"state": "done", "chunks": d.held, "resumed": d.resumed, "retried": d.retried, "rejected": d.rejected, "sources": len(suppliers),
	}
	if data != nil {
		reply["data"] = data
	} else {
		reply["state"], reply["why"] = "failed", why
	}
	m.host.Show(d.ID, reply)
}

func fileFrame(kind byte, file op.Element, index int, chunk []byte) []byte {
	return slices.Concat([]byte{kind}, file[:], []byte{byte(index)}, chunk)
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
	if frame[0] == wantChunk {
		m.serveChunk(s, log, direction{self, sender}, file, index)
		return
	}
	for _, d := range slices.Clone(m.downloads) {
		i := slices.IndexFunc(d.sources, func(x *source) bool { return x.endpoint == sender })
		if d.file != file || i < 0 {
			continue
		}
		x, before := d.sources[i], d.held
		chargeBytes(len(frame), m.host.Effects())
		switch {
		case frame[0] != hereIsChunk:
			x.excluded = true
		case !d.put(index, frame[fileHeader:]):
			x.excluded = true
			d.rejected++
		case d.held > before:
			x.supplied, d.progressAt = true, m.host.Now()
		}
		m.advance(d)
	}
}

// serveChunk answers a request if this device has announced a copy, and the requesting user may read the file's room. Any
// other request gets no answer, since the graph may only be behind, and the request will be repeated.
func (m *media) serveChunk(s *kit.Space, log *journal.Log, reply direction, file op.Element, index int) {
	r, f := readable(s, file, fileType), manifestOf(s, file)
	if r == nil || f == nil || !r.admits(reply.to.user) || !m.hasRole(log, reply.to.user) ||
		!slices.Contains(holdersOf(s, r, file), reply.from) {
		return
	}
	frame := fileFrame(noSuchChunk, file, index, nil)
	if b := m.store.find(s.Me, *f); b != nil && index < len(b.parts) && b.parts[index] != nil {
		frame = fileFrame(hereIsChunk, file, index, b.parts[index])
	}
	waiting := 0
	for _, u := range m.uploads {
		if u.to.user == reply.to.user {
			waiting++
		}
	}
	u := upload{log, reply.to, file, m.crypto.seal(reply, m.deviceKey(), frame, m.host.Effects()), m.host.Now()}
	if !m.send(u) && len(m.uploads) < maxUploads && waiting < window*maxDownloads {
		m.uploads = append(m.uploads, u)
		m.scheduleTick()
	}
}

func (m *media) send(u upload) bool {
	return m.host.SendDirect(u.to.address, u.log, fileTopic, step.Reliable, u.body)
}

// stillAllowed reports whether the receiver of a chunk that has waited may still have it.
func (m *media) stillAllowed(u upload) bool {
	s := kit.Read(m.host, u.log)
	r := readable(s, u.file, fileType)
	return r != nil && r.admits(u.to.user) && m.hasRole(u.log, u.to.user) && s.TypeOf(u.to.element) == deviceType
}

// scheduleTick sets the timer that retries transfers, while there are any.
func (m *media) scheduleTick() {
	if m.ticking || len(m.downloads)+len(m.uploads) == 0 {
		return
	}
	m.ticking = true
	m.host.After(transferTick, func() {
		m.ticking = false
		m.uploads = slices.DeleteFunc(m.uploads, func(u upload) bool {
			return m.host.Now() >= u.at+chunkTimeout || !m.stillAllowed(u) || m.send(u)
		})
		for _, d := range slices.Clone(m.downloads) {
			m.advance(d)
		}
		m.scheduleTick()
	})
}
