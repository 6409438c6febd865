package node

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/editor"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/ingestion"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// erasure is what a node keeps to erase deleted text, from charter version 3 on. It lists what its user sees deleted (package
// trash), drops what checkpoints have erased (rights.Erasures), and fetches what a peer has left out without that proof.
type erasure struct {
	spaces  map[*journal.Log]*erasingSpace
	inputs  erasureInputs // before the last followErasures
	scrubAt time.Duration // the disk is not scrubbed before then
	wakeAt  time.Duration // of the last timer for the scrub
}

// erasureInputs changes whenever followErasures may have something to do.
type erasureInputs struct {
	user                   op.Key
	journal, effectChanges uint64
}

// erasingSpace is that state for one space.
type erasingSpace struct {
	log     *journal.Log
	settled erasureInputs // with the log's own revision, when followErasures last left nothing open

	sweeper      trash.Sweeper
	reader       sweepReader   // of the last sweep that was scheduled
	followed     int           // entries, likewise
	sweepAt      time.Duration // 0 unless one is scheduled
	sweptAt      time.Duration
	awaitsCommit bool // the last sweep found a list that is not saved yet

	checksModules bool // a timer for restoreModules is set

	asking    bool   // a timer for askForWithheld is set
	known     uint32 // entries at its last call
	nextEntry uint32 // from which it goes on
	turn      int    // among the neighbours
	inVain    int    // its calls since a payload last came
}

// sweepReader is what a sweep's verdicts depend on, beside the entries.
type sweepReader struct {
	user          op.Key
	role          op.Role
	effectChanges uint64
}

// maxWithheldAsked is the most operations that one request for withheld payloads names.
const maxWithheldAsked = 256

// advanceErasure runs at the end of every step, before graphs are rebuilt.
func (n *Node) advanceErasure(in step.Input) {
	inputs := erasureInputs{user: n.keys.Identity(), journal: n.journal.Revision(), effectChanges: n.effectChanges}
	if inputs != n.erasure.inputs {
		n.erasure.inputs = inputs
		n.followErasures()
	}
	n.scrubDisk(in)
}

func (n *Node) followErasures() {
	for _, l := range n.journal.Logs() {
		s, inputs := n.erasure.spaces[l], n.erasure.inputs
		inputs.journal = l.Revision()
		if s != nil && s.settled == inputs {
			continue
		}
		if !feature.Erasure.InCharter(l.Charter().Version) || n.keyring(l) == nil {
			continue
		}
		isBoot := s == nil
		if isBoot {
			s = n.erasure.add(l)
		}
		n.dropErased(s, isBoot)
		n.scheduleSweep(s)
		if !s.asking && n.rights.Erasures(l).MayHaveWithheld() {
			s.asking, s.known, s.inVain = true, uint32(l.Count()), 0
			host{n}.After("request-payloads", timing.Retry, func() { n.askForWithheld(s) })
		}
		if !s.asking {
			s.settled = inputs
		}
	}
}

func (e *erasure) add(l *journal.Log) *erasingSpace {
	if e.spaces == nil {
		e.spaces = map[*journal.Log]*erasingSpace{}
	}
	e.spaces[l] = &erasingSpace{log: l}
	return e.spaces[l]
}

// dropErased drops the newly erased payloads, and all that the node has derived from payloads that have gone or come.
func (n *Node) dropErased(s *erasingSpace, isBoot bool) {
	l := s.log
	erased := n.rights.Erasures(l).TakeErased()
	n.rewriteRestored(s, erased)
	for _, i := range erased {
		n.journal.Erase(l, l.Entry(i), n.out)
	}
	replaced := l.TakeReplaced()
	if len(replaced) > 0 {
		n.keyring(l).Reread(replaced, n.out)
		n.scheduler.Soon(flushDisk, flushDelay, n.out)
		s.inVain = 0
	}
	if len(erased) > 0 {
		n.journal.DiscardDamaged()
		n.content.Changed()
		n.tasks.Erased(l)
	}
	hasLoadedSnapshot := isBoot && n.snapshotSize[l] > 0 // so it agrees with the copies on the disk
	if len(replaced) > 0 || len(erased) > 0 && !hasLoadedSnapshot {
		n.journal.Discard(snapshotPrefix + l.ID.String())
		n.snapshotSize[l] = 0
	}
}

// rewriteRestored writes again what this device has restored in time, if some entries are about to lose it all the same.
func (n *Node) rewriteRestored(s *erasingSpace, erased []uint32) {
	l := s.log
	if len(erased) == 0 || n.rights.Role(l, n.keys.Identity()) < op.Member {
		return
	}
	isWanted := func(w crdt.Write) bool {
		isSame := func(m op.Mutation) bool { return m.Element == w.Mutation().Element && m.Prop == w.Mutation().Prop }
		isBeingReplaced := slices.ContainsFunc(n.pending(l), func(o *op.Operation) bool { return slices.ContainsFunc(o.Mutations, isSame) })
		return !isBeingReplaced && !n.keyring(l).HidesFromNewcomers([]op.ID{w.Op.ID}, n.journal.Pending(l), n.out)
	}
	n.signUnasked(l, s.sweeper.Rewrites(host{n}, l, erased, op.KeyOf(n.keys.device), isWanted))
}

// signUnasked signs those of some drafts that the user's rights and the domain rules allow.
func (n *Node) signUnasked(l *journal.Log, drafts []op.Draft) {
	for i := range drafts {
		_ = n.author(l.ID, &drafts[i], replica.Unasked)
	}
}

// scrubDisk continues to remove erased payloads from the disk. It tries again later if that is full.
func (n *Node) scrubDisk(in step.Input) {
	e, now := &n.erasure, n.now.Mono
	if done, ok := in.(*step.Committed); ok && n.journal.Scrubbed(done) {
		e.scrubAt = now + retryDelay
	}
	if !n.journal.Scrubbing() {
		return
	}
	if now >= e.scrubAt && n.journal.Scrub(n.out) {
		e.scrubAt = now + retryDelay
	}
	if e.scrubAt > max(now, e.wakeAt) {
		e.wakeAt = e.scrubAt
		host{n}.After("scrub-disk", e.scrubAt-now, func() {})
	}
}

// scheduleSweep schedules a sweep if anything has changed. One follows the user's own deletion or restoration at once, since the
// tab may close. Otherwise the delay is random, so that usually only one of the nodes that may sign a list does.
func (n *Node) scheduleSweep(s *erasingSpace) {
	l, me := s.log, n.keys.Identity()
	if s.followed == l.Count() && s.reader.user == me && s.reader.effectChanges == n.effectChanges {
		return
	}
	fresh, reader := l.Entries[s.followed:], sweepReader{me, n.rights.Role(l, me), n.effectChanges}
	hasSigned := func(is func(*op.Operation) bool) bool {
		return slices.ContainsFunc(fresh, func(e *journal.Entry) bool { return *l.Author(e) == me && is(n.decrypted(l).Op(e.Index)) })
	}
	isBoot := s.followed == 0
	if reader != s.reader {
		s.sweeper = trash.Sweeper{}
		n.restoreModulesSoon(s)
	}
	n.watchModules(s, fresh)
	s.followed, s.reader = l.Count(), reader
	switch {
	case reader.role < op.Member || l.Charter().Voters.IsZero():
	case !isBoot && hasSigned(trash.Restores), s.awaitsCommit:
		s.awaitsCommit = false
		n.sweepBy(s, n.now.Mono)
	case !isBoot && hasSigned(deletes):
		n.sweepBy(s, max(n.now.Mono, s.sweptAt+timing.SweepGap))
	case s.sweepAt == 0:
		n.sweepLater(s)
	}
}

func deletes(o *op.Operation) bool {
	return slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return m.Code == op.Delete })
}

func (n *Node) sweepLater(s *erasingSpace) {
	const half = timing.Sweep / 2
	n.sweepBy(s, n.now.Mono+half+time.Duration(n.random.Int64N(int64(half))))
}

func (n *Node) sweepBy(s *erasingSpace, at time.Duration) {
	if s.sweepAt != 0 && s.sweepAt <= at {
		return
	}
	s.sweepAt = at
	host{n}.After("sweep-erasures", at-n.now.Mono, func() {
		if s.sweepAt == at {
			s.sweepAt = 0
			n.sweep(s)
		}
	})
}

// sweep signs the lists that are due. Another sweep follows if there were any, since their commits may fail.
func (n *Node) sweep(s *erasingSpace) {
	l := s.log
	s.sweptAt = n.now.Mono
	if !n.may(l, n.keys.Identity(), &op.Draft{Kind: op.RightsErasure}) {
		return
	}
	if slices.ContainsFunc(n.journal.Pending(l), func(o *op.Operation) bool { return o.Kind == op.RightsErasure }) {
		s.awaitsCommit = true
		n.sweepLater(s) // in case that fails
		return
	}
	lists := s.sweeper.Sweep(host{n}, l)
	n.signUnasked(l, lists)
	if len(lists) > 0 {
		n.sweepLater(s)
	}
}

// sweepBeforeLeaving signs the lists that are due, if a draft gives up the user's role. Nobody else may have the right to.
func (n *Node) sweepBeforeLeaving(l *journal.Log, d *op.Draft) {
	if d.Kind != op.RightsRevoke {
		return
	}
	s, me := n.erasure.spaces[l], n.keys.Identity()
	change, _ := op.ChangeOf(d.Kind, d.Args)
	isLeaving := slices.Contains(change.Who, me) || slices.Contains(change.Who, n.rights.Roster(l).User(me))
	if s != nil && isLeaving && !l.Charter().Voters.IsZero() {
		n.signUnasked(l, s.sweeper.Sweep(host{n}, l))
	}
}

// awaitsSweep reports whether a departure from a space must wait for the disk, so that sweepBeforeLeaving sees the user's last write.
func (n *Node) awaitsSweep(r module.Request) bool {
	if r.Name != "revoke" || r.Log.Charter().Voters.IsZero() || !n.isDeparture(r) {
		return false
	}
	return slices.ContainsFunc(n.pending(r.Log), func(o *op.Operation) bool { return deletes(o) || trash.Restores(o) })
}

// askForWithheld asks the next neighbour for operations whose payloads are missing without a proof. It passes over the newest,
// whose proof may be on its way. It slows down once all neighbours were asked in vain: a Byzantine author may never send them.
func (n *Node) askForWithheld(s *erasingSpace) {
	l := s.log
	withheld := n.rights.Erasures(l).Withheld()
	if s.asking = len(withheld) > 0; !s.asking {
		return
	}
	if n.overlay.Pace().OnePull && n.reconciler != nil && n.reconciler.IsFarBehind(l) { // the proofs are probably among what it lacks
		host{n}.After("request-payloads", timing.LongestSilence, func() { n.askForWithheld(s) })
		return
	}
	old, _ := slices.BinarySearch(withheld, s.known)
	from, _ := slices.BinarySearch(withheld[:old], s.nextEntry)
	var ids []op.ID
	for k := range min(old, maxWithheldAsked) {
		i := withheld[(from+k)%old]
		ids, s.nextEntry = append(ids, l.Op(i).ID), i+1
	}
	if old < len(withheld) {
		s.inVain = 0
	}
	s.known = uint32(l.Count())
	links := slices.DeleteFunc(slices.Clone(n.overlay.Links()), func(x *overlay.Link) bool { return !x.Open(l.ID) || !x.Roomy() })
	if len(ids) > 0 && len(links) > 0 {
		s.turn++
		s.inVain++
		n.overlay.Send(links[s.turn%len(links)], step.Reliable, &wire.Want{Space: l.ID, IDs: wire.IDsOf(ids...)}, n.out)
	}
	const maxDoublings = 4
	pause := timing.Retry << min(s.inVain/max(2*len(links), 1), maxDoublings)
	if pace := n.overlay.Pace(); pace.OnePull { // the last answer may still be queued
		pause = max(pause, pace.Patience)
	}
	host{n}.After("request-payloads", pause, func() { n.askForWithheld(s) })
}

// isWithheld reports whether the node's copy of an operation lacks a payload that is not erased. It gives no receipt for that.
func (n *Node) isWithheld(o *op.Operation) bool {
	return o.LacksPayloads() && n.rights.Erasures(n.journal.Log(o.Space)).Missing(o) > 0
}

// Plaintext implements trash.Host.
func (h host) Plaintext(log *journal.Log) graph.Log { return h.n.decrypted(log) }

// DeletedText implements trash.Host.
func (h host) DeletedText(s *kit.Space, document op.Element) trash.DeletedText {
	return editor.ReadDeletedText(s, document).Has
}

// RestoredText implements trash.Host.
func (h host) RestoredText(s *kit.Space, document op.Element) trash.RestoredText {
	return editor.ReadDeletedText(s, document).WasRestoredBy
}

// ShownBlock implements kit.Editor.
func (h host) ShownBlock(s *kit.Space, e op.Element) kit.ShownBlock { return editor.ShownBlock(s, e) }

// LacksEffect implements trash.Host.
func (h host) LacksEffect(log *journal.Log, entry uint32) bool { return h.n.isVoid(log, entry) }

// Retyping implements trash.Host.
func (h host) Retyping(s *kit.Space, document op.Element, runs map[op.ID][]*op.Payload) [][]op.TextEdit {
	return editor.Retyping(s, document, runs)
}

// Republication implements trash.Host. Each application answers only for its own types.
func (h host) Republication(s *kit.Space, vertex op.Element) []op.Draft {
	if s.Creator(vertex) != s.Me {
		return nil
	}
	return slices.Concat(chat.Reattachment(s, vertex), messenger.Reoffer(s, vertex), ingestion.ImagesAgain(s, vertex))
}
