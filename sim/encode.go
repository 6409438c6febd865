package sim

import (
	"encoding/binary"
	"errors"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The binary encoding of inputs and effects is a type code followed by the fields, as varints and length-prefixed
// strings. Digests are computed over this encoding, and recordings store it.

func appendBytes(b []byte, s []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

func appendString(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

func appendRecords(b []byte, list []step.Record) []byte {
	b = binary.AppendUvarint(b, uint64(len(list)))
	for i := range list {
		b = appendBytes(appendString(b, list[i].Key), list[i].Value)
	}
	return b
}

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

func appendSession(b []byte, t step.SDPType, session step.Conn, peer step.Addr) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(append(b, byte(t)), uint64(session)), uint64(peer))
}

// kindOf returns the event kind of an encoded input or effect. Kinds and type codes are in the same order.
func kindOf(b []byte) Kinds {
	if b[0] == codeEstimate {
		b = b[estimateBytes:]
	}
	return 1 << (b[0]&^codePaged - 1)
}

// pagedCode returns a type code, marked with codePaged if paged is set.
func pagedCode(code byte, paged bool) byte {
	if paged {
		return code | codePaged
	}
	return code
}

// AppendInput appends the binary encoding of an input, for implementations of Tape.
func AppendInput(b []byte, in step.Input) []byte { return appendInput(b, in) }

// ReadInput decodes the output of AppendInput at the start of b, and returns the remaining bytes. The input aliases b.
// ReadInput never panics.
func ReadInput(b []byte) (in step.Input, rest []byte, err error) {
	r := reader{b: b}
	if in = r.input(); r.bad {
		return nil, nil, errDamaged
	}
	return in, r.b, nil
}

// appendInput appends the binary encoding of an input.
func appendInput(b []byte, in step.Input) []byte {
	b = appendEstimate(b, in)
	switch x := in.(type) {
	case *step.Boot:
		b = binary.AppendUvarint(append(b, pagedCode(codeBoot, x.More)), uint64(x.Life))
		return appendRecords(append(b, x.Entropy[:]...), x.Disk)
	case *step.ConnUp:
		b = binary.AppendUvarint(append(b, codeConnUp), uint64(x.Conn))
		return appendBool(binary.AppendUvarint(b, uint64(x.Peer)), x.Dialed)
	case *step.ConnDown:
		return append(binary.AppendUvarint(append(b, codeConnDown), uint64(x.Conn)), byte(x.Reason))
	case *step.Described:
		return appendString(appendSession(append(b, codeDescribed), x.Type, x.Session, x.Peer), x.SDP)
	case *step.Packet:
		return appendBytes(append(binary.AppendUvarint(append(b, codePacket), uint64(x.Conn)), byte(x.Channel)), x.Bytes)
	case *step.Drained:
		return binary.AppendUvarint(append(b, codeDrained), uint64(x.Conn))
	case *step.Timer:
		return binary.AppendUvarint(append(b, codeTimer), uint64(x.ID))
	case *step.Request:
		return appendBytes(binary.AppendUvarint(append(b, codeRequest), x.ID), x.Body)
	case *step.Committed:
		return append(appendBool(binary.AppendUvarint(append(b, codeCommitted), x.ID), x.Strict), byte(x.Err))
	case *step.Loaded:
		return appendRecords(binary.AppendUvarint(append(b, pagedCode(codeLoaded, x.More)), x.ID), x.Records)
	case *step.JobDone:
		b = appendBytes(binary.AppendUvarint(append(b, codeJobDone), x.ID), x.Out)
		return appendString(binary.AppendUvarint(b, x.Work), x.Err)
	}
	panic("sim: unknown input type")
}

// appendEffect appends the binary encoding of an effect.
func appendEffect(b []byte, e step.Effect) []byte {
	switch x := e.(type) {
	case *step.Dial:
		b = append(b, pagedCode(codeDial, x.Negotiate))
		return binary.AppendUvarint(binary.AppendUvarint(b, uint64(x.Conn)), uint64(x.Peer))
	case *step.Describe:
		if b = appendSession(append(b, pagedCode(codeDescribe, x.SDP != "")), x.Type, x.Session, x.Peer); x.SDP != "" {
			b = appendString(b, x.SDP)
		}
		return b
	case *step.Close:
		return binary.AppendUvarint(append(b, codeClose), uint64(x.Conn))
	case *step.Send:
		return appendBytes(append(binary.AppendUvarint(append(b, codeSend), uint64(x.Conn)), byte(x.Channel)), x.Bytes)
	case *step.SetTimer:
		return binary.AppendVarint(binary.AppendUvarint(append(b, codeSetTimer), uint64(x.ID)), int64(x.After))
	case *step.Commit:
		b = appendBool(binary.AppendUvarint(append(b, codeCommit), x.ID), x.Strict)
		b = binary.AppendUvarint(appendRecords(b, x.Put), uint64(len(x.Delete)))
		for _, k := range x.Delete {
			b = appendString(b, k)
		}
		return b
	case *step.Read:
		paged := x.Start != "" || x.Limit != step.Page{}
		b = appendString(binary.AppendUvarint(append(b, pagedCode(codeRead, paged)), x.ID), x.Prefix)
		if paged {
			b = binary.AppendVarint(binary.AppendVarint(appendString(b, x.Start), int64(x.Limit.Records)), int64(x.Limit.Bytes))
		}
		return b
	case *step.Run:
		isExtended := x.Large || len(x.Operand) > 0 || x.OperandHash != [32]byte{}
		b = appendBytes(appendBytes(appendString(binary.AppendUvarint(append(b, pagedCode(codeRun, isExtended)), x.ID), x.Kernel), x.Input), x.Model)
		if isExtended {
			operand := hashBytes(x.Operand).sum() // a copy could take 128 MiB for each job
			b = append(append(appendBool(b, x.Large), operand[:]...), x.OperandHash[:]...)
		}
		return b
	case *step.Reply:
		return appendBytes(append(binary.AppendUvarint(append(b, codeReply), x.Request), byte(x.Status)), x.Body)
	case *step.Note:
		b = binary.AppendUvarint(append(b, codeNote), uint64(x.Kind))
		b = append(binary.AppendUvarint(b, uint64(x.Peer)), x.Op[:]...)
		return appendBytes(appendString(binary.AppendVarint(b, x.N), x.Text), x.Data)
	}
	panic("sim: unknown effect type")
}

var errDamaged = errors.New("sim: the data is truncated or damaged")

// reader decodes fields from a byte string. Malformed data sets bad, and reads past the end return zero values.
type reader struct {
	b   []byte
	bad bool
}

func (r *reader) uvarint() uint64 {
	v, n := binary.Uvarint(r.b)
	if n <= 0 {
		r.bad, r.b = true, nil
		return 0
	}
	r.b = r.b[n:]
	return v
}

func (r *reader) varint() int64 {
	v, n := binary.Varint(r.b)
	if n <= 0 {
		r.bad, r.b = true, nil
		return 0
	}
	r.b = r.b[n:]
	return v
}

func (r *reader) uint32() uint32 {
	v := r.uvarint()
	if v > 1<<32-1 {
		r.bad = true
	}
	return uint32(v)
}

func (r *reader) duration() time.Duration { return time.Duration(r.varint()) }

func (r *reader) take(n uint64) []byte {
	if n > uint64(len(r.b)) {
		r.bad, r.b = true, nil
		return nil
	}
	out := r.b[:n:n]
	r.b = r.b[n:]
	return out
}

func (r *reader) byte() byte {
	if b := r.take(1); b != nil {
		return b[0]
	}
	return 0
}

func (r *reader) bool() bool {
	b := r.byte()
	if b > 1 {
		r.bad = true
	}
	return b == 1
}

func (r *reader) bytes() []byte { return r.take(r.uvarint()) }

func (r *reader) key() [32]byte {
	if b := r.take(32); b != nil {
		return [32]byte(b)
	}
	return [32]byte{}
}

func (r *reader) records() []step.Record {
	n := r.uvarint()
	if n > uint64(len(r.b)) { // each record takes at least two bytes
		r.bad = true
		return nil
	}
	list := make([]step.Record, 0, n)
	for range n {
		list = append(list, step.Record{Key: string(r.bytes()), Value: r.bytes()})
	}
	return list
}

// input decodes the output of appendInput.
func (r *reader) input() step.Input {
	switch code := r.byte(); code {
	case codeEstimate:
		return r.inputWithEstimate()
	case codeBoot, codeBoot | codePaged:
		x := &step.Boot{Life: r.uint32(), More: code != codeBoot}
		x.Entropy = r.key()
		x.Disk = r.records()
		return x
	case codeConnUp:
		return &step.ConnUp{Conn: step.Conn(r.uint32()), Peer: step.Addr(r.uint32()), Dialed: r.bool()}
	case codeConnDown:
		return &step.ConnDown{Conn: step.Conn(r.uint32()), Reason: step.DownReason(r.byte())}
	case codeDescribed:
		return &step.Described{Type: step.SDPType(r.byte()), Session: step.Conn(r.uint32()), Peer: step.Addr(r.uint32()), SDP: string(r.bytes())}
	case codePacket:
		return &step.Packet{Conn: step.Conn(r.uint32()), Channel: step.Channel(r.byte()), Bytes: r.bytes()}
	case codeDrained:
		return &step.Drained{Conn: step.Conn(r.uint32())}
	case codeTimer:
		return &step.Timer{ID: step.TimerID(r.uvarint())}
	case codeRequest:
		return &step.Request{ID: r.uvarint(), Body: r.bytes()}
	case codeCommitted:
		return &step.Committed{ID: r.uvarint(), Strict: r.bool(), Err: step.CommitError(r.byte())}
	case codeLoaded, codeLoaded | codePaged:
		return &step.Loaded{ID: r.uvarint(), Records: r.records(), More: code != codeLoaded}
	case codeJobDone:
		return &step.JobDone{ID: r.uvarint(), Out: r.bytes(), Work: r.uvarint(), Err: string(r.bytes())}
	}
	r.bad = true
	return nil
}
