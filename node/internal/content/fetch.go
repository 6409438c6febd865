package content

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Fetch is a client's request for content.
type Fetch struct {
	module.Request
	Op  op.ID // that names the content
	Ref Ref

	// Allowed reports whether the user may still have the content. It is called when the space has changed.
	Allowed func() bool
	// Extract returns the bytes that the client asked for, or nil if the content is not what its operation announced. An
	// error says that the content has no such part.
	Extract func(File) ([]byte, error)
	Relay   *Relay // may be nil

	user op.Key
}

// Relay is an application's own way to get plaintext from older nodes, which have no store.
type Relay struct {
	// Holders returns those that have announced a copy, the likeliest to have it first.
	Holders func() []Holder
	// Ask requests a chunk, and reports whether it could. The answer goes to Store.Relayed.
	Ask func(from Holder, index int) bool
	// Valid reports whether a chunk is the one that the operation announced.
	Valid func(index int, chunk []byte) bool
}

// Holder is a peer's store or, if it has a device, the other end of a relay.
type Holder struct {
	Addr   step.Addr
	Device op.Element
}

func (h Holder) relayed() bool { return h.Device != op.Element{} }

// Limits on a node's fetches.
const (
	maxFetched = limits.FetchedFiles  // pieces of content
	maxFetches = limits.FetchRequests // requests, since many may be for the images in one piece
)

// failure is why a fetch has failed.
type failure struct{ reason, why string }

func withdrawn() failure {
	return failure{"withdrawn", "the file was withdrawn, or you may no longer fetch it"}
}

func unavailable() failure {
	return failure{"unavailable", "no holder sends the missing chunks: fetch it again later to resume"}
}

func corrupt() failure {
	return failure{"corrupt", "the file's chunks do not add up to its announced hash"}
}

// outcome is the last reply to a fetch.
type outcome struct {
	State    string `cbor:"state"` // done or failed
	Data     []byte `cbor:"data,omitempty"`
	Reason   string `cbor:"reason,omitempty"`
	Why      string `cbor:"why,omitempty"`
	Chunks   int    `cbor:"chunks"`   // that the node has
	Resumed  int    `cbor:"resumed"`  // that it had before
	Retried  int    `cbor:"retried"`  // requests that went unanswered
	Rejected int    `cbor:"rejected"` // wrong blocks
	Sources  int    `cbor:"sources"`  // holders that supplied a chunk
}

// Fetch replies at once that the download runs, and later with its outcome. It keeps the chunks that an earlier one has
// verified. The error is a denial.
func (s *Store) Fetch(f Fetch) error {
	others, requests := 0, 0
	for _, d := range s.downloads {
		requests += len(d.fetches)
		if len(d.fetches) > 0 && d.item.op != f.Op {
			others++
		}
	}
	if others >= maxFetched || requests >= maxFetches {
		return step.DenyLimit.Errorf("this node already fetches %d files, for %d requests: wait for one", others, requests)
	}
	it := s.open(f.Log, f.Op)
	s.load(it, f.Ref)
	d := s.downloadOf(it)
	f.user = s.Host.Identity()
	d.fetches = append(d.fetches, &f)
	d.operations = 0
	d.start(s.Host.Now())
	s.Host.Show(f.ID, struct {
		State string `cbor:"state"`
	}{"running"})
	s.advance(d)
	return nil
}

// reviewFetches ends the fetches that are no longer allowed, and brings the sources of the others up to date.
func (s *Store) reviewFetches(d *download) {
	log, user := d.item.log, s.Host.Identity()
	if d.operations == log.Count() && d.user == user {
		return
	}
	d.operations = log.Count()
	d.user = user
	d.fetches = slices.DeleteFunc(d.fetches, func(f *Fetch) bool {
		allowed := f.user == user && f.Allowed()
		if !allowed {
			s.reply(d, f, nil, withdrawn())
		}
		return !allowed
	})
	if len(d.fetches) > 0 {
		s.findSources(d, d.fetches[0])
	}
}

// findSources adds the holders that a fetch knows of, the likeliest first, and removes the relays that it no longer has.
func (s *Store) findSources(d *download, f *Fetch) {
	var relays []Holder
	if f.Relay != nil {
		relays = f.Relay.Holders()
	}
	if !f.Ref.local() {
		first := min(len(f.Ref.Hints), 1)
		for _, peer := range slices.Concat(f.Ref.Hints[:first], s.beacons(f.Log), f.Ref.Hints[first:]) {
			s.addStore(d, peer)
		}
		for _, h := range relays {
			s.addStore(d, h.Addr)
		}
	}
	d.sources = slices.DeleteFunc(d.sources, func(x *source) bool { return x.relayed() && !slices.Contains(relays, x.Holder) })
	for _, h := range relays {
		d.add(h)
	}
}

// answer gives the fetches of complete content their data.
func (s *Store) answer(d *download) {
	for _, f := range d.fetches {
		var data []byte
		var err error
		if d.item.complete() && d.item.Claim.size() == f.Ref.Size {
			data, err = f.Extract(File{f.Ref, d.item.chunks, s.Host.Effects()})
		}
		if err != nil {
			s.reply(d, f, nil, failure{"not-found", err.Error()})
		} else {
			s.reply(d, f, data, corrupt())
		}
	}
}

// reply gives a fetch its last reply: the data or, if that is nil, the failure.
func (s *Store) reply(d *download, f *Fetch, data []byte, why failure) {
	o := outcome{State: "done", Data: data, Chunks: d.item.held, Resumed: d.resumed, Retried: d.retried, Rejected: d.rejected}
	if data == nil {
		o.State, o.Reason, o.Why = "failed", why.reason, why.why
	}
	for _, x := range d.sources {
		if x.supplied {
			o.Sources++
		}
	}
	s.Host.Show(f.ID, o)
}

// Relayed takes a holder's answer to Relay.Ask. A nil chunk says that it lacks the content.
func (s *Store) Relayed(log *journal.Log, id op.ID, from Holder, index int, chunk []byte) {
	it := s.find(log, id)
	if it == nil || it.download == nil || it.download.relay() == nil {
		return
	}
	d := it.download
	x := d.find(from)
	if x != nil {
		s.pathOf(x).Answer(requestKey(id, index+1), s.Host.Now())
	}
	switch {
	case x == nil:
	case chunk == nil:
		s.onLacking(d, from)
	case d.relay().Valid(index, chunk):
		s.onChunk(d, x, index, d.fetches[0].Ref.crypt(index*ChunkSize, chunk))
	default:
		s.reject(d, x)
	}
}

// Plaintext returns a chunk for the other end of a relay, or nil if the node does not have it.
func (s *Store) Plaintext(log *journal.Log, id op.ID, ref Ref, index int) []byte {
	it := s.find(log, id)
	if it == nil {
		return nil
	}
	s.load(it, ref)
	if index >= len(it.chunks) || it.chunks[index] == nil {
		return nil
	}
	s.Host.Effects().Cost += op.HashCost(len(it.chunks[index]))
	return ref.crypt(index*ChunkSize, it.chunks[index])
}
