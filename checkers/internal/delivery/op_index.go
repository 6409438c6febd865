package delivery

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// opIndex finds the operations of honest authors by their bytes and by their position in a chain.
type opIndex struct {
	bySuffix map[uint64]*trackedOp      // by the last 8 bytes, which are part of the signature
	chains   map[decode.Key][]*chainLog // by space
}

// chainLog is what an honest author wrote on one chain, in order.
type chainLog struct {
	chain decode.ChainID
	ops   []*trackedOp
}

// after returns the operation that follows a sequence number, or nil.
func (l *chainLog) after(seq uint64) *trackedOp {
	if i := seq + 1 - l.ops[0].op.Header.Seq; i < uint64(len(l.ops)) && l.ops[i].op.Header.Seq == seq+1 {
		return l.ops[i]
	}
	return nil
}

func (x *opIndex) add(t *trackedOp) {
	if b := t.op.Bytes; len(b) >= 8 {
		x.bySuffix[binary.LittleEndian.Uint64(b[len(b)-8:])] = t
	}
	space := decode.ToKey(t.op.Header.Space)
	i := slices.IndexFunc(x.chains[space], func(l *chainLog) bool { return l.chain == t.op.Chain })
	if i < 0 {
		i = len(x.chains[space])
		x.chains[space] = append(x.chains[space], &chainLog{chain: t.op.Chain})
	}
	x.chains[space][i].ops = append(x.chains[space][i].ops, t)
}

// find returns the operation with these bytes, or nil.
func (x *opIndex) find(raw []byte) *trackedOp {
	if len(raw) < 8 {
		return nil
	}
	if t := x.bySuffix[binary.LittleEndian.Uint64(raw[len(raw)-8:])]; t != nil && t.op.Is(raw) {
		return t
	}
	return nil
}
