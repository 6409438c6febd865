package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// When many readers open one file at once, a holder with a slow uplink should send it little more than once. Only a whole copy can
// be passed on, and equal shares would complete all copies at the very end. So the holder prefers the fastest reader,
// and readers whose downloads last ask their neighbours too.
//
// The others wait only while the uplink is full. A favourite that is slow, or stalls on purpose, therefore leaves them the rest of it.

const (
	maxYield        = 6 * time.Second // between two chunks for one reader; well below stallTimeout, at which it would give up
	neighboursAfter = 2 * time.Second // of a download, until it asks the neighbours, and between its questions
)

// reader is a peer that has been sent a chunk of an item within maxYield.
type reader struct {
	peer          step.Addr
	chunks        int
	since, sentAt time.Duration // of the first chunk, and of the last
}

// pace returns the reader's chunks per hour. It counts from a while before the first, or every newcomer would be the fastest.
func (r reader) pace(now time.Duration) int64 {
	return int64(r.chunks) * time.Hour.Milliseconds() / (now - r.since + maxYield).Milliseconds()
}

// noteReader records that a chunk has been sent to a peer.
func (it *item) noteReader(peer step.Addr, now time.Duration) {
	i := it.findReader(peer, now)
	switch {
	case i >= 0:
		it.readers[i].chunks++
		it.readers[i].sentAt = now
	case len(it.readers) < maxPeers:
		it.readers = append(it.readers, reader{peer: peer, chunks: 1, since: now, sentAt: now})
	}
}

// findReader forgets the readers that have waited for maxYield, and returns the index of a peer among the rest, or -1.
func (it *item) findReader(peer step.Addr, now time.Duration) int {
	it.readers = slices.DeleteFunc(it.readers, func(r reader) bool { return now >= r.sentAt+maxYield })
	return slices.IndexFunc(it.readers, func(r reader) bool { return r.peer == peer })
}

// yields reports whether a frame is a chunk that leaves the uplink to a faster reader. One that has had a whole copy
// is preferred no longer. Readers before release 6 never wait, since they would fill the outbox with repeated requests.
func (s *Store) yields(f outgoing) bool {
	it, now := f.chunkOf, s.Host.Now()
	if it == nil || !s.Host.Uplink().IsFilledWithoutTurns(now) || !feature.FileRepair.InProtocol(s.Host.LinkVersion(f.peer, f.log)) {
		return false
	}
	i := it.findReader(f.peer, now)
	isPreferred := func(r reader) bool { return r.pace(now) > it.readers[i].pace(now) && r.chunks < len(it.chunks) }
	return i >= 0 && slices.ContainsFunc(it.readers, isPreferred)
}

// askNeighbours probes the neighbours for a fetch that its holders supply slowly. They may have fetched the content meanwhile.
func (s *Store) askNeighbours(d *download) {
	now := s.Host.Now()
	isSupplied := len(d.fetches) > 0 && d.item.held > d.resumed && !d.local()
	if !isSupplied || now < d.neighboursAt || !s.Host.Downlink().Allows(flow.SpareRequests, now) {
		return
	}
	d.neighboursAt = now + neighboursAfter
	for _, peer := range s.Host.ContentNeighbours(d.item.log) {
		x := d.add(Holder{Addr: peer})
		if x != nil && !x.has && !x.banned && now >= x.probeAt {
			s.probeSource(d, x)
		}
	}
}
