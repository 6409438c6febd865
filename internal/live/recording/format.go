// Package recording steps the node of a tab or a beacon, and can save its inputs in a file that replays natively.
//
// A file holds one boot, and is only ever appended to. Every prefix that includes the header is a valid file:
//
//	file   = "lgos-life-1\n" frame(header as JSON) { frame(input) result } [ frame() ]
//	frame  = checked(length of the content, 4 bytes) checked(content)
//	input  = varint(monotonic ns) varint(wall ns) uvarint(next connection) sim.AppendInput
//	result = checked(running digest, 16 bytes; 1 if the step panicked, else 0)
//
// checked(x) is x followed by its CRC-32 (IEEE). Integers of fixed size are big-endian. The empty frame marks an orderly
// end. An input is written before its step and the result after it, so a step that never returns leaves its input.
package recording

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Extension ends the name of a recording.
const Extension = ".lgoslife"

// Warning must be shown wherever a recording is made or read.
const Warning = "a recording holds the node's private keys and the plaintext of its space: share it only with those who may have both"

// Limits of size, in bytes. Recording stops before it would pass one.
const (
	MaxHeader = 1 << 20
	MaxInput  = 256 << 20
	MaxFile   = 1 << 30
)

// Host is the number of the recorded node in event keys and in the viewer.
const Host sim.HostID = 1

const (
	family      = "lgos-life-"
	magic       = family + "1\n"
	checkBytes  = 4
	resultBytes = len(sim.HostDigest{}) + 1
)

// Header is what a replay needs before the first input.
type Header struct {
	Commit string      `json:"commit"` // of the recording build, with "-dirty" if it had uncommitted changes; empty if unknown
	Target string      `json:"target"` // GOOS/GOARCH
	Setup  setup.Setup `json:"setup"`
}

// check appends the checksum of b[from:].
func check(b []byte, from int) []byte {
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b[from:]))
}

func appendFrame(b, content []byte) []byte {
	b = check(binary.BigEndian.AppendUint32(b, uint32(len(content))), len(b))
	return check(append(b, content...), len(b))
}

// EndMark returns the bytes that mark an orderly end. They may follow the header or any result.
func EndMark() []byte { return appendFrame(nil, nil) }

func appendInput(b []byte, t *sim.Taken) []byte {
	b = binary.AppendVarint(binary.AppendVarint(b, int64(t.Now.Mono)), int64(t.Now.Wall))
	return sim.AppendInput(binary.AppendUvarint(b, uint64(t.Next)), t.In)
}

func appendResult(b []byte, digest sim.HostDigest, panicked bool) []byte {
	from := len(b)
	if b = append(b, digest[:]...); panicked {
		return check(append(b, 1), from)
	}
	return check(append(b, 0), from)
}

// nextKey returns the key of the input after the one with a key. Its time never goes back, even if a driver's clock does.
func nextKey(last sim.Key, now step.Now) sim.Key {
	return sim.Key{At: max(last.At, now.Mono), Src: Host, N: last.N + 1}
}
