package node

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// author signs and commits an operation for a request. Only when the strict commit completes is the operation applied,
// acknowledged and sent to peers: see onCommitted.
func (n *Node) author(space op.SpaceID, d *op.Draft, request uint64) error {
	_, err := n.sign(nil, space, d, request)
	return err
}

// sign is author with a version as the operation's dependencies; nil means the current heads.
func (n *Node) sign(version []op.ID, space op.SpaceID, d *op.Draft, request uint64) (op.ID, error) {
	if d.Schema() > n.cfg.Kernel.Schema {
		return op.ID{}, step.DenyUnsupported.Errorf("this node's release does not support %q", d.Kind)
	}
	// The journal authorizes an operation by its causal past alone. A revocation outside that past would invalidate the
	// operation afterwards, so deny it now.
	if me := n.keys.Identity(); me != (op.Key{}) && !n.may(n.journal.Log(space), me, d) {
		return op.ID{}, step.DenyRights.Errorf("%s: %s", step.RefuseRights, n.whyForbidden(n.journal.Log(space), me, d.Kind, d.Kind))
	}
	if d.Kind == op.Place && !n.staysOwner(n.journal.Log(space)) { // the user may have resigned while the beacons were asked
		return op.ID{}, step.DenyAppRule.Errorf("only an owner can move a space")
	}
	if me := n.keys.Identity(); me != (op.Key{}) {
		stored, err := n.graphs[n.journal.Log(space)].StoredForm(*d)
		if err != nil {
			return op.ID{}, err
		}
		d = &stored
		if v := n.enforcers[n.journal.Log(space)].CheckDraft(d, me); v != nil {
			return op.ID{}, step.DenyAppRule.Errorf("%s", v)
		}
	}
	n.sweepBeforeLeaving(n.journal.Log(space), d)
	if err := n.recallBeforeLeaving(n.journal.Log(space), d, request); err != nil {
		return op.ID{}, err
	}
	scope, err := n.scopeOfWrite(n.journal.Log(space), d, request)
	if err != nil {
		return op.ID{}, err
	}
	err = n.checkAgainstExcerpt(n.journal.Log(space), d, scope)
	if err != nil {
		return op.ID{}, err
	}
	err = n.citeSources(n.journal.Log(space), d, request)
	if err != nil {
		return op.ID{}, err
	}
	enclosure := d.Enclosure
	d, err = n.seal(n.journal.Log(space), d, scope)
	if err != nil {
		return op.ID{}, err
	}
	d.Enclosure = enclosure
	if version == nil {
		n.followLastWriter(n.journal.Log(space), d)
		n.followOwnChains(n.journal.Log(space), d, request)
	}
	if n.keyUnsaved {
		n.saveDeviceKey(false) // the operation's strict commit follows and covers it
	}
	return n.journal.AuthorAt(version, space, d, request, n.now.Wall.Milliseconds(), n.out)
}

// whyForbidden explains why a user may not sign an operation of a kind. action names what the user has asked for.
func (n *Node) whyForbidden(l *journal.Log, user op.Key, kind, action string) string {
	if n.rights.HasSpentQuota(l, user, kind) {
		return "you have used up your quota in this space; an owner can allow more"
	}
	return "you have no right to " + action + " in this space"
}

// computeAuthor lets the compute layer sign operations.
type computeAuthor struct{ n *Node }

func (a computeAuthor) Author(space op.SpaceID, d op.Draft, request uint64) (op.ID, error) {
	return a.n.sign(nil, space, &d, request)
}

// onCommitted handles the result of a commit. Own operations that were saved are applied, acknowledged and pushed to
// peers, those that failed are denied, and receipts that waited for the disk are sent.
func (n *Node) onCommitted(in *step.Committed) {
	if in.Err != 0 { // the disk may have room later
		n.keyUnsaved = n.keyUnsaved || in.ID == keyCommit
		n.consent.CommitFailed(in.ID)
		n.peers.CommitFailed(in.ID)
		n.scheduler.Soon(flushDisk, retryDelay, n.out)
	}
	saved, failed, strict := n.journal.Committed(in, n.out)
	if len(failed) > 0 {
		n.scheduleKeySharing(n.keyrings...)
	}
	var resume []func() // of modules, which may sign more
	for _, s := range saved {
		n.apply(s.Entry, n.out)
		n.tasks.Signed(s.Request, true)
		space := s.Entry.Op.Space
		if next, id := n.work.takePart(s.Request), s.Entry.Op.ID; next != nil {
			s.Request, resume = replica.Unasked, append(resume, func() { next(id, nil) })
		} else if pair := n.work.pairs[s.Request]; pair != nil {
			n.onPairSaved(s.Request, pair)
		} else if !compute.Mine(s.Request) {
			n.reply(s.Request, step.Accepted, map[string]any{"op": s.Entry.Op.ID[:]})
			n.hurryOwnVoter(s.Request, id)
		}
		n.replica.Saved(space, s.Entry, s.Request, n.now.Mono, n.out)
		n.gossip.Push(space, []*journal.Entry{s.Entry}, 0, n.out)
		if s.Enclosure != nil {
			s.Enclosure.Saved(s.Entry.Op.ID)
		}
	}
	for _, request := range failed {
		n.tasks.Signed(request, false)
		if compute.Mine(request) {
			n.compute.Failed(request)
			continue
		}
		err := step.DenyStorage.Errorf("the operation could not be saved: %v", cmp.Or(in.Err, step.QuotaExceeded))
		if next := n.work.takePart(request); next != nil {
			resume = append(resume, func() { next(op.ID{}, err) })
		} else if n.work.onPairFailed(request) {
			n.deny(request, err)
		}
	}
	if len(saved) > 0 {
		n.scheduler.Soon(requestReceipts, retryDelay, n.out)
		n.changed()
	}
	n.replica.Strict(strict, n.out)
	n.tasks.Committed(in)
	n.content.Committed(in)
	for _, s := range saved {
		n.welcome(s.Entry)
	}
	n.serveQueuedWrites() // first, or a module that signs part after part would keep them waiting
	for _, next := range resume {
		next()
	}
}

// onDurable tells the client that its operation has enough receipts, once the content that it published has them too.
func (n *Node) onDurable(request uint64, id op.ID) {
	if compute.Mine(request) {
		return
	}
	n.content.WhenDurable(id, func(durable bool) {
		if !durable {
			n.work.endPart(id, false)
			return
		}
		named, last, isDue := n.work.onPairDurable(request, id)
		if !isDue {
			return
		}
		n.reply(request, step.Durable, map[string]any{"op": named[:]})
		n.awaitFinal(request, named, last)
		n.work.endPart(id, true)
	})
}
