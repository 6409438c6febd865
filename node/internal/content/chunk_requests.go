package content

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Each source is asked for as many chunks as its window holds, so the fastest supplies the most. A chunk that is overdue goes to
// another source, and to the same one only if its connection no longer carries the request.

const (
	maxWindow   = 16 // chunks that one store owes. It drops the requests for which neither its credit nor its outbox has room
	relayWindow = 4  // those that all relays owe to one download

	pingBlock = laterParts // no content has this block, so a store answers with a few bytes that it lacks it

	hedgeAfter = time.Second // one of the last chunks may then be requested from a faster source too
)

// chunkRequest is a request for a chunk that has not arrived.
type chunkRequest struct {
	flow.Request
	index      int
	from       *source
	path       *flow.Path // on which it was sent
	isOverdue  bool       // as of the last advance; progress on the link can undo that
	wasOverdue bool

	predatesLink bool // another link to its source has opened since
}

func requestKey(id op.ID, number int) flow.Key {
	return flow.Key{Kind: flow.Block, ID: binary.LittleEndian.Uint64(id[:])<<16 | uint64(number)}
}

// pathOf returns the path over which a source would be asked now, or nil if there is no link to it.
func (s *Store) pathOf(x *source) *flow.Path {
	if !x.relayed() {
		return s.Host.Download(x.Addr)
	}
	if x.relayPath == nil { // a relay's links are not known here
		x.relayPath = flow.NewPath(&flow.Access{}, x.Addr)
	}
	return x.relayPath
}

// want requests a block, and reports whether it could.
func (s *Store) want(d *download, x *source, number int) (request flow.Request, sent bool) {
	if x.relayed() {
		sent = d.relay().Ask(x.Holder, number-1)
	} else {
		sent = s.Host.SendDirect(x.Addr, d.item.log, Topic, step.Reliable, frame(wantBlock, d.item.op, uint16(number)))
	}
	if !sent {
		return request, false
	}
	return s.pathOf(x).Send(requestKey(d.item.op, number), d.item.blockSize(number), s.Host.Now()), true
}

// blockSize returns about how many bytes a block has.
func (it *item) blockSize(number int) int {
	if number == 0 {
		return min(chunksIn(it.Claim.size())*len(digest{}), listPart)
	}
	return min(it.Claim.size()-(number-1)*ChunkSize, ChunkSize)
}

// oldestRequest returns the key of the oldest request on a path for block 0 or a chunk of an item, which may be nil.
//
// A store that lacks a block does not say which, so its answer proves only that this request has passed. If it counted for a later
// one, the requests between the two would seem lost, and their answers would count for their repeats. The path is searched, and not
// the download, since that forgets requests that are still answered.
func (it *item) oldestRequest(path *flow.Path, id op.ID) flow.Key {
	oldest := requestKey(id, 0)
	if it == nil {
		return oldest
	}
	for index := range it.chunks {
		oldest = path.Older(oldest, requestKey(id, index+1))
	}
	return oldest
}

// pathOfRequest returns the path on which a peer's store was asked for a chunk of an item, or nil. The item may be nil. Two hosts
// that have dialled each other have two connections, and the answer may come on the other. If it did not count for the first, that
// one's window would stay full and the download would pause.
func (it *item) pathOfRequest(peer step.Addr, number int) *flow.Path {
	if it == nil || it.download == nil {
		return nil
	}
	for _, q := range it.download.inFlight {
		if q.from.Holder == (Holder{Addr: peer}) && q.index+1 == number {
			return q.path
		}
	}
	return nil
}

// expire marks the requests that are overdue, and forgets those that are settled or lost. A holder that has reloaded is heard on
// a new connection long before its old one is seen to be dead, so an overdue request on that is lost too.
func (s *Store) expire(d *download, now time.Duration) {
	for i := range d.inFlight {
		q := &d.inFlight[i]
		q.isOverdue = !d.usable(q.from) || q.IsOverdue(chunkTimeout, now)
		if q.isOverdue && !q.wasOverdue && d.item.chunks[q.index] == nil {
			q.wasOverdue = true
			d.retried++
			d.demote(q.from, now)
		}
	}
	d.inFlight = slices.DeleteFunc(d.inFlight, func(q chunkRequest) bool {
		isLost := q.isOverdue && (q.from.relayed() || !q.from.has || !q.IsCarried())
		isOnOldPath := q.isOverdue && q.predatesLink && q.path != s.pathOf(q.from)
		return d.item.chunks[q.index] != nil || isLost || isOnOldPath
	})
}

// noteNewLink marks the requests that a peer owes. Later ones are not repeated on another connection, since two that both work may
// take turns as the one that was heard last.
func (d *download) noteNewLink(peer step.Addr) {
	for i, q := range d.inFlight {
		if q.from.Holder == (Holder{Addr: peer}) {
			d.inFlight[i].predatesLink = true
		}
	}
}

// isAwaited reports whether a request of the download is not overdue yet.
func (d *download) isAwaited() bool {
	return slices.ContainsFunc(d.inFlight, func(q chunkRequest) bool { return !q.isOverdue })
}

// awaitsTimelyRequest is isAwaited for the requests that were sent before the download had stalled. Later retries may overlap
// each other for ever.
func (d *download) awaitsTimelyRequest() bool {
	isAwaited := func(q chunkRequest) bool { return !q.isOverdue && q.SentAt() < d.progressAt+stallTimeout }
	return slices.ContainsFunc(d.inFlight, isAwaited)
}

// waitsForSlowLink reports whether the download probably waits for the node's own link, or for that of a holder that is alive. A slow
// holder may send a chunk only every 12 s, since its operations go first. While it is jammed it answers nothing, and as it becomes a leaf
// it closes its connections.
func (s *Store) waitsForSlowLink(d *download) bool {
	now := s.Host.Now()
	isAwaited := func(x *source) bool {
		return !x.relayed() && (d.usable(x) || x.probe.IsCarried()) && now < x.heardAt+stallTimeout
	}
	return now < d.progressAt+queueTimeout && (slices.ContainsFunc(d.sources, isAwaited) || s.Host.Pace().LongFetches)
}

// demote puts a source that has failed last.
func (d *download) demote(x *source, now time.Duration) {
	x.failedAt = now
	x.blockedSince = 0
	i := slices.Index(d.sources, x)
	if i >= 0 {
		d.sources = append(slices.Delete(d.sources, i, i+1), x)
	}
}

// preferred returns the first usable sources that have not failed or, if there are none, of those that have. The fastest is first.
func (s *Store) preferred(d *download) []*source {
	usable := slices.DeleteFunc(slices.Clone(d.sources), func(x *source) bool { return !d.usable(x) })
	if slices.ContainsFunc(usable, func(x *source) bool { return x.failedAt == 0 }) {
		usable = slices.DeleteFunc(usable, func(x *source) bool { return x.failedAt != 0 })
		slices.SortStableFunc(usable, func(a, b *source) int { return cmp.Compare(s.windowOf(b), s.windowOf(a)) })
	}
	return usable[:min(len(usable), maxUsed)]
}

// windowOf returns the bytes that a source may owe, which follow its rate. One without a link counts as untried.
func (s *Store) windowOf(x *source) int {
	return cmp.Or(s.pathOf(x), &flow.Path{}).Window()
}

// requestChunks gives the preferred sources the missing chunks in turn, until none has room for more.
func (s *Store) requestChunks(d *download) {
	for sources := s.preferred(d); len(sources) > 0; {
		sources = slices.DeleteFunc(sources, func(x *source) bool { return !s.requestNext(d, x) })
	}
}

// requestNext asks a source for one more chunk, and reports whether it has.
func (s *Store) requestNext(d *download, x *source) bool {
	now := s.Host.Now()
	if !s.hasRoom(d, x) {
		s.awaitRoom(d, x)
		return false
	}
	index, found := s.nextChunk(d, x)
	if !found {
		s.probeIfSilent(d, x)
		return false
	}
	request, sent := s.want(d, x, index+1)
	switch {
	case sent:
		d.inFlight = append(d.inFlight, chunkRequest{Request: request, index: index, from: x, path: s.pathOf(x)})
		d.requestedAt = now
		x.blockedSince = 0
	case x.blockedSince == 0:
		x.blockedSince = now
	case now >= x.blockedSince+chunkTimeout:
		d.demote(x, now)
	}
	return sent
}

// hasRoom reports whether a source may be asked for another chunk.
func (s *Store) hasRoom(d *download, x *source) bool {
	if x.relayed() {
		return d.count(func(from *source) bool { return from.relayed() }) < relayWindow
	}
	owed := 0
	for _, other := range s.downloads {
		owed += other.count(func(from *source) bool { return from.Holder == x.Holder })
	}
	path := s.pathOf(x)
	if path == nil {
		return true
	}
	reason := path.Wait(flow.ChunkRequests, s.Host.Now())
	if reason == wait.CallBudget {
		return false
	}
	return owed < maxWindow && reason == wait.None || owed == 0 && s.hasRoomForEachSource(path)
}

// hasRoomForEachSource reports whether an idle path may carry a chunk beyond the shared window. Several authors who fill their
// uplinks make their keeper's downlink seem slow. One that it then left waiting would upload to the other keepers too.
func (s *Store) hasRoomForEachSource(path *flow.Path) bool {
	return s.Beacon && path.IsIdle() && path.Allows(flow.IdleRequests, s.Host.Now())
}

func (d *download) count(isCounted func(from *source) bool) (n int) {
	for _, q := range d.inFlight {
		if isCounted(q.from) {
			n++
		}
	}
	return n
}

// awaitRoom handles a source whose window is full. A download that only waits for its turn behind others is not idle.
func (s *Store) awaitRoom(d *download, x *source) {
	now := s.Host.Now()
	switch {
	case x.relayed():
	case s.probeIfSilent(d, x):
	case len(d.inFlight) == 0:
		d.progressAt = now
	}
}

// probeIfSilent pings a silent store, and reports whether it is silent. If it has dropped requests, the answer settles them.
func (s *Store) probeIfSilent(d *download, x *source) bool {
	now, path := s.Host.Now(), s.pathOf(x)
	if x.relayed() || path == nil || !path.IsSilent(chunkTimeout, now) {
		return false
	}
	if now >= x.probeAt {
		x.noteProbe(s.ping(d, x))
		d.demote(x, now)
	}
	return true
}

// probeSource asks a store for block 0.
func (s *Store) probeSource(d *download, x *source) {
	if s.Host.Downlink().HasCall() { // the call's window needs a round trip that no block has delayed
		s.ping(d, x)
	}
	x.noteProbe(s.want(d, x, 0))
}

// noteProbe takes a ping or a request for block 0. While the connection may carry the last of those, the pause before the next doubles.
func (x *source) noteProbe(request flow.Request, sent bool) {
	if !sent {
		return
	}
	pause := chunkTimeout
	if x.probe.IsCarried() {
		pause = 2 * (request.SentAt() - x.probe.SentAt())
	}
	x.probe, x.probeAt = request, request.SentAt()+pause
}

// nextChunk returns the first missing chunk that no source is expected to send or, failing that, one that this source would send
// much sooner.
func (s *Store) nextChunk(d *download, x *source) (index int, found bool) {
	for index := range d.item.chunks {
		isTaken := func(q chunkRequest) bool { return q.index == index && (!q.isOverdue || q.from == x) }
		if d.item.chunks[index] == nil && !slices.ContainsFunc(d.inFlight, isTaken) {
			return index, true
		}
	}
	now, path := s.Host.Now(), s.pathOf(x)
	if path == nil || !x.supplied || !path.IsIdle() || !path.Allows(flow.SpareRequests, now) {
		return 0, false
	}
	for _, q := range d.inFlight {
		isSole := !slices.ContainsFunc(d.inFlight, func(other chunkRequest) bool { return other.index == q.index && other.from != q.from })
		if q.from != x && isSole && now-q.SentAt() >= max(hedgeAfter, 2*path.Delay()) {
			return q.index, true
		}
	}
	return 0, false
}

// advanceAll advances the downloads, first the one that has waited longest for room. Those that only keep content come last, or a user's
// fetch from a slow author would last as long as all that author's uploads.
func (s *Store) advanceAll() {
	rank := func(d *download) int { return -min(len(d.fetches), 1) }
	inTurn := slices.Clone(s.downloads)
	slices.SortStableFunc(inTurn, func(a, b *download) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.requestedAt, b.requestedAt))
	})
	for _, d := range inTurn {
		s.advance(d)
	}
}
