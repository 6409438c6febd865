package release

import (
	"bytes"
	"crypto/ed25519"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// The users of a generated history are two owners, an admin, a member and a stranger. A further key is the only voter.
const users, theVoter = 5, 5

func keyOfUser(user int) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(user + 1)}, ed25519.SeedSize))
}

func soleVoter() op.Voters {
	return op.Voters{Members: []op.Voter{{Key: op.KeyOf(keyOfUser(theVoter)), Addr: 1}}, Quorum: 1}
}

func historyGenesis() []byte {
	f := op.Founding{Charter: op.Charter{Version: op.CharterV3, Voters: soleVoter()}}
	for user, role := range []op.Role{op.Owner, op.Owner, op.Admin, op.Member} {
		f.Members = append(f.Members, op.Membership{Identity: op.KeyOf(keyOfUser(user)), Role: role})
	}
	return rights.Genesis(f, [32]byte(keyOfUser(0).Seed()), [32]byte{1}, 1)
}

// event is an operation of a generated history.
type event struct {
	*op.Operation
	user       int
	past       map[*event]bool // with itself
	checkpoint *event          // the certificate that the next one on its branch follows, or nil
	previous   *event          // of a certificate
	term       uint64          // the highest in its past
}

// history is signed operations on two branches that sometimes merge.
type history struct {
	t      *testing.T
	random *rand.Rand
	store  *op.Store
	events []*event
}

// generateHistory keeps those of some random operations that a node admits.
func generateHistory(t *testing.T, seed uint64, admits func(*op.Operation) bool) *history {
	h := &history{t: t, random: rand.New(rand.NewPCG(seed, 0)), store: op.NewStore(1 << 20)}
	genesis, err := h.store.Open(historyGenesis())
	check(t, err)
	heads := slices.Repeat([]*event{{Operation: genesis}}, 2)
	for range 30 {
		branch := h.random.IntN(2)
		parents := []*event{heads[branch]}
		if h.random.IntN(8) == 0 && heads[0] != heads[1] {
			parents = append(parents, heads[1-branch])
		}
		e := h.next(branch, parents)
		if admits(e.Operation) {
			h.events, heads[branch] = append(h.events, e), e
		}
	}
	return h
}

// next signs a random operation. Voters certify the second branch only after a force, or most histories would end in a conflict.
func (h *history) next(branch int, parents []*event) *event {
	owner, target := h.random.IntN(4)/3, []op.Key{op.KeyOf(keyOfUser(2 + h.random.IntN(3)))}
	switch n := h.random.IntN(20); {
	case n < 6:
		return h.certify(owner, branch == 1 && (n == 0 || parents[0].term == 0), parents[0])
	case n < 7:
		self := op.Change{Who: []op.Key{op.KeyOf(keyOfUser(owner))}, Role: []op.Role{op.None, op.Admin}[h.random.IntN(2)]}
		return h.sign(owner, rights.Change(op.RightsRevoke, self), parents)
	case n < 8:
		return h.sign(owner, op.Draft{Kind: op.RightsEpoch, Args: op.Tick(1).Args()}, parents)
	case n < 9:
		return h.sign(owner, rights.Change(op.RightsGrant, op.Change{Who: target, Role: op.Member, Terms: op.Terms{Epoch: 1}}), parents)
	case n < 11:
		return h.sign(owner, rights.Grant(target, op.Member+op.Role(h.random.IntN(3))), parents)
	case n < 13:
		return h.sign(h.random.IntN(3), rights.Revoke(target), parents)
	}
	return h.write(h.random.IntN(users), parents)
}

func (h *history) write(user int, parents []*event) *event {
	return h.sign(user, op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}, parents)
}

func (h *history) certify(owner int, forced bool, head *event) *event {
	c, author := op.Certified{Checkpoint: op.Checkpoint{Height: 1, Heads: []op.ID{head.ID}}}, theVoter
	if previous := head.checkpoint; previous != nil {
		c.Height, c.Previous = previous.Certified.Height+1, previous.Certified.ID(head.Space)
	}
	if forced {
		author, c.Term, c.Next = owner, head.term+1, soleVoter()
	} else {
		signature := ed25519.Sign(keyOfUser(theVoter), op.PrecommitMessage(c.ID(head.Space), 0))
		c.Precommits = []op.Precommit{{Voter: op.KeyOf(keyOfUser(theVoter)), Signature: [ed25519.SignatureSize]byte(signature)}}
	}
	e := h.sign(author, op.Draft{Kind: op.RightsCheckpoint, Args: c.Args()}, []*event{head})
	e.checkpoint, e.previous, e.term = e, head.checkpoint, max(e.term, c.Term)
	return e
}

// sign makes an operation the first of a new chain.
func (h *history) sign(user int, d op.Draft, parents []*event) *event {
	key := keyOfUser(user)
	header := op.Header{
		Format: 1, Space: parents[0].Space, Device: op.KeyOf(key), Incarnation: h.random.Uint64(), Seq: 1, Schema: uint64(d.Schema()),
		Identity: op.KeyOf(key), Certificate: op.Certify(key, op.KeyOf(key)),
	}
	e := &event{user: user, checkpoint: parents[0].checkpoint}
	e.past = map[*event]bool{e: true}
	for _, p := range parents {
		header.Deps, header.Clock = append(header.Deps, p.ID), max(header.Clock, p.Clock+1)
		e.term = max(e.term, p.term)
		maps.Copy(e.past, p.past)
	}
	slices.SortFunc(header.Deps, op.ID.Compare)
	var err error
	e.Operation, err = h.store.Open(op.Sign(header, d.Body(), key))
	check(h.t, err)
	return e
}

func (e *event) isForce() bool { return e.Certified != nil && e.Certified.Term != 0 }

// hasOpenForce reports whether a forced checkpoint has no successor.
func (h *history) hasOpenForce() bool {
	return slices.ContainsFunc(h.events, func(force *event) bool {
		return force.isForce() && !slices.ContainsFunc(h.events, func(e *event) bool { return e.previous == force })
	})
}

// hasActBehindDeparture reports whether a checkpoint covers a departure that does not follow a force or an epoch of its author.
func (h *history) hasActBehindDeparture() bool {
	return slices.ContainsFunc(h.events, func(departure *event) bool {
		if departure.Kind != op.RightsRevoke {
			return false
		}
		change, _ := op.ChangeOf(departure.Kind, departure.Args)
		covers := func(e *event) bool { return e.Certified != nil && e.past[departure] }
		isBehind := func(e *event) bool {
			return e.user == departure.user && (e.isForce() || e.Kind == op.RightsEpoch) && !departure.past[e]
		}
		return change.Who[0] == departure.Identity && slices.ContainsFunc(h.events, covers) && slices.ContainsFunc(h.events, isBehind)
	})
}
