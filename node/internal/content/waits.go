package content

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Links says why frames cannot leave the node. Each method returns no wait if they can.
type Links interface {
	ReachWait(step.Addr, op.SpaceID) wait.Wait
	JamWait() wait.Wait
	// SendWait is for Host.SendDirect, with a body of some size.
	SendWait(peer step.Addr, space op.SpaceID, bytes int) wait.Wait
}

func (it *item) query() step.WaitQuery {
	return step.WaitQuery{Work: step.WorkContent, Space: it.log.ID, ID: it.op}
}

// FetchWaits returns what holds back a client's fetch.
func (s *Store) FetchWaits(request uint64, links Links) []wait.Wait {
	for _, d := range s.downloads {
		if slices.ContainsFunc(d.fetches, func(f *Fetch) bool { return f.ID == request }) {
			return s.DownloadWaits(d.item.log, d.item.op, links)
		}
	}
	return nil
}

// DownloadWaits returns what holds back the download of an operation's content: the chunks that are owed, or else the sources.
func (s *Store) DownloadWaits(log *journal.Log, id op.ID, links Links) (waits []wait.Wait) {
	it := s.find(log, id)
	switch {
	case it == nil || it.download == nil:
		return nil
	case !it.download.running:
		return wait.Wait{Reason: wait.DownloadQueue}.List()
	case len(it.download.sources) == 0:
		return wait.Wait{Reason: wait.NoHolder, Since: it.download.progressAt}.List()
	}
	d := it.download
	hasUsable := slices.ContainsFunc(d.sources, func(x *source) bool { return d.usable(x) && !x.relayed() })
	for _, x := range d.sources {
		unreached := links.ReachWait(x.Addr, log.ID)
		owed := slices.IndexFunc(d.inFlight, func(q chunkRequest) bool { return q.from == x })
		switch {
		case x.relayed() && !d.local(), x.banned, hasUsable && !x.has:
		case unreached.Reason != wait.None:
			waits = append(waits, unreached)
		case owed >= 0:
			waits = append(waits, wait.Wait{Reason: wait.Chunk, Peer: x.Addr, Since: d.inFlight[owed].SentAt(), Next: it.query()})
		case !x.has && x.probe.IsOpen():
			waits = append(waits, wait.Wait{Reason: wait.ChunkList, Peer: x.Addr, Next: it.query()})
		case x.has && len(d.inFlight) == 0 && !s.hasRoom(d, x):
			waits = append(waits, wait.Wait{Reason: wait.DownloadWindow, Peer: x.Addr})
		case len(d.inFlight) == 0:
			waits = append(waits, links.SendWait(x.Addr, log.ID, frameHeader).List()...)
		}
	}
	return waits
}

// ServeWaits returns what holds back the answers to a peer's requests for an operation's content.
func (s *Store) ServeWaits(log *journal.Log, id op.ID, peer step.Addr, links Links) []wait.Wait {
	switch it := s.find(log, id); {
	case it != nil && it.released && !s.sharesTrash(peer, it):
		return wait.Wait{Reason: wait.ContentReleased, Since: it.releasedSince}.List()
	case it != nil && it.download != nil:
		return wait.Wait{Reason: wait.ContentIncomplete, Next: it.query()}.List()
	case it == nil || !it.complete():
		return wait.Wait{Reason: wait.ContentAbsent}.List()
	case it.committing && slices.Contains(it.offerers, peer):
		return wait.Wait{Reason: wait.Commit}.List()
	}
	return s.outboxWait(log, id, peer, links).List()
}

// outboxWait returns why a frame about an operation's content waits for a peer, or none. Frames leave in order, so the first decides.
func (s *Store) outboxWait(log *journal.Log, id op.ID, peer step.Addr, links Links) wait.Wait {
	queue := slices.DeleteFunc(slices.Clone(s.outbox), func(f outgoing) bool { return f.peer != peer || f.log != log })
	isAboutIt := func(f outgoing) bool { return f.topic == Topic && bytes.HasPrefix(f.body[1:], id[:]) }
	if !slices.ContainsFunc(queue, isAboutIt) {
		return wait.Wait{}
	}
	w := cmp.Or(links.JamWait(), links.SendWait(peer, log.ID, len(queue[0].body)))
	if w.Reason == wait.None && queue[0].chunkOf != nil && s.Host.Uplink().IsFilledWithoutTurns(s.Host.Now()) {
		return wait.Wait{Reason: wait.FasterReader, Peer: peer}
	}
	return w
}

// UploadWaits returns what keeps the content of an own operation from becoming durable.
func (s *Store) UploadWaits(log *journal.Log, id op.ID, links Links) (waits []wait.Wait) {
	it := s.find(log, id)
	switch {
	case it == nil || len(it.whenDurable) == 0:
		return nil
	case !it.stored:
		return wait.Wait{Reason: wait.Commit}.List()
	}
	peers := s.beacons(log)
	for _, x := range it.asked {
		peers = addPeer(peers, x.addr)
	}
	if s.hasSoleRecipient(it) && it.upload.peer != 0 {
		peers = []step.Addr{it.upload.peer}
	}
	for _, peer := range peers {
		if !slices.Contains(it.Holders, peer) {
			receipt := wait.Wait{Reason: wait.ContentReceipt, Peer: peer, Next: it.query()}
			waits = append(waits, cmp.Or(s.outboxWait(log, id, peer, links), links.ReachWait(peer, log.ID), receipt))
		}
	}
	return waits
}
