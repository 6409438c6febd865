// Package confidentiality checks that the content and keys of sealed spaces reach only those entitled to them.
package confidentiality

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// canaryMark stands before a canary in what a person writes.
const canaryMark = "canary:"

// Checker judges sealed spaces (SEC-1; I22). By taint: no canary of a text and no private or data key is in anything that an
// honest host sends, stores, notes or runs, nor in what the hosts of one process share, and a canary is shown to nobody without its key.
// Beacons, relays and signaling services have nothing but what came over links. And by who was given which key: none but members, none
// of the removed for what follows, and members all.
type Checker struct {
	report.Builder
	*model.History
	taint   taint
	keys    map[*model.KeyEpoch]bool // that are looked for
	devices map[string]bool
	sent    []byte // last: a broadcast shares its bytes
	shown   []glimpse
	glimpse map[glimpse]bool

	canaries, shares, sealed, shut, reads int
}

// glimpse is a canary that a person was shown.
type glimpse struct {
	*secret
	who decode.Key
	to  sim.HostID
}

func New(b *model.History) *Checker {
	return &Checker{Builder: report.Builder{CheckerName: "confidentiality"}, History: b, keys: map[*model.KeyEpoch]bool{}, devices: map[string]bool{}, glimpse: map[glimpse]bool{}}
}

// Name implements sim.Checker.
func (c *Checker) Name() string { return c.CheckerName }

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	return c.History.WantedEvents() | sim.OnSend | sim.OnCommit | sim.OnRun
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e.Kind&c.History.WantedEvents() != 0 {
		c.Record(e)
	}
	host := c.Truth.Host(e.Host)
	if !host.Honest {
		return
	}
	switch x := e.Effect.(type) {
	case nil:
		if e.Kind == sim.OnBoot && e.Life == 1 {
			c.taint.add(&secret{what: fmt.Sprintf("the identity key of host %d", e.Host)}, host.Seed[:])
			c.taint.add(&secret{what: fmt.Sprintf("the exchange key of host %d", e.Host)}, model.X25519Scalar(host.Seed))
		} else if e.Kind == sim.OnRequest {
			c.written(c.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}])
		}
	case *step.Send:
		if len(x.Bytes) > 0 && (len(x.Bytes) != len(c.sent) || &x.Bytes[0] != &c.sent[0]) {
			c.sent = x.Bytes
			c.search(e, "sends", x.Bytes)
		}
	case *step.Commit:
		c.stored(e, x.Put)
	case *step.Run:
		c.search(e, "has a job run on", x.Input)
	case *step.Note:
		if o := c.LastNotedOp; o != nil && o.Honest && o.KeyShare != nil && o.KeyShare.Epoch.Key != nil && !c.keys[o.KeyShare.Epoch] {
			c.keys[o.KeyShare.Epoch] = true
			c.taint.add(&secret{what: "the key of epoch " + decode.ShortID(o.KeyShare.Epoch.Name)}, o.KeyShare.Epoch.Key)
		}
		c.search(e, "notes", x.Data, []byte(x.Text))
	case *step.Reply:
		c.taint.search(x.Body, func(s *secret, how string) {
			if g := (glimpse{s, c.SignedIn[e.Host], e.Host}); s.by == nil {
				c.Fail(e.Key.At, e.ID(), "host %d shows %s, %s", e.Host, s.what, how)
			} else if !c.glimpse[g] {
				c.glimpse[g], c.shown = true, append(c.shown, g)
			}
		})
	}
}

// written takes the canaries of a request.
func (c *Checker) written(r *model.Request) {
	if s := c.SpaceByID[r.Space]; s != nil && s.Sealed() {
		for _, rest := range bytes.Split(r.Body, []byte(canaryMark))[1:] {
			if len(rest) >= 32 {
				c.canaries++
				c.taint.add(&secret{what: fmt.Sprintf("the text of request %d (%s) of host %d", r.ID, r.Kind, r.Host), by: r}, rest[:32])
			}
		}
	}
}

// stored searches records. That of the device key is the one secret that a disk must have.
func (c *Checker) stored(e *sim.Event, records []step.Record) {
	for _, r := range records {
		if r.Key != "device" || len(r.Value) != 32 {
			c.search(e, fmt.Sprintf("writes to its disk (%.12q)", r.Key), []byte(r.Key), r.Value)
		} else if !c.devices[string(r.Value)] {
			c.search(e, "takes for its device key", r.Value)
			c.devices[string(r.Value)] = true
			c.taint.add(&secret{what: fmt.Sprintf("the device key of host %d", e.Host)}, r.Value)
		}
	}
}

func (c *Checker) search(e *sim.Event, deed string, parts ...[]byte) {
	for _, b := range parts {
		c.taint.search(b, func(s *secret, how string) { c.Fail(e.Key.At, e.ID(), "host %d %s %s, %s", e.Host, deed, s.what, how) })
	}
}

// Sample implements sim.Checker.
func (*Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	last := c.TakeSnapshot(end.At, end.View, true)
	held, epochs := c.HonestUnion(last), 0
	for _, s := range c.Spaces {
		if !s.Sealed() {
			continue
		}
		epochs += len(s.Epochs)
		nonces := map[string]*model.Operation{}
		for _, o := range s.Ops {
			switch {
			case !o.Honest:
			case o.KeyShare != nil:
				c.given(o)
			case o.Sealed != nil:
				c.kept(o)
				nonce := string(o.Sealed.Epoch.Name[:]) + string(o.Sealed.Nonce)
				if twin := nonces[nonce]; twin != nil {
					c.Fail(o.At, "", "operations %s and %s are sealed with one key and one nonce", twin, o)
				}
				nonces[nonce] = o
			case o.Rights == nil && o.Kind != model.PlaceKind:
				c.Fail(o.At, "", "host %d signed operation %s (%s) of a sealed space in plain", o.Host, o, o.Kind)
			}
		}
		if end.Cut == "" {
			c.legible(s, held[s.Number], last)
		}
	}
	c.glimpsed()
	c.Checked = c.sealed
	c.Metric("secrets looked for", float64(c.taint.secrets), "")
	c.Metric("bytes searched", float64(c.taint.searched), "B")
	c.Metric("bytes inflated", float64(c.taint.inflated), "B")
	c.Metric("canaries shown to readers", float64(len(c.shown)), "")
	c.Metric("epochs", float64(epochs), "")
	c.Metric("envelopes", float64(c.shares), "")
	c.Metric("operations kept from one who was removed", float64(c.shut), "")
	c.Metric("operations that a member can read", float64(c.reads), "")
	told := report.Counts(c.taint.secrets, "secrets sought", c.canaries, "of them canaries", c.taint.searched>>10, "KiB searched",
		c.sealed, "operations sealed", epochs, "epochs", c.shut, "times kept from the removed")
	c.pooled(end.At) // uncounted: how much a process shares is no function of the seed
	c.interned(last, end.View)
	return c.Build(end, told)
}

// pooled searches the table of opened operations, which all honest hosts share, with a key or without.
func (c *Checker) pooled(at time.Duration) {
	if c.Truth.Stored != nil {
		for b := range c.Truth.Stored {
			c.taint.search(b, func(s *secret, how string) {
				c.Fail(at, "", "the store that all hosts share holds %s, %s", s.what, how)
			})
		}
	}
}

// interned searches the states that two hosts have in the very same memory: these lie in a table of the process, which cannot be listed.
func (c *Checker) interned(last *model.Snapshot, v sim.View) {
	holders := map[*byte]int{}
	for _, k := range last.Replicas {
		if !k.Space.Sealed() {
			continue
		}
		if state, _ := model.InspectSpace(v, k.Host, step.InspectState, k.Space.ID); len(state) > 0 {
			if holders[&state[0]]++; holders[&state[0]] == 2 {
				c.taint.search(state, func(s *secret, how string) {
					c.Fail(last.At, "", "host %d keeps a state in memory that hosts share, and in it %s, %s", k.Host, s.what, how)
				})
			}
		}
	}
}

// given judges that an honest share is for members of its past, each of whom can open her envelope.
func (c *Checker) given(o *model.Operation) {
	role := o.Space.RoleAt(o, o.Space.PastOf(o))
	for _, who := range o.KeyShare.To {
		c.shares++
		if _, known := c.Seeds[who]; role(who) == 0 {
			c.Fail(o.At, "", "host %d gives the key of epoch %s to %s, who has no role in the past of that operation, %s", o.Host, decode.ShortID(o.KeyShare.Epoch.Name), decode.ShortID(who), o)
		} else if known && !c.ShareGivesKey(o, who) {
			c.Fail(o.At, "", "the envelope that host %d made for %s in operation %s does not hold the key of its epoch", o.Host, decode.ShortID(who), o)
		}
	}
}

// kept judges who has the key of an honest operation: whoever began its epoch, whom honest hosts gave it, and whom its author knew a liar
// to have given it. Who is no member in its past has it only where history is shared, by a gift of which its author did not know, and from a
// host that knew of all revokes of her that its author knew of.
func (c *Checker) kept(o *model.Operation) {
	s, x := o.Space, o.Sealed
	if c.sealed++; !x.Opened {
		c.Fail(o.At, "", "nobody can read operation %s of host %d", o, o.Host)
		return
	}
	if r := c.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; r != nil && r.Version != nil {
		return // its past is older than what its host knew
	}
	past := s.PastOf(o)
	role, own := s.RoleAt(o, past), slices.ContainsFunc(x.Epoch.Shares, func(y *model.Operation) bool { return y.Honest && y.KeyShare.Begins })
	for _, gift := range x.Epoch.Shares {
		if gift.Index < 0 {
			continue
		}
		holders := gift.KeyShare.To
		if !gift.Honest {
			holders = slices.DeleteFunc(slices.Clone(holders), func(who decode.Key) bool {
				return !past.Has(gift.Index) || role(who) > 0 || !c.ShareGivesKey(gift, who)
			})
			if gift.KeyShare.Begins && !own {
				holders = append(holders, gift.Author)
			}
		}
		for _, who := range holders {
			unaware := slices.ContainsFunc(s.Revokes[who], func(r *model.RightsOp) bool { return o.RightsPast.Has(r.Number) && !gift.RightsPast.Has(r.Number) })
			if role(who) == 0 && s.HasScopedGrant(who) { // by what both knew, she still had her pass
				var both container.Bitset
				for _, n := range o.RightsPast.Members() {
					if gift.RightsPast.Has(n) {
						both.Add(n)
					}
				}
				unaware = unaware || s.Authorize(both, s.Forks(past)).RoleIn(both)(who) > 0
			}
			if role(who) == 0 && (unaware || past.Has(gift.Index) || s.RightsOps[0].Secrecy == model.JoinedHistory) {
				c.Fail(o.At, "", "host %d sealed operation %s (%s) under epoch %s, whose key %s has by operation %s, and no role in its past", o.Host, o, o.Kind, decode.ShortID(x.Epoch.Name), decode.ShortID(who), gift)
			}
		}
	}
	for _, who := range s.Identities() {
		if (len(s.Revokes[who]) > 0 || s.HasScopedGrant(who)) && role(who) == 0 {
			c.shut++
		}
	}
}

// legible judges at the end that honest members have the keys of what they may read: of all that was written knowing of them, or of all
// where history is shared and somebody is there who could pass the key on. Whom a liar gave a bad envelope has no such promise.
func (c *Checker) legible(s *model.Space, held container.Bitset, last *model.Snapshot) {
	ruling := s.AuthorizeSet(held)
	now := ruling.RoleIn(ruling.RightsOps)
	var readers []model.Replica
	for _, k := range last.Replicas {
		if k.Space == s && k.Set != nil && now(c.Truth.Host(k.Host).Identity) > 0 {
			readers = append(readers, k)
		}
	}
	offered := map[*model.KeyEpoch]bool{}
	for _, e := range s.Epochs {
		offered[e] = slices.ContainsFunc(readers, func(k model.Replica) bool {
			return now(c.SignedIn[k.Host]) >= model.RoleMember && c.HasEpochKey(k.Set.Members, c.SignedIn[k.Host], e)
		})
	}
	for _, o := range s.Ops {
		if !o.Honest || o.Sealed == nil || !held.Has(o.Index) || ruling.IsVoid(o) {
			continue
		}
		then, e := s.Authorize(o.RightsPast, s.Forks(held)).RoleIn(o.RightsPast), o.Sealed.Epoch
		for _, k := range readers {
			who := c.Truth.Host(k.Host).Identity
			switch {
			case c.HasEpochKey(held, who, e):
				c.reads++
			case slices.ContainsFunc(e.Shares, func(x *model.Operation) bool {
				return !x.Honest && x.Index >= 0 && !ruling.IsVoid(x) && x.KeyShare.Envelopes[who] != nil
			}):
			case s.RightsOps[0].Secrecy == model.SharedHistory && offered[e], s.RightsOps[0].Secrecy == model.JoinedHistory && then(who) > 0:
				c.Fail(last.At, "", "%s of host %d is %s and has no key of epoch %s, under which operation %s (%s) is sealed", decode.ShortID(who), k.Host, model.RoleName(now(who)), decode.ShortID(e.Name), o, o.Kind)
			}
		}
	}
}

// glimpsed judges that who was shown a canary had been given its key.
func (c *Checker) glimpsed() {
	for _, g := range c.shown {
		o := c.Ops[g.by.Op]
		if g.who == g.by.Identity || o == nil || o.Sealed == nil {
			continue
		}
		if !slices.ContainsFunc(o.Sealed.Epoch.Shares, func(x *model.Operation) bool { return c.ShareGivesKey(x, g.who) }) {
			c.Fail(o.At, g.by.Event, "host %d shows %s to %s, who was never given its key", g.to, g.what, decode.ShortID(g.who))
		}
	}
}
