package sim

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Recording holds what is needed to replay one host in isolation: every input with its time and the next connection
// number, every crash, and where steps were cut short. Its binary encoding starts with recordingMagic.
type Recording struct {
	Host   HostID
	Digest HostDigest // the digest that a replay must reproduce

	log   []byte
	paged bool // the log has an input that version 1 cannot hold
}

// The first line of a recording. Version 2 adds the inputs that begin with codePaged, codeEstimate or
// codeDescribed, and the reason AtLimit. It is written only if there is such an input.
const (
	recordingMagic      = "lgos-host-1\n"
	pagedRecordingMagic = "lgos-host-2\n"
)

// Item types of the log.
const (
	itemInput = iota + 1 // 64 bits of the preceding digest, key, now, next connection, input
	itemCut              // number of the previous step's effects that were executed
	itemCrash            // key, mode
)

func appendKey(b []byte, k Key) []byte {
	b = binary.AppendVarint(b, int64(k.At))
	return binary.AppendUvarint(binary.AppendUvarint(b, uint64(k.Src)), uint64(k.N))
}

func (r *reader) eventKey() Key { return Key{r.duration(), HostID(r.uint32()), r.uint32()} }

// Taken is an input together with the state in which its host received it.
type Taken struct {
	Before [2]uint64 // the host's running digest
	Key    Key
	Now    step.Now
	Next   step.Conn // number of the host's next connection
	In     step.Input
}

// Tape receives hosts' histories as they happen: each input, each crash and, if a step was cut short, the number of its
// effects that were executed. Arguments are valid only during the call, except for packet bytes. A Recording is the
// tape of one host. Implement Tape to record many.
type Tape interface {
	Input(h HostID, t *Taken)
	Cut(h HostID, carried int)
	Crash(h HostID, k Key, mode CrashMode)
}

// Input records an input.
func (r *Recording) Input(_ HostID, t *Taken) {
	b := binary.LittleEndian.AppendUint64(append(r.log, itemInput), t.Before[0])
	b = binary.AppendVarint(binary.AppendVarint(appendKey(b, t.Key), int64(t.Now.Mono)), int64(t.Now.Wall))
	b = binary.AppendUvarint(b, uint64(t.Next))
	r.log = appendInput(b, t.In)
	down, _ := t.In.(*step.ConnDown)
	r.paged = r.paged || r.log[len(b)] >= codeDescribed || down != nil && down.Reason == step.AtLimit
}

// Cut records where the previous step was cut short.
func (r *Recording) Cut(_ HostID, carried int) {
	r.log = binary.AppendUvarint(append(r.log, itemCut), uint64(carried))
}

// Crash records a crash.
func (r *Recording) Crash(_ HostID, k Key, mode CrashMode) {
	r.log = append(appendKey(append(r.log, itemCrash), k), byte(mode))
}

// MarshalBinary encodes a recording.
func (r *Recording) MarshalBinary() ([]byte, error) {
	magic := recordingMagic
	if r.paged {
		magic = pagedRecordingMagic
	}
	b := binary.AppendUvarint([]byte(magic), uint64(r.Host))
	return append(append(b, r.Digest[:]...), r.log...), nil
}

// UnmarshalBinary decodes a complete recording, which then aliases b. It never panics.
func (r *Recording) UnmarshalBinary(b []byte) error {
	r.paged = bytes.HasPrefix(b, []byte(pagedRecordingMagic))
	if !r.paged && !bytes.HasPrefix(b, []byte(recordingMagic)) {
		return errors.New("sim: not a host recording")
	}
	in := reader{b: b[len(recordingMagic):]}
	r.Host = HostID(in.uint32())
	if d := in.take(16); d != nil {
		r.Digest = HostDigest(d)
	}
	r.log = in.b
	for len(in.b) > 0 && !in.bad {
		if in.item().kind == 0 {
			in.bad = true
		}
	}
	if in.bad {
		return errDamaged
	}
	return nil
}

// item is one entry of the log.
type item struct {
	kind byte
	sum  uint64
	key  Key
	now  step.Now
	next step.Conn
	in   step.Input
	cut  uint64
	mode CrashMode
}

func (r *reader) item() (it item) {
	it.kind = r.byte()
	switch it.kind {
	case itemInput:
		if b := r.take(8); b != nil {
			it.sum = binary.LittleEndian.Uint64(b)
		}
		it.key = r.eventKey()
		it.now = step.Now{Mono: r.duration(), Wall: r.duration()}
		it.next = step.Conn(r.uint32())
		it.in = r.input()
	case itemCut:
		it.cut = r.uvarint()
	case itemCrash:
		it.key, it.mode = r.eventKey(), CrashMode(r.byte())
	default:
		it.kind = 0
	}
	return it
}

// Len returns the number of recorded inputs.
func (r *Recording) Len() int {
	n := 0
	for in := (reader{b: r.log}); len(in.b) > 0 && !in.bad; {
		if in.item().kind == itemInput {
			n++
		}
	}
	return n
}

// ReplayHost replays a recording on fresh processes and returns the resulting digest. If that differs from the recorded
// digest, firstDiffering describes the first input whose effects differ. An error means that the recording is damaged.
func ReplayHost(rec *Recording, newProcess func(life uint32) Process) (digest HostDigest, firstDiffering string, err error) {
	p := NewPlayer(newProcess)
	in := reader{b: rec.log}
	last := ""
	for len(in.b) > 0 {
		it := in.item()
		if in.bad || it.kind == 0 {
			return HostDigest{}, "", errDamaged
		}
		limit := -1
		if it.kind == itemInput {
			if it.sum != p.sum.a && firstDiffering == "" {
				firstDiffering = last
			}
			ahead := in // a cut, if there is one, follows its input
			if next := ahead.item(); next.kind == itemCut {
				limit, in = int(min(next.cut, 1<<31-1)), ahead
			}
			last = FormatEvent(&Event{Key: it.key, Index: -1, Kind: OnPacket, Host: rec.Host, Life: p.Life(), Now: it.now, Input: it.in})
		}
		if err := p.play(it, limit); err != nil {
			return HostDigest{}, last, err
		}
	}
	digest = p.Digest()
	if digest != rec.Digest && firstDiffering == "" {
		firstDiffering = last
	}
	return digest, firstDiffering, nil
}

// play replays one item of a recording.
func (p *Player) play(it item, cut int) (err error) {
	switch it.kind {
	case itemInput:
		_, _, err = p.Take(&Taken{Key: it.key, Now: it.now, Next: it.next, In: it.in}, cut)
	case itemCrash:
		p.Crash(it.key, it.mode)
	default:
		err = errDamaged
	}
	return err
}
