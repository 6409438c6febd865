package model

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var smallHistorySteps = flag.Int("steps", 4, "the length of the histories that TestSmallHistories enumerates; one less under -short")

// voter is the founding's only voter, who has no role.
const voter = 6

// attachCertificate gives both forms of a certificate their decoded arguments.
func (h *randomHistory) attachCertificate(o *op.Operation, x *Operation, d op.Draft) {
	if d.Kind != op.RightsCheckpoint {
		return
	}
	o.Certified = h.certifying
	x.Certificate = new(Certificate)
	err := h.book.CBOR.Unmarshal(d.Args, x.Certificate)
	if err != nil {
		panic(err)
	}
}

// certify writes a certificate for the successor of another one's checkpoint, or with nil for the first.
func (h *randomHistory) certify(previous *op.Operation, heads []*op.Operation, forced bool) *op.Operation {
	c, author, parents := &op.Certified{}, h.people[voter], slices.Clone(heads)
	c.Height = 1
	c.Precommits = []op.Precommit{{Voter: author}}
	if previous != nil {
		c.Height = previous.Certified.Height + 1
		c.Previous = previous.Certified.ID(h.genesis.Space)
		parents = append(parents, previous)
	}
	var known container.Bitset
	for _, o := range parents {
		known = known.Union(h.book.Ops[o.ID].checkpointsThrough())
	}
	if forced {
		author = h.people[0]
		c.Term = h.book.Spaces[0].lastForced(known).Term + 1
		c.Next = h.genesis.Charter.Voters
		c.Precommits = nil
	}
	for _, o := range heads {
		c.Heads = append(c.Heads, o.ID)
	}
	slices.SortFunc(c.Heads, op.ID.Compare)
	c.Heads = slices.Compact(c.Heads)
	h.certifying = c
	d := op.Draft{Kind: op.RightsCheckpoint, Args: c.Args()}
	certificate := h.write(author, d, nil, parents)
	if certificate == nil { // the founder has resigned, and the first admin may have been appointed
		certificate = h.write(h.people[1], d, nil, parents)
	}
	h.certificate = cmp.Or(certificate, h.certificate)
	return certificate
}

// certifySome certifies a branch, and returns its new heads. Sometimes the checkpoint is a rival of others, or forced.
func (h *randomHistory) certifySome(heads []*op.Operation, draw func(n int) int) []*op.Operation {
	previous := h.certificate
	if draw(8) == 0 {
		previous = nil
		h.fired("checkpoint starts again")
	}
	certificate := h.certify(previous, heads, draw(8) == 0)
	if draw(2) == 0 || certificate == nil {
		return heads // the branch has not heard of it
	}
	return []*op.Operation{certificate}
}

// TestAgreementOnCheckpoints is TestAgreement for the third charter version, with conflicting and forced checkpoints.
func TestAgreementOnCheckpoints(t *testing.T) {
	all, fired := clubs(t, op.CharterV3), map[string]int{}
	count := *histories / 4
	for n := range count {
		c, draw := all[n%len(all)], rand.New(rand.NewPCG(uint64(n), 3)).IntN
		h := c.draw(draw, func(rule string) { fired[rule]++ })
		err := h.compare(draw)
		if err != nil {
			t.Fatalf("history %d, %+v: %v", n, h.charter, err)
		}
		s := h.book.Spaces[0]
		members := CausalClosure(s.Ops...)
		with := s.AuthorizeSet(members)
		without := s.Authorize(with.RightsOps, s.Forks(members)).withQuota(members)
		strictest := with.Strictest()
		for _, o := range s.Ops {
			switch {
			case with.IsVoid(o) && !strictest.IsVoid(o) && (o.Rights == nil || !o.Rights.Revoke):
				t.Fatalf("history %d: %s (%s) is invalidated, but not in the strictest result", n, o, o.Kind)
			case with.IsVoid(o) || !without.IsVoid(o):
			case without.Forked(o):
				fired["outlasts a fork"]++
			case without.OverQuota.Has(o.Index):
				fired["outlasts a quota"]++
			default:
				fired["outlasts a revocation"]++
			}
		}
	}
	for _, rule := range []string{"outlasts a fork", "outlasts a quota", "outlasts a revocation", "checkpoint starts again"} {
		t.Logf("%-36s %d", rule, fired[rule])
		if fired[rule] < count/200 {
			t.Errorf("%s: too seldom", rule)
		}
	}
}

// smallStep is one operation of a small history. Each of three users has a branch.
type smallStep struct {
	user   int
	action smallAction
	target int // of a grant or a revocation
}

type smallAction string

const (
	writes      smallAction = "writes"
	grants      smallAction = "grants admin"
	revokes     smallAction = "revokes"
	forks       smallAction = "forks"      // signs a rival of its first operation
	catchesUp   smallAction = "catches up" // and writes
	isCertified smallAction = "is certified"
)

// smallSteps returns all steps of an owner (0) and two admins.
func smallSteps() (steps []smallStep) {
	for user := range 3 {
		for _, action := range []smallAction{writes, catchesUp, isCertified} {
			steps = append(steps, smallStep{user: user, action: action})
		}
		for target := 1; target < 3; target++ {
			if target != user {
				steps = append(steps, smallStep{user, grants, target}, smallStep{user, revokes, target})
			}
		}
		if user > 0 {
			steps = append(steps, smallStep{user: user, action: forks})
		}
	}
	return steps
}

// play writes a history. It returns nil if a step is impossible or inadmissible.
func (c *founding) play(steps []smallStep) *randomHistory {
	h := c.begin(func(string) {})
	var first, last [3]*op.Operation
	for _, s := range steps {
		prev, parents := last[s.user], h.admitted[:1]
		d := op.Draft{Kind: op.GraphEdit}
		switch s.action {
		case grants:
			d = rights.Grant(c.people[s.target:][:1], op.Admin)
		case revokes:
			d = rights.Revoke(c.people[s.target:][:1])
		case catchesUp:
			parents = h.admitted
		case isCertified:
			if prev == nil {
				return nil
			}
			h.certify(h.certificate, []*op.Operation{prev}, false)
			continue
		case forks:
			if prev == nil {
				return nil
			}
			prev = &op.Operation{Header: op.Header{Incarnation: first[s.user].Incarnation}}
		}
		o := h.write(c.people[s.user], d, prev, parents)
		if o == nil {
			return nil
		}
		last[s.user] = o
		if first[s.user] == nil {
			first[s.user] = o
		}
	}
	return h
}

// checkFinalVerdicts feeds a history to the node in order. It fails if an operation changes the verdict of one that a
// checkpoint covered, and returns how many verdicts it compared.
func (h *randomHistory) checkFinalVerdicts() (compared int, err error) {
	node := rights.New()
	j := journal.New(journal.Config{Store: h.store}, node, nullSigner{})
	log, err := j.Found(h.genesis.Bytes)
	if err != nil {
		return 0, err
	}
	var out step.Effects
	node.Admitted(log, j.Boot(&step.Boot{Life: 1}, &out)[0])
	final := map[uint32]bool{}
	for _, o := range h.all {
		for _, e := range j.ReceiveOpened(log, 1, o, &out) {
			node.Admitted(log, e)
		}
		for i := uint32(1); int(i) < log.Count(); i++ {
			void := node.IsVoid(log, i)
			was, isFinal := final[i]
			switch {
			case isFinal && void != was:
				return 0, fmt.Errorf("final operation %d changed (want invalidated %v, got %v)", i, was, void)
			case isFinal:
				compared++
			case node.Checkpoints(log).Covering(i) != nil:
				final[i] = void
			}
		}
	}
	return compared, nil
}

// TestSmallHistories enumerates all histories of some steps, under each resolver. No extension may change a final verdict,
// and the model must agree with the node. make soak runs longer ones.
func TestSmallHistories(t *testing.T) {
	alphabet := smallSteps()
	length := *smallHistorySteps
	if testing.Short() {
		length--
	}
	played, compared := 0, 0
	var extend func(c *founding, steps []smallStep)
	extend = func(c *founding, steps []smallStep) {
		isComplete := len(steps) == length
		hasCheckpoint := slices.ContainsFunc(steps, func(s smallStep) bool { return s.action == isCertified })
		if len(steps) == length-1 && !hasCheckpoint {
			return // nothing would follow a checkpoint
		}
		h := c.play(steps)
		if h == nil {
			return
		}
		if !isComplete {
			for _, next := range alphabet {
				extend(c, append(steps, next))
			}
			return
		}
		n, err := h.checkFinalVerdicts()
		if err == nil {
			err = h.compare(func(int) int { return 0 })
		}
		if err != nil {
			t.Fatalf("%v under %v: %v", steps, c.charter.Resolver, err)
		}
		played++
		compared += n
	}
	for n := 3; n < 6; n++ { // admins may remove admins
		extend(newClub(t, n, 0, op.CharterV3), nil)
	}
	t.Logf("%d histories of %d steps, %d final verdicts compared", played, length, compared)
	if compared < played {
		t.Errorf("only %d final verdicts were compared in %d histories", compared, played)
	}
}
