package confidentiality

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"io"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// secret is 32 random bytes that must stay with those who may have them.
type secret struct {
	what string
	by   *model.Request // that wrote it, of a canary
}

// spelling is how a secret may stand in other bytes.
type spelling struct {
	*secret
	how   string
	bytes []byte
}

// taint finds secrets in bytes: as they are, in hex or base64, and any of these in a gzip or zlib stream. One bit for each hash of the
// first 8 bytes of a spelling lets it pass most places at once.
type taint struct {
	spellings map[uint64][]spelling
	filter    []uint64
	inflater  io.ReadCloser

	secrets, searched, inflated int // the last two in bytes
}

const (
	filterBits  = 20
	maxInflated = 1 << 20
	maxNesting  = 2 // of compressed streams
)

func filterBit(prefix uint64) uint64 { return prefix * 0x9e3779b97f4a7c15 >> (64 - filterBits) }

// add has a secret looked for from now on.
func (t *taint) add(s *secret, value []byte) {
	if t.filter == nil {
		t.spellings, t.filter = map[uint64][]spelling{}, make([]uint64, 1<<filterBits/64)
	}
	t.secrets++
	spell := func(how, as string) {
		prefix := binary.LittleEndian.Uint64([]byte(as))
		t.spellings[prefix] = append(t.spellings[prefix], spelling{s, how, []byte(as)})
		t.filter[filterBit(prefix)/64] |= 1 << (filterBit(prefix) % 64)
	}
	spell("in plain", string(value))
	spell("in hex", hex.EncodeToString(value))
	spell("in hex", strings.ToUpper(hex.EncodeToString(value)))
	for from := range 3 { // base64 takes three bytes at a time, wherever the secret begins
		spell("in base64", base64.StdEncoding.EncodeToString(value[from:from+30]))
		spell("in base64", base64.URLEncoding.EncodeToString(value[from:from+30]))
	}
}

// search tells of each secret in b, and how it stands there.
func (t *taint) search(b []byte, found func(s *secret, how string)) {
	t.searched += len(b)
	t.within(b, "", found)
}

func (t *taint) within(b []byte, packed string, found func(*secret, string)) {
	const compressed = ", compressed"
	for i := 0; i+8 <= len(b) && t.filter != nil; i++ {
		prefix := binary.LittleEndian.Uint64(b[i:])
		if bit := filterBit(prefix); t.filter[bit/64]>>(bit%64)&1 != 0 {
			for _, s := range t.spellings[prefix] {
				if bytes.HasPrefix(b[i:], s.bytes) {
					found(s.secret, s.how+packed)
				}
			}
		}
		if n := deflated(b[i:]); n > 0 && len(packed) < maxNesting*len(compressed) {
			t.within(t.inflate(b[i+n:]), packed+compressed, found)
		}
	}
}

// deflated is the length of the header if a zlib stream (RFC 1950) or a nameless gzip stream (RFC 1952) begins here, else 0.
func deflated(b []byte) int {
	switch {
	case b[0] == 0x78 && b[1]&0x20 == 0 && binary.BigEndian.Uint16(b)%31 == 0:
		return 2
	case b[0] == 0x1f && b[1] == 0x8b && b[2] == 8 && b[3] == 0 && len(b) > 10:
		return 10
	}
	return 0
}

// inflate gives what comes of a stream until it ends, or is none any more.
func (t *taint) inflate(b []byte) []byte {
	if t.inflater == nil {
		t.inflater = flate.NewReader(nil)
	}
	if err := t.inflater.(flate.Resetter).Reset(bytes.NewReader(b), nil); err != nil {
		panic(err)
	}
	plain, _ := io.ReadAll(io.LimitReader(t.inflater, maxInflated))
	t.inflated += len(plain)
	return plain
}
