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
	"github.com/lifegraph-os/lgos-sim/sim"
)

// secret is 32 random bytes that must stay with those who may have them.
type secret struct {
	name     string         // for messages
	owner    sim.HostID     // the host whose key or text it is; 0 for the key of an epoch
	request  *model.Request // the request that wrote a canary; nil for a key
	betrayed bool           // a Byzantine host has sent the canary in plaintext

	// For a text in a closed room. Whether its writer knew of the room is decided at the end.
	write      *roomWrite
	plainSpace bool // only the room protects it
}

// pattern is one encoding of a secret.
type pattern struct {
	*secret
	form  string // such as "in hex"
	bytes []byte
}

// alignment is a pattern, and the offset of a word in it.
type alignment struct {
	*pattern
	offset int
}

// scanner finds secrets in bytes: raw, in hex or in base64, and any of these inside a gzip or zlib stream. It looks only
// at aligned words, of which every occurrence contains one that begins in its first 8 bytes. A filter with one bit per hash
// of such a word rejects most at once. A coarse one, which stays in the processor's cache, is asked first.
type scanner struct {
	patterns map[uint64][]alignment // by the word
	filter   []uint64
	coarse   [1 << coarseBits / 64]uint64 // one bit for several of the filter
	inflater io.ReadCloser

	secrets, searched, inflated int // the last two in bytes
}

const (
	filterBits  = 21
	coarseBits  = 17
	wordSize    = 8
	maxInflated = 1 << 20
	maxNesting  = 2 // of compressed streams
)

func filterBit(prefix uint64) uint64 { return prefix * 0x9e3779b97f4a7c15 >> (64 - filterBits) }

// add starts searching for a secret.
func (t *scanner) add(s *secret, value []byte) {
	if t.filter == nil {
		t.patterns, t.filter = map[uint64][]alignment{}, make([]uint64, 1<<filterBits/64)
	}
	t.secrets++
	addPattern := func(form, text string) {
		p := &pattern{s, form, []byte(text)}
		for offset := range wordSize {
			word := binary.LittleEndian.Uint64(p.bytes[offset:])
			t.patterns[word] = append(t.patterns[word], alignment{p, offset})
			bit := filterBit(word)
			t.filter[bit/64] |= 1 << (bit % 64)
			bit >>= filterBits - coarseBits
			t.coarse[bit/64] |= 1 << (bit % 64)
		}
	}
	addPattern("unencoded", string(value))
	addPattern("in hex", hex.EncodeToString(value))
	addPattern("in hex", strings.ToUpper(hex.EncodeToString(value)))
	for from := range 3 { // base64 takes three bytes at a time, and the secret may start at any offset
		addPattern("in base64", base64.StdEncoding.EncodeToString(value[from:from+30]))
		addPattern("in base64", base64.URLEncoding.EncodeToString(value[from:from+30]))
	}
}

// search calls found for each occurrence of a secret in b, with the form that it has there.
func (t *scanner) search(b []byte, found func(s *secret, form string)) {
	t.searched += len(b)
	t.scan(b, "", found)
}

// scan searches b. Nesting has one ", compressed" for each stream that b came out of.
func (t *scanner) scan(b []byte, nesting string, found func(*secret, string)) {
	const compressed = ", compressed"
	if t.filter == nil {
		return
	}
	for i := 0; i+wordSize <= len(b); i += wordSize {
		word := binary.LittleEndian.Uint64(b[i:])
		bit := filterBit(word)
		coarse := bit >> (filterBits - coarseBits)
		if t.coarse[coarse/64]>>(coarse%64)&1 == 0 || t.filter[bit/64]>>(bit%64)&1 == 0 {
			continue
		}
		for _, a := range t.patterns[word] {
			if a.offset <= i && bytes.HasPrefix(b[i-a.offset:], a.bytes) {
				found(a.secret, a.form+nesting)
			}
		}
	}
	if len(nesting) == maxNesting*len(compressed) {
		return
	}
	for _, first := range [...]byte{0x78, 0x1f} {
		for rest := cutBefore(b, first); len(rest) >= wordSize; rest = cutBefore(rest[1:], first) {
			if n := streamHeaderLen(rest); n > 0 {
				t.scan(t.inflate(rest[n:]), nesting+compressed, found)
			}
		}
	}
}

// cutBefore returns the part of b that begins at the first occurrence of a byte, or nil.
func cutBefore(b []byte, first byte) []byte {
	at := bytes.IndexByte(b, first)
	if at < 0 {
		return nil
	}
	return b[at:]
}

// streamHeaderLen returns the header length if b starts a zlib stream (RFC 1950) or a gzip stream without optional
// fields (RFC 1952), and otherwise 0.
func streamHeaderLen(b []byte) int {
	switch {
	case b[0] == 0x78 && b[1]&0x20 == 0 && binary.BigEndian.Uint16(b)%31 == 0:
		return 2
	case b[0] == 0x1f && b[1] == 0x8b && b[2] == 8 && b[3] == 0 && len(b) > 10:
		return 10
	}
	return 0
}

// inflate decompresses a stream up to its end, its first error or maxInflated bytes.
func (t *scanner) inflate(b []byte) []byte {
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
