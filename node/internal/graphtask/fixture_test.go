package graphtask

import (
	"crypto/ed25519"
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

const testSchema = 2

type fields = map[string]any

// space signs operations. Its owners are ann and eve, and bob is a member.
type space struct {
	testing.TB
	store   *op.Store
	genesis *op.Operation
	chains  uint64
}

func seedOf(name string) [32]byte { return sha256.Sum256([]byte(name)) }

func privateKey(name string) ed25519.PrivateKey {
	seed := seedOf(name)
	return ed25519.NewKeyFromSeed(seed[:])
}

func keyOf(name string) op.Key { return op.KeyOf(privateKey(name)) }

func newSpace(t testing.TB, charter op.Charter) *space {
	s := &space{TB: t, store: op.NewStore(64 << 20), chains: 1000}
	s.genesis = s.open(rights.Genesis(op.Founding{Name: "test", Charter: charter, Members: []op.Membership{
		{Identity: keyOf("ann"), Role: op.Owner}, {Identity: keyOf("eve"), Role: op.Owner}, {Identity: keyOf("bob"), Role: op.Member},
	}}, seedOf("ann"), seedOf("ann"), 1))
	return s
}

func (s *space) open(b []byte) *op.Operation {
	o, err := s.store.Open(b)
	if err != nil {
		s.Fatal(err)
	}
	return o
}

// sign returns the first operation of a new chain.
func (s *space) sign(user string, d op.Draft, parents ...*op.Operation) *op.Operation {
	s.chains++
	return s.signOn(s.chains, user, d, parents...)
}

// signOn returns the first operation of a chain. Two calls for one chain are an equivocation.
func (s *space) signOn(chain uint64, user string, d op.Draft, parents ...*op.Operation) *op.Operation {
	key := privateKey(user)
	h := op.Header{
		Format: 1, Space: s.genesis.Space, Device: op.KeyOf(key), Incarnation: chain, Seq: 1, Schema: d.Schema(),
		Identity: op.KeyOf(key), Certificate: op.Certify(key, op.KeyOf(key)),
	}
	for _, p := range parents {
		h.Deps, h.Clock = append(h.Deps, p.ID), max(h.Clock, p.Clock+1)
	}
	slices.SortFunc(h.Deps, op.ID.Compare)
	return s.open(op.Sign(h, d.Body(), key))
}

func encode(v any) []byte {
	b, err := cbor.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

func set(e op.Element, prop string, value any) op.Mutation {
	return op.Mutation{Code: op.Register, Element: e, Prop: prop, Value: encode(value)}
}

func note(text string) op.Draft {
	return op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "Note"}, set(op.Own(0), "text", text)}}
}

func channel(name string) op.Draft {
	return op.Draft{Kind: op.CreateChannel, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "Channel"}, set(op.Own(0), "name", name)}}
}

func message(in *op.Operation, text string) op.Draft {
	return op.Draft{Kind: op.SendMessage, Mutations: []op.Mutation{
		{Code: op.CreateNode, Type: "Message"}, set(op.Own(0), "text", text),
		{Code: op.CreateRelation, Type: "in_channel", From: op.Own(0), To: elementOf(in)},
	}}
}

func edit(m *op.Operation, text string) op.Draft {
	return op.Draft{Kind: op.EditMessage, Mutations: []op.Mutation{set(elementOf(m), "text", text), set(elementOf(m), "edited", true)}}
}

func elementOf(o *op.Operation) op.Element { return op.ElementOf(o.ID, 0) }

func versionOf(heads ...*op.Operation) (version []op.ID) {
	for _, o := range heads {
		version = append(version, o.ID)
	}
	return version
}

// replica is a worker with the state of a node.
type replica struct {
	*Worker
	*pastState
	t    testing.TB
	cost time.Duration
}

func (s *space) replica(ops ...*op.Operation) *replica {
	router, err := module.NewRouter(chat.Module())
	if err != nil {
		s.Fatal(err)
	}
	r := &replica{t: s.TB}
	r.Worker = New(Config{
		Store: s.store, Router: router, Schema: testSchema,
		Current: func(*journal.Log) *graph.Graph { return r.graph }, Charge: func(d time.Duration) { r.cost += d },
	})
	r.pastState = r.newPastState(&journal.Log{Entries: []*journal.Entry{{Op: s.genesis}}}, testSchema)
	r.receive(ops...)
	return r
}

func (r *replica) receive(ops ...*op.Operation) {
	for _, o := range ops {
		r.admit(o, nil)
	}
}

func (r *replica) prepare(name string, input fields) []byte {
	r.t.Helper()
	pinned, err := r.Prepare(r.log, name, encode(input))
	if err != nil {
		r.t.Fatal(err)
	}
	return pinned
}

func (r *replica) do(name string, pinned []byte) []byte {
	r.t.Helper()
	output, err := r.Do(r.log, name, pinned)
	if err != nil {
		r.t.Fatal(err)
	}
	return output
}

// result holds the fields of outputs.
type result struct {
	Version  []op.ID
	Elements []op.Element
	Total    float64
	TooLarge int `cbor:"too_large"`
	View     struct {
		Elements []op.Element
		Messages []struct {
			Text      string
			Reactions []any
		}
	}
}

func (r *replica) run(name string, input fields) (x result) {
	r.t.Helper()
	if err := cbor.Unmarshal(r.do(name, r.prepare(name, input)), &x); err != nil {
		r.t.Fatal(err)
	}
	return x
}
