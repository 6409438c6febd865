package gone

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// audit looks for the deleted texts of one space at the end of a run.
type audit struct {
	*Checker
	space  *model.Space
	end    sim.End
	ledger *prose.Ledger
	writes prose.Writes // about documents and erasure

	servers  []sim.HostID // on which erasure depends: beacons and hosts without a node
	members  []sim.HostID // the honest hosts of the core that replicate the space
	replicas []sim.HostID // those that run a release with erasure at the end
	clocks   map[sim.HostID]truth.Clock
	sets     []*model.OpSet // the operations of the replicas at the end

	void         map[decode.Key]bool // the operations that have no effect at some replica
	unauthorized map[decode.Key]bool // those of them whose authors lacked the right
}

// text is one mark of a user's text, with all that holds it.
type text struct {
	mark     holdings.Mark
	tokens   []*prose.Token     // several if an edit repeats it
	carriers []*model.Operation // theirs, and those that nodes and agents derived from them

	deletions [][]deletion   // by token
	deletion  *prose.Write   // the one that decides due
	due       time.Duration  // by when the beacons must have erased it
	excuse    *report.Excuse // why they may not have
}

// deletion is a request that deletes a token, at one of its places.
type deletion struct {
	*prose.Write
	place prose.Place
	doubt *report.Excuse // why it may erase nothing
}

func (c *Checker) newAudit(space *model.Space, end sim.End) *audit {
	a := &audit{
		Checker: c, space: space, end: end, ledger: prose.NewLedger(c.history, space),
		clocks: map[sim.HostID]truth.Clock{}, void: map[decode.Key]bool{}, unauthorized: map[decode.Key]bool{},
	}
	a.writes = prose.WritesOf(space.ID, c.history.Requests,
		eraseRequest, "revoke", "apply_block_op", "suggest_block_op", "undo_edit", "redo_edit", "restore_blocks", "save_version",
		"accept_suggestion", "merge_branch")
	for i := range c.history.Truth.Hosts {
		a.addHost(sim.HostID(i + 1))
	}
	a.omitSpareBeacon()
	a.findInvalidated()
	return a
}

func (a *audit) addHost(id sim.HostID) {
	ground := a.history.Truth
	h := ground.Host(id)
	if h.Beacon || h.Nodeless {
		a.servers = append(a.servers, id)
	}
	switch {
	case !a.replicates(id, a.space), !h.Honest:
	case ground.InCore(id):
		a.members = append(a.members, id)
		if a.end.View.Up(id) && truth.Speaks(h, feature.Erasure.Release(), a.end.View.Life(id)) {
			a.replicas = append(a.replicas, id)
		}
	}
}

// findInvalidated records the operations that have no effect at a replica: by its rights, or by the rules of rooms and applications.
// The reference model derives them from the replica's operations, so a node cannot excuse itself.
func (a *audit) findInvalidated() {
	for _, k := range a.history.TakeSnapshot(a.end.At, a.end.View, true).Replicas {
		if k.Space != a.space || k.Set == nil || !slices.Contains(a.replicas, k.Host) {
			continue
		}
		a.sets = append(a.sets, k.Set)
		ids := k.Set.VoidIDs()
		for op := range slices.Chunk(ids, len(decode.Key{})) {
			a.void[decode.ToKey(op)] = true
			a.unauthorized[decode.ToKey(op)] = true
		}
		if len(k.Set.Invalid) > 0 {
			continue
		}
		for _, o := range k.Set.Forbidden(k.Set.StateSeenBy(a.history.SignedIn(k.Host), k.Release, ids)) {
			a.void[o.ID] = true
		}
	}
}

func (a *audit) run() {
	var due, excused []*text
	for _, t := range a.texts() {
		isDeleted, skip := a.decide(t)
		switch {
		case !isDeleted:
		case skip != "":
			a.skip(skip)
		case t.excuse != nil:
			excused = append(excused, t)
		default:
			due = append(due, t)
		}
	}
	due = append(due, excused...) // last, since only the first texts get views of their own
	if len(due) > 0 {
		a.probe(due)
	}
	for _, t := range due {
		a.check(t)
	}
}

func (a *audit) skip(reason string) {
	for _, p := range a.props.all() {
		p.Skip(reason)
	}
}

// texts returns the marks of the ledger's tokens. A token without one is a text without a mark.
func (a *audit) texts() (all []*text) {
	byMark := map[holdings.Mark]*text{}
	for _, t := range a.ledger.Tokens {
		marks := holdings.MarksOf(t.Text)
		if marks == nil {
			all = append(all, &text{tokens: []*prose.Token{t}})
		}
		for _, m := range marks {
			if byMark[m] == nil {
				byMark[m] = &text{mark: m}
				all = append(all, byMark[m])
			}
			byMark[m].tokens = append(byMark[m].tokens, t)
		}
	}
	if !a.space.HasCheckpoints() {
		return all
	}
	for _, o := range a.space.StoredOps() {
		for _, f := range a.search.InOp(o.Bytes) {
			if t := byMark[f.Mark]; t != nil && !slices.Contains(t.carriers, o) {
				t.carriers = append(t.carriers, o)
			}
		}
	}
	return all
}

// decide reports whether users asked to delete a text. If so, it sets its deadline and excuse, or returns why it is not evaluated.
func (a *audit) decide(t *text) (isDeleted bool, skip string) {
	for _, token := range t.tokens {
		own, isRestored := a.deletionsOf(token, t)
		t.deletions = append(t.deletions, own)
		isDeleted = isDeleted || len(own) > 0 || isRestored
		switch {
		case len(own) > 0 && (a.invalidatedAt(token) != truth.Forever || a.isOldButPromised(token, own)):
			// Nothing exempts it.
		case len(own) > 0:
			t.excuse = cmp.Or(t.excuse, a.exemption(token), own[0].doubt)
		case isRestored:
			skip = cmp.Or(skip, skipRestored)
		default:
			skip = cmp.Or(skip, skipCopied)
		}
	}
	switch {
	case !isDeleted || skip != "":
		return isDeleted, skip
	case t.mark == "":
		return true, skipNoMark
	}
	var derived []*model.Operation
	for _, o := range t.carriers {
		switch {
		case slices.ContainsFunc(t.tokens, func(token *prose.Token) bool { return a.history.RequestOf(o) == token.Request }):
		case strings.HasPrefix(o.Kind, "compute."):
			t.excuse = cmp.Or(t.excuse, a.props.excuses.task)
		case a.isCopy(o, t.mark):
			return true, skipCopied
		default:
			derived = append(derived, o)
		}
	}
	if derived != nil && slices.ContainsFunc(t.tokens, func(token *prose.Token) bool { return a.void[token.Op] }) {
		t.excuse = cmp.Or(t.excuse, a.props.excuses.invalidated) // what was derived from it has effect, and is not deleted
	}
	if slices.ContainsFunc(derived, a.isStranded) {
		t.excuse = cmp.Or(t.excuse, a.props.excuses.notDurable)
	}
	a.setDeadline(t, derived, a.listedAt)
	if t.due == truth.Forever {
		t.excuse = cmp.Or(t.excuse, a.props.excuses.noEraser)
		a.setDeadline(t, derived, a.listedAtBest)
	}
	switch {
	case a.end.Cut != "":
		return true, skipRunCut
	case !slices.ContainsFunc(a.replicas, func(h sim.HostID) bool { return a.isDue(t, boot{h, a.end.View.Life(h)}, a.end.At) }):
		return true, skipNotDue
	}
	return true, ""
}

// isStranded reports whether a user's write never became durable, and no replica can apply it. Its author's disk may still have it.
func (a *audit) isStranded(o *model.Operation) bool {
	r := a.history.RequestOf(o)
	return r != nil && r.DurableAt == 0 && !slices.ContainsFunc(a.sets, func(set *model.OpSet) bool { return set.Has(o.ID) })
}

// exemption returns why no deletion erases a token, or nil.
func (a *audit) exemption(token *prose.Token) *report.Excuse {
	o := a.history.Ops[token.Op]
	isLost := func(p prose.Place) bool { return a.void[p.Op()] }
	switch {
	case !a.space.HasCheckpoints():
		return a.props.excuses.noCheckpoints
	case o != nil && a.space.MayBeBeforeUpgrade(o):
		return a.props.excuses.beforeUpgrade
	case slices.ContainsFunc(token.Places, isLost):
		return a.props.excuses.invalidated
	}
	return a.doubtOfWrite(token.Write)
}

// doubtOfWrite returns why the replicas may not all apply a write, or nil.
func (a *audit) doubtOfWrite(w *prose.Write) *report.Excuse {
	o := a.history.Ops[w.Op]
	switch {
	case w.DurableAt == 0 || o == nil || o.Index < 0:
		return a.props.excuses.notDurable
	case a.void[w.Op]:
		return a.props.excuses.invalidated
	}
	return nil
}

// deletionsOf returns the deletions of a token that are beyond doubt, or else the others. It leaves out those that somebody asked
// to restore, and reports whether there were any.
func (a *audit) deletionsOf(token *prose.Token, t *text) (all []deletion, isRestored bool) {
	if len(t.tokens) == 1 {
		all = a.cutsOf(token, cmp.Or(string(t.mark), token.Text))
	}
	for _, d := range a.ledger.DeletionsOf(token) {
		user := d.User
		isOwn := user == d.Place.Creator() && (d.Depth == 0 || user == token.User)
		isOfRoom := d.Depth == len(token.Places)
		doubt := a.doubtOfWrite(d.Write)
		switch {
		case d.Restored:
			isRestored = true
			continue
		case !isOwn && !a.ledger.MayBeAdmin(user):
			doubt = a.props.excuses.swept
		case !isOwn && !a.ledger.IsAlwaysAdmin(user), isOfRoom && a.void[d.Place.Op()]:
			doubt = a.props.excuses.invalidated
		}
		all = append(all, deletion{d.Write, d.Place, doubt})
	}
	if slices.ContainsFunc(all, func(d deletion) bool { return d.doubt == nil }) {
		all = slices.DeleteFunc(all, func(d deletion) bool { return d.doubt != nil })
	}
	return all, isRestored
}

// setDeadline sets a text's deadline, given the operations that were derived from its tokens.
func (a *audit) setDeadline(t *text, derived []*model.Operation, list listing) {
	t.due = 0
	listedAt := time.Duration(0)
	for i, token := range t.tokens {
		listedAt = max(listedAt, a.raiseDeadline(t, token, t.deletions[i], list))
	}
	for _, o := range derived {
		t.due = max(t.due, a.erasedAt(list(o, max(listedAt, a.arrivedAt(o)), !o.Private())))
	}
}

// raiseDeadline raises a text's deadline to that of one of its tokens, and returns by when that token must have been listed.
func (a *audit) raiseDeadline(t *text, token *prose.Token, deletions []deletion, list listing) (listedAt time.Duration) {
	o, due := a.operationWith(token), truth.Forever
	keptAt := a.keptUnreadAt(o)
	if settledAt := a.invalidatedAt(token); settledAt != truth.Forever {
		t.deletion = deletions[0].Write
		listedAt = list(o, max(settledAt, keptAt, t.deletion.At), true)
		t.due = max(t.due, a.erasedAt(listedAt))
		return listedAt
	}
	listedAt = truth.Forever
	for _, d := range deletions {
		listed := a.listedAfter(token, d, keptAt, list)
		if listed == truth.Forever && keptAt == 0 {
			listed = a.listedOnLeavingAt(token, d)
		}
		listedAt = min(listedAt, listed)
		if erased := min(a.erasedAt(listed), a.erasedOnRequestAt(token, d)); erased <= due {
			due, t.deletion = erased, d.Write
		}
	}
	t.due = max(t.due, due)
	return listedAt
}

// listedAfter returns the time by which a node that stays in the space must have asked to erase a token after one of its deletions,
// or truth.Forever. keptAt is the result of keptUnreadAt.
func (a *audit) listedAfter(token *prose.Token, d deletion, keptAt time.Duration, list listing) time.Duration {
	room, inRoom := a.ledger.RoomOf(token)
	mayHaveLeftRoom := inRoom && room.HasRemovals()
	authorReads := !mayHaveLeftRoom || d.Identity == token.Identity && keptAt == 0
	return list(a.operationWith(token), max(d.At, d.DurableAt, token.DurableAt, keptAt), authorReads)
}

// listedOnLeavingAt returns the time by which a token must have been listed because its author left the space after deleting it,
// or truth.Forever.
func (a *audit) listedOnLeavingAt(token *prose.Token, d deletion) time.Duration {
	leftAt := a.leftAfter(token, d)
	if leftAt == truth.Forever {
		return truth.Forever
	}
	return a.listedAtBest(a.operationWith(token), leftAt, true)
}

// erasedOnRequestAt returns the time by which the beacons must have erased a deleted token because its author asked for that, or
// truth.Forever.
func (a *audit) erasedOnRequestAt(token *prose.Token, d deletion) time.Duration {
	for _, w := range a.writes.Naming("element", d.place.Element, eraseRequest) {
		sawDeletion := a.precedes(d.Op, w.Op) && a.precedes(token.Op, w.Op) && d.Host == w.Host && d.RepliedAt <= w.At
		if !sawDeletion || w.Identity != token.Identity || a.doubtOfWrite(w) != nil {
			continue
		}
		if a.history.Ops[w.Op].User == a.history.Ops[token.Op].User { // else the key has become a linked device in between
			return a.afterCalm(0, w.DurableAt, certifyingTime)
		}
	}
	return truth.Forever
}

// isCopy reports whether an operation that is not a token's has its mark because a user put it there.
func (a *audit) isCopy(o *model.Operation, m holdings.Mark) bool {
	r := a.history.RequestOf(o)
	switch {
	case !o.Honest || a.space.MayBeBeforeUpgrade(o):
		return true
	case r == nil || model.OfAgent(r.ID):
		return false
	}
	copiesByItself := r.Kind == "create_task_from" || r.Kind == "record_subscription" // a record keeps the name of its plan
	return copiesByItself || slices.Contains(a.search.SourcesOf(m), r)
}

// isInOtherSpace reports whether a user has also written a mark in another space. A disk or a frame may then have it from there.
func (a *audit) isInOtherSpace(m holdings.Mark) bool {
	return slices.ContainsFunc(a.search.SourcesOf(m), func(r *model.Request) bool { return r.Space != a.space.ID && r.Signed != nil })
}

// isDue reports whether a text must be gone from a host at some time in one of its boots.
func (a *audit) isDue(t *text, b boot, at time.Duration) bool {
	hasErasure := truth.Speaks(a.history.Truth.Host(b.host), feature.Erasure.Release(), b.life)
	return hasErasure && slices.Contains(a.members, b.host) && a.caughtUpAt(b, t.due) <= at
}

// check reports the late sightings of a text. If another space has it too, only this space's operations, graph and views count.
func (a *audit) check(t *text) {
	var space decode.Key
	if a.isInOtherSpace(t.mark) {
		space = a.space.ID
	}
	isIrrelevant := func(s *sighting) bool { return s.space != space || !a.isDue(t, s.boot, s.at) }
	late := slices.DeleteFunc(slices.Clone(a.sightingsOf(t.mark).all), isIrrelevant)
	if len(late) > 0 && t.excuse == nil {
		t.excuse = a.excuse()
	}
	if len(late) == 0 || t.excuse == nil {
		a.Checked++
	}
	for _, p := range a.props.all() {
		if i := slices.IndexFunc(late, func(s *sighting) bool { return s.property == p }); i >= 0 {
			a.fail(t, late[i])
		} else {
			p.Check()
		}
	}
}

func (a *audit) fail(t *text, s *sighting) {
	token, form := t.tokens[0], s.Form
	if s.Key != nil {
		form = "encrypted"
	}
	if s.Op != nil {
		form += ", in " + s.Op.Kind + " " + s.Op.String()
	}
	s.property.FailUnless(t.excuse, report.At(s.at, s.host, token.Host).Ops(token.Op, t.deletion.Op).Space(a.space.ID).Known(a.knownDefect(t)).
		Want("gone by %v", a.caughtUpAt(s.boot, t.due).Round(time.Millisecond)).Got("there at %v", s.at),
		"host %d has %.60q, the %s of %s, in %s (%s), although %s deleted it at %v",
		s.host, token.Text, token.Field, token.Write.Kind, s.where, form, t.deletion.Kind, t.deletion.RepliedAt)
}

// excuse returns why the space may erase nothing, or not what honest users have deleted, or nil.
func (a *audit) excuse() *report.Excuse {
	ground := a.history.Truth
	placement := &ground.Spaces[a.space.Number].Placement
	votes := func(h sim.HostID) bool { return a.history.CanVote(h, a.space.ID, 0, a.end.View) }
	remains := func(h sim.HostID) bool { return ground.ServesNow(h, a.end.View) && !a.history.MayHaveLostDisk(h, 0) }
	hasWrongClock := slices.ContainsFunc(placement.Beacons, func(h sim.HostID) bool { return !ground.Works(h, truth.Clocks, 0, truth.Forever) })
	hasBranches := slices.ContainsFunc(a.space.Checkpoints, func(c *model.Checkpoint) bool { return len(c.Children) > 1 })
	mayRestore := func(o *model.Operation) bool {
		return !o.Honest && slices.Contains([]string{model.RestoreKind, "rights.erasure", "undo_edit", "restore_blocks", "save_version"}, o.Kind)
	}
	switch {
	case !truth.QuorumMet(placement, votes) || hasWrongClock || hasBranches:
		return a.props.excuses.noQuorum
	case !truth.QuorumMet(a.lastVoters(), remains): // the space has moved to beacons that are lost
		return a.props.excuses.noQuorum
	case slices.ContainsFunc(a.space.Ops, mayRestore):
		return a.props.excuses.byzantine
	}
	return nil
}

// lastVoters returns the beacons that would certify the space's next checkpoint, unless its checkpoints branch.
func (a *audit) lastVoters() *truth.Placement {
	if !a.space.HasCheckpoints() {
		return &a.history.Truth.Spaces[a.space.Number].Placement
	}
	return new(a.space.Checkpoints[len(a.space.Checkpoints)-1].Voters.Placement())
}
