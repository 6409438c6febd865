package ham

import (
	"crypto/ed25519"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// gunHosts returns fully connected GUN replicas. A revocation is modelled as a certificate that expires at that time.
func gunHosts(t *Trial) (seats []sim.Seat, query string) {
	ends := map[string]float64{}
	for h, at := range t.revocations() {
		ends[nameOf(h)] = float64((wall0 + at).Milliseconds())
	}
	for h := sim.HostID(1); int(h) <= t.Hosts; h++ {
		peers := t.others(h)
		seats = append(seats, sim.Seat{New: func(uint32) sim.Process { return &replica{name: nameOf(h), expiries: ends, peers: peers} }})
	}
	return seats, "value"
}

// nodeHosts returns whole nodes that share a space with one element, whose only property is the register. The last host
// owns the space and performs the revocations.
func nodeHosts(t *Trial) (seats []sim.Seat, query string) {
	owner := sim.HostID(t.Hosts)
	var founders []op.Membership
	for h := sim.HostID(1); h <= owner; h++ {
		role := op.Member
		if h == owner {
			role = op.Owner
		}
		founders = append(founders, op.Membership{Identity: identity(h), Role: role})
	}
	store := op.NewStore(16 << 20)
	genesis := rights.Genesis(op.Founding{Name: "trial", Nonce: [16]byte{1}, Members: founders}, seedOf(owner), [32]byte{1}, 1)
	o, err := store.Open(genesis)
	if err != nil {
		panic(err) // the genesis was just created
	}
	for h := sim.HostID(1); h <= owner; h++ {
		space := node.Space{Genesis: genesis, Contacts: t.others(h)}
		cfg := node.Config{Store: store, Kernel: kernel.Release(2), Spaces: []node.Space{space}, Fanout: 2, Period: 2 * time.Second, Receipts: 1}
		seats = append(seats, sim.Seat{New: func(uint32) sim.Process {
			return &nodeAdapter{Node: node.New(cfg), host: h, space: o.Space, createsElement: h == owner}
		}})
	}
	return seats, step.InspectState + " " + o.Space.String()
}

// others returns the addresses of all hosts except h.
func (t *Trial) others(h sim.HostID) (list []step.Addr) {
	for o := sim.HostID(1); int(o) <= t.Hosts; o++ {
		if o != h {
			list = append(list, sim.AddrOf(o))
		}
	}
	return list
}

func seedOf(h sim.HostID) (s [32]byte) {
	copy(s[:], nameOf(h))
	return s
}

func identity(h sim.HostID) op.Key {
	s := seedOf(h)
	return op.KeyOf(ed25519.NewKeyFromSeed(s[:]))
}

// nodeAdapter translates a trial client's register requests into node requests.
type nodeAdapter struct {
	*node.Node
	host           sim.HostID
	space          op.SpaceID
	createsElement bool // true for the owner
}

func (m *nodeAdapter) Step(now step.Now, in step.Input, out *step.Effects) {
	switch x := in.(type) {
	case *step.Boot:
		m.Node.Step(now, in, out)
		seed := seedOf(m.host)
		m.request(now, 0, map[string]any{"do": "sign_in", "seed": seed[:]}, out)
		if m.createsElement && x.Life == 1 {
			m.request(now, 0, map[string]any{"do": "graph_create", "type": soul}, out)
		}
	case *step.Request:
		if who, ok := strings.CutPrefix(string(x.Body), revoke); ok {
			h, err := strconv.Atoi(who)
			if err != nil {
				panic(err) // the trial generated this request
			}
			k := identity(sim.HostID(h))
			m.request(now, x.ID, map[string]any{"do": "revoke", "who": [][]byte{k[:]}}, out)
			return
		}
		m.request(now, x.ID, map[string]any{"do": "graph_set", "element": m.element(), "prop": key, "value": string(x.Body)}, out)
	default:
		m.Node.Step(now, in, out)
	}
}

func (m *nodeAdapter) request(now step.Now, id uint64, what map[string]any, out *step.Effects) {
	what["space"] = m.space[:]
	b, err := cbor.Marshal(what)
	if err != nil {
		panic(err) // strings and bytes always encode
	}
	m.Node.Step(now, &step.Request{ID: id, Body: b}, out)
}

// element returns the id of the space's only element.
func (m *nodeAdapter) element() []byte {
	var state [][]cbor.RawMessage
	var id []byte
	if err := cbor.Unmarshal(m.Inspect(fmt.Sprintf("%s %v", step.InspectState, m.space))[1:], &state); err != nil || len(state) != 1 || cbor.Unmarshal(state[0][0], &id) != nil {
		return nil // the node then denies the request
	}
	return id
}
