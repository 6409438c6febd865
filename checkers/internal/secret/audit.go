package secret

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// audit checks the texts of one space at the end of a run.
type audit struct {
	order
	end       sim.End
	ledger    *prose.Ledger
	audiences *prose.Audiences
	replicas  []sim.HostID // honest or not

	texts   []*text
	textsOf map[*model.Request][]*text
}

// text is a token with its audience.
type text struct {
	*prose.Token
	circle *prose.Circle
	marks  []holdings.Mark // those that the run was searched for
	skip   string          // why it has no audience after all
	excuse *report.Excuse  // why outsiders may read it
}

// isPromised reports whether a text has an audience, and no excuse for leaving it.
func (t *text) isPromised() bool { return !t.circle.IsPublic() && t.skip == "" && t.excuse == nil }

// leak is a text that some users can read.
type leak struct {
	host  sim.HostID
	users []decode.Key  // it is no leak if one of them is in the audience
	mark  holdings.Mark // "" for the text's own operation
	what  string        // completes "host N"
	ops   []decode.Key  // the one that gave them the key, and the one that has the copy

	isOwnPlaintext bool // the text's own operation is not encrypted, for which no Byzantine user is to blame
}

func (c *Checker) newAudit(space *model.Space, end sim.End) *audit {
	genesis := space.RightsOps[0]
	a := &audit{
		order: order{c, space, map[*model.Operation]container.Bitset{}}, end: end,
		ledger: prose.NewLedger(c.history, space), textsOf: map[*model.Request][]*text{},
	}
	setting := prose.Setting{
		Space: space.ID, Founders: genesis.Roles, Sealed: space.Sealed(), Joined: genesis.Secrecy == model.JoinedHistory, HasQuota: space.Quota > 0,
		Byzantine: a.ledger.Byzantine(),
	}
	for i := range c.history.Truth.Hosts {
		h := &c.history.Truth.Hosts[i]
		if !slices.Contains(h.Spaces, space.ID) || h.Absent {
			continue
		}
		a.replicas = append(a.replicas, sim.HostID(i+1))
	}
	a.audiences = prose.NewAudiences(a.ledger, setting, &a.order, c.history.Requests)
	return a
}

func (a *audit) run() {
	for _, t := range a.ledger.Tokens {
		if a.IsSigned(t.Request) {
			x := a.newText(t)
			a.texts = append(a.texts, x)
			a.textsOf[t.Request] = append(a.textsOf[t.Request], x)
		}
	}
	a.probe()
	for _, t := range a.texts {
		if t.isPromised() {
			a.check(t)
		}
	}
	a.checkLinks()
	for _, t := range a.texts { // only now, since a text's audience may explain what looks like the leak of another
		a.narrow(t)
	}
	for _, t := range a.texts {
		switch {
		case t.skip != "":
			a.props.notReadable.Skip(t.skip)
			a.props.notShown.Skip(t.skip)
		case t.excuse != nil:
			a.check(t)
		}
	}
}

func (a *audit) newText(t *prose.Token) *text {
	x := &text{Token: t, circle: a.audiences.Of(t)}
	isOld := func(w *prose.Write) bool {
		return truth.SchemaIn(a.history.Truth.Host(w.Host), w.Life) < model.PrivateSchema
	}
	isPlain := func(w *prose.Write) bool {
		return !slices.ContainsFunc(writesOf(w.Request), (*model.Operation).Private)
	}
	isScoped := !x.circle.IsPublic() && x.circle.Name != "space"
	switch {
	case x.circle.IsPublic():
		x.skip = x.circle.Doubt
	case a.opOf(t.Request) == nil:
		x.skip = skipUnsigned
	case isScoped && slices.ContainsFunc(t.Makers(), isOld):
		x.excuse = a.props.excuses.oldWriter
	case x.circle.MayLackRoom && slices.ContainsFunc(t.Makers(), isPlain):
		x.excuse = a.props.excuses.roomInvalidated
	}
	for _, m := range holdings.MarksOf(t.Text) {
		// The users of Byzantine hosts write the same phrases as others, but rarely the same tokens.
		if !a.history.HasByzantine || string(m) != t.Text {
			x.marks = append(x.marks, m)
		}
	}
	return x
}

func (a *audit) check(t *text) {
	own, found := a.leaksOfOperation(t)
	if !found {
		a.props.notReadable.Skip(skipNotFound)
		return
	}
	if t.isPromised() {
		a.Checked++
	}
	marks := slices.DeleteFunc(slices.Clone(t.marks), func(m holdings.Mark) bool { return !a.isConfined(m, t) })
	a.decide(a.props.notReadable, t, append(own, a.leaksOfCopies(t, marks)...))
	switch {
	case len(t.marks) == 0:
		a.props.notShown.Skip(skipNoMark)
	case len(marks) == 0:
		a.props.notShown.Skip(skipRepeated)
	default:
		a.decide(a.props.notShown, t, a.leaksOfReplies(t, marks))
	}
}

// isConfined reports whether users have put a mark only into texts that have an audience, and into searches of their own replica.
// For a text without an excuse, those texts must have none either.
func (a *audit) isConfined(m holdings.Mark, of *text) bool {
	isOpen := func(t *text) bool { return !t.isPromised() && (t.excuse == nil || of.excuse == nil) }
	return len(a.search.SourcesOf(m)) > 0 && !slices.ContainsFunc(a.search.SourcesOf(m), func(r *model.Request) bool {
		staysLocal := r.FirstStatus == step.Denied || r.Kind == "query" || r.Kind == "search_index"
		return !staysLocal && (a.textsOf[r] == nil || slices.ContainsFunc(a.textsOf[r], isOpen))
	})
}

// leaksOfOperation returns the outsiders that can read a text in its own operation, which any replica would give them.
// A text without a mark may occur there by chance too, so it counts only where it is hidden best.
func (a *audit) leaksOfOperation(t *text) (leaks []leak, found bool) {
	var finds []holdings.Find
	best := 0
	for _, o := range writesOf(t.Request) {
		for _, p := range a.search.PartsOf(o.Bytes) {
			if bytes.Contains(p.Bytes, []byte(t.Text)) {
				finds = append(finds, holdings.Find{Op: o, Key: p.Key})
				best = max(best, secrecyOf(p.Key))
			}
		}
	}
	hasMark := holdings.MarksOf(t.Text) != nil
	if !hasMark && t.FirstStatus == step.Denied { // the operation that would hide it may not have been signed
		return nil, false
	}
	for _, f := range slices.Compact(finds) {
		if hasMark || secrecyOf(f.Key) == best {
			leaks = append(leaks, a.readersOf(t, f, a.replicas)...)
		}
	}
	return leaks, finds != nil
}

// secrecyOf ranks no key, that of a space, and that of a scope.
func secrecyOf(key *model.KeyEpoch) int {
	switch {
	case key == nil:
		return 0
	case !key.Private():
		return 1
	}
	return 2
}

// leaksOfCopies returns the outsiders that have received or stored a readable copy of some marks.
func (a *audit) leaksOfCopies(t *text, marks []holdings.Mark) (leaks []leak) {
	for _, m := range marks {
		for _, c := range a.copies[m] {
			if slices.Contains(writesOf(t.Request), c.Op) && c.Key != nil {
				continue // leaksOfOperation has it
			}
			var hosts []sim.HostID
			for _, h := range c.hosts.Members() {
				hosts = append(hosts, sim.HostID(h))
			}
			leaks = append(leaks, a.readersOf(t, c.Find, hosts)...)
		}
	}
	return leaks
}

// readersOf returns those of some hosts that are outside a text's audience and can read a copy.
func (a *audit) readersOf(t *text, f holdings.Find, hosts []sim.HostID) (leaks []leak) {
	place := "a frame or a disk record"
	if f.Op != nil {
		place = fmt.Sprintf("operation %s (%s)", f.Op, f.Op.Kind)
	}
	for _, h := range hosts {
		users := a.history.IdentitiesOf(h)
		hasKey := func(user decode.Key) bool { return a.shareFor(user, f.Key) != nil }
		if slices.ContainsFunc(users, t.circle.Has) || f.Key != nil && !slices.ContainsFunc(users, hasKey) {
			continue
		}
		x := leak{host: h, users: users, mark: f.Mark, what: "can read it in " + place + ", where it is not encrypted"}
		x.isOwnPlaintext = f.Key == nil && f.Mark == ""
		for _, user := range users {
			if share := a.shareFor(user, f.Key); share != nil {
				x.what = fmt.Sprintf("can decrypt it in %s with the key that operation %s gave to %s", place, share, decode.ShortID(user))
				x.ops = []decode.Key{share.ID}
			}
		}
		if f.Op != nil && f.Op != a.opOf(t.Request) {
			x.ops = append(x.ops, f.Op.ID)
		}
		leaks = append(leaks, x)
	}
	return leaks
}

func (a *audit) shareFor(user decode.Key, key *model.KeyEpoch) *model.Operation {
	if key == nil {
		return nil
	}
	return a.history.ExposingShare(user, key)
}

// leaksOfReplies returns the outsiders that were shown some marks.
func (a *audit) leaksOfReplies(t *text, marks []holdings.Mark) (leaks []leak) {
	for _, m := range marks {
		for _, s := range a.shows[m] {
			if !t.circle.Has(s.user) {
				what := fmt.Sprintf("showed it to %s in %s at %v", decode.ShortID(s.user), s.how, s.at)
				leaks = append(leaks, leak{host: s.host, users: []decode.Key{s.user}, mark: m, what: what})
			}
		}
	}
	return leaks
}

// decide counts one case of a property. It reports the first leak that nothing explains, or else the first that a known defect does.
func (a *audit) decide(p *report.Property, t *text, leaks []leak) {
	leaks = slices.DeleteFunc(leaks, func(x leak) bool { return a.hasOtherSource(x) || a.isOwnHint(t, x) })
	if len(leaks) == 0 {
		p.Check()
		return
	}
	excuse := t.excuse
	unbetrayed := slices.DeleteFunc(slices.Clone(leaks), func(x leak) bool { return !x.isOwnPlaintext && a.mayBeBetrayed(t, x.mark) })
	if len(unbetrayed) > 0 {
		leaks = unbetrayed
	} else if excuse == nil {
		excuse = a.props.excuses.byzantine
	}
	if excuse == nil {
		a.putUnexplainedFirst(t, leaks)
	}
	x := leaks[0]
	where := report.At(a.end.At, x.host, t.Host).Ops(a.evidenceOf(t, x)...).Space(a.space.ID)
	if excuse == nil {
		where = where.Known(a.knownDefect(t, x))
	}
	p.FailUnless(excuse, where, "%.60q, the %s of %s by host %d, is for its %s alone, but host %d %s",
		strings.TrimSpace(t.Text), t.Field, t.Write.Kind, t.Host, t.circle.Name, x.host, x.what)
}

// evidenceOf returns the operations of a leak: the text's own, those that carried or copied it, and those that decide whether
// the outsider may read it.
func (a *audit) evidenceOf(t *text, x leak) []decode.Key {
	evidence := append([]decode.Key{a.opOf(t.Request).ID}, x.ops...)
	var related []*model.Operation
	for _, c := range a.copies[x.mark] {
		related = append(related, c.Op)
	}
	for _, user := range x.users {
		for _, r := range t.circle.RequestsAbout(user) {
			related = append(related, a.opOf(r))
		}
	}
	for _, o := range related {
		if o != nil && !slices.Contains(evidence, o.ID) {
			evidence = append(evidence, o.ID)
		}
	}
	return evidence
}

// hasOtherSource reports whether the users of a leak have typed its mark, or may read another text that has it.
// What a Byzantine user has typed too, anyone may have from there.
func (a *audit) hasOtherSource(x leak) bool {
	if a.history.IsTypedOnByzantineHost(string(x.mark)) {
		return true
	}
	mayRead := func(t *text) bool { return slices.ContainsFunc(x.users, t.circle.Has) }
	return slices.ContainsFunc(a.search.SourcesOf(x.mark), func(r *model.Request) bool {
		isTyped := slices.Contains(x.users, r.Identity) || r.Host == x.host && r.Identity == decode.Key{}
		return isTyped || slices.ContainsFunc(a.textsOf[r], mayRead)
	})
}

// isOwnHint reports whether a device that may read a text has had an agent quote it for its user alone, and a leak is to another
// device of that user.
func (a *audit) isOwnHint(t *text, x leak) bool {
	return slices.ContainsFunc(a.copies[x.mark], func(c *copies) bool {
		o := c.Op
		if o == nil || !model.OfAgent(o.Request) || !o.Stored() || !t.circle.Has(o.Author) {
			return false
		}
		return slices.ContainsFunc(x.users, func(device decode.Key) bool { return o.IsPersonalTo(device, a.end.At) })
	})
}

// withCopies returns a text and the others that have one of its marks.
func (a *audit) withCopies(t *text, m holdings.Mark) []*text {
	texts := []*text{t}
	for _, r := range a.search.SourcesOf(m) {
		texts = append(texts, a.textsOf[r]...)
	}
	return texts
}

func (a *audit) mayBeBetrayed(t *text, m holdings.Mark) bool {
	return slices.ContainsFunc(a.withCopies(t, m), func(x *text) bool { return x.circle.HasByzantine })
}
