package launcher

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// PeerTimeout is how long a launcher waits for a peer's response.
const PeerTimeout = 3 * time.Second

// maxDistrusted is how many peers that served poison are remembered.
const maxDistrusted = 256

// peers is the state of the exchange with other launchers, over the node's connections.
type peers struct {
	links      []*link // oldest first
	byConn     map[step.Conn]*link
	distrusted []step.Addr // oldest first
	sourceLost bool        // a link has closed while its response was awaited

	manifestFrom *link // whose manifest is awaited
	transfer     transfer

	waiting []*link // with a request to serve, in the order of their turns
	serving bool    // the last response has not used up its share of ServeRate yet
}

// link is one of the node's connections.
type link struct {
	conn    step.Conn
	peer    step.Addr
	greeted bool // the node's handshake has arrived, and the peer was sent a Have
	speaks  bool // the peer has sent a Have, so it has a launcher

	version version // the peer's manifest and artefacts, according to its last Have
	offers  []Hash
	askedAt time.Duration // when it was last chosen as a source, or else connected
	silent  time.Duration // it has let a request time out, and is not asked again before this

	wantsManifest bool
	wantsChunk    *Frame

	queued, nodeQueued int // bytes that no Drained has covered: all, and the node's
}

// transfer is the download of an artefact from one peer. Chunks have no hashes of their own, so the whole file comes from
// one peer, which can then be blamed.
type transfer struct {
	from *link // nil if there is no transfer
	of   Artefact
	data []byte
}

func (l *Launcher) addLink(c step.Conn, peer step.Addr) {
	if l.byConn[c] != nil {
		return
	}
	if l.byConn == nil {
		l.byConn = map[step.Conn]*link{}
	}
	k := &link{conn: c, peer: peer, askedAt: l.now.Mono}
	l.byConn[c], l.links = k, append(l.links, k)
}

func (l *Launcher) removeLink(c step.Conn) {
	k := l.byConn[c]
	if k == nil {
		return
	}
	delete(l.byConn, c)
	same := func(o *link) bool { return o == k }
	l.links, l.waiting = slices.DeleteFunc(l.links, same), slices.DeleteFunc(l.waiting, same)
	if l.manifestFrom == k {
		l.manifestFrom, l.sourceLost = nil, true
	}
	if l.transfer.from == k {
		l.transfer, l.sourceLost = transfer{}, true
	}
}

func (l *Launcher) send(k *link, frame []byte) {
	k.queued += len(frame)
	l.out.Send(k.conn, step.Reliable, frame)
}

// have returns the frame that advertises this host's manifest and artefacts.
func (l *Launcher) have() []byte {
	v := l.manifest.version()
	f := Frame{Kind: Have, Rotations: v.rotations, Sequence: v.sequence}
	for _, a := range l.choices() {
		if l.stored(a.Hash) && l.file(a.Hash) != nil {
			f.Offers = append(f.Offers, a.Hash)
		}
	}
	return f.Bytes()
}

// announce advertises a change to the peers that have a launcher. Others get only the first Have of a connection.
func (l *Launcher) announce() {
	frame := l.have()
	for _, k := range l.links {
		if k.greeted && k.speaks {
			l.send(k, frame)
		}
	}
}

// onFrame handles a peer's frame. Responses that were not requested are dropped before anything is verified.
func (l *Launcher) onFrame(in *step.Packet) {
	k := l.byConn[in.Conn]
	f, ok := DecodeFrame(in.Bytes)
	if !ok || k == nil || in.Channel != step.Reliable {
		return
	}
	switch f.Kind {
	case Have:
		if k.greeted && !k.speaks {
			l.send(k, l.have()) // the first one may be out of date by now
		}
		k.speaks, k.version, k.offers = true, version{f.Rotations, f.Sequence}, f.Offers
	case WantManifest, WantChunk:
		l.enqueue(k, &f)
	case GiveManifest:
		if k == l.manifestFrom {
			l.manifestFrom = nil
			l.out.SetTimer(manifestTimer, -1)
			if k.version.after(l.offerManifest(f.Data, k.peer)) {
				l.distrust(k.peer)
			}
		}
	case GiveChunk:
		if t := &l.transfer; k == t.from && f.Artefact == t.of.Hash && int64(f.Offset) == int64(len(t.data)) {
			l.onChunk(f.Data)
		}
	}
}

// source returns the suitable peer that has gone longest without being asked, or nil. A new connection joins the end of
// the queue, so reconnecting does not get a peer asked more often.
func (l *Launcher) source(suitable func(*link) bool) (best *link) {
	for _, k := range l.links {
		if k.greeted && l.now.Mono >= k.silent && suitable(k) && !slices.Contains(l.distrusted, k.peer) && (best == nil || k.askedAt < best.askedAt) {
			best = k
		}
	}
	if best != nil {
		best.askedAt = l.now.Mono
	}
	return best
}

func (l *Launcher) askForManifest() {
	if l.manifestFrom != nil {
		return
	}
	if l.manifestFrom = l.source(func(k *link) bool { return k.version.after(l.manifest.version()) }); l.manifestFrom != nil {
		l.send(l.manifestFrom, (&Frame{Kind: WantManifest}).Bytes())
		l.out.SetTimer(manifestTimer, PeerTimeout)
	}
}

func (l *Launcher) beginTransfer(a Artefact) {
	if k := l.source(func(k *link) bool { return slices.Contains(k.offers, a.Hash) }); k != nil {
		l.transfer = transfer{from: k, of: a}
		l.askForChunk()
	}
}

func (l *Launcher) askForChunk() {
	t := &l.transfer
	l.send(t.from, (&Frame{Kind: WantChunk, Artefact: t.of.Hash, Offset: uint32(len(t.data))}).Bytes())
	l.out.SetTimer(chunkTimer, PeerTimeout)
}

// onChunk takes the next chunk. A short one is poison too: otherwise a peer could prolong a transfer byte by byte.
func (l *Launcher) onChunk(chunk []byte) {
	t := &l.transfer
	size := int(t.of.Size)
	whole := len(chunk) == min(ChunkSize, size-len(t.data))
	if t.data = append(t.data, chunk...); whole && len(t.data) < size {
		l.askForChunk()
		return
	}
	if !l.offerArtefact(t.of, t.data, t.from.peer) {
		l.distrust(t.from.peer)
	}
	l.endTransfer()
}

func (l *Launcher) endTransfer() {
	l.transfer = transfer{}
	l.out.SetTimer(chunkTimer, -1)
}

// giveUp stops waiting for a peer that has not responded.
func (l *Launcher) giveUp(awaited **link) {
	if k := *awaited; k != nil {
		k.silent, *awaited = l.now.Mono+PeerTimeout, nil
	}
}

// distrust passes over a peer for the rest of this boot.
func (l *Launcher) distrust(peer step.Addr) {
	if l.distrusted = append(l.distrusted, peer); len(l.distrusted) > maxDistrusted {
		l.distrusted = l.distrusted[1:]
	}
}
