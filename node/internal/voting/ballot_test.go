package voting

import (
	"crypto/ed25519"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// anything drafts a new checkpoint each time, and approves all.
type anything struct{ drafts *int64 }

func (p anything) draft(uint64) *op.Checkpoint {
	*p.drafts++
	return &op.Checkpoint{Height: 1, TimeMS: *p.drafts}
}
func (anything) approves(*op.Checkpoint) bool { return true }
func (anything) stores(*op.Checkpoint) bool   { return true }

// committee returns the keys of some voters, in their order.
func committee(n, quorum int) (keys []ed25519.PrivateKey, voters op.Voters) {
	for i := range n {
		keys = append(keys, ed25519.NewKeyFromSeed(append(make([]byte, 31), byte(i))))
	}
	slices.SortFunc(keys, func(a, b ed25519.PrivateKey) int { return op.KeyOf(a).Compare(op.KeyOf(b)) })
	voters.Quorum = quorum
	for _, key := range keys {
		voters.Members = append(voters.Members, op.Voter{Key: op.KeyOf(key)})
	}
	return keys, voters
}

// playElection delivers any votes ever sent in any order, with timeouts and restarts. The first twins voters run twice, with
// one key, as in Twins (Bano et al., arXiv 2004.10617). It returns the times of the checkpoints that were decided.
func playElection(r *rand.Rand, n, quorum, twins int) (decided []int64) {
	keys, voters := committee(n, quorum)
	var ballots []*ballot
	verified := map[signed]bool{}
	start := func(key ed25519.PrivateKey, own Votes) *ballot {
		b := newBallot(op.NewStore(0), op.SpaceID{}, voters, key, own)
		b.verified = verified
		return b
	}
	for _, key := range slices.Concat(keys, keys[:twins]) {
		ballots = append(ballots, start(key, Votes{Height: 1}))
	}
	type frame struct {
		from  int
		votes Votes
	}
	var sent []frame
	for _, b := range ballots {
		sent = append(sent, frame{b.self, b.own})
	}
	policy := anything{new(int64)}
	for range 150 {
		i := r.IntN(len(ballots))
		b, before := ballots[i], ballots[i].own
		switch dice := r.IntN(20); {
		case dice == 0:
			b = start(b.key, b.own)
			ballots[i] = b
		case dice < 3 && b.hasQuorum():
			b.enter(b.own.Round + 1)
		default:
			f := sent[len(sent)-1-r.IntN(min(len(sent), 2*len(ballots)))]
			b.receive(f.from, f.votes)
		}
		b.vote(policy)
		if b.own != before || r.IntN(4) == 0 {
			sent = append(sent, frame{b.self, b.own})
		}
		c := b.certificate(&b.own)
		if c != nil && !slices.Contains(decided, c.TimeMS) {
			decided = append(decided, c.TimeMS)
		}
	}
	return decided
}

func TestAtMostOneCheckpointIsDecided(t *testing.T) {
	for _, c := range []struct {
		voters, quorum, twins int
		splits                bool
	}{{1, 1, 0, false}, {3, 2, 0, false}, {4, 3, 1, false}, {3, 2, 2, true}} {
		const elections = 100
		decisions, splits := 0, 0
		for seed := range uint64(elections) {
			decided := playElection(rand.New(rand.NewPCG(seed, 1)), c.voters, c.quorum, c.twins)
			decisions += min(len(decided), 1)
			splits += min(len(decided)/2, 1)
		}
		if splits > 0 != c.splits || decisions < elections/4 {
			t.Errorf("%+v: %d of %d elections decided a checkpoint, and %d several", c, decisions, elections, splits)
		}
	}
}

func TestRecordSurvivesOnlyWhole(t *testing.T) {
	space := op.SpaceID{1}
	stored := record{Term: 2, Votes: Votes{Height: 7, Round: 3}}
	r := stored.onDisk(space)
	got, found := findRecord([]step.Record{r}, space)
	if !found || got != stored {
		t.Fatalf("want %+v, got %+v, %v", stored, got, found)
	}
	for i := range r.Value {
		damaged := step.Record{Key: r.Key, Value: slices.Clone(r.Value)}
		damaged.Value[i] ^= 1
		_, found = findRecord([]step.Record{damaged}, space)
		if found {
			t.Errorf("a record with a flipped bit in byte %d was taken", i)
		}
	}
}

// FuzzVotes passes any frame to a voter of three, which must not decide: it alone has no quorum.
func FuzzVotes(f *testing.F) {
	keys, voters := committee(3, 2)
	proposal := Proposal((&op.Checkpoint{Height: 1}).Append(nil))
	forged := Votes{Height: 1, Proposal: &proposal, Lock: &Lock{Proposal: proposal, Prevotes: make([]Prevote, 2)}, Precommit: new(Signature)}
	f.Add(Message{Status: &Status{Voting: true, Votes: forged}}.Encode())
	f.Add(Message{Status: &Status{Voting: true, Votes: Votes{Height: 1, Proposal: &proposal}}}.Encode())
	f.Add(Message{Inquiry: true}.Encode())
	f.Fuzz(func(t *testing.T, body []byte) {
		m, err := Decode(body)
		if err != nil || m.Status == nil {
			return
		}
		b := newBallot(op.NewStore(0), op.SpaceID{}, voters, keys[0], Votes{Height: 1})
		b.receive(1, m.Status.Votes)
		b.vote(anything{new(int64)})
		if b.own.Lock != nil || b.certificate(&b.own) != nil {
			t.Errorf("votes without a signature gave a lock or a certificate: %+v", m.Status.Votes)
		}
	})
}
