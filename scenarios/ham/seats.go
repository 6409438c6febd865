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

// gunSeats seats replicas by GUN's rule, which all call each other. A right that ends is a certificate that
// names the time.
func gunSeats(t *Trial) (seats []sim.Seat, query string) {
	ends := map[string]float64{}
	for h, at := range t.ends() {
		ends[nameOf(h)] = float64((wall0 + at).Milliseconds())
	}
	for h := sim.HostID(1); int(h) <= t.Hosts; h++ {
		peers := t.others(h)
		seats = append(seats, sim.Seat{New: func(uint32) sim.Process { return &replica{name: nameOf(h), ends: ends, peers: peers} }})
	}
	return seats, "value"
}

// nodeSeats seats whole nodes, which share a space with one element, whose one property is the register. A right ends when
// the keeper, who owns the space, takes it away.
func nodeSeats(t *Trial) (seats []sim.Seat, query string) {
	keeper := sim.HostID(t.Hosts)
	var founders []op.Membership
	for h := sim.HostID(1); h <= keeper; h++ {
		role := op.Member
		if h == keeper {
			role = op.Owner
		}
		founders = append(founders, op.Membership{Identity: identity(h), Role: role})
	}
	store := op.NewStore(16 << 20)
	genesis := rights.Genesis(op.Founding{Name: "trial", Nonce: [16]byte{1}, Members: founders}, seedOf(keeper), [32]byte{1}, 1)
	o, err := store.Open(genesis)
	if err != nil {
		panic(err) // it was just made
	}
	for h := sim.HostID(1); h <= keeper; h++ {
		space := node.Space{Genesis: genesis, Contacts: t.others(h)}
		cfg := node.Config{Store: store, Kernel: kernel.Release(2), Spaces: []node.Space{space}, Fanout: 2, Period: 2 * time.Second, Receipts: 1}
		seats = append(seats, sim.Seat{New: func(uint32) sim.Process {
			return &member{Node: node.New(cfg), host: h, space: o.Space, founds: h == keeper}
		}})
	}
	return seats, step.InspectState + " " + o.Space.String()
}

// others are the addresses of all hosts but one.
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

// member is a node whose person speaks of the register alone: her words are put into the node's requests.
type member struct {
	*node.Node
	host   sim.HostID
	space  op.SpaceID
	founds bool // makes the element
}

func (m *member) Step(now step.Now, in step.Input, out *step.Effects) {
	switch x := in.(type) {
	case *step.Boot:
		m.Node.Step(now, in, out)
		seed := seedOf(m.host)
		m.ask(now, 0, map[string]any{"do": "sign_in", "seed": seed[:]}, out)
		if m.founds && x.Life == 1 {
			m.ask(now, 0, map[string]any{"do": "graph_create", "type": soul}, out)
		}
	case *step.Request:
		if who, ok := strings.CutPrefix(string(x.Body), revoke); ok {
			h, err := strconv.Atoi(who)
			if err != nil {
				panic(err) // a trial wrote it
			}
			k := identity(sim.HostID(h))
			m.ask(now, x.ID, map[string]any{"do": "revoke", "who": [][]byte{k[:]}}, out)
			return
		}
		m.ask(now, x.ID, map[string]any{"do": "graph_set", "element": m.element(), "prop": key, "value": string(x.Body)}, out)
	default:
		m.Node.Step(now, in, out)
	}
}

func (m *member) ask(now step.Now, id uint64, what map[string]any, out *step.Effects) {
	what["space"] = m.space[:]
	b, err := cbor.Marshal(what)
	if err != nil {
		panic(err) // texts and bytes always have a CBOR
	}
	m.Node.Step(now, &step.Request{ID: id, Body: b}, out)
}

// element is the only one of the space.
func (m *member) element() []byte {
	var state [][]cbor.RawMessage
	var id []byte
	if err := cbor.Unmarshal(m.Inspect(fmt.Sprintf("%s %v", step.InspectState, m.space))[1:], &state); err != nil || len(state) != 1 || cbor.Unmarshal(state[0][0], &id) != nil {
		return nil // which the node denies
	}
	return id
}
