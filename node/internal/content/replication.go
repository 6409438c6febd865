package content

import (
	"cmp"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An author offers its content to the beacons of the space or, without any, to w neighbours, until it has enough receipts.
// A beacon offers all that it keeps to the other beacons, so content follows a placement and returns to a lost disk.

// claim says which ciphertext belongs to an operation, for hosts that cannot read the operation.
type claim struct {
	Hash      digest   `cbor:"0,keyasint"`
	Size      uint32   `cbor:"1,keyasint"`
	Steward   op.Key   `cbor:"2,keyasint"` // who may delete it besides its author and admins, such as its room's creator
	Signature [64]byte `cbor:"3,keyasint"` // by the device that signed the operation
}

func (c claim) size() int { return int(c.Size) }

// message returns what is signed.
func (c claim) message(id op.ID) []byte {
	return append([]byte("lgos-content-claim-1"), frame(pleaseKeep, id, c.Hash, c.Size, c.Steward)...)
}

// Limits and delays of replication.
const (
	maxPeers        = 32 // in each list of an item
	maxPulls        = 16 // downloads that run in order to keep content
	maxPullsPerPeer = 4  // of those, from one offerer
	maxEarly        = 64 // offers that wait for their operations
	maxEarlyPerPeer = 8

	askTimeout    = 2 * timing.Retry // a neighbour that has been silent for this long is replaced by another
	maxOfferDelay = 32 * time.Second // the delay between offers doubles from timing.Retry after every fourth
)

// askedPeer is a neighbour to which an author offers its content.
type askedPeer struct {
	addr    step.Addr
	heardAt time.Duration
}

// addPeer adds an address to a set, unless that is full.
func addPeer(set []step.Addr, peer step.Addr) []step.Addr {
	if len(set) >= maxPeers || slices.Contains(set, peer) {
		return set
	}
	return append(set, peer)
}

func without(set []step.Addr, peer step.Addr) []step.Addr {
	return slices.DeleteFunc(set, func(x step.Addr) bool { return x == peer })
}

// beacons returns the beacons of a space's active placements, other than this node.
func (s *Store) beacons(log *journal.Log) (all []step.Addr) {
	for _, p := range s.Host.Placements(log) {
		for _, beacon := range p.Beacons {
			if beacon != s.Host.Address() && !slices.Contains(all, beacon) {
				all = append(all, beacon)
			}
		}
	}
	return all
}

// durable reports whether own content has the receipts that an operation would need now.
func (s *Store) durable(it *item) bool { return s.suffice(it, it.Holders) }

// suffice reports whether the receipts of some hosts make an item durable.
func (s *Store) suffice(it *item, holders []step.Addr) bool {
	placements := s.Host.Placements(it.log)
	for _, p := range placements {
		receipts := 0
		for _, beacon := range p.Beacons {
			if beacon == s.Host.Address() || slices.Contains(holders, beacon) {
				receipts++
			}
		}
		if receipts < p.Acks {
			return false
		}
	}
	return len(placements) > 0 || len(holders) >= s.Receipts
}

// spread sends an item's claim, or its notice, to the hosts that have not acknowledged it, if that is due.
func (s *Store) spread(it *item) {
	if len(it.whenDurable) > 0 && s.durable(it) {
		it.endWaiting(true)
	}
	now := s.Host.Now()
	if now < it.offerAt {
		s.wakeIn(it.offerAt - now)
		return
	}
	peers, pending := s.recipients(it)
	peers = s.narrow(it, peers)
	uninformed := s.noticeRecipients(it)
	if !pending && len(uninformed) == 0 {
		it.rounds = 0
		return
	}
	sent := len(peers)+len(uninformed) == 0
	for _, peer := range uninformed {
		if s.sendRepeated(peer, it.log, it.Notice.frame(it.op)) {
			sent = true
		}
	}
	for _, peer := range peers {
		if s.sendRepeated(peer, it.log, s.offerTo(peer, it)) {
			sent = true
		}
	}
	delay := min(timing.Retry<<min(it.rounds/4, 8), maxOfferDelay)
	// Waiting for a sole recipient is no round. Having none is, or a leaf would never turn to the peers that are no neighbours.
	lacksRecipient := len(peers) == 0 && !s.isCutOff()
	if sent && (!s.hasSoleRecipient(it) || lacksRecipient) {
		it.rounds++
	}
	it.offerAt = now + delay
	s.wakeIn(delay)
}

// offerTo returns the frame that offers an item to a peer. Without beacons, only a roster can tell it of other sources.
func (s *Store) offerTo(peer step.Addr, it *item) []byte {
	hadSoleRecipient := it.upload.peer != 0 || it.Recipient != 0
	hasOtherSource := hadSoleRecipient && len(it.Holders) > 0 && len(s.Host.Placements(it.log)) == 0
	if s.lacksPartners(it) || hasOtherSource && feature.FileRepair.InProtocol(s.Host.LinkVersion(peer, it.log)) {
		return s.renewalOf(it)
	}
	return frame(pleaseKeep, it.op, it.Claim)
}

// recipients returns the hosts to which an item's claim goes now. pending is false if it needs to go nowhere.
func (s *Store) recipients(it *item) (peers []step.Addr, pending bool) {
	lacking := func(all, have []step.Addr) []step.Addr {
		return slices.DeleteFunc(all, func(peer step.Addr) bool { return slices.Contains(have, peer) })
	}
	switch {
	case !it.stored, it.released && !s.keepsTrash(it):
	case s.Beacon && it.Pins&(own|promised) != 0:
		peers = lacking(s.beacons(it.log), it.confirmed)
	case s.lacksPartners(it):
		return s.chooseNeighbours(it, it.partners()), true
	case it.Pins&own == 0 || s.durable(it):
	case len(s.Host.Placements(it.log)) > 0:
		peers = lacking(s.beacons(it.log), it.Holders)
	default:
		return s.chooseNeighbours(it, it.Holders), true
	}
	return peers, len(peers) > 0
}

// chooseNeighbours returns as many neighbours as content lacks holders. It stays with those that are downloading it.
func (s *Store) chooseNeighbours(it *item, holders []step.Addr) (peers []step.Addr) {
	now := s.Host.Now()
	it.asked = slices.DeleteFunc(it.asked, func(x askedPeer) bool {
		return now >= x.heardAt+askTimeout || slices.Contains(holders, x.addr)
	})
	for _, x := range it.asked {
		peers = append(peers, x.addr)
	}
	neighbours := s.Host.ContentNeighbours(it.log)
	needsOthers := len(neighbours) < s.Receipts && it.rounds > 0 || it.rounds >= patientRounds // they run older releases, or are full
	// The overlay of a node that is cut off dials for a way back. Further dials would all succeed at once, and swamp a slow link.
	isAlone := len(neighbours) == 0 && s.isCutOff()
	if needsOthers && !isAlone {
		neighbours = slices.Concat(neighbours, s.Host.Acquaintances(it.log))
	}
	for range neighbours {
		if len(holders)+len(peers) >= s.Receipts {
			break
		}
		peer := neighbours[(int(it.op[0])+it.turn)%len(neighbours)]
		it.turn++
		if !slices.Contains(peers, peer) && !slices.Contains(holders, peer) {
			peers = append(peers, peer)
			it.asked = append(it.asked, askedPeer{peer, now})
		}
	}
	return peers
}

// heardFrom takes note that a peer is downloading the item.
func (it *item) heardFrom(peer step.Addr, now time.Duration) {
	for i := range it.asked {
		x := &it.asked[i]
		if x.addr == peer && it.rounds < patientRounds {
			x.heardAt = now
		}
	}
}

// patientRounds is the number of offers after which a download no longer keeps a neighbour from being replaced. Otherwise a
// Byzantine one could hold up durability for ever. A replaced neighbour's receipt still counts.
const patientRounds = 8

// LinkOpened must be called when a link has completed its handshake. The peer may have lost its disk, or be awaited.
func (s *Store) LinkOpened(peer step.Addr) {
	if len(s.items) == 0 {
		return
	}
	s.flushOutbox()
	s.watches.askAgain(peer)
	for _, d := range s.downloads {
		d.noteNewLink(peer)
	}
	for _, it := range s.all {
		it.confirmed = without(it.confirmed, peer)
		if it.offerAt > s.Host.Now()+timing.Retry {
			it.offerAt = s.Host.Now()
		}
	}
	s.Changed()
}

func (s *Store) onReceipt(peer step.Addr, it *item) {
	if s.repairs() {
		s.onRenewed(peer, it)
	}
	beacons := s.beacons(it.log)
	if len(beacons) > 0 && !slices.Contains(beacons, peer) {
		return
	}
	if s.keepsTrash(it) && !slices.Contains(it.confirmed, peer) { // it ignored the notice while it lacked the content
		it.informed = without(it.informed, peer)
	}
	if s.Beacon {
		it.confirmed = addPeer(retain(it.confirmed, beacons), peer)
	}
	if it.Pins&own != 0 && !slices.Contains(it.Holders, peer) {
		if s.hasSoleRecipient(it) {
			it.offerAt = s.Host.Now() + s.handOverDelay(it)
		}
		it.Holders = addPeer(retain(it.Holders, beacons), peer)
		it.dirty = true
	}
	s.spread(it)
	s.flush(it)
}

// retain removes former beacons from a set. A space without beacons has no former ones.
func retain(set, beacons []step.Addr) []step.Addr {
	return slices.DeleteFunc(set, func(peer step.Addr) bool { return len(beacons) > 0 && !slices.Contains(beacons, peer) })
}

// onDeclined makes way for another neighbour in the next round.
func (s *Store) onDeclined(peer step.Addr, it *item) {
	it.asked = slices.DeleteFunc(it.asked, func(x askedPeer) bool { return x.addr == peer })
	if peer == it.upload.peer {
		it.upload.onDeclined()
	}
	if slices.Contains(it.renewals.pending, peer) {
		s.dropHolder(it, peer)
	}
}

// earlyClaim is an offer that has overtaken its operation.
type earlyClaim struct {
	offer
	peer step.Addr
	log  *journal.Log
	op   op.ID
	at   time.Duration
}

// holdClaim keeps an early offer until its sender would repeat it, unless too many wait.
func (s *Store) holdClaim(x earlyClaim) {
	fromPeer := 0
	for _, other := range s.early {
		if other.peer == x.peer {
			fromPeer++
		}
	}
	if len(s.early) < maxEarly && fromPeer < maxEarlyPerPeer {
		s.early = append(s.early, x)
		s.scheduleTick()
	}
}

// retryEarly takes the early offers whose operations have arrived.
func (s *Store) retryEarly() {
	waiting := s.early
	s.early = nil
	for _, x := range waiting {
		_, known := x.log.Get(x.op)
		if known {
			s.onClaim(x.peer, x.log, x.op, x.offer)
		} else if s.Host.Now() < x.at+timing.Retry {
			s.early = append(s.early, x)
		}
	}
}

// onClaim takes a peer's offer.
func (s *Store) onClaim(peer step.Addr, log *journal.Log, id op.ID, x offer) {
	entry, known := log.Get(id)
	if !known {
		s.holdClaim(earlyClaim{x, peer, log, id, s.Host.Now()})
		return
	}
	it, c := s.find(log, id), x.Claim
	if it == nil || it.Claim != c || it.Pins&(own|promised) == 0 {
		s.Host.Effects().Cost += op.CostVerify
		if c.Size == 0 || c.Size > uint32(maxSizeIn(log)) || !ed25519.Verify(entry.Op.Device[:], c.message(id), c.Signature[:]) {
			return
		}
	}
	it = s.open(log, id)
	s.review(it, voidViews{})
	s.Changed() // which forgets the item, if it stays unused
	if it.Notice.releases() {
		s.send(peer, log, it.Notice.frame(id))
	}
	switch isUnwanted := it.released && !s.keepsTrash(it); {
	case isUnwanted && it.Notice.releases():
		return
	case isUnwanted || !s.promise(it, c, *log.Author(entry), s.returnsToOrigin(peer, it, x.Roster)):
		s.send(peer, log, frame(declined, id))
		return
	}
	if x.Roster.Origin == 0 {
		x.Roster = s.impliedRoster(peer, it)
	}
	s.adopt(peer, it, x.Roster)
	it.offerers = addPeer(it.offerers, peer)
	it.verify(s.Host.Effects())
	if it.complete() {
		s.flush(it)
		return
	}
	d := s.downloadOf(it)
	d.keeping = true
	s.addStore(d, peer)
	if c.size() > maxSharedUpload {
		for _, other := range slices.Concat(s.beacons(log), x.Roster.Partners[:]) {
			s.addStore(d, other)
		}
	}
	s.startPulls()
	s.scheduleTick()
}

// promise pins content for other hosts if the node may and its limits allow, and reports whether it is pinned. In a
// space on beacons, another host keeps only what is returned to it.
func (s *Store) promise(it *item, c claim, author op.Key, returned bool) bool {
	s.load(it, Ref{Hash: c.Hash, Size: c.size()})
	if it.Claim.Hash != c.Hash || it.Claim.Size != c.Size {
		return false // its author has signed two claims
	}
	if it.Pins&promised != 0 || it.Pins&own != 0 && s.repairs() {
		return true
	}
	total := peerQuota
	if s.Beacon {
		total = orDefault(s.Limits.Kept, beaconQuota)
	} else if len(s.Host.Placements(it.log)) > 0 && !returned {
		return false
	}
	byAuthor := func(x *item) bool { return x.Pins&promised != 0 && x.log == it.log && x.Author == author }
	byAnyone := func(x *item) bool { return x.Pins&promised != 0 }
	yields := func(x *item) bool { return !it.released && s.yieldsToAuthor(x) } // deleted files do not displace each other
	allowsAll := func(size int) bool { return size <= total }
	if !s.withinQuota(c.size(), s.allowsUser, byAuthor, yields) || !s.withinQuota(c.size(), allowsAll, byAnyone, s.isSpare) {
		return false
	}
	if !it.stored && !s.makeRoom(c.size(), false) {
		return false
	}
	it.Space = it.log.ID
	it.Author = author
	it.Claim = c
	it.Pins |= promised
	it.dirty = true
	return true
}

// startPulls runs the downloads that wait, within the limits. Each counts for the first of its offerers that had room. Otherwise content
// that other keepers have would wait behind what only its author has, on a slow uplink.
func (s *Store) startPulls() {
	running, byPeer := 0, map[step.Addr]int{}
	hasRoom := func(peer step.Addr) bool { return byPeer[peer] < maxPullsPerPeer }
	for _, started := range [...]bool{true, false} {
		for _, d := range slices.Clone(s.downloads) {
			if !d.keeping || d.running != started || len(d.item.offerers) == 0 {
				continue
			}
			if !started {
				i := slices.IndexFunc(d.item.offerers, hasRoom)
				if running >= maxPulls || i < 0 {
					continue
				}
				d.offerer = d.item.offerers[i]
			}
			running++
			byPeer[cmp.Or(d.offerer, d.item.offerers[0])]++
			if !started {
				d.start(s.Host.Now())
				s.advance(d)
			}
		}
	}
}

// issueReceipts answers the offers of content that is on the disk with its current head.
func (s *Store) issueReceipts(it *item) {
	if !it.stored || it.Pins&(own|promised) == 0 {
		return
	}
	for _, peer := range it.offerers {
		s.send(peer, it.log, frame(kept, it.op))
	}
	it.offerers = nil
}

// stopKeeping declines the open offers of an item, and withdraws a promise that has not reached the disk.
func (s *Store) stopKeeping(it *item) {
	for _, peer := range it.offerers {
		s.send(peer, it.log, frame(declined, it.op))
	}
	it.offerers = nil
	d := it.download
	if d != nil {
		d.keeping = false
		d.running = true // so that it ends, unless a client waits for it
	}
	if len(it.keys) == 0 {
		it.Pins &^= promised
	}
}
