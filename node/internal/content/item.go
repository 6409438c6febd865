package content

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pins is a set of reasons for which content must stay on the disk. Content without any is a cached copy.
type pins uint8

const (
	own       pins = 1 << iota // a user added it on this node
	announced                  // a user has told the space that this device holds it
	promised                   // another host may have a receipt for it
)

// item is all that a node has and knows of one operation's content.
type item struct {
	log *journal.Log
	op  op.ID
	head
	blocks
	download *download
	usedAt   uint64
	readers  []reader
	operand  *Operand // nil unless it is one; the fields below then have no meaning

	// The disk.
	keys        []string // of the blocks that may be on the disk
	hasHead     bool     // its head may be on the disk
	stored      bool     // all blocks are on the disk
	dirty       bool     // the head differs from that on the disk
	committing  bool
	retryAt     time.Duration // no commit is issued earlier, since one has failed
	cached      bool          // the journal may have a cache of it
	unreadCache int           // the size of that cache, if it is from an earlier boot and has not been read
	batches     []batch       // of a fetch that has not completed

	// Replication.
	offerers     []step.Addr // they wait for a receipt
	confirmed    []step.Addr // on a beacon: the beacons that gave a receipt since their links opened
	asked        []askedPeer
	upload       upload
	turn         int // among the neighbours
	rounds       int // of offers since the last progress
	offerAt      time.Duration
	whenDurable  []func(durable bool)
	whenStranded func()
	renewals     renewals

	// Release.
	concealed            bool // the node has read its Ref, which other hosts may be unable to
	seenLive             bool // in this boot
	vertex, announcement liveVertex
	released             bool
	releasedSince        time.Duration
	inTrash              bool          // it is released by a deletion that can still be restored
	final                bool          // a checkpoint covers head.Final.Cause, which is why it is released
	finalSince           time.Duration // head.Final.At by the monotonic clock
	doubtedUntil         time.Duration // finalSince is not set before then, since the wall clock may be ahead; or 0
	informed             []step.Addr   // they have acknowledged head.Notice in this boot
}

// unused reports whether the item can be forgotten.
func (it *item) unused() bool {
	return it.Pins == 0 && it.held == 0 && it.download == nil && !it.concealed && !it.cached &&
		!it.hasHead && !it.committing && len(it.keys) == 0 && len(it.batches) == 0
}

// weight returns what the content counts against a quota.
func (it *item) weight() int { return max(it.Claim.size(), ChunkSize) }

// blocks is the part of some ciphertext that a node has in memory. Block 0 is the list, and block i+1 is chunk i.
type blocks struct {
	list      []byte   // nil until it is known
	chunks    [][]byte // nil where one is missing
	held      int      // the chunks that are not nil
	unchecked bool     // some have not been compared with their hashes since they came from the disk or a relay
	unsaved   []int    // the indexes of downloaded chunks that are in no batch
}

func chunksIn(size int) int { return (size + ChunkSize - 1) / ChunkSize }

// split returns the blocks of a whole ciphertext.
func split(ciphertext []byte) blocks {
	chunks := slices.Collect(slices.Chunk(ciphertext, ChunkSize))
	return blocks{list: listOf(chunks), chunks: chunks, held: len(chunks)}
}

func listOf(chunks [][]byte) (list []byte) {
	for _, chunk := range chunks {
		sum := sha256.Sum256(chunk)
		list = append(list, sum[:]...)
	}
	return list
}

func (b *blocks) complete() bool { return b.held > 0 && b.held == len(b.chunks) }

func (b *blocks) hashOf(chunk int) digest { return digest(b.list[chunk*sha256.Size:]) }

// expect prepares an item for the blocks of some content, unless it is of content already.
func (it *item) expect(hash digest, size int) {
	if it.Pins == 0 && it.held == 0 && it.download == nil {
		it.Claim.Hash = hash
		it.Claim.Size = uint32(size)
		it.list = nil
		it.chunks = nil
		it.unsaved = nil
	}
	if it.chunks == nil {
		it.chunks = make([][]byte, chunksIn(it.Claim.size()))
	}
}

// isList reports whether a block is the content's list.
func (it *item) isList(block []byte) bool {
	return len(block) == chunksIn(it.Claim.size())*sha256.Size && sha256.Sum256(block) == it.Claim.Hash
}

// fits reports whether a chunk has the right length and, if the list is known, the right hash.
func (it *item) fits(index int, chunk []byte) bool {
	if index >= len(it.chunks) || len(chunk) != min(ChunkSize, it.Claim.size()-index*ChunkSize) {
		return false
	}
	return it.list == nil || sha256.Sum256(chunk) == it.hashOf(index)
}

// put adds a chunk if it fits, and reports whether it does.
func (it *item) put(index int, chunk []byte) bool {
	if !it.fits(index, chunk) {
		return false
	}
	if it.chunks[index] == nil {
		it.chunks[index] = chunk
		it.held++
		it.unchecked = it.unchecked || it.list == nil
	}
	return true
}

// verify drops the chunks that do not match the list. It must precede every use of them.
func (it *item) verify(out *step.Effects) {
	if !it.unchecked || it.list == nil {
		return
	}
	it.unchecked = false
	out.Cost += op.HashCost(it.Claim.size())
	for i, chunk := range it.chunks {
		if chunk != nil && !it.fits(i, chunk) {
			it.chunks[i] = nil
			it.held--
			it.stored = false
		}
	}
}

// deriveList computes the list of content whose chunks all came without it. If the hash is known and differs, it drops them.
func (it *item) deriveList(out *step.Effects) {
	out.Cost += op.HashCost(it.Claim.size())
	list := listOf(it.chunks)
	if it.Claim.Hash == (digest{}) {
		it.Claim.Hash = sha256.Sum256(list)
	}
	if !it.isList(list) {
		it.blocks = blocks{}
		return
	}
	it.list = list
	it.unchecked = false
}
