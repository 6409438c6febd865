package view

import (
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"os"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// tape records the inputs and sends of all hosts in a temporary file. Each host's items are stored in blocks of about blockSize
// bytes that can be read independently; only their positions and input kinds stay in memory. A packet that recurs soon,
// as in gossip, is stored once and referred to by its offset.
type tape struct {
	file    *os.File
	size    int64  // bytes appended, including those still in buf
	buf     []byte // the end of the file that is not yet written
	tracks  []track
	seed    maphash.Seed
	young   map[uint64]blob // recent packets, by hash
	old     map[uint64]blob // the previous generation of young
	held    int             // bytes that young holds
	inputs  uint64
	scratch []byte
	err     error
}

// track is one host's part of the tape.
type track struct {
	blocks []block
	boots  []uint32  // the input number of each boot
	n      uint32    // inputs so far, which are numbered from 1
	open   []byte    // the block being written
	last   deltaBase // the base for delta-encoding the next item
	kinds  uint16    // in the open block
	first  uint32    // number of its first input
	at     time.Duration

	arrived   []bool // of each send, by its serial number minus 1
	firstSend uint32 // serial number of the open block's first send
}

// block locates a run of items in the file.
type block struct {
	off   int64
	size  uint32
	first uint32        // number of its first input; the others are consecutive
	at    time.Duration // time of its first input
	kinds uint16        // the kinds of its inputs, as bits numbered by kindOf

	firstSend uint32 // serial number of its first send, or else of the next block's
}

// extent locates bytes in the file.
type extent struct {
	off  int64
	size int
}

type blob struct {
	off   int64
	bytes []byte
}

const (
	blockSize = 4 << 10
	flushSize = 1 << 20
	youngSize = 32 << 20 // bytes of packets in each of the two generations of the deduplication cache
)

// Items of a block.
const (
	itemPacket = iota + 1 // header, connection, channel, offset and length of the bytes
	itemInput             // header, the input's binary form
	itemCut               // how many effects were executed
	itemCrash             // key, mode
	itemSend              // receiver, time since the input, kind, length
	itemOrigin            // serial number of the send whose packet is the input
)

// deltaBase holds the values against which the next item's header is delta-encoded.
type deltaBase struct {
	at, mono, wall time.Duration // mono and wall are offsets from at
	next           step.Conn
}

func newTape() (*tape, error) {
	f, err := os.CreateTemp("", "lgos-sim-view-*.tape")
	if err != nil {
		return nil, fmt.Errorf("the recorded inputs need a temporary file (TMPDIR names its folder): %w", err)
	}
	os.Remove(f.Name()) // if the system refuses to unlink an open file, close removes it
	return &tape{file: f, seed: maphash.MakeSeed(), young: map[uint64]blob{}}, nil
}

// close closes and removes the file.
func (t *tape) close() {
	t.file.Close()
	os.Remove(t.file.Name())
}

func (t *tape) append(b []byte) (off int64) {
	off = t.size
	t.buf = append(t.buf, b...)
	t.size += int64(len(b))
	if len(t.buf) >= flushSize {
		t.flush()
	}
	return off
}

func (t *tape) flush() {
	if t.err == nil && len(t.buf) > 0 {
		if _, t.err = t.file.WriteAt(t.buf, t.size-int64(len(t.buf))); t.err != nil {
			t.err = fmt.Errorf("the recorded inputs did not fit into %s (TMPDIR names another folder): %w", os.TempDir(), t.err)
		}
	}
	t.buf = t.buf[:0]
}

// finish writes all open blocks and buffered bytes.
func (t *tape) finish() error {
	for i := range t.tracks {
		t.seal(&t.tracks[i])
	}
	t.flush()
	t.young, t.old = nil, nil
	return t.err
}

func (t *tape) seal(k *track) {
	if len(k.open) > 0 {
		k.blocks = append(k.blocks, block{t.append(k.open), uint32(len(k.open)), k.first, k.at, k.kinds, k.firstSend})
		k.open, k.kinds, k.last = k.open[:0], 0, deltaBase{}
	}
}

// intern returns the file offset of a packet's bytes, and appends them unless they were seen recently.
func (t *tape) intern(b []byte) int64 {
	h := maphash.Bytes(t.seed, b)
	if x, ok := t.young[h]; ok && string(x.bytes) == string(b) {
		return x.off
	}
	x, ok := t.old[h]
	if !ok || string(x.bytes) != string(b) {
		x = blob{t.append(b), b}
	}
	t.young[h] = x
	if t.held += len(b) + 48; t.held > youngSize {
		t.young, t.old, t.held = map[uint64]blob{}, t.young, 0
	}
	return x.off
}

// kindOf numbers an input as the bits of sim.Kinds do, but for Described, whose bit would not fit in a block's kinds.
func kindOf(in step.Input) int {
	switch in.(type) {
	case *step.Boot:
		return 0
	case *step.ConnUp:
		return 1
	case *step.ConnDown:
		return 2
	case *step.Packet:
		return 3
	case *step.Drained:
		return 4
	case *step.Timer:
		return 5
	case *step.Request:
		return 6
	case *step.Committed:
		return 7
	case *step.Loaded:
		return 8
	case *step.Described:
		return 10
	}
	return 9
}

// Input records an input.
func (t *tape) Input(h sim.HostID, x *sim.Taken) {
	k := &t.tracks[h]
	if len(k.open) >= blockSize {
		t.seal(k)
	}
	k.n++
	t.inputs++
	kind := kindOf(x.In)
	if len(k.open) == 0 {
		k.first, k.at, k.firstSend = k.n, x.Key.At, uint32(len(k.arrived))+1
	}
	k.kinds |= 1 << kind
	packet, isPacket := x.In.(*step.Packet)
	b := k.open
	if isPacket {
		b = append(b, itemPacket)
	} else {
		b = append(b, itemInput)
	}
	c := deltaBase{x.Key.At, x.Now.Mono - x.Key.At, x.Now.Wall - x.Key.At, x.Next}
	b = binary.AppendVarint(b, int64(c.at-k.last.at))
	b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(x.Key.Src)), uint64(x.Key.N))
	b = binary.AppendVarint(binary.AppendVarint(b, int64(c.mono-k.last.mono)), int64(c.wall-k.last.wall))
	b = binary.AppendVarint(b, int64(c.next)-int64(k.last.next))
	k.last = c
	if kind == 0 { // a replay may start at a boot
		k.boots = append(k.boots, k.n)
		b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, x.Before[0]), x.Before[1])
	} else {
		b = binary.LittleEndian.AppendUint32(b, uint32(x.Before[0]))
	}
	if isPacket {
		off := t.intern(packet.Bytes)
		b = append(binary.AppendUvarint(b, uint64(packet.Conn)), byte(packet.Channel))
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(off)), uint64(len(packet.Bytes)))
	} else {
		t.scratch = sim.AppendInput(t.scratch[:0], x.In)
		b = append(binary.AppendUvarint(b, uint64(len(t.scratch))), t.scratch...)
	}
	k.open = b
}

// send records a send of a host's latest step.
func (t *tape) send(h, to sim.HostID, delay time.Duration, kind uint32, size int) {
	k := &t.tracks[h]
	b := binary.AppendVarint(binary.AppendUvarint(append(k.open, itemSend), uint64(to)), int64(delay))
	k.open = binary.AppendUvarint(binary.AppendUvarint(b, uint64(kind)), uint64(size))
	k.arrived = append(k.arrived, false)
}

// arrive records that a host's latest input is the packet of a send.
func (t *tape) arrive(h sim.HostID, id sendID) {
	k := &t.tracks[h]
	k.open = binary.AppendUvarint(append(k.open, itemOrigin), uint64(id.serial))
	t.tracks[id.host].arrived[id.serial-1] = true
}

// Cut records how many effects of the latest step were executed.
func (t *tape) Cut(h sim.HostID, carried int) {
	k := &t.tracks[h]
	k.open = binary.AppendUvarint(append(k.open, itemCut), uint64(carried))
}

// Crash records a crash.
func (t *tape) Crash(h sim.HostID, key sim.Key, mode sim.CrashMode) {
	k := &t.tracks[h]
	b := binary.AppendVarint(append(k.open, itemCrash), int64(key.At))
	k.open = append(binary.AppendUvarint(binary.AppendUvarint(b, uint64(key.Src)), uint64(key.N)), byte(mode))
}
