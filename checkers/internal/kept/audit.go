package kept

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// audit looks for the texts of one space at the end of a run.
type audit struct {
	*Checker
	space  *model.Space
	end    sim.End
	ledger *prose.Ledger

	hasByzantine bool
	hasConflict  bool // Byzantine voters have certified two checkpoints of one height, which ends their promise

	replicas   []sim.HostID
	signedInAt map[decode.Key]sim.HostID // one of replicas for each user
	readers    []reader                  // of what everyone may read

	retracted map[decode.ElementID][]*model.Operation // what agents derived from something that a user deleted or edited

	views  map[request]*view
	losses map[reader]losses
}

type request struct {
	reader
	prose.Query
}

func (c *Checker) newAudit(space *model.Space, end sim.End) *audit {
	a := &audit{
		Checker: c, space: space, end: end, ledger: prose.NewLedger(c.history, space),
		signedInAt: map[decode.Key]sim.HostID{}, views: map[request]*view{}, losses: map[reader]losses{},
	}
	if len(a.ledger.Tokens) == 0 || end.Cut != "" {
		return a
	}
	a.hasByzantine = a.ledger.Byzantine() != nil
	a.retracted = space.PossibleRetractions()
	a.replicas = a.findReplicas()
	for _, h := range slices.Backward(a.replicas) {
		a.signedInAt[c.history.SignedIn(h)] = h
	}
	delete(a.signedInAt, decode.Key{})
	a.readers = a.findReaders()
	return a
}

// showsConflict reports whether a replica shows conflicting checkpoints, and the reference model knows of rival certificates.
func (a *audit) showsConflict() bool {
	if len(a.replicas) == 0 {
		return false
	}
	finality := reader{a.replicas[0], a.ledger.Owner()}.ask(a.end.View, a.space.ID, map[string]any{"do": "view_finality"})
	if !entry(finality, "conflict").IsTrue() {
		return false
	}
	a.history.TakeSnapshot(a.end.At, a.end.View, true) // which finds the last certificates
	return slices.ContainsFunc(a.space.Checkpoints, func(c *model.Checkpoint) bool { return len(c.Children) > 1 })
}

func (a *audit) run() {
	a.hasConflict = a.hasByzantine && a.showsConflict()
	for _, t := range a.ledger.Tokens {
		p := a.propertyOf(t)
		if p == nil {
			continue
		}
		fate := a.ledger.FateOf(t, a.isSaved)
		switch {
		case a.end.Cut != "":
			p.Skip(skipRunCut)
		case fate.RemovedBy != nil:
			p.Skip(skipRemoved)
		case !t.Placed:
			p.Skip(skipUnplaced)
		default:
			a.check(p, t, &fate)
		}
	}
}

// hasLostSource reports whether a token lies in what an agent has derived from something that was deleted or edited since.
func (a *audit) hasLostSource(t *prose.Token) bool {
	return slices.ContainsFunc(t.Places, func(p prose.Place) bool { return a.retracted[p.Element] != nil })
}

// hasLostReader reports whether a token is only for a key that has accepted a link since. The key is then shown its user's texts.
func (a *audit) hasLostReader(t *prose.Token) bool {
	creator := t.Places[0].Creator()
	return t.Kind.Audience == prose.Creator && a.ledger.UserOf(creator) != creator
}

func (a *audit) isFinal(w *prose.Write) bool { return a.ledger.IsFinal(w) && !a.hasConflict }

// isSaved reports whether a write is final, or else is durable, has reached a replica, and is not shown as invalidated.
func (a *audit) isSaved(w *prose.Write) bool {
	if a.isFinal(w) {
		return true
	}
	return w.DurableAt > 0 && len(a.replicas) > 0 && holds(a.end.View, a.replicas[0], w.TextOp()) && !a.isListedAsLost(w)
}

// isListedAsLost reports whether a replica would list a write in its author's view_invalidated. Only those that can read an encrypted
// write know whether it breaks a rule of its room.
func (a *audit) isListedAsLost(w *prose.Write) bool {
	witnesses := a.replicas[:1]
	if o := a.history.Ops[w.Op]; o != nil && o.Sealed != nil {
		witnesses = a.replicas
	}
	return slices.ContainsFunc(witnesses, func(h sim.HostID) bool { return a.reasonOfLoss(w, h) != "" })
}

// propertyOf returns the property that covers a token, or nil if its user was promised nothing.
func (a *audit) propertyOf(t *prose.Token) *report.Property {
	switch {
	case a.isFinal(t.Write) || a.aged[t.Request]:
		return a.props.final
	case t.DurableAt > 0:
		return a.props.durable
	}
	return nil
}

// isShown reports whether one of some views shows a reader a token, or what has become of it.
func (a *audit) isShown(r reader, queries []prose.Query, t *prose.Token, fate *prose.Fate) bool {
	titleLength := a.history.Truth.Limit(r.host, a.end.View.Life(r.host), truth.TitleLength)
	return slices.ContainsFunc(queries, func(q prose.Query) bool { return a.viewOf(r, q).shows(t, fate, titleLength) })
}

// check asks the readers of a token for it. If it has none, its author may still be shown that it is lost.
func (a *audit) check(p *report.Property, t *prose.Token, fate *prose.Fate) {
	readers, queries := a.readersOf(t), a.queriesFor(t)
	for _, r := range readers {
		if !a.isShown(r, queries, t, fate) {
			a.explain(p, t, fate, r, queries)
			return
		}
	}
	switch {
	case len(readers) > 0:
		a.count(p)
	case a.isShownWithoutEffect(t.Write):
		a.explain(p, t, fate, reader{host: a.replicas[0]}, queries)
	default:
		p.Skip(skipNoReader)
	}
}

// isShownWithoutEffect reports whether view_invalidated says that a write has no effect. An orphaned one has, and may be readable.
func (a *audit) isShownWithoutEffect(w *prose.Write) bool {
	if len(a.replicas) == 0 {
		return false
	}
	reason := a.reasonOfLoss(w, a.replicas[0])
	return reason != "" && reason != "orphaned"
}

// queriesFor returns the requests of which one must show a token. A message that a member sent to a closed room must be in
// Messenger, which shows less than Chat.
func (a *audit) queriesFor(t *prose.Token) []prose.Query {
	room, inRoom := a.ledger.RoomOf(t)
	isRoomsMessage := inRoom && t.Kind.Name == "message" && room.IsClosed() && !room.Contested && !a.ledger.IsRemoved(room.Place)
	if isRoomsMessage && !a.hasLostRoom(&room) && a.wasSentAsMember(t.Places[0].Creation, &room) {
		return []prose.Query{room.Query()}
	}
	return prose.QueriesFor(t)
}

// hasLostRoom reports whether a room's creation is invalidated under charter version 3, which leaves its messages to Chat.
func (a *audit) hasLostRoom(room *prose.Room) bool {
	if room.Creation == nil || len(a.replicas) == 0 {
		return false
	}
	return feature.RoomRights.InCharter(a.space.CharterVersion()) && a.reasonOfLoss(room.Creation, a.replicas[0]) != ""
}

// wasSentAsMember reports whether the node that accepted a message knew of its closed room, and so took its user for a member.
func (a *audit) wasSentAsMember(w *prose.Write, room *prose.Room) bool {
	ground := a.history.Truth
	switch {
	case !truth.Speaks(ground.Host(w.Host), firstRelease, w.Life):
		return false
	case w.Identity != room.Creator() && len(room.Additions(w.Identity)) == 0:
		return false
	}
	hadArrived := room.Creation.DurableAt > 0 && !ground.Disturbed(room.Creation.At, w.At) && ground.Due(room.Creation.DurableAt, 0) < w.At
	return hadArrived || room.WasOpenedBefore(w)
}

// explain decides about a token that a reader is not shown.
func (a *audit) explain(p *report.Property, t *prose.Token, fate *prose.Fate, r reader, queries []prose.Query) {
	reason := a.reasonOfLoss(t.Write, r.host)
	if reason != "" && p == a.props.durable || reason == "" && a.isInTrash(fate, r.host) {
		a.count(p)
		return
	}
	if skip := a.whyUndecided(t, r, queries); reason == "" && skip != "" {
		p.Skip(skip)
		return
	}
	got := "it is not in its author's view_invalidated either"
	if reason != "" {
		got = "its author's view_invalidated lists it as " + reason
	}
	evidence := []decode.Key{t.Op}
	if cause := a.lossesOf(reader{r.host, t.Identity}).causes[t.Op]; cause != (decode.Key{}) {
		got += " by operation " + decode.ShortID(cause)
		evidence = append(evidence, cause)
	}
	excuse := a.excuse(t, fate, r, reason != "")
	if excuse == nil {
		a.Checked++
	}
	p.FailUnless(excuse, report.At(a.end.At, r.host, t.Host).Ops(evidence...).Space(a.space.ID).Known(a.knownDefect(t, fate, r.host)),
		"%s at host %d does not show %s, the %s of %s by host %d, which was %s; %s",
		queries[0].Do, r.host, quote(t.Text), t.Field, t.Write.Kind, t.Host, a.promise(t), got)
}

// whyUndecided returns why it proves nothing that a reader is not shown a token, or "".
func (a *audit) whyUndecided(t *prose.Token, r reader, queries []prose.Query) string {
	switch {
	case a.isCutOff(r, queries):
		return skipCutOff
	case a.history.Truth.Due(t.DurableAt, 0) > a.end.At && !holds(a.end.View, r.host, t.TextOp()):
		return skipNotDue
	}
	return ""
}

// isCutOff reports whether one of some views may have more than it shows.
func (a *audit) isCutOff(r reader, queries []prose.Query) bool {
	return slices.ContainsFunc(queries, func(q prose.Query) bool { return a.viewOf(r, q).isCutOff })
}

// excuse returns why a reader need not be shown a token, or nil.
func (a *audit) excuse(t *prose.Token, fate *prose.Fate, r reader, isListedAsLost bool) *report.Excuse {
	switch excuses := &a.props.excuses; {
	case a.hasLostSource(t):
		return excuses.sourceChanged
	case a.hasLostReader(t):
		return excuses.linked
	case isListedAsLost:
		return nil
	case a.mayHaveOutlastedTrash(t, fate):
		return excuses.retention
	case !holds(a.end.View, r.host, t.TextOp()) && a.mayHaveLostCopies(t):
		return excuses.disksLost
	case a.isAtByzantineMercy(t):
		return excuses.byzantine
	}
	return nil
}

// isInTrash reports whether an owner could restore a container that its creator has deleted.
func (a *audit) isInTrash(fate *prose.Fate, h sim.HostID) bool {
	return slices.ContainsFunc(fate.Swept, func(r prose.Removal) bool {
		return a.viewOf(reader{h, a.ledger.Owner()}, prose.Trash()).texts[label{element: r.Element}]
	})
}

// mayHaveLostCopies reports whether a token's own host no longer offers it, in a run in which hosts lost what they held.
func (a *audit) mayHaveLostCopies(t *prose.Token) bool {
	ground := a.history.Truth
	if ground.InCore(t.Host) && holds(a.end.View, t.Host, t.TextOp()) {
		return false
	}
	for i := range ground.Hosts {
		if h := sim.HostID(i + 1); ground.FaultLastsOn(h) || h == t.Host && ground.IsRetired(h) || a.history.MayHaveLostDisk(h, 0) {
			return true
		}
	}
	return a.hasByzantine
}

// isAtByzantineMercy reports whether a Byzantine user, whose requests are not known, was entitled to remove a token.
func (a *audit) isAtByzantineMercy(t *prose.Token) bool {
	mayBeTheirs := func(p prose.Place) bool { return !a.history.Identities[p.Creator()] }
	if !a.hasByzantine {
		return false
	}
	return a.ledger.HasByzantineAdmin() || t.Kind.AnyWriter || slices.ContainsFunc(t.Places, mayBeTheirs) || a.ledger.MayHaveByzantineHeir(t)
}

// promise says what a token's user was told.
func (a *audit) promise(t *prose.Token) string {
	switch {
	case a.isFinal(t.Write):
		return fmt.Sprintf("final at %v", t.FinalAt)
	case a.aged[t.Request]:
		return fmt.Sprintf("durable at %v and still in effect a minute later", t.DurableAt)
	}
	return fmt.Sprintf("durable at %v", t.DurableAt)
}

func (a *audit) count(p *report.Property) {
	a.Checked++
	p.Check()
}

// reasonOfLoss returns the reason with which a host would list a write in its author's view_invalidated, or "".
func (a *audit) reasonOfLoss(w *prose.Write, h sim.HostID) string {
	reasons := a.lossesOf(reader{h, w.Identity}).reasons
	if w.Sequel != nil && reasons[w.Op] == "" {
		return reasons[w.Sequel.ID]
	}
	return reasons[w.Op]
}

func (a *audit) lossesOf(r reader) losses {
	if _, asked := a.losses[r]; !asked {
		a.losses[r] = r.readLosses(a.end.View, a.space.ID)
	}
	return a.losses[r]
}

func (a *audit) viewOf(r reader, q prose.Query) *view {
	key := request{r, q}
	if a.views[key] == nil {
		a.views[key] = r.read(a.end.View, a.space.ID, q)
	}
	return a.views[key]
}

// quote quotes the beginning of a text.
func quote(text string) string { return fmt.Sprintf("%.60q", text) }
