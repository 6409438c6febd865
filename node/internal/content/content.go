package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Schema is the first schema whose nodes write content to their disks and replicate it. Older ones hold it in memory, and
// move it only through a Relay.
const Schema = 5

// Sizes and default quotas, in bytes. Against a quota, content counts as at least one chunk.
const (
	ChunkSize = 16 << 10
	MaxSize   = 8 << 20 // the hashes of its chunks fit in one frame

	beaconQuota = 1 << 30  // of all that a beacon keeps
	peerQuota   = 64 << 20 // of all that another node keeps for others
	cacheQuota  = 16 << 20 // of copies that were only fetched; the least recently used go first
)

// Host is what the store needs from the node.
type Host interface {
	module.Clock
	module.Network
	Identity() op.Key
	Schema() uint64
	Wall() time.Duration
	Graph(*journal.Log) *graph.Graph
	Show(request uint64, view any)
	Effects() *step.Effects
	Journal() *journal.Journal
	Rights() *rights.Rights

	// Placements returns the active placements of a space. There are none if it has no beacons.
	Placements(*journal.Log) []replica.Placement
	// FormerBeacons returns the beacons from which a space has moved.
	FormerBeacons(*journal.Log) []step.Addr
	// ContentNeighbours returns the neighbours in a space whose release has a store.
	ContentNeighbours(*journal.Log) []step.Addr
	// Acquaintances returns other peers that may replicate a space.
	Acquaintances(*journal.Log) []step.Addr
	// LinkVersion returns the protocol of an open link to a peer in a space, or 0 if there is none.
	LinkVersion(step.Addr, *journal.Log) uint8
	// Download returns the path of the link on which SendDirect would reach a peer, or nil if there is none.
	Download(step.Addr) *flow.Path
	// Upload is Download for the other direction.
	Upload(step.Addr) *flow.Path
	// HeardAt returns when the last packet of a peer arrived, or 0 if there is no link to it.
	HeardAt(step.Addr) time.Duration
	// LastHeardAt is HeardAt for the peer that was heard last.
	LastHeardAt() time.Duration
	// IsJammed reports whether the node's link is slow and has a queue, which offers and answers must not join.
	IsJammed() bool
	Pace() flow.Pace
	Uplink() *flow.Access
	Downlink() *flow.Access
	// ProbeUplink measures the uplink's queue with the help of the neighbours in a space.
	ProbeUplink(*journal.Log)
	// UplinkQueue returns by how much the fastest answer to those probes was slower than the fastest ever, or 0 if there is none.
	UplinkQueue(*journal.Log) time.Duration
	// SignAsDevice signs with the device key, and SignAsUser with the key of the user who is signed in.
	SignAsDevice(message []byte) []byte
	SignAsUser(message []byte) []byte
}

// Provider is the part of a node's host through which a module reaches the store.
type Provider interface{ Content() *Store }

// Config configures a store.
type Config struct {
	Host     Host
	Receipts int  // w: in a space without beacons, content is durable on this many other hosts
	Beacon   bool // the node is a beacon
	Limits   Limits
	Lowered  *limits.Lowered // may be nil

	Tasks    OperandUser // may be nil, if the store gets no operands
	Interner *op.Store   // may be nil
}

// Store is one node's content during one boot.
type Store struct {
	Config
	items map[op.ID]*item
	all   []*item // the values of items, oldest first, except operands

	operands   []*Operand // least recently used first
	committing []*Operand // own ones whose commits are in flight

	keysMade  uint64
	uses      uint64           // the clock of the cache
	served    int              // the chunks that it has sent
	pings     uint64           // that it has made with Ping
	commits   map[uint64]write // in flight, by id
	downloads []*download
	outbox    []outgoing
	early     []earlyClaim
	seeks     []seenSeek // of the last seekMemory, oldest first
	watches   watches
	abandoned []op.ID // own content that was purged before it was durable, in spaces with checkpoints

	ticking  bool          // the timer of downloads and the outbox is set
	upkeepAt time.Duration // when the next upkeep is due; 0 if none is
}

// New returns an empty store.
func New(cfg Config) *Store { return &Store{Config: cfg} }

// persistent reports whether the node's release writes content to its disk and exchanges it with other stores.
func (s *Store) persistent() bool { return s.Host.Schema() >= Schema }

// open returns the item of an operation, which it adds if there is none.
func (s *Store) open(log *journal.Log, id op.ID) *item {
	if s.items == nil {
		s.items = map[op.ID]*item{}
	}
	if s.items[id] == nil {
		it := &item{log: log, op: id}
		s.items[id] = it
		s.all = append(s.all, it)
	}
	return s.items[id]
}

// find returns the item of an operation in a space, or nil.
func (s *Store) find(log *journal.Log, id op.ID) *item {
	it := s.items[id]
	if it == nil || it.log != log {
		return nil
	}
	return it
}

// changeDelay turns a burst of operations into one upkeep.
const changeDelay = 500 * time.Millisecond

// Changed must be called when a space has changed.
func (s *Store) Changed() {
	if len(s.all) > 0 {
		s.wakeIn(changeDelay)
	}
}

// wakeIn has upkeep run within a time.
func (s *Store) wakeIn(delay time.Duration) {
	at := s.Host.Now() + max(delay, 1)
	if s.upkeepAt != 0 && s.upkeepAt <= at {
		return
	}
	s.upkeepAt = at
	s.Host.After("content-upkeep", at-s.Host.Now(), func() {
		if s.upkeepAt == at {
			s.upkeepAt = 0
			s.upkeep()
		}
	})
}

// upkeep brings every item in line with its space: it releases, replicates and writes what is due.
func (s *Store) upkeep() {
	views := voidViews{}
	for _, it := range s.all {
		s.review(it, views)
		s.spread(it)
		s.renew(it)
		s.flush(it)
	}
	s.pollWards()
	s.all = slices.DeleteFunc(s.all, func(it *item) bool {
		if it.unused() {
			delete(s.items, it.op)
		}
		return it.unused()
	})
}

// Usage is the content of a space on one node, in bytes.
type Usage struct {
	Own       int `cbor:"own"`       // that users added on this node
	Kept      int `cbor:"kept"`      // for other hosts, or because a user asked for it
	Cached    int `cbor:"cached"`    // that was only fetched
	Released  int `cbor:"released"`  // of deleted files, until their retention ends
	Undurable int `cbor:"undurable"` // not bytes: the pieces that lack receipts, of own content and of a beacon's
}

// Usage returns the usage of a space.
func (s *Store) Usage(log *journal.Log) (u Usage) {
	for _, it := range s.all {
		switch {
		case it.log != log:
		case it.Pins == 0 && it.complete():
			u.Cached += it.Claim.size()
		case it.Pins == 0:
			u.Cached += it.unreadCache + it.batchBytes()
		case len(it.keys) == 0: // it is still on its way
		case it.released:
			u.Released += it.Claim.size()
			if s.keepsTrash(it) && !s.suffice(it, it.confirmed) {
				u.Undurable++
			}
		case it.Pins&own == 0:
			u.Kept += it.Claim.size()
			if s.Beacon && !s.suffice(it, it.confirmed) {
				u.Undurable++
			}
		default:
			u.Own += it.Claim.size()
			if !s.durable(it) {
				u.Undurable++
			}
		}
	}
	return u
}
