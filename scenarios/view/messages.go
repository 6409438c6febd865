package view

import (
	"iter"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// stepRef identifies a step, so that the page can link to it. If only the host is known, N is 0.
type stepRef struct {
	Host int    `json:"host"`
	N    uint32 `json:"n"`
	Key  string `json:"key,omitempty"`
	At   int64  `json:"at"`
}

func refOf(f *frame) stepRef {
	return stepRef{Host: int(f.host), N: f.n, Key: f.Key.String(), At: int64(f.Key.At)}
}

// message is a packet on its way from the step that sent it to the step that received it.
type message struct {
	From stepRef `json:"from"`
	To   stepRef `json:"to"`
	Sent int64   `json:"sent"` // when the sending step ended; the time of arrival if that step is unknown
	Kind string  `json:"kind"`
	Size int     `json:"size"`
	Lost bool    `json:"lost,omitempty"` // it did not arrive during the run
	Fate string  `json:"fate,omitempty"` // why not
}

// packetKind names the class of a packet. A fragment has the class of its frame.
func packetKind(b []byte) string {
	if wire.IsFragment(b) {
		return wire.ClassName(wire.Class(b))
	}
	return wire.KindName(b)
}

// navigator follows steps and messages across the tape, for one request. After an error it finds nothing more, and err
// has the error.
type navigator struct {
	index  *index
	blocks map[blockID][]frame
	err    error
}

type blockID struct {
	host sim.HostID
	i    int
}

// maxCachedBlocks limits a navigator's memory.
const maxCachedBlocks = 1024

func (v *Viewer) navigate() *navigator {
	return &navigator{index: v.index, blocks: map[blockID][]frame{}}
}

func (r *navigator) track(h sim.HostID) *track { return &r.index.tape.tracks[h] }

func (r *navigator) block(h sim.HostID, i int) []frame {
	if r.err != nil {
		return nil
	}
	frames, cached := r.blocks[blockID{h, i}]
	if cached {
		return frames
	}
	if len(r.blocks) == maxCachedBlocks {
		clear(r.blocks)
	}
	frames, r.err = r.index.tape.block(h, i)
	r.blocks[blockID{h, i}] = frames
	return frames
}

// framesOf iterates over a host's steps from the beginning of a block on.
func (r *navigator) framesOf(h sim.HostID, firstBlock int) iter.Seq[*frame] {
	return func(yield func(*frame) bool) {
		for i := max(firstBlock, 0); i < len(r.track(h).blocks); i++ {
			frames := r.block(h, i)
			for j := range frames {
				if !yield(&frames[j]) {
					return
				}
			}
		}
	}
}

// fromStep iterates over a host's steps from its n-th on.
func (r *navigator) fromStep(h sim.HostID, n uint32) iter.Seq[*frame] {
	return func(yield func(*frame) bool) {
		for f := range r.framesOf(h, r.track(h).blockOf(n)) {
			if f.n >= n && !yield(f) {
				return
			}
		}
	}
}

// fromTime iterates over a host's steps from a time on.
func (r *navigator) fromTime(h sim.HostID, at time.Duration) iter.Seq[*frame] {
	return func(yield func(*frame) bool) {
		for f := range r.framesOf(h, r.track(h).blockBy(at-1)) {
			if f.Key.At >= at && !yield(f) {
				return
			}
		}
	}
}

// frame returns a host's n-th step, or an empty frame if there is none.
func (r *navigator) frame(h sim.HostID, n uint32) *frame {
	for f := range r.fromStep(h, n) {
		return f
	}
	return &frame{}
}

// bytes returns the packet that a step received, or nil if its input is of another kind.
func (r *navigator) bytes(f *frame) []byte {
	p, isPacket := f.In.(*step.Packet)
	if !isPacket || r.err != nil {
		return nil
	}
	r.err = r.index.tape.load(f)
	return p.Bytes
}

// received returns the message that a step received. Its input must be a packet.
func (r *navigator) received(f *frame) message {
	from := r.index.senderOf(f)
	if f.origin > 0 {
		if sender, s := r.findSend(from, f.origin); sender != nil {
			m := r.departure(sender, s)
			m.To = refOf(f)
			return m
		}
	}
	return message{From: stepRef{Host: int(from)}, To: refOf(f), Sent: int64(f.Key.At), Kind: packetKind(r.bytes(f)), Size: f.size}
}

// findSend returns a host's send with a serial number, and its step.
func (r *navigator) findSend(h sim.HostID, serial uint32) (*frame, *send) {
	blocks := r.track(h).blocks
	frames := r.block(h, sort.Search(len(blocks), func(i int) bool { return blocks[i].firstSend > serial })-1)
	for i := range frames {
		for j := range frames[i].sends {
			if s := &frames[i].sends[j]; s.serial == serial {
				return &frames[i], s
			}
		}
	}
	return nil, nil
}

// departure returns the message of a send, without its arrival.
func (r *navigator) departure(f *frame, s *send) message {
	return message{From: refOf(f), To: stepRef{Host: int(s.to)}, Sent: int64(s.at), Kind: r.index.texts[s.kind], Size: s.size}
}

// sent returns the message of a send, with its first arrival.
func (r *navigator) sent(f *frame, s *send) message {
	m := r.departure(f, s)
	if !r.track(f.host).arrived[s.serial-1] {
		if r.index.peers == nil { // a recording does not say what the peers received
			m.Lost, m.Fate = true, r.index.describeFate(f.host, s)
		}
		return m
	}
	for arrival := range r.fromTime(s.to, f.Key.At) {
		if arrival.origin == s.serial && arrival.Key.Src == f.host {
			m.To = refOf(arrival)
			break
		}
	}
	return m
}

// senderOf returns the host from which a step's packet came, or 0 if the simulator injected it.
func (x *index) senderOf(f *frame) sim.HostID {
	if x.peers != nil {
		return sim.HostID(x.peers.byConn[f.In.(*step.Packet).Conn])
	}
	return f.Key.Src
}
