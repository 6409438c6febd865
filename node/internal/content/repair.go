package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A host that has lost its disk, or was restored from a backup, does not know what it held. So the other holders offer it
// their content again, once in each of its boots (watch.go). Such an offer is a renewal, and says who the holders are.
//
// Without beacons, the origin renews the receipts of all keepers, and each keeper that of the origin. Keepers renew each
// other's only while the origin is silent. With beacons, the origin and the beacons renew over the links that they have anyway.

// maxRenewalDoublings limits the delay between unanswered renewals, which doubles from timing.Retry after every fourth, to
// about an hour.
const maxRenewalDoublings = 11

// roster names the holders of some content, besides the host that sends it.
type roster struct {
	Origin   step.Addr
	Partners [8]step.Addr // padded with zeros
}

// offer asks a host to keep content. Only a renewal has a roster on the wire.
type offer struct {
	Claim  claim
	Roster roster
}

// renewals is the state of an item's renewals in this boot.
type renewals struct {
	pending []step.Addr // they were sent the present roster, and have not answered
	done    []step.Addr // they have answered it with a receipt, in their present boot
	rounds  int
	at      time.Duration // none is sent earlier
}

// forget has the receipt of a peer renewed soon.
func (r *renewals) forget(peer step.Addr) {
	*r = renewals{pending: without(r.pending, peer), done: without(r.done, peer)}
}

// repairs reports whether the node's release renews receipts.
func (s *Store) repairs() bool { return feature.FileRepair.InSchema(s.Host.Schema()) }

// isOrigin reports whether an item was added on this host, even if on a disk that is lost.
func (s *Store) isOrigin(it *item) bool {
	return it.Pins&own != 0 || it.Origin != 0 && it.Origin == s.Host.Address()
}

// partners returns the other hosts that should hold an item, in a space without beacons.
func (it *item) partners() []step.Addr {
	all := slices.Clone(it.Holders)
	for _, peer := range it.Partners {
		all = addPeer(all, peer)
	}
	return all
}

// renewalOf returns the frame that renews a receipt.
func (s *Store) renewalOf(it *item) []byte {
	r := roster{Origin: it.Origin}
	if it.Pins&own != 0 {
		r.Origin = s.Host.Address()
	}
	copy(r.Partners[:], it.partners())
	return frame(pleaseRenew, it.op, offer{it.Claim, r})
}

// impliedRoster returns the roster of a first offer, which only the origin and beacons make. An origin of an older release
// takes no part in repairs.
func (s *Store) impliedRoster(sender step.Addr, it *item) roster {
	if !feature.FileRepair.InProtocol(s.Host.LinkVersion(sender, it.log)) || slices.Contains(s.beacons(it.log), sender) {
		return roster{}
	}
	return roster{Origin: sender}
}

// returnsToOrigin reports whether an offer is a beacon's, of content that was added on this host.
func (s *Store) returnsToOrigin(sender step.Addr, it *item, r roster) bool {
	return r.Origin != 0 && r.Origin == s.Host.Address() && slices.Contains(s.beacons(it.log), sender)
}

// adopt takes the roster of an offer that the node has accepted. It only adds holders, and none of them counts as a receipt.
func (s *Store) adopt(sender step.Addr, it *item, r roster) {
	if !s.repairs() || r.Origin == 0 {
		return
	}
	beacons := s.beacons(it.log)
	credible := len(beacons) == 0 || sender == r.Origin || slices.Contains(beacons, sender)
	if it.Origin == 0 && credible {
		it.Origin = r.Origin
		it.rosterChanged()
	}
	if len(s.Host.Placements(it.log)) > 0 {
		return
	}
	s.addPartner(it, sender)
	for _, peer := range r.Partners {
		s.addPartner(it, peer)
	}
}

func (s *Store) addPartner(it *item, peer step.Addr) {
	known := peer == 0 || peer == s.Host.Address() || slices.Contains(it.Partners, peer)
	if !known && len(it.Partners) < maxPeers {
		it.Partners = append(it.Partners, peer)
		it.rosterChanged()
	}
}

func (it *item) rosterChanged() {
	it.renewals = renewals{}
	it.dirty = true
}

// dropHolder stops counting on a peer's copy, so that another may take its place.
func (s *Store) dropHolder(it *item, peer step.Addr) {
	if slices.Contains(it.partners(), peer) {
		it.Holders = without(it.Holders, peer)
		it.Partners = without(it.Partners, peer)
		it.dirty = true
		s.Changed()
	}
}

// onRenewed takes a receipt that may answer a renewal, or come from a new keeper.
func (s *Store) onRenewed(peer step.Addr, it *item) {
	if slices.Contains(it.renewals.pending, peer) {
		it.renewals.pending = without(it.renewals.pending, peer)
		it.renewals.done = addPeer(it.renewals.done, peer)
	}
	asked := slices.ContainsFunc(it.asked, func(x askedPeer) bool { return x.addr == peer })
	if len(s.Host.Placements(it.log)) == 0 && (asked || it.Pins&own != 0) {
		s.addPartner(it, peer)
	}
	s.Changed()
}

// leads reports whether the node looks after all copies of an item, in a space without beacons.
func (s *Store) leads(it *item) bool {
	return s.isOrigin(it) || !slices.Contains(it.Partners, it.Origin) || s.isSilent(it.log, it.Origin)
}

// lacksPartners reports whether the node must find another keeper for content that it keeps for others.
func (s *Store) lacksPartners(it *item) bool {
	repaired := s.repairs() && it.Pins&(own|promised) == promised && it.Origin != 0
	return repaired && len(it.partners()) < s.Receipts && len(s.Host.Placements(it.log)) == 0 && s.leads(it)
}

// wards returns the hosts whose receipts for an item the node renews.
func (s *Store) wards(it *item, onBeacons bool) []step.Addr {
	switch {
	case it.released || !it.stored || it.Pins&(own|promised) == 0:
		return nil
	case it.Pins&own == 0 && it.Origin == 0:
		return nil
	case !onBeacons && s.leads(it):
		return it.partners()
	case !onBeacons:
		return []step.Addr{it.Origin}
	case s.Beacon && s.isOrigin(it):
		return nil
	case s.Beacon:
		return addPeer(slices.Clone(it.confirmed), it.Origin) // the other beacons only need to learn the origin
	case it.Pins&own != 0 && !s.durable(it): // it is still being offered
		return nil
	}
	return s.beacons(it.log)
}

// renew sends the renewals of an item that are due.
func (s *Store) renew(it *item) {
	if !s.repairs() {
		return
	}
	now, onBeacons := s.Host.Now(), len(s.Host.Placements(it.log)) > 0
	var due []*watch
	for _, peer := range s.wards(it, onBeacons) {
		w := s.watchOf(it.log, peer, !onBeacons)
		switch {
		case !onBeacons && w.silentFor(now) >= replaceAfter:
			s.dropHolder(it, peer)
		case w.answers() && !slices.Contains(it.renewals.done, peer):
			due = append(due, w)
		}
	}
	if len(due) == 0 {
		return
	}
	r := &it.renewals
	if now >= r.at {
		for _, w := range due {
			s.sendRenewal(it, w)
		}
		r.at = now + timing.Retry<<min(r.rounds/4, maxRenewalDoublings)
		r.rounds++
	}
	s.wakeIn(r.at - now)
}

func (s *Store) sendRenewal(it *item, w *watch) {
	body := s.renewalOf(it)
	if w.old {
		body = frame(pleaseKeep, it.op, it.Claim)
	}
	it.renewals.pending = addPeer(it.renewals.pending, w.peer)
	s.send(w.peer, it.log, body)
}
