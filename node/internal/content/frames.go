package content

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Topic is that of the direct frames between stores.
const Topic = "content"

// A frame is its kind, the id of an operation and the fields of its kind. Numbers are big-endian.
type frameKind uint8

const (
	wantBlock     frameKind = iota + 1 // a block's number, in 2 bytes
	hereIs                             // the same, and the block. Block 0 also says that the sender has the whole content
	lacking                            // the sender does not have the whole content
	seeking                            // a seek
	pleaseKeep                         // a claim
	kept                               // a receipt: the content is strictly on the sender's disk
	declined                           // the sender will not keep it
	pleaseRelease                      // a notice
	releaseNoted                       // the signature of the notice

	// With feature.FileRepair.
	pleaseRenew   // an offer
	whichBoot     // the id is zero
	thisBoot      // a bootID; the id is zero
	pleaseRestore // a notice

	stillQueued // the answers to earlier requests wait for the uplink. Its receiver only notes that the sender is alive
)

const frameHeader = 1 + len(op.ID{})

// frame encodes a frame. Its fields must be of fixed sizes, or byte slices.
func frame(kind frameKind, id op.ID, fields ...any) []byte {
	b := append([]byte{byte(kind)}, id[:]...)
	for _, field := range fields {
		var err error
		b, err = binary.Append(b, binary.BigEndian, field)
		if err != nil {
			panic(err)
		}
	}
	return b
}

// decodeFields decodes fields that must take all of some bytes.
func decodeFields[T any](b []byte) (fields T, ok bool) {
	n, err := binary.Decode(b, binary.BigEndian, &fields)
	return fields, err == nil && n == len(b)
}

// OnFrame takes a frame of Topic from a peer, over a link with the given path for downloads. It ignores one that is malformed.
func (s *Store) OnFrame(peer step.Addr, path *flow.Path, log *journal.Log, body []byte) {
	if !s.persistent() || len(body) < frameHeader {
		return
	}
	id, rest := op.ID(body[1:]), body[frameHeader:]
	it := s.find(log, id)
	if it != nil && it.operand != nil {
		s.onOperandFrame(peer, path, it.operand, frameKind(body[0]), rest)
		return
	}
	switch frameKind(body[0]) {
	case wantBlock:
		number, ok := decodeFields[uint16](rest)
		if ok {
			s.onWant(peer, log, id, int(number))
		}
	case hereIs:
		if len(rest) > 2 {
			number := int(binary.BigEndian.Uint16(rest))
			cmp.Or(it.pathOfRequest(peer, number), path).Answer(requestKey(id, number), s.Host.Now())
			if it != nil {
				s.onBlock(peer, it, number, rest[2:])
			}
		}
	case lacking:
		path.Answer(it.oldestRequest(path, id), s.Host.Now())
		if it != nil && it.download != nil {
			s.onLacking(it.download, Holder{Addr: peer})
		}
	case seeking:
		x, ok := decodeFields[seek](rest)
		if ok {
			s.onSeek(peer, log, id, x)
		}
	case pleaseKeep:
		c, ok := decodeFields[claim](rest)
		if ok {
			s.onClaim(peer, log, id, offer{Claim: c})
		}
	case kept:
		if it != nil {
			s.onReceipt(peer, it)
		}
	case declined:
		if it != nil {
			s.onDeclined(peer, it)
		}
	case pleaseRelease:
		s.onNoticeFrame(peer, log, pleaseRelease, id, rest)
	case releaseNoted:
		if it != nil {
			s.onNoticeNoted(peer, it, rest)
		}
	default:
		if s.repairs() {
			s.onLaterFrame(peer, log, frameKind(body[0]), id, rest)
		}
	}
}

// onLaterFrame takes a frame that nodes without feature.FileRepair ignore.
func (s *Store) onLaterFrame(peer step.Addr, log *journal.Log, kind frameKind, id op.ID, rest []byte) {
	switch kind {
	case pleaseRenew:
		x, ok := decodeFields[offer](rest)
		if ok {
			s.onClaim(peer, log, id, x)
		}
	case pleaseRestore:
		s.onNoticeFrame(peer, log, kind, id, rest)
	case whichBoot:
		s.onWhichBoot(peer, log)
	case thisBoot:
		boot, ok := decodeFields[bootID](rest)
		if ok {
			s.onThisBoot(peer, log, boot)
		}
	}
}

// Limits on frames that wait for their link.
const (
	maxOutbox        = 1024
	maxOutboxPerPeer = 2 * maxWindow // in one space
)

// outgoing is a frame that waits for a link, or for its credit.
type outgoing struct {
	peer    step.Addr
	log     *journal.Log
	topic   string
	body    []byte
	allowed func() bool   // nil stands for true
	until   time.Duration // then it is dropped
	chunkOf *item         // nil unless the frame carries a chunk
}

// Send sends a direct frame, or keeps trying for the time in which its receiver would ask again, as long as allowed holds.
// It reports false if too many frames wait already.
func (s *Store) Send(peer step.Addr, log *journal.Log, topic string, body []byte, allowed func() bool) bool {
	return s.sendOrQueue(outgoing{peer: peer, log: log, topic: topic, body: body, allowed: allowed, until: s.Host.Now() + chunkTimeout})
}

// sendOrQueue sends a frame at once unless others wait for the same peer, whose answers would then seem lost.
func (s *Store) sendOrQueue(f outgoing) bool {
	if f.isBlock() && s.renewWaiting(f.peer, f.log, f.body) { // with two connections, a reader can take a waiting block for lost
		return true
	}
	waiting := s.waitingFor(f.peer, f.log)
	if waiting == 0 && !s.yields(f) && s.transmit(f) {
		return true
	}
	if len(s.outbox) >= maxOutbox || waiting >= maxOutboxPerPeer {
		return false
	}
	s.outbox = append(s.outbox, f)
	s.scheduleTick()
	return true
}

// transmit hands a frame to its link, and reports whether that took it. A jammed link takes none.
func (s *Store) transmit(f outgoing) bool {
	if s.Host.IsJammed() {
		return false
	}
	sent := s.Host.SendDirect(f.peer, f.log, f.topic, step.Reliable, f.body)
	if sent && f.chunkOf != nil {
		s.served++
		s.probeBehindChunk(f.chunkOf)
		f.chunkOf.noteReader(f.peer, s.Host.Now())
	}
	return sent
}

// waitingFor returns the number of frames of a space that wait for a peer.
func (s *Store) waitingFor(peer step.Addr, log *journal.Log) (frames int) {
	for _, x := range s.outbox {
		if x.peer == peer && x.log == log {
			frames++
		}
	}
	return frames
}

func (s *Store) send(peer step.Addr, log *journal.Log, body []byte) bool {
	return s.Send(peer, log, Topic, body, nil)
}

// sendRepeated is send for a frame that is repeated until it is answered. If a copy still waits, it only renews that one, or the
// link would get the copies of all rounds at once.
func (s *Store) sendRepeated(peer step.Addr, log *journal.Log, body []byte) bool {
	return s.renewWaiting(peer, log, body) || s.send(peer, log, body)
}

// renewWaiting lets an equal frame wait longer, and reports whether there is one.
func (s *Store) renewWaiting(peer step.Addr, log *journal.Log, body []byte) bool {
	i := slices.IndexFunc(s.outbox, func(x outgoing) bool { return x.peer == peer && x.log == log && bytes.Equal(x.body, body) })
	if i < 0 {
		return false
	}
	s.outbox[i].until = max(s.outbox[i].until, s.Host.Now()+chunkTimeout)
	return true
}

// isBlock reports whether a frame carries a block. Of this package's frames, only those can be withdrawn while they wait.
func (f outgoing) isBlock() bool { return f.topic == Topic && f.allowed != nil }

// transferTick is the interval at which downloads and waiting frames are tried again.
const transferTick = 50 * time.Millisecond

func (s *Store) scheduleTick() {
	if s.ticking || len(s.downloads)+len(s.outbox)+len(s.early) == 0 {
		return
	}
	s.ticking = true
	s.Host.After("content-transfer", transferTick, func() {
		s.ticking = false
		s.flushOutbox()
		s.retryEarly()
		s.startPulls()
		s.advanceAll()
		s.scheduleTick()
	})
}

// Drained must be called when a link has regained send credit, or a Ping has been answered.
func (s *Store) Drained() { s.flushOutbox() }

// flushOutbox sends the waiting frames that it can, in their order for each peer.
func (s *Store) flushOutbox() {
	if len(s.outbox) == 0 {
		return
	}
	type destination struct {
		peer step.Addr
		log  *journal.Log
	}
	blocked, yielding := map[destination]bool{}, map[destination]bool{}
	var patience time.Duration
	if s.Host.Uplink().HoldsUpFiles(s.Host.Now()) { // its receivers wait longer too
		patience = timing.LongestWait
	}
	s.outbox = slices.DeleteFunc(s.outbox, func(x outgoing) bool {
		if s.Host.Now() >= x.until+patience || x.allowed != nil && !x.allowed() {
			return true
		}
		to := destination{x.peer, x.log}
		if !blocked[to] {
			yielding[to] = s.yields(x)
			blocked[to] = yielding[to] || !s.transmit(x)
		}
		return !blocked[to]
	})
	for i, x := range s.outbox { // a frame must not expire because this node has preferred another reader
		if yielding[destination{x.peer, x.log}] {
			s.outbox[i].until = max(x.until, s.Host.Now()+maxYield)
		}
	}
}

// onWant answers a request for a block. Anyone who replicates the space may have ciphertext.
func (s *Store) onWant(peer step.Addr, log *journal.Log, id op.ID, number int) {
	if number == pingBlock && s.waitingFor(peer, log) > 0 { // the answer must not overtake them, so it may come too late
		s.Host.SendDirect(peer, log, Topic, step.Reliable, frame(stillQueued, id))
	}
	it := s.find(log, id)
	if it == nil || !s.servesTo(peer, it) || it.block(number) == nil {
		s.send(peer, log, frame(lacking, id))
		return
	}
	now, block := s.Host.Now(), it.block(number)
	it.heardFrom(peer, now)
	answer := outgoing{peer: peer, log: log, topic: Topic, body: frame(hereIs, id, uint16(number), block), until: now + timing.LongestSilence}
	answer.allowed = func() bool { return s.servesTo(peer, it) && s.Host.LinkVersion(peer, log) != 0 }
	if number > 0 && it.operand == nil { // only the readers of a file can pass it on, so those of an operand get equal shares
		it.onChunkSent(peer, len(block), now)
		answer.chunkOf = it
	}
	s.sendOrQueue(answer)
}

// serves reports whether the node gives an item's blocks to others.
func (s *Store) serves(it *item) bool {
	return s.isIntact(it) && !it.released
}

// servesTo is serves for one peer. Beacons also give each other what is in the trash. Its author does not: if a beacon has it, the
// others get it there, and otherwise its deletion is the only way for a user to stop the upload.
func (s *Store) servesTo(peer step.Addr, it *item) bool {
	if it.operand != nil {
		return it.operand.isOwn && s.Tasks.MayRead(peer, it.operand) && s.isIntact(it)
	}
	if s.sharesTrash(peer, it) {
		return s.isIntact(it)
	}
	return s.serves(it)
}

// sharesTrash reports whether an item is in the trash, and both this node and a peer are beacons.
func (s *Store) sharesTrash(peer step.Addr, it *item) bool {
	return s.Beacon && it.inTrash && slices.Contains(s.beacons(it.log), peer)
}

func (s *Store) isIntact(it *item) bool {
	it.verify(s.Host.Effects())
	return it.complete() && !it.unchecked
}
