package checkers

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// canaryMark stands before a canary in what a person writes.
const canaryMark = "canary:"

// confidentiality judges sealed spaces (SEC-1; I22). By taint: no canary of a text and no private or data key is in anything that an
// honest host sends, stores, notes or runs, nor in what the hosts of one process share, and a canary is shown to nobody without its key.
// Beacons, relays and signaling services have nothing but what came over links. And by who was given which key: none but members, none
// of the removed for what follows, and members all.
type confidentiality struct {
	tally
	*book
	taint   taint
	keys    map[*epoch]bool // that are looked for
	devices map[string]bool
	sent    []byte // last: a broadcast shares its bytes
	shown   []glimpse
	glimpse map[glimpse]bool

	canaries, shares, sealed, shut, reads int
}

// glimpse is a canary that a person was shown.
type glimpse struct {
	*secret
	who key
	to  sim.HostID
}

func newConfidentiality(b *book) *confidentiality {
	return &confidentiality{tally: tally{name: "confidentiality"}, book: b, keys: map[*epoch]bool{}, devices: map[string]bool{}, glimpse: map[glimpse]bool{}}
}

// Name implements sim.Checker.
func (c *confidentiality) Name() string { return c.name }

// Wants implements sim.Checker.
func (c *confidentiality) Wants() sim.Kinds {
	return c.book.wants() | sim.OnSend | sim.OnCommit | sim.OnRun
}

// Observe implements sim.Checker.
func (c *confidentiality) Observe(e *sim.Event) {
	if e.Kind&c.book.wants() != 0 {
		c.observe(e)
	}
	host := c.truth.host(e.Host)
	if !host.Honest {
		return
	}
	switch x := e.Effect.(type) {
	case nil:
		if e.Kind == sim.OnBoot && e.Life == 1 {
			c.taint.add(&secret{what: fmt.Sprintf("the identity key of host %d", e.Host)}, host.Seed[:])
			c.taint.add(&secret{what: fmt.Sprintf("the exchange key of host %d", e.Host)}, scalarOf(host.Seed))
		} else if e.Kind == sim.OnRequest {
			c.written(c.asked[asking{e.Host, e.Input.(*step.Request).ID}])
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
		if o := c.noted; o != nil && o.honest && o.share != nil && o.share.epoch.key != nil && !c.keys[o.share.epoch] {
			c.keys[o.share.epoch] = true
			c.taint.add(&secret{what: "the key of epoch " + short(o.share.epoch.name)}, o.share.epoch.key)
		}
		c.search(e, "notes", x.Data, []byte(x.Text))
	case *step.Reply:
		c.taint.search(x.Body, func(s *secret, how string) {
			if g := (glimpse{s, c.signedIn[e.Host], e.Host}); s.by == nil {
				c.fail(e.Key.At, e.ID(), "host %d shows %s, %s", e.Host, s.what, how)
			} else if !c.glimpse[g] {
				c.glimpse[g], c.shown = true, append(c.shown, g)
			}
		})
	}
}

// written takes the canaries of a request.
func (c *confidentiality) written(r *request) {
	if s := c.byID[r.space]; s != nil && s.sealed() {
		for _, rest := range bytes.Split(r.body, []byte(canaryMark))[1:] {
			if len(rest) >= 32 {
				c.canaries++
				c.taint.add(&secret{what: fmt.Sprintf("the text of request %d (%s) of host %d", r.id, r.do, r.host), by: r}, rest[:32])
			}
		}
	}
}

// stored searches records. That of the device key is the one secret that a disk must have.
func (c *confidentiality) stored(e *sim.Event, records []step.Record) {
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

func (c *confidentiality) search(e *sim.Event, deed string, parts ...[]byte) {
	for _, b := range parts {
		c.taint.search(b, func(s *secret, how string) { c.fail(e.Key.At, e.ID(), "host %d %s %s, %s", e.Host, deed, s.what, how) })
	}
}

// Sample implements sim.Checker.
func (*confidentiality) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *confidentiality) Verdict(end sim.End) sim.Verdict {
	last := c.look(end.At, end.View, true)
	held, epochs := c.union(last), 0
	for _, s := range c.spaces {
		if !s.sealed() {
			continue
		}
		epochs += len(s.epochs)
		nonces := map[string]*operation{}
		for _, o := range s.ops {
			switch {
			case !o.honest:
			case o.share != nil:
				c.given(o)
			case o.box != nil:
				c.kept(o)
				nonce := string(o.box.epoch.name[:]) + string(o.box.nonce)
				if twin := nonces[nonce]; twin != nil {
					c.fail(o.at, "", "operations %s and %s are sealed with one key and one nonce", twin, o)
				}
				nonces[nonce] = o
			case o.rule == nil && o.kind != placeKind:
				c.fail(o.at, "", "host %d signed operation %s (%s) of a sealed space in plain", o.host, o, o.kind)
			}
		}
		if end.Cut == "" {
			c.legible(s, held[s.number], last)
		}
	}
	c.glimpsed()
	c.checked = c.sealed
	c.metric("secrets looked for", float64(c.taint.secrets), "")
	c.metric("bytes searched", float64(c.taint.searched), "B")
	c.metric("bytes inflated", float64(c.taint.inflated), "B")
	c.metric("canaries shown to readers", float64(len(c.shown)), "")
	c.metric("epochs", float64(epochs), "")
	c.metric("envelopes", float64(c.shares), "")
	c.metric("operations kept from one who was removed", float64(c.shut), "")
	c.metric("operations that a member can read", float64(c.reads), "")
	told := counts(c.taint.secrets, "secrets sought", c.canaries, "of them canaries", c.taint.searched>>10, "KiB searched",
		c.sealed, "operations sealed", epochs, "epochs", c.shut, "times kept from the removed")
	c.pooled(end.At) // uncounted: how much a process shares is no function of the seed
	c.interned(last, end.View)
	return c.verdict(end, told)
}

// pooled searches the table of opened operations, which all honest hosts share, with a key or without.
func (c *confidentiality) pooled(at time.Duration) {
	if c.truth.Stored != nil {
		for b := range c.truth.Stored {
			c.taint.search(b, func(s *secret, how string) {
				c.fail(at, "", "the store that all hosts share holds %s, %s", s.what, how)
			})
		}
	}
}

// interned searches the states that two hosts have in the very same memory: these lie in a table of the process, which cannot be listed.
func (c *confidentiality) interned(last *snapshot, v sim.View) {
	holders := map[*byte]int{}
	for _, k := range last.hold {
		if !k.space.sealed() {
			continue
		}
		if state, _ := answer(v, k.host, step.InspectState, k.space.id); len(state) > 0 {
			if holders[&state[0]]++; holders[&state[0]] == 2 {
				c.taint.search(state, func(s *secret, how string) {
					c.fail(last.at, "", "host %d keeps a state in memory that hosts share, and in it %s, %s", k.host, s.what, how)
				})
			}
		}
	}
}

// roleAt gives the roles by the causal past of an operation, with the forks that this shows.
func (s *space) roleAt(o *operation, past bitset) func(key) int {
	return s.ruling(o.past, s.forks(past)).roleIn(o.past)
}

// given judges that an honest share is for members of its past, each of whom can open her envelope.
func (c *confidentiality) given(o *operation) {
	role := o.space.roleAt(o, o.space.pastOf(o))
	for _, who := range o.share.to {
		c.shares++
		if _, known := c.seeds[who]; role(who) == 0 {
			c.fail(o.at, "", "host %d gives the key of epoch %s to %s, who has no role in the past of that operation, %s", o.host, short(o.share.epoch.name), short(who), o)
		} else if known && !c.gives(o, who) {
			c.fail(o.at, "", "the envelope that host %d made for %s in operation %s does not hold the key of its epoch", o.host, short(who), o)
		}
	}
}

// kept judges who has the key of an honest operation: whoever began its epoch, whom honest hosts gave it, and whom its author knew a liar
// to have given it. Who is no member in its past has it only where history is shared, by a gift of which its author did not know, and from a
// host that knew of all revokes of her that its author knew of.
func (c *confidentiality) kept(o *operation) {
	s, x := o.space, o.box
	if c.sealed++; !x.opened {
		c.fail(o.at, "", "nobody can read operation %s of host %d", o, o.host)
		return
	}
	if r := c.asked[asking{o.host, o.request}]; r != nil && r.version != nil {
		return // its past is older than what its host knew
	}
	past := s.pastOf(o)
	role, own := s.roleAt(o, past), slices.ContainsFunc(x.epoch.shares, func(y *operation) bool { return y.honest && y.share.begins })
	for _, gift := range x.epoch.shares {
		if gift.index < 0 {
			continue
		}
		holders := gift.share.to
		if !gift.honest {
			holders = slices.DeleteFunc(slices.Clone(holders), func(who key) bool { return !past.has(gift.index) || role(who) > 0 || !c.gives(gift, who) })
			if gift.share.begins && !own {
				holders = append(holders, gift.author)
			}
		}
		for _, who := range holders {
			unaware := slices.ContainsFunc(s.revokes[who], func(r *rule) bool { return o.past.has(r.number) && !gift.past.has(r.number) })
			if role(who) == 0 && s.passed(who) { // by what both knew, she still had her pass
				var both bitset
				for _, n := range o.past.members() {
					if gift.past.has(n) {
						both.add(n)
					}
				}
				unaware = unaware || s.ruling(both, s.forks(past)).roleIn(both)(who) > 0
			}
			if role(who) == 0 && (unaware || past.has(gift.index) || s.rules[0].secrecy == joinedHistory) {
				c.fail(o.at, "", "host %d sealed operation %s (%s) under epoch %s, whose key %s has by operation %s, and no role in its past", o.host, o, o.kind, short(x.epoch.name), short(who), gift)
			}
		}
	}
	for _, who := range s.people() {
		if (len(s.revokes[who]) > 0 || s.passed(who)) && role(who) == 0 {
			c.shut++
		}
	}
}

// legible judges at the end that honest members have the keys of what they may read: of all that was written knowing of them, or of all
// where history is shared and somebody is there who could pass the key on. Whom a liar gave a bad envelope has no such promise.
func (c *confidentiality) legible(s *space, held bitset, last *snapshot) {
	ruling := s.whole(held)
	now := ruling.roleIn(ruling.rules)
	var readers []holding
	for _, k := range last.hold {
		if k.space == s && k.set != nil && now(c.truth.host(k.host).Identity) > 0 {
			readers = append(readers, k)
		}
	}
	offered := map[*epoch]bool{}
	for _, e := range s.epochs {
		offered[e] = slices.ContainsFunc(readers, func(k holding) bool {
			return now(c.signedIn[k.host]) >= member && c.holds(k.set.members, c.signedIn[k.host], e)
		})
	}
	for _, o := range s.ops {
		if !o.honest || o.box == nil || !held.has(o.index) || ruling.void(o) {
			continue
		}
		then, e := s.ruling(o.past, s.forks(held)).roleIn(o.past), o.box.epoch
		for _, k := range readers {
			who := c.truth.host(k.host).Identity
			switch {
			case c.holds(held, who, e):
				c.reads++
			case slices.ContainsFunc(e.shares, func(x *operation) bool {
				return !x.honest && x.index >= 0 && !ruling.void(x) && x.share.envelopes[who] != nil
			}):
			case s.rules[0].secrecy == sharedHistory && offered[e], s.rules[0].secrecy == joinedHistory && then(who) > 0:
				c.fail(last.at, "", "%s of host %d is %s and has no key of epoch %s, under which operation %s (%s) is sealed", short(who), k.host, roleName(now(who)), short(e.name), o, o.kind)
			}
		}
	}
}

// glimpsed judges that who was shown a canary had been given its key.
func (c *confidentiality) glimpsed() {
	for _, g := range c.shown {
		o := c.ops[g.by.op]
		if g.who == g.by.who || o == nil || o.box == nil {
			continue
		}
		if !slices.ContainsFunc(o.box.epoch.shares, func(x *operation) bool { return c.gives(x, g.who) }) {
			c.fail(o.at, g.by.event, "host %d shows %s to %s, who was never given its key", g.to, g.what, short(g.who))
		}
	}
}
