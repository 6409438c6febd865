package voting

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash/crc32"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// recordPrefix, with a space's id, is the key of a voter's record. A restore from a backup drops all keys under "beacon/".
const recordPrefix = "beacon/votes/"

// record is a voter's last votes, on its disk. A voter without one may have forgotten votes.
type record struct {
	Term   uint64          `cbor:"0,keyasint"` // of the last forced checkpoint below the votes
	Forced op.CheckpointID `cbor:"1,keyasint"` // its id
	Votes  Votes           `cbor:"2,keyasint"`
	Nonce  *[16]byte       `cbor:"3,keyasint,omitempty"` // of a beacon that is no voter yet, whose record has nothing else
}

// recordAbove returns the record of a voter that has not voted on a checkpoint's successor.
func recordAbove(p *finality.Point) record {
	return record{Term: p.Forced().Term, Forced: p.Forced().ID, Votes: Votes{Previous: p.Election(), Height: p.Height + 1}}
}

// compare orders records by the checkpoint that they are about. Within a term, a voter never returns to an earlier one.
func (r record) compare(other record) int {
	return cmp.Or(
		cmp.Compare(r.Term, other.Term),
		bytes.Compare(r.Forced[:], other.Forced[:]),
		cmp.Compare(r.Votes.Height, other.Votes.Height),
		bytes.Compare(r.Votes.Previous[:], other.Votes.Previous[:]), // of upgrades with different voters
	)
}

// onDisk returns the record with its key and a checksum.
func (r record) onDisk(space op.SpaceID) step.Record {
	value := encode(r)
	return step.Record{Key: recordPrefix + space.String(), Value: binary.BigEndian.AppendUint32(value, crc32.ChecksumIEEE(value))}
}

// findRecord returns a space's record, if the disk has it undamaged.
func findRecord(disk []step.Record, space op.SpaceID) (r record, found bool) {
	key := recordPrefix + space.String()
	for _, stored := range disk {
		n := len(stored.Value) - crc32.Size
		if stored.Key != key || n < 0 || crc32.ChecksumIEEE(stored.Value[:n]) != binary.BigEndian.Uint32(stored.Value[n:]) {
			continue
		}
		if cbor.Unmarshal(stored.Value[:n], &r) == nil {
			return r, true
		}
	}
	return record{}, false
}
