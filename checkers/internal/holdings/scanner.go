package holdings

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"hash/crc32"
	"io"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// pattern is one encoding of a value that is sought.
type pattern[T any] struct {
	label T
	form  string // such as "in hex"
	bytes []byte
}

// alignment is a pattern, and the offset of a word in it.
type alignment[T any] struct {
	*pattern[T]
	offset int
}

// Scanner finds values in bytes: raw, in hex or in base64, and any of these inside a gzip or zlib stream. It looks only at
// the words at multiples of its stride, of which every occurrence has one near its end. A filter with one bit per hash
// of such a word rejects most at once. A coarse one, which stays in the processor's cache, is asked first.
type Scanner[T comparable] struct {
	stride   int
	patterns map[uint64][]alignment[T] // by the word
	filter   []uint64
	coarse   coarseFilter
	inflater io.ReadCloser
	sources  map[T][]*model.Request // see SourcesOf
	recent   [recentScans]scan[T]   // by a checksum of the bytes

	Values, Searched, Inflated int // the last two in bytes
}

// scan is the result of a search. Gossip carries the same bytes to many hosts and disks at about the same time.
type scan[T any] struct {
	bytes    []byte // a copy
	values   int    // how many were sought
	hits     []hit[T]
	inflated int
}

type hit[T any] struct {
	label T
	form  string
}

// The number of results that are kept, and the sizes of input for which that pays.
const (
	recentScans   = 512
	minRemembered = 96
	maxRemembered = 16 << 10
)

const (
	filterBits  = 21
	coarseBits  = 17
	wordSize    = 8
	maxInflated = 1 << 20
	maxNesting  = 2 // of compressed streams
)

// NewScanner returns a scanner for values of at least shortest bytes, which must be 8 or more. Up to 15, longer ones are faster.
func NewScanner[T comparable](shortest int) *Scanner[T] {
	return &Scanner[T]{stride: min(wordSize, shortest-wordSize+1)}
}

func filterBit(prefix uint64) uint64 { return prefix * 0x9e3779b97f4a7c15 >> (64 - filterBits) }

// Add starts searching for a value.
func (t *Scanner[T]) Add(label T, value []byte) {
	if t.filter == nil {
		t.patterns, t.filter = map[uint64][]alignment[T]{}, make([]uint64, 1<<filterBits/64)
	}
	t.Values++
	t.addPattern(label, "unencoded", string(value))
	t.addPattern(label, "in hex", hex.EncodeToString(value))
	t.addPattern(label, "in hex", strings.ToUpper(hex.EncodeToString(value)))
	for from := range 3 { // base64 takes three bytes at a time, and the value may start at any offset
		whole := value[from : len(value)-(len(value)-from)%3]
		t.addPattern(label, "in base64", base64.StdEncoding.EncodeToString(whole))
		t.addPattern(label, "in base64", base64.URLEncoding.EncodeToString(whole))
	}
}

// addPattern indexes a pattern by its last words, since texts differ more often there than at their beginning.
func (t *Scanner[T]) addPattern(label T, form, text string) {
	last := len(text) - wordSize
	if last < t.stride-1 {
		return
	}
	p := &pattern[T]{label, form, []byte(text)}
	for offset := last - t.stride + 1; offset <= last; offset++ {
		word := binary.LittleEndian.Uint64(p.bytes[offset:])
		t.patterns[word] = append(t.patterns[word], alignment[T]{p, offset})
		bit := filterBit(word)
		t.filter[bit/64] |= 1 << (bit % 64)
		bit >>= filterBits - coarseBits
		t.coarse[bit/64] |= 1 << (bit % 64)
	}
}

// Search calls found for each occurrence of a value in b, with the form that it has there.
func (t *Scanner[T]) Search(b []byte, found func(label T, form string)) {
	t.Searched += len(b)
	if len(b) < minRemembered || len(b) > maxRemembered || t.Values == 0 {
		t.scan(b, "", found)
		return
	}
	for _, h := range t.hitsIn(b) {
		found(h.label, h.form)
	}
}

// hitsIn scans b, unless it has scanned equal bytes for the same values recently.
func (t *Scanner[T]) hitsIn(b []byte) []hit[T] {
	last := &t.recent[crc32.ChecksumIEEE(b[len(b)%16:])%recentScans] // whole blocks are faster
	if last.values == t.Values && bytes.Equal(last.bytes, b) {
		t.Inflated += last.inflated
		return last.hits
	}
	before := t.Inflated
	var hits []hit[T]
	t.scan(b, "", func(label T, form string) { hits = append(hits, hit[T]{label, form}) })
	*last = scan[T]{append(last.bytes[:0], b...), t.Values, hits, t.Inflated - before}
	return hits
}

// scan searches b. Nesting has one ", compressed" for each stream that b came out of.
func (t *Scanner[T]) scan(b []byte, nesting string, found func(T, string)) {
	const compressed = ", compressed"
	if t.filter == nil {
		return
	}
	for i := t.coarse.next(b, 0, t.stride); i >= 0; i = t.coarse.next(b, i+t.stride, t.stride) {
		word := binary.LittleEndian.Uint64(b[i:])
		if bit := filterBit(word); t.filter[bit/64]>>(bit%64)&1 == 0 {
			continue
		}
		for _, a := range t.patterns[word] {
			if a.offset <= i && bytes.HasPrefix(b[i-a.offset:], a.bytes) {
				found(a.label, a.form+nesting)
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

// coarseFilter has one bit for several of a scanner's filter.
type coarseFilter [1 << coarseBits / 64]uint64

// next returns the first offset, in strides from one, at which b has a word that passes, or -1. On its own, the loop fits in registers.
//
//go:noinline
func (f *coarseFilter) next(b []byte, from, stride int) int {
	for i := from; i <= len(b)-wordSize; i += stride {
		bit := filterBit(binary.LittleEndian.Uint64(b[i:i+wordSize])) >> (filterBits - coarseBits)
		if f[bit/64]&(1<<(bit%64)) != 0 {
			return i
		}
	}
	return -1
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
func (t *Scanner[T]) inflate(b []byte) []byte {
	if t.inflater == nil {
		t.inflater = flate.NewReader(nil)
	}
	if err := t.inflater.(flate.Resetter).Reset(bytes.NewReader(b), nil); err != nil {
		panic(err)
	}
	plain, _ := io.ReadAll(io.LimitReader(t.inflater, maxInflated))
	t.Inflated += len(plain)
	return plain
}

// SourcesOf returns the users' requests that hold a value, in order; users repeat texts. What an agent writes is no source, since it
// must not widen an audience. Call it only at the end of a run, because it searches the requests once.
func (t *Scanner[T]) SourcesOf(h *model.History, label T) []*model.Request {
	if t.sources == nil {
		t.sources = map[T][]*model.Request{}
		for _, r := range h.Requests {
			t.Search(r.Body, func(found T, _ string) {
				if !model.OfAgent(r.ID) && !slices.Contains(t.sources[found], r) {
					t.sources[found] = append(t.sources[found], r)
				}
			})
		}
	}
	return t.sources[label]
}
