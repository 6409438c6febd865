package linkload

import (
	"hash/maphash"
	"math"
	"regexp"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The kinds of traffic that are no frames. A frame has the name of its class, such as "gossip", and a direct frame also its
// topic, as in "direct (content)".
const (
	KindAcks      = "acknowledgements"
	KindHandshake = "handshake"      // the packets that open and close connections
	KindChecks    = "consent checks" // of ICE, and their answers
	kindOpaque    = "data"           // of external nodes
)

// kindID is an index into frameReader.kinds.
type kindID uint8

// fraction is a share in units of 1/whole.
type fraction uint16

const whole = math.MaxUint16

// item is an operation or a chunk in a frame.
type item struct {
	hash  uint64
	bytes float64 // in a pack, its share of that
}

// frameReader finds the kinds of frames and the items in them.
type frameReader struct {
	opaque  bool // the messages are no frames of LGOS
	kinds   []string
	kindIDs map[string]kindID
	holder  wire.Holder
	seed    maphash.Seed
	partial map[stream]*partialFrame
	holders [2]map[uint64]hostBits // by Direction and item: who was sent it, or who has received it

	latest []byte // a node often sends one frame to many peers
	items  []item // of latest
}

// stream is one direction of a connection, as the sender's uplink or the receiver's downlink sees it.
type stream struct {
	from, to sim.HostID
	conn     step.Conn
	side     Direction
}

// partialFrame is a frame of which some fragments have been seen.
type partialFrame struct {
	wire.Reassembler
	serials []uint32
}

// hostBits is a set of hosts.
type hostBits []uint64

func (b hostBits) has(h sim.HostID) bool { return b[h/64]&(1<<(h%64)) != 0 }
func (b hostBits) add(h sim.HostID)      { b[h/64] |= 1 << (h % 64) }

func newFrameReader(opaque bool) frameReader {
	return frameReader{
		opaque: opaque, kindIDs: map[string]kindID{}, seed: maphash.MakeSeed(), partial: map[stream]*partialFrame{},
		holders: [2]map[uint64]hostBits{{}, {}},
	}
}

func isReliable(c step.Channel) bool { return c == step.Reliable }

// maxTopicKinds leaves room for every class, however many topics Byzantine nodes invent.
const maxTopicKinds = 128

var plainTopic = regexp.MustCompile(`^[a-z-]+$`)

func (f *frameReader) kindOf(b []byte) kindID {
	name := f.kindName(b)
	id, known := f.kindIDs[name]
	if !known {
		id = kindID(len(f.kinds))
		f.kinds, f.kindIDs[name] = append(f.kinds, name), id
	}
	return id
}

func (f *frameReader) kindName(b []byte) string {
	class := wire.Class(b)
	switch {
	case f.opaque:
		return kindOpaque
	case step.IsUpdateFrame(b):
		return "update"
	case class != wire.ClassDirect:
		return wire.ClassName(class)
	}
	frame, _ := wire.Decode(wire.Newest, b, &f.holder)
	direct, decoded := frame.(*wire.Direct)
	if !decoded {
		return "direct"
	}
	name := "direct (" + string(direct.Topic) + ")"
	_, known := f.kindIDs[name]
	if known || len(f.kinds) < maxTopicKinds && plainTopic.Match(direct.Topic) {
		return name
	}
	return "direct"
}

// findRepeats notes which share of a message's frame the receiver has been sent before, or has itself sent. On a downlink only
// what has arrived counts, so there the first copy to arrive is no repeat. All fragments of a frame get the frame's share.
func (r *Recorder) findRepeats(s stream, serial uint32, message []byte) {
	f, sends := &r.frames, r.hosts[s.from].sends
	if f.opaque {
		return
	}
	frame, serials := message, []uint32{serial}
	if wire.IsFragment(message) {
		frame, serials = f.reassemble(s, serial, message)
	}
	var repeated, total float64
	for _, it := range f.itemsOf(frame) {
		holders := r.holdersOf(s.side, it)
		total += it.bytes
		if holders.has(s.to) {
			repeated += it.bytes
		}
		holders.add(s.to)
		if s.side == Up {
			holders.add(s.from)
			r.holdersOf(Down, it).add(s.from)
		}
	}
	if repeated == 0 {
		return
	}
	for _, n := range serials {
		sends[n-1].repeated[s.side] = fraction(math.Round(whole * repeated / total))
	}
}

func (r *Recorder) holdersOf(side Direction, it item) hostBits {
	holders := r.frames.holders[side][it.hash]
	if holders == nil {
		holders = make(hostBits, len(r.hosts)/64+1)
		r.frames.holders[side][it.hash] = holders
	}
	return holders
}

// reassemble returns the frame that a fragment completes, if any, and the serial numbers of its messages.
func (f *frameReader) reassemble(s stream, serial uint32, fragment []byte) (frame []byte, serials []uint32) {
	p := f.partial[s]
	if p == nil {
		p = &partialFrame{}
		f.partial[s] = p
	}
	frame, dropped, _ := p.Add(fragment) // a Byzantine node's bad fragments belong to no frame
	if dropped > 0 {
		p.serials = nil
	}
	p.serials = append(p.serials, serial)
	if p.Len() == 0 {
		delete(f.partial, s)
	}
	return frame, p.serials
}

// The layout of a content store's frame, which is private to the node.
const (
	contentTopic = "content"
	contentBlock = 2 // the first byte of a frame with a block
)

// minTaskChunk tells the chunks of inputs and outputs from small results, which different tasks often share.
const minTaskChunk = 1 << 10

// itemsOf returns the operations and chunks in a frame. It cannot recognize a chunk that is encrypted for one receiver.
func (f *frameReader) itemsOf(b []byte) []item {
	if len(b) == 0 {
		return nil
	}
	if len(b) == len(f.latest) && &b[0] == &f.latest[0] {
		return f.items
	}
	f.latest, f.items = b, f.items[:0]
	if update, ok := launcher.DecodeFrame(b); ok && update.Kind == launcher.GiveChunk {
		f.addItem(b, len(b))
	}
	frame, _ := wire.Decode(wire.Newest, b, &f.holder) // nil for what is no frame
	switch x := frame.(type) {
	case *wire.Push:
		f.addOperations(x.Ops...)
	case *wire.Ask:
		f.addOperations(x.Ops...)
	case *wire.Supply:
		f.addOperations(x.Ops...)
	case *wire.Gossip:
		for _, p := range x.Ops {
			f.addOperations(p.Op)
		}
	case *wire.Direct:
		if string(x.Topic) == contentTopic && len(x.Body) > 0 && x.Body[0] == contentBlock {
			f.addItem(x.Body, len(x.Body))
		}
	case *wire.Task:
		var m struct {
			Data []byte `cbor:"data"`
		}
		if len(x.Body) > minTaskChunk && cbor.Unmarshal(x.Body, &m) == nil && len(m.Data) >= minTaskChunk {
			f.addItem(m.Data, len(m.Data))
		}
	}
	return f.items
}

func (f *frameReader) addItem(b []byte, bytes int) {
	f.items = append(f.items, item{maphash.Bytes(f.seed, b), float64(bytes)})
}

// addOperations adds encoded operations and the contents of packs. A bare id is no copy of its operation.
func (f *frameReader) addOperations(encoded ...[]byte) {
	for _, b := range encoded {
		switch {
		case len(b) <= len(op.ID{}):
		case op.IsPack(b):
			f.addPack(b)
		default:
			f.addItem(b, len(b))
		}
	}
}

func (f *frameReader) addPack(pack []byte) {
	ops, _ := op.Unpack(pack) // of a damaged pack, those before the damage
	unpacked := 0
	for _, o := range ops {
		unpacked += len(o)
	}
	for _, o := range ops {
		f.addItem(o, max(1, int(int64(len(pack))*int64(len(o))/int64(unpacked))))
	}
}
