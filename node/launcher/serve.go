package launcher

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ServeRate is how many bytes a second a launcher sends in response to all its peers together.
const ServeRate = 256 << 10

// enqueue records a peer's request. A connection has at most one of each kind, and waits for its turn.
func (l *Launcher) enqueue(k *link, f *Frame) {
	if f.Kind == WantManifest {
		k.wantsManifest = true
	} else {
		k.wantsChunk = f
	}
	if !slices.Contains(l.waiting, k) {
		l.waiting = append(l.waiting, k)
	}
}

// serve answers the next request, and pauses for as long as the response takes at ServeRate. A request on a connection
// that is backed up is dropped, since the node's traffic comes first.
func (l *Launcher) serve() {
	for !l.serving && len(l.waiting) > 0 {
		k := l.waiting[0]
		response := l.respond(k)
		if l.waiting = l.waiting[1:]; k.wantsChunk != nil {
			l.waiting = append(l.waiting, k)
		}
		if response != nil && k.queued <= 2*step.SendCredit {
			l.send(k, response)
			l.serving = true
			l.out.SetTimer(serveTimer, max(time.Millisecond, time.Duration(len(response))*time.Second/ServeRate))
		}
	}
}

// respond removes one request of a link. It returns the response, or nil if this host lacks what the peer asks for.
func (l *Launcher) respond(k *link) []byte {
	if k.wantsManifest {
		if k.wantsManifest = false; l.manifest == nil {
			return nil
		}
		return (&Frame{Kind: GiveManifest, Data: l.manifest.file}).Bytes()
	}
	want := k.wantsChunk
	k.wantsChunk = nil
	file := l.file(want.Artefact)
	if int64(want.Offset) >= int64(len(file)) {
		return nil
	}
	rest := file[want.Offset:]
	return (&Frame{Kind: GiveChunk, Artefact: want.Artefact, Offset: want.Offset, Data: rest[:min(len(rest), ChunkSize)]}).Bytes()
}
