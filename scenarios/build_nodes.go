package scenarios

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/run/sigcache"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// newProcesses configures the process of every host: a node or a server, wrapped by its Byzantine strategy if it has one.
func (b *builder) newProcesses(seed sim.Seed) (seats []sim.Seat) {
	b.signatures = b.newSignatureCache()
	b.store = op.NewStore(storeSize)
	b.store.UseEd25519(b.signatures)
	if spec.External(&b.scenario) {
		return b.externalProcesses(seed)
	}
	byzantineStore := b.store.Beside(storeSize)
	r := seed.Stream("contacts")
	models, kernels := modelHashes(&b.scenario), runner.KernelsWith(b.kernels)
	agents := runner.Agents()
	pools := b.layout.contactPools(b.scenario.Node.Contacts)
	adv := newAdversary(b.layout, seed, b.jobTable())
	window := b.rollbackWindow()
	lowered := spec.LoweredLimits(b.scenario.Node)
	var heartbeat time.Duration
	if b.runsBuiltinStrategy("gossipsub") {
		heartbeat = b.scenario.Node.Broadcast.Heartbeat
	}
	page := spec.Page(b.scenario.Node) // also for a compiled build with another default
	b.contacts = make([][]node.Space, len(b.layout.hosts))
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		cfg := node.Config{
			Store: b.store, Models: models, Signaling: b.signaling, StaticPeers: b.topology != nil, Leaf: m.group.Leaf,
			Kernels: kernels, Agents: agents, Self: sim.AddrOf(m.host), Profile: deviceprofile.Name(m.group.Device), Page: page,
			Membership: overlay.Membership(spec.MembershipOf(b.scenario.Node)),
			Fanout:     spec.Fanout(b.scenario.Node), Period: spec.GossipPeriod(b.scenario.Node), Heads: headComparisons, Receipts: b.scenario.Node.Quorum(), Jobs: jobs, Index: m.group.Index,
		}
		cfg.RollbackWindow = window
		cfg.Limits = lowered
		cfg.Validation = b.scenario.Node.Validation
		cfg.Heartbeat = heartbeat
		if cfg.Broadcast = b.policy; b.addresses != nil {
			cfg.Signaling.Key = b.addresses[i]
		}
		if keepsTime(&b.scenario, m.group) {
			cfg.Timekeeper = m.seed[:]
		}
		for _, k := range m.spaces {
			sp := &b.layout.spaces[k]
			held := node.Space{Genesis: sp.genesis}
			held.Contacts = b.layout.presentContacts(m, sp, sampleContacts(m.host, pools[k], r), seed)
			switch anchors := held.Contacts[:min(dials, len(held.Contacts))]; {
			case b.topology != nil:
				held.Contacts = b.topology.contacts(k, m.host)
			case m.group.Liar != nil:
			case b.scenario.Node.Strangers && b.liarsCanSurround(m, sp):
				b.exposed++
			case !b.scenario.Node.Unvetted:
				b.layout.ensureHonestAnchors(held.Contacts)
			case len(anchors) > 0 && !slices.ContainsFunc(anchors, b.layout.honest):
				b.exposed++
			}
			if b.scenario.Node.Strangers {
				held.Contacts = nil
			}
			old := node.Space{Genesis: held.Genesis}
			for n := range b.scenario.Node.Gone {
				old.Contacts = append(old.Contacts, sim.AddrOf(sim.HostID(len(b.layout.hosts)+1+n)))
			}
			old.Contacts = append(old.Contacts, b.formerMembers(i, k)...)
			if i%2 == 0 && len(old.Contacts) > 0 { // the stale contacts form a separate, older invitation
				cfg.Spaces = append(cfg.Spaces, old)
			} else {
				held.Contacts = append(old.Contacts, held.Contacts...)
			}
			cfg.Spaces = append(cfg.Spaces, held)
		}
		b.contacts[i] = cfg.Spaces
		switch {
		case b.hasPrivateStores():
			cfg.Store = nil
		case m.group.Liar != nil:
			cfg.Store = byzantineStore // their forgeries must not fill the honest hosts' store
		}
		path := b.pathOf(m)
		configAt := func(life uint32) node.Config {
			c := cfg
			b.layout.configureReplication(&c, m, life == 1 || b.repeatsFirstStart(m))
			return c
		}
		seat := sim.Seat{Device: deviceOf(m.group), New: func(life uint32) sim.Process { return path.at(life).start(configAt(life)) }}
		if b.bundled(m) != nil {
			seat.New = b.launchers(m, configAt)
		}
		if spec.Nodeless(m.group) {
			seat = serverProcess(m.group)
		}
		if m.group.Liar != nil {
			inner := func(life uint32) *node.Node { return path.at(life).newNode(configAt(life)) }
			seat.Liar, seat.New = m.group.Liar.Kind(), adv.wrap(m, inner)
		}
		seat = b.customSeat(m.host, seat)
		if m.absent {
			seat = sim.Seat{Liar: absent, New: func(uint32) sim.Process { return idleProcess{} }}
		}
		seats = append(seats, seat)
	}
	return seats
}

// contactsOf returns the peers that a host's invitations to a space name.
func (b *builder) contactsOf(id [32]byte, h sim.HostID) (peers []sim.HostID) {
	k := slices.IndexFunc(b.layout.spaces, func(sp space) bool { return sp.id == id })
	for _, invitation := range b.contacts[h-1] {
		if !bytes.Equal(invitation.Genesis, b.layout.spaces[k].genesis) {
			continue
		}
		for _, contact := range invitation.Contacts {
			peers = append(peers, sim.HostOf(contact))
		}
	}
	return peers
}

// contactPools returns for each space the hosts that invitations may name: those of the group, or all hosts of the space
// if the group has none in it.
func (c *layout) contactPools(group string) (all [][]sim.HostID) {
	for _, sp := range c.spaces {
		hosts := slices.DeleteFunc(slices.Clone(sp.hosts), func(h sim.HostID) bool { return c.hosts[h-1].group.Name != group })
		if len(hosts) == 0 {
			hosts = sp.hosts
		}
		all = append(all, hosts)
	}
	return all
}

// sampleContacts chooses the contacts of a host from hosts, which must be sorted.
func sampleContacts(to sim.HostID, hosts []sim.HostID, r *rand.Rand) (chosen []step.Addr) {
	others := len(hosts)
	if _, among := slices.BinarySearch(hosts, to); among {
		others--
	}
	for len(chosen) < min(contacts, others) {
		if h := hosts[r.IntN(len(hosts))]; h != to && !slices.Contains(chosen, sim.AddrOf(h)) {
			chosen = append(chosen, sim.AddrOf(h))
		}
	}
	return chosen
}

// liarsCanSurround reports whether a space has enough Byzantine replicas for the active view of a host without contacts, and for
// the anchors that it samples. A compiled build may sample none.
func (b *builder) liarsCanSurround(m *hostInfo, sp *space) bool {
	liars := 0
	for _, h := range sp.hosts {
		if !b.layout.honest(sim.AddrOf(h)) {
			liars++
		}
	}
	places := spec.MembershipOf(b.scenario.Node).Active
	isCompiled := func(r *release) bool { return r.build != nil }
	if !slices.ContainsFunc(slices.Concat(b.pathOf(m), b.published()), isCompiled) {
		places += dials
	}
	return liars >= places
}

// ensureHonestAnchors reorders contacts so that at least two of those dialed first are honest, if possible: the checkers
// assume that the honest hosts are connected among themselves. An eclipse is too rare to be tested by chance, and needs a
// different checker.
func (c *layout) ensureHonestAnchors(contacts []step.Addr) {
	first, later := contacts[:min(dials, len(contacts))], contacts[min(dials, len(contacts)):]
	honest := 0
	for _, a := range first {
		if c.honest(a) {
			honest++
		}
	}
	for i, a := range first {
		if honest < 2 && !c.honest(a) {
			if k := slices.IndexFunc(later, c.honest); k >= 0 {
				first[i], later[k] = later[k], first[i]
				honest++
			}
		}
	}
}

func (c *layout) honest(a step.Addr) bool { return c.hosts[sim.HostOf(a)-1].group.Liar == nil }

// formerMembers returns up to Node.Left hosts that do not replicate a space but share another one with the host at index
// self.
func (b *builder) formerMembers(self, space int) (contacts []step.Addr) {
	all := b.layout.hosts
	for n := 1; n < len(all) && len(contacts) < b.scenario.Node.Left; n++ {
		x := &all[(self+n)%len(all)]
		shares := slices.ContainsFunc(x.spaces, func(k int) bool { return slices.Contains(all[self].spaces, k) })
		if shares && !slices.Contains(x.spaces, space) {
			contacts = append(contacts, sim.AddrOf(x.host))
		}
	}
	return contacts
}

func (b *builder) hasPrivateStores() bool { return b.settings.Set["store"] == "private" }

// newSignatureCache returns what the run's nodes and checkers share of Ed25519, or nil if that is nothing.
func (b *builder) newSignatureCache() *sigcache.Cache {
	switch {
	case b.hasPrivateStores():
		return nil
	case b.settings.VerifyAll:
		return sigcache.NewVerifying()
	}
	return sigcache.New()
}
