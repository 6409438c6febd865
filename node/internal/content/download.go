package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits and timeouts of a download. It is idle from its start or its last new block.
const (
	maxUsed    = 4 // sources that it uses at a time, since each needs a link
	maxProbed  = 24
	maxSources = 64

	widenAfter   = time.Second      // when idle for this long, it probes maxProbed stores, and not maxUsed
	chunkTimeout = 2 * time.Second  // the least silence before a chunk is overdue. When idle for this long, it seeks, and uses relays
	stallTimeout = 10 * time.Second // when idle for this long, it fails once every source has had its turn
	queueTimeout = 25 * time.Second // or for this long, while a slow link explains it
)

// download gets the missing blocks of an item, for clients or in order to keep it for other hosts.
type download struct {
	item    *item
	fetches []*Fetch
	keeping bool
	running bool      // otherwise it waits for startPulls
	offerer step.Addr // for whose limit startPulls has counted it; 0 if a fetch has started it

	operations int    // the length of the log for which the fetches were last reviewed,
	user       op.Key // and the user
	sources    []*source
	relaying   bool
	inFlight   []chunkRequest
	progressAt time.Duration
	seekAt     time.Duration

	requestedAt  time.Duration // when it last requested a chunk
	neighboursAt time.Duration // when it may next ask the neighbours
	saveAt       time.Duration // when it may next write a batch

	resumed, retried, rejected int
}

// source is a holder as one download sees it. A store is probed by a request for block 0, and used once it has answered.
type source struct {
	Holder
	has      bool // it is a store that has answered, or a relay that has not said otherwise
	banned   bool // it sent a wrong block
	supplied bool
	probe    flow.Request // the last one
	probeAt  time.Duration
	heardAt  time.Duration // when its last packet arrived, also on a connection that has closed
	list     []byte        // the parts of a long list that it has sent so far

	relayPath *flow.Path // see pathOf

	blockedSince time.Duration // when a request could first not be sent to it; 0 if the last one was
	failedAt     time.Duration // when it last let a request time out; 0 if it has supplied a chunk since
}

// downloadOf returns the download of an item, which it adds if there is none.
func (s *Store) downloadOf(it *item) *download {
	if it.download == nil {
		it.download = &download{item: it, resumed: it.held}
		s.downloads = append(s.downloads, it.download)
	}
	return it.download
}

// start runs the download, with all of its time ahead.
func (d *download) start(now time.Duration) {
	d.running = true
	d.progressAt = now
	d.neighboursAt = now + neighboursAfter
	d.saveAt = now + batchInterval
}

func (d *download) find(h Holder) *source {
	i := slices.IndexFunc(d.sources, func(x *source) bool { return x.Holder == h })
	if i < 0 {
		return nil
	}
	return d.sources[i]
}

// add returns the source of a holder, which it adds if necessary. It returns nil if there are too many of its sort.
func (d *download) add(h Holder) *source {
	x := d.find(h)
	alike := 0
	for _, other := range d.sources {
		if other.relayed() == h.relayed() {
			alike++
		}
	}
	if x == nil && alike < maxSources {
		x = &source{Holder: h, has: h.relayed()}
		d.sources = append(d.sources, x)
	}
	return x
}

func (s *Store) addStore(d *download, peer step.Addr) {
	if peer != 0 && peer != s.Host.Address() {
		d.add(Holder{Addr: peer})
	}
}

func (d *download) relay() *Relay {
	if len(d.fetches) == 0 {
		return nil
	}
	return d.fetches[0].Relay
}

// local reports whether only relays have the content.
func (d *download) local() bool { return len(d.fetches) > 0 && d.fetches[0].Ref.local() }

// usable reports whether chunks may be requested from a source.
func (d *download) usable(x *source) bool {
	return x.has && !x.banned && (!x.relayed() || d.relaying && d.relay() != nil)
}

// advance ends a download, or sends the requests that are due.
func (s *Store) advance(d *download) {
	it, now := d.item, s.Host.Now()
	if it.download != d || !d.running {
		return
	}
	if it.operand != nil {
		s.advanceOperand(d)
		return
	}
	s.reviewFetches(d)
	it.verify(s.Host.Effects())
	s.expire(d, now)
	for _, x := range d.sources {
		x.heardAt = max(x.heardAt, s.Host.HeardAt(x.Addr))
	}
	idle := now - d.progressAt
	d.relaying = d.relaying || d.local() || idle >= chunkTimeout
	untried := func(x *source) bool { return d.usable(x) && x.failedAt <= d.progressAt }
	switch {
	case len(d.fetches) == 0 && !d.keeping:
		s.end(d)
	case it.complete():
		s.finish(d)
	case idle >= stallTimeout && !slices.ContainsFunc(d.sources, untried) && !d.awaitsTimelyRequest() && !s.waitsForSlowLink(d):
		for _, f := range d.fetches {
			s.reply(d, f, nil, unavailable())
		}
		s.end(d)
		s.stopKeeping(it)
		if it.released {
			s.Changed() // which purges the chunks that have arrived
		}
	default:
		if now >= d.saveAt {
			s.saveBatch(d)
		}
		s.probe(d, idle)
		s.askNeighbours(d)
		s.requestChunks(d)
		s.scheduleTick()
	}
}

func (s *Store) end(d *download) {
	d.item.download = nil
	s.downloads = slices.DeleteFunc(s.downloads, func(x *download) bool { return x == d })
	s.trimCache()
}

// finish ends a download that has all chunks.
func (s *Store) finish(d *download) {
	it := d.item
	if it.list == nil {
		it.deriveList(s.Host.Effects())
	}
	s.answer(d)
	hadBatches := len(it.batches) > 0
	s.dropBatches(it)
	if !it.complete() || d.keeping && len(it.keys) == 0 && !s.makeRoom(it.Claim.size(), false) {
		s.stopKeeping(it)
	}
	if it.complete() && (it.held > d.resumed || hadBatches) && len(d.fetches) > 0 {
		s.writeCache(it)
	}
	s.end(d)
	s.flush(it)
}

// probe asks stores whether they have the content, and more of them the longer the download is idle.
func (s *Store) probe(d *download, idle time.Duration) {
	if d.local() {
		return
	}
	now, left := s.Host.Now(), maxUsed
	isQueued := d.item.held > d.resumed && d.isAwaited() && !s.Host.Downlink().Allows(flow.SpareRequests, now) // further sources would not help
	if idle >= widenAfter && !isQueued {
		left = maxProbed
	} else if slices.ContainsFunc(d.sources, d.usable) {
		return
	}
	for _, x := range d.sources {
		if x.relayed() || x.has || x.banned || left == 0 {
			continue
		}
		left--
		if now >= x.probeAt {
			s.probeSource(d, x)
		}
	}
	if idle >= chunkTimeout && now >= d.seekAt && len(d.fetches) > 0 && !d.isAwaited() {
		d.seekAt = now + seekInterval
		s.beginSeek(d.item)
	}
}

// onBlock takes a block from a peer's store.
func (s *Store) onBlock(peer step.Addr, it *item, number int, block []byte) {
	if number == 0 && it.released && it.Notice.releases() {
		s.send(peer, it.log, it.Notice.frame(it.op))
	}
	d := it.download
	if d == nil || d.local() {
		return
	}
	inParts := it.Claim.size() > MaxSize
	if number > 0 && !(inParts && number > laterParts) {
		x := d.find(Holder{Addr: peer})
		if x != nil && it.list != nil {
			s.onChunk(d, x, number-1, block)
		}
		return
	}
	x := d.add(Holder{Addr: peer})
	if x == nil || x.banned {
		return
	}
	if inParts {
		var whole bool
		if block, whole = s.onListPart(d, x, number%laterParts, block); !whole {
			return
		}
	}
	s.Host.Effects().Cost += op.HashCost(len(block))
	if !it.isList(block) {
		s.reject(d, x)
		return
	}
	x.has = true
	if it.list == nil {
		it.list = block
		d.progressAt = s.Host.Now()
	}
	s.advance(d)
}

func (s *Store) onChunk(d *download, x *source, index int, chunk []byte) {
	s.Host.Effects().Cost += op.HashCost(len(chunk))
	before := d.item.held
	if !d.item.put(index, chunk) {
		s.reject(d, x)
		return
	}
	if d.item.held > before {
		x.supplied = true
		x.failedAt = 0
		d.progressAt = s.Host.Now()
		d.item.unsaved = append(d.item.unsaved, index)
	}
	s.advanceAll()
}

func (s *Store) reject(d *download, x *source) {
	x.banned = true
	d.rejected++
	s.advance(d)
}

// onLacking takes note that a holder does not have the content. A store is probed again, since it may be getting it.
func (s *Store) onLacking(d *download, h Holder) {
	x := d.find(h)
	if x == nil {
		return
	}
	x.has = false
	s.advance(d)
}
