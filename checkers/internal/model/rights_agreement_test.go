package model

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var histories = flag.Int("histories", 6000, "on how many histories the two derivations of rights are compared")

// founding is the start of every random history: an owner, three admins, a member and two strangers. The last three are
// timekeepers.
type founding struct {
	charter   op.Charter
	people    []op.Key
	genesis   *op.Operation
	opened    Operation // the same for the model, so that its signatures are verified once
	store     *op.Store
	withQuota *founding // the same with a quota
}

// clubs returns nine foundings for each charter version.
func clubs(t testing.TB, versions ...op.CharterVersion) (all []*founding) {
	for _, version := range versions {
		for n := range 9 {
			c := newClub(t, n, 0, version)
			c.withQuota = newClub(t, n, 4, version)
			all = append(all, c)
		}
	}
	return all
}

func newClub(t testing.TB, n int, quota uint64, version op.CharterVersion) *founding {
	c := &founding{charter: op.Charter{Resolver: op.Resolver(n % 3), Delegation: n >= 3, Quota: quota, Version: version}, store: op.NewStore(1 << 20)}
	f := op.Founding{Charter: c.charter}
	for i, role := range []op.Role{op.Owner, op.Admin, op.Admin, op.Admin, op.Member, op.None, op.None} {
		if c.people = append(c.people, optest.PublicKey(optest.KeyFromName(fmt.Sprint(n, i)))); role != op.None {
			f.Members = append(f.Members, op.Membership{Identity: c.people[i], Role: role})
		}
	}
	f.Timekeepers = slices.SortedFunc(slices.Values(c.people[4:]), op.Key.Compare)
	if version >= op.CharterV3 {
		f.Voters = op.Voters{Members: []op.Voter{{Key: c.people[voter], Addr: 1}}, Quorum: 1}
	}
	var err error
	if c.genesis, err = c.store.Open(rights.Genesis(f, [32]byte(optest.KeyFromName(fmt.Sprint(n, 0)).Seed()), [32]byte{1}, 1)); err != nil {
		t.Fatal(err)
	}
	c.opened = *newTestHistory(&truth.Truth{}).OpenOp(c.genesis.Bytes)
	return c
}

// randomHistory is a generated history in the model's form and in the node's. Nothing is signed: both get it decoded.
type randomHistory struct {
	*founding
	book     *History
	all      []*op.Operation // including those that the model refuses, which get no children
	admitted []*op.Operation
	fired    func(rule string)

	certificate *op.Operation // the newest
	certifying  *op.Certified // the arguments of the certificate that is being written
}

// begin returns a history that has only the genesis.
func (c *founding) begin(fired func(string)) *randomHistory {
	h := &randomHistory{founding: c, fired: fired, book: newTestHistory(&truth.Truth{Spaces: []truth.Space{{ID: c.genesis.Space}}})}
	genesis := c.opened
	h.book.Spaces[0].Genesis = genesis.ID
	h.book.Resolve(h.book.Adopt(&genesis))
	h.admitted = []*op.Operation{c.genesis}
	return h
}

// draw writes 30 admissible operations on three branches that sometimes merge. Some are backdated, and some fork
// their chains. One history in four is about scoped grants, and starts with a node and a scoped grant for each
// stranger; a third of these have a quota.
func (c *founding) draw(draw func(n int) int, fired func(string)) *randomHistory {
	return c.drawWith(false, draw, fired)
}

// drawWith is draw, optionally with appointments, departures and linked devices.
func (c *founding) drawWith(membership bool, draw func(n int) int, fired func(string)) *randomHistory {
	second := c.charter.Version >= op.CharterV2
	lends := draw(4) == 3 || second && draw(2) == 1
	if lends && draw(3) == 2 {
		c = c.withQuota
	}
	h := c.begin(fired)
	var heads [3][]*op.Operation
	var last [3][7]*op.Operation
	var refused [3][7]bool // on their last try; those are chosen less often
	if lends {
		h.write(c.people[0], op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "a"}}}, nil, h.admitted)
	}
	for holder := 5; lends && holder <= 6; holder++ {
		by, kind := holder-1, op.RightsDelegate
		if draw(3) == 0 {
			by, kind = draw(4), op.RightsGrant
		} else if c.charter.Quota != 0 {
			by = draw(4)
		}
		h.write(c.people[by], rights.Change(kind, h.isScoped(holder, draw)), nil, h.admitted[len(h.admitted)-1:])
	}
	if membership {
		h.prepareMembership(draw)
	}
	for i := range heads {
		heads[i] = []*op.Operation{h.admitted[len(h.admitted)-1]}
	}
	for len(h.admitted) <= 30 {
		branch, who := draw(3), draw(6)
		if c.charter.Version >= op.CharterV3 && draw(6) == 0 {
			heads[branch] = h.certifySome(heads[branch], draw)
			continue
		}
		if lends && draw(2) == 1 {
			who = 4 + draw(3)
		}
		for try := 0; try < 4 && refused[branch][who]; try++ {
			who = draw(6)
		}
		causes, prev := heads[branch], last[branch][who]
		switch draw(24) {
		case 0, 1, 2:
			causes = slices.Concat(causes, heads[draw(3)])
		case 3, 4:
			causes, prev = []*op.Operation{h.admitted[draw(len(h.admitted))]}, nil
		case 5:
			if prev != nil && prev.Seq > 1 {
				prev = h.admitted[slices.IndexFunc(h.admitted, func(o *op.Operation) bool { return o.ID == prev.Prev })]
			}
		}
		d := op.Draft{Kind: op.GraphEdit}
		named := []op.Key{c.people[1+draw(5)], c.people[min(draw(16), 1+draw(5))]}[:1+draw(2)]
		switch draw(8) {
		case 3, 4:
			d = rights.Revoke(named)
		case 5, 6, 7:
			d = rights.Grant(named, []op.Role{op.Admin, op.Admin, op.Member, op.Guest}[draw(4)])
		}
		if lends && draw(6) > 0 {
			d = h.scopedStep(who, draw)
		}
		if second {
			d = h.soften(d, who, lends, draw)
		}
		if membership {
			d = h.changeMembership(d, who, draw)
		}
		o := h.write(c.people[who], d, prev, causes)
		if refused[branch][who] = o == nil; o != nil {
			heads[branch], last[branch][who] = []*op.Operation{o}, o
		}
	}
	return h
}

// element picks the first node, or an element that another operation may have created.
func (h *randomHistory) element(draw func(n int) int) op.Element {
	return op.ElementOf(h.admitted[max(1, draw(2)*draw(len(h.admitted)))].ID, 0)
}

func (h *randomHistory) isScoped(holder int, draw func(n int) int) op.Change {
	either := func(names ...string) []string { return names[draw(len(names)):][:1] }
	c := op.Change{Who: h.people[holder:][:1], Role: op.Member - op.Role(draw(8)/7)}
	switch draw(5) {
	case 0, 1:
		c.Terms.Until = uint64(1 + draw(2))
	case 2:
		c.Terms.Epoch = uint64(1 + draw(2))
	}
	for range draw(5) / 2 {
		c.Terms.Policy = append(c.Terms.Policy, [...]op.Clause{
			{Kinds: either(op.ComputeOffer, op.SendMessage), Types: []string{"a", "b", "in"}[:3*draw(2)]}, {Types: either("a", "b")}, {Fields: either("x", "y")}, {Under: h.element(draw)},
			{Types: []string{"a", "in"}, Under: h.element(draw)},
		}[draw(5)])
	}
	return c
}

// scopedStep generates a write that policies can distinguish from others, a scoped grant, or the end of one.
func (h *randomHistory) scopedStep(who int, draw func(n int) int) (d op.Draft) {
	element := func() op.Element { return h.element(draw) }
	c := h.isScoped(4+min(draw(4), 2), draw)
	switch n := draw(16); {
	case n < 4 && who < 4:
		return rights.Change(op.RightsGrant, c)
	case n < 2 || n == 4:
		return rights.Change(op.RightsDelegate, c)
	case n == 5:
		return rights.Change(op.RightsRecall, op.Change{Who: c.Who})
	case n < 9 && who == 0:
		return op.Draft{Kind: op.RightsEpoch, Args: op.Tick(1 + draw(2)).Args()}
	case n == 6 || n == 7:
		return op.Draft{Kind: op.RightsTime, Args: op.Tick(1 + draw(2)).Args()}
	}
	d.Kind = [...]string{op.GraphEdit, op.GraphEdit, op.SendMessage, op.ComputeOffer}[draw(4)]
	switch draw(6) {
	case 0:
		d.Add(op.Mutation{Code: op.Register, Element: element(), Prop: "xy"[draw(2):][:1], Value: []byte{0}})
	case 1:
		d.Add([...]op.Mutation{{Code: op.Delete, Element: element()}, {Code: op.Move, Element: element(), From: element(), To: element()}}[draw(2)])
	default:
		endings := [2]op.Element{d.Add(op.Mutation{Code: op.CreateNode, Type: "ab"[draw(2):][:1]}), element()}
		if n := draw(3); n < 2 {
			d.Add(op.Mutation{Code: op.CreateRelation, Type: "in", From: endings[n], To: endings[1-n]})
		}
	}
	if d.Kind == op.ComputeOffer {
		d.Args, d.Mutations = new(op.Offer).Args(), d.Mutations[:draw(2)]
	}
	return d
}

// write has the model validate an operation of 1 to 3 bytes, and returns it if it is admissible.
func (h *randomHistory) write(who op.Key, d op.Draft, prev *op.Operation, causes []*op.Operation) *op.Operation {
	o := &op.Operation{Kind: d.Kind, Args: d.Args, Known: true, Serial: uint32(100 + len(h.all)), Bytes: h.genesis.Bytes[:1+len(h.all)%3]}
	o.Header = op.Header{Space: h.genesis.Space, Device: who, Identity: who, Incarnation: uint64(len(h.all)), Seq: 1, Schema: 1}
	head := header{Space: o.Space[:], Identity: who[:], Schema: 1}
	if d.Kind == op.RightsAccept {
		o.Schema, head.Schema = AcceptSchema, AcceptSchema
	}
	if prev != nil && prev.Seq == 0 { // the start of a chain that exists
		o.Incarnation = prev.Incarnation
	} else if prev != nil {
		o.Incarnation, o.Seq, o.Prev, o.Clock, o.Identity, head.Prev = prev.Incarnation, prev.Seq+1, prev.ID, prev.Clock, op.Key{}, prev.ID[:]
	}
	for _, c := range causes {
		if c != prev && !slices.Contains(o.Deps, c.ID) {
			o.Deps, head.Deps, o.Clock = append(o.Deps, c.ID), append(head.Deps, c.ID[:]), max(o.Clock, c.Clock)
		}
	}
	slices.SortFunc(o.Deps, op.ID.Compare)
	o.Clock++
	o.ID = sha256.Sum256(append(op.AppendHeader([]byte{byte(len(h.all))}, &o.Header), d.Args...))
	if d.Mutations != nil {
		read, _ := o.Unsealed((&op.Draft{Kind: op.GraphEdit, Mutations: d.Mutations}).Body()) // which decodes it
		o.Mutations = read.Mutations
	}
	head.Seq, head.Clock = o.Seq, o.Clock
	x := &Operation{ID: o.ID, Index: -1, Bytes: o.Bytes, Size: len(o.Bytes), Header: head, Kind: o.Kind, Args: o.Args, RawBody: d.Body(), Chain: decode.ChainID{Device: who, Incarnation: o.Incarnation}}
	h.attachCertificate(o, x, d)
	h.book.keep(x)
	h.book.Resolve(x)
	if h.all = append(h.all, o); x.RefuseReason != "" {
		writes := func() bool { return x.Space.Authorize(x.RightsPast, nil).RoleIn(x.RightsPast)(who) >= RoleMember }
		switch h.fired("refused for " + x.RefuseReason); {
		case x.Space.chainOverQuota(x):
			h.fired("refused by a quota")
		case x.Rights == nil && writes():
			h.fired("refused by a policy")
		case x.Rights != nil && x.Space.addsQuota(x.Rights) && !x.Space.Authorize(x.RightsPast, nil).Moot(x.Rights) && writes():
			h.fired("refused to lend under a quota")
		}
		return nil
	}
	h.admitted = append(h.admitted, o)
	return o
}

// nullSigner signs nothing.
type nullSigner struct{}

func (nullSigner) Device() ed25519.PrivateKey { return make([]byte, ed25519.PrivateKeySize) }
func (nullSigner) Identity() op.Key           { return op.Key{} }
func (nullSigner) Certificate() [64]byte      { return [64]byte{} }

// compare feeds the history to a node in random order. The node must admit the same operations as the model, and agree
// on roles and invalidation both along the way and at the end.
func (h *randomHistory) compare(draw func(n int) int) error {
	judge, s := rights.New(), h.book.Spaces[0]
	j := journal.New(journal.Config{Store: h.store}, judge, nullSigner{})
	log, err := j.Found(h.genesis.Bytes)
	if err != nil {
		return err
	}
	var out step.Effects
	var members container.Bitset
	void := map[op.ID]bool{} // as the node reported it to its graph
	take := func(entries []*journal.Entry) error {
		for _, e := range entries {
			x := h.book.Ops[e.Op.ID]
			if x.RefuseReason != "" {
				return fmt.Errorf("the node admits %s (%s), the model does not: %s", x, x.Kind, x.RefuseDetail)
			}
			members.Add(x.Index)
			for _, i := range judge.Admitted(log, e) {
				if id := log.Op(i).ID; void[id] {
					delete(void, id)
					h.fired("takes effect again")
				} else {
					void[id] = true
				}
			}
		}
		return nil
	}
	if err := take(j.Boot(&step.Boot{Life: 1}, &out)); err != nil {
		return err
	}
	for rest := slices.Clone(h.all); len(rest) > 0; {
		i := draw(len(rest))
		o := rest[i]
		rest = slices.Delete(rest, i, i+1)
		out.Reset()
		before := log.Count()
		if err := take(j.ReceiveOpened(log, 1, o, &out)); err != nil {
			return err
		}
		if len(rest) > 0 && (log.Count() == before || draw(4) > 0) {
			continue
		}
		v := s.AuthorizeSet(members)
		for _, n := range members.Members() {
			if x := s.Ops[n]; v.IsVoid(x) != void[x.ID] {
				return fmt.Errorf("of %d operations %s (%s) is void for the judge: %v, for the node: %v", log.Count(), x, x.Kind, v.IsVoid(x), void[x.ID])
			}
		}
		for _, e := range log.Entries {
			x := h.book.Ops[e.Op.ID]
			if x.Rights == nil && int(judge.AuthorRole(log, e.Index)) != v.AuthorRole(x) {
				return fmt.Errorf("of %d operations the author of %s is %s for the model, %s for the node",
					log.Count(), x, RoleName(v.AuthorRole(x)), judge.AuthorRole(log, e.Index))
			}
		}
		if err := h.compareMembership(v, judge, log); err != nil {
			return err
		}
		if got := judge.Inspect(log)[1:]; !bytes.Equal(got, v.EncodeRoles()) {
			return fmt.Errorf("of %d operations the roles are %x for the judge, %x for the node", log.Count(), v.EncodeRoles(), got)
		}
	}
	if log.Count() != len(h.admitted) {
		return fmt.Errorf("the node admits %d operations, the model %d", log.Count(), len(h.admitted))
	}
	if h.charter.Version >= op.CharterV2 {
		return h.compareContinuity(s.AuthorizeSet(members), judge, log)
	}
	h.count(s.AuthorizeSet(members))
	return nil
}

// count records which rules decided anything in the whole history.
func (h *randomHistory) count(v *AuthzResult) {
	for _, o := range v.space.Ops[1:] {
		switch r := o.Rights; {
		case r != nil && r.Revoke && v.IsVoid(o):
			h.fired("revoke void")
		case r != nil && r.Revoke:
			if slices.ContainsFunc(r.Named, func(who decode.Key) bool { return !v.binds(r, who) }) {
				h.fired("revoke binds some")
			}
		case r != nil && r.EndsGrants():
		case v.Forked(o):
			h.fired("void by a fork")
		case v.concurrentlyRevoked(o):
			h.fired("void by a concurrent revoke")
		case v.OverQuota.Has(o.Index) && v.roleSuffices(o):
			h.fired("void by a quota")
		case r == nil && v.space.HasScopedGrant(o.Author) && v.Granted(o.RightsPast)(o.Author) < RoleMember:
			h.fired(scopedGrantRule(v, o))
		case !v.roleSuffices(o):
			h.fired("void by a void grant")
		case r != nil && slices.ContainsFunc(v.space.revokes[r.Named[0]], func(by *RightsOp) bool { return by.concurrentWith(o) && v.binds(by, r.Named[0]) }):
			h.fired("grant loses to a concurrent revoke")
		}
	}
	if slices.ContainsFunc(v.space.Ops, func(o *Operation) bool { return renewed(v, o) }) {
		h.fired("stands by a renewed quota")
	}
	for _, conflicts := range v.Cycles {
		h.fired("cycle")
		if slices.ContainsFunc(conflicts, func(d MutualRevocation) bool { return !d.against.Revoke }) {
			h.fired("cycle through a grant")
		}
		best := slices.MinFunc(conflicts, v.precedence)
		others := slices.DeleteFunc(slices.Clone(conflicts), func(d MutualRevocation) bool { return v.precedence(d, best) == 0 })
		if len(others) == 0 || h.charter.Resolver == op.StrongRemoval {
			continue
		}
		switch next := slices.MinFunc(others, v.precedence); {
		case h.charter.Resolver == op.Seniority && best.against.adminSince() < next.against.adminSince(), h.charter.Resolver == op.Power && best.by.depth() < next.by.depth():
			h.fired("cycle decided by rank")
		case h.charter.Resolver == op.Power && best.by.Op.Header.Clock < next.by.Op.Header.Clock:
			h.fired("cycle decided by clock")
		default:
			h.fired("cycle decided by key or id")
		}
	}
}

// renewed reports whether a write takes effect that would be refused if no epoch had begun.
func renewed(v *AuthzResult, o *Operation) bool {
	if v.space.Quota == 0 || v.IsVoid(o) {
		return false
	}
	early := *o
	early.RightsPast = nil
	return v.space.chainOverQuota(&early)
}

// scopedGrantRule names the rule that decided on a write whose author has only scoped grants.
func scopedGrantRule(v *AuthzResult, o *Operation) string {
	without := func(kind string) bool {
		w := *v
		w.RightsOps = slices.Clone(v.RightsOps)
		for _, r := range v.space.endings {
			if r.Kind == kind {
				w.RightsOps.Remove(r.Number)
			}
		}
		return w.roleSuffices(o)
	}
	under := func(p *RightsOp) bool {
		return p.Roles[o.Author] > 0 && o.RightsPast.Has(p.Number) && len(p.Terms.Policy) == 1 && p.Terms.Policy[0].root() != decode.ElementID{} && p.Terms.Permits(o)
	}
	switch {
	case v.roleSuffices(o) && slices.ContainsFunc(v.space.ScopedGrants, under):
		return "stands within a subtree"
	case v.scopedRoles(o.RightsPast, GrantUse{write: o, Computes: true})[o.Author] >= RoleMember && v.roleSuffices(o):
		return "stands by a grant on terms"
	case v.roleSuffices(o):
		return "stands by a delegation"
	case without(TimeKind):
		return "void by attested time"
	case without(EpochKind):
		return "void by an epoch"
	case without(RecallKind):
		return "void by a recall"
	}
	return "void with its issuer or its pass"
}

// TestAgreement compares node/rights with the model (I13, I16, I18-I20), and requires each rule of each resolver to
// fire at least once in a thousand histories. make soak runs a million.
func TestAgreement(t *testing.T) {
	all, fired := clubs(t, op.CharterV1), map[string]*[3]int{}
	for n := range *histories {
		c, draw := all[n%len(all)], rand.New(rand.NewPCG(uint64(n), 0)).IntN
		h := c.draw(draw, func(rule string) {
			if fired[rule] == nil {
				fired[rule] = new([3]int)
			}
			fired[rule][c.charter.Resolver]++
		})
		if err := h.compare(draw); err != nil {
			t.Fatalf("history %d, %+v: %v", n, h.charter, err)
		}
	}
	t.Logf("%-36d %14v %10v %10v", *histories, op.StrongRemoval, op.Seniority, op.Power)
	for _, rule := range slices.Sorted(maps.Keys(fired)) {
		times, least := fired[rule], op.StrongRemoval
		t.Logf("%-36s %14d %10d %10d", rule, times[0], times[1], times[2])
		switch rule { // not all resolvers have these
		case "cycle decided by rank", "cycle decided by key or id":
			least = op.Seniority
		case "cycle decided by clock":
			least = op.Power
		}
		if slices.Min(times[least:]) < *histories/1000 {
			t.Errorf("%s: too seldom", rule)
		}
	}
	if len(fired) != 25 {
		t.Errorf("%d rules fired of 25", len(fired))
	}
}

// TestAgreementOnPuppets covers a history that is generated too rarely: under a quota, a delegation falls with the
// grant that made its issuer an admin.
func TestAgreementOnPuppets(t *testing.T) {
	h := newClub(t, 3, 4, op.CharterV1).begin(func(string) {})
	next := func(who int, d op.Draft) *op.Operation {
		return h.write(h.people[who], d, nil, h.admitted[len(h.admitted)-1:])
	}
	next(1, rights.Grant(h.people[4:5], op.Admin))
	next(4, rights.Change(op.RightsDelegate, op.Change{Who: h.people[5:6], Role: op.Member}))
	write := next(5, op.Draft{Kind: op.GraphEdit})
	h.write(h.people[0], rights.Revoke(h.people[1:2]), nil, h.admitted[:1])
	if err := h.compare(func(int) int { return 0 }); err != nil {
		t.Fatal(err)
	}
	if s := h.book.Spaces[0]; !s.AuthorizeSet(CausalClosure(s.Ops...)).IsVoid(h.book.Ops[write.ID]) {
		t.Error("the puppet's write takes effect")
	}
}

// FuzzAgreement is TestAgreement with the fuzzer's bytes as the source of randomness, so coverage guides it.
func FuzzAgreement(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte{4, 3, 0, 1, 2, 3, 4, 5, 6, 7})
	all := clubs(f, op.CharterV1, op.CharterV2, op.CharterV3)
	f.Fuzz(func(t *testing.T, dice []byte) {
		rest := rand.New(rand.NewPCG(1, 1))
		draw := func(n int) int {
			x := rest.IntN(n)
			if len(dice) > 0 {
				x, dice = int(dice[0])%n, dice[1:]
			}
			return x
		}
		if err := all[draw(len(all))].drawWith(draw(2) == 1, draw, func(string) {}).compare(draw); err != nil {
			t.Fatal(err)
		}
	})
}

// TestAgreementShrunk is TestAgreement under rapid, which shrinks a failing history.
func TestAgreementShrunk(t *testing.T) {
	all := clubs(t, op.CharterV1, op.CharterV2, op.CharterV3)
	rapid.Check(t, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		if err := all[draw(len(all))].drawWith(draw(2) == 1, draw, func(string) {}).compare(draw); err != nil {
			t.Fatal(err)
		}
	})
}
