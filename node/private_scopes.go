package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/learn"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// privacy returns the closed rooms of a space, as the node's next operation will find them.
func (n *Node) privacy(l *journal.Log) messenger.Privacy {
	return messenger.Privacy{Space: kit.Read(n.asHost(), l), Pending: n.pending(l)}
}

// plaintext returns an operation of a log as the user reads it, or an empty operation if the log lacks it.
func (n *Node) plaintext(l *journal.Log, id op.ID) *op.Operation {
	index, stored := l.Number(id)
	if !stored {
		return &op.Operation{}
	}
	return n.decrypted(l).Op(index)
}

// ScopeOf implements agents.Host. A private room is in its own scope wherever a view can show its title.
func (h host) ScopeOf(l *journal.Log, e op.Element) op.Scope {
	room := h.Rooms(l).Of(e)
	if room != nil && room.Openness == rights.ByManager {
		if _, hasTitle := h.Graph(l).Register(e, "title"); hasTitle {
			return op.Scope(e)
		}
	}
	return h.n.plaintext(l, e.Op()).Scope
}

// TakesPrivateWrites implements remoteapi.Host.
func (h host) TakesPrivateWrites(l *journal.Log, e op.Element) bool {
	creator, known := l.Get(e.Op())
	if !known {
		return false
	}
	isPrivateRoom := e == op.ElementOf(e.Op(), 0) && messenger.CreatesPrivateRoom(creator.Op)
	return creator.Op.Kind == op.Private || isPrivateRoom && feature.PrivateTitles.InCharter(l.Charter().Version)
}

// scopeOfWrite returns the scope to which a draft is confined, or zero if the whole space may read it.
func (n *Node) scopeOfWrite(l *journal.Log, d *op.Draft, request uint64) (op.Scope, error) {
	me := n.keys.Identity()
	if !n.supports(op.Private) || len(d.Mutations) == 0 || me == (op.Key{}) {
		return op.Scope{}, nil
	}
	if n.enforcers[l].BarsDraft(d, n.rights.Roster(l).User(me)) {
		return op.Scope{}, step.DenyPrivate.Errorf("you were removed from this channel's room, so you cannot write there until a member adds you")
	}
	scope, err := n.scopeOfDraft(l, d)
	if err != nil {
		return scope, err
	}
	addsToChat := d.Kind == op.SendMessage || d.Kind == op.CreateThread
	if addsToChat && !scope.IsZero() && kit.Read(n.asHost(), l).IsDeletedRoom(scope) {
		return scope, step.DenyAppRule.Errorf("the channel's room is deleted; its creator or an admin can restore it")
	}
	err = n.confineAgent(l, d, request, &scope)
	if err != nil {
		return scope, err
	}
	if !scope.IsZero() && !(n.rights.May(l, me, &op.Draft{Kind: op.Private}) && n.rights.May(l, me, &op.Draft{Kind: op.KeysPrivate})) {
		return scope, step.DenyPrivate.Errorf("this write must be encrypted, and your grant's policy needs a clause with only the kinds %s and %s",
			op.Private, op.KeysPrivate)
	}
	return scope, nil
}

// confineAgent narrows the scope of a draft to the user if an agent proposes it after reading what others in that scope may not.
func (n *Node) confineAgent(l *journal.Log, d *op.Draft, request uint64, scope *op.Scope) error {
	readElsewhere := slices.ContainsFunc(n.agents.ScopesRead(request), func(read op.Scope) bool { return read != *scope })
	if !readElsewhere && !n.quotesSecretHistory(l, d, request) {
		return nil
	}
	me := n.keys.Identity()
	*scope = op.ScopeOfUser(n.rights.Roster(l).User(me))
	isPersonal := d.Kind == "post_hint" || d.Kind == "save_room_search"
	_, underPolicy := n.readersApplyPolicy(l, me, d)
	switch {
	case !isPersonal && readElsewhere:
		return step.DenyPrivate.Errorf("the agent has read a closed room, so elsewhere it may only post hints for its user")
	case !isPersonal:
		return step.DenyPrivate.Errorf("the agent has read what was written before some members joined, so it may only post hints for its user")
	case underPolicy && !n.mayWriteEncrypted(l, me, d, *scope):
		return step.DenyPrivate.Errorf("your grant's policy does not permit this as a write for you alone")
	}
	return nil
}

// scopeOfDraft returns the scope that follows from a draft's mutations. A change of a private element stays in that element's
// scope. New elements join the closed room that they lead into, unless they are of a type that the whole space shares.
func (n *Node) scopeOfDraft(l *journal.Log, d *op.Draft) (scope op.Scope, err error) {
	if learn.IsCoursework(d) && feature.PrivateCoursework.InCharter(l.Charter().Version) {
		return learn.ScopeOf(kit.Read(n.asHost(), l), d), nil
	}
	if room, isTitle := op.Retitled(d.Mutations); isTitle && n.privacy(l).HasPrivateTitle(room) {
		return op.Scope(room), nil
	}
	for i := 0; i < len(d.Mutations) && scope.IsZero(); i++ {
		scope = n.plaintext(l, d.Mutations[i].Subject().Op()).Scope
	}
	confined := op.Confined(d.Mutations, op.ID{}, func(id op.ID) bool { return !scope.IsZero() && n.plaintext(l, id).Scope == scope })
	switch {
	case !scope.IsZero() && !confined:
		return scope, step.DenyPrivate.Errorf("one write cannot change both what is in a closed room and what is outside it")
	case scope.IsZero() && confined:
		return n.privacy(l).ScopeOf(d), nil
	}
	return scope, nil
}

// applyLate applies the private operations whose keys have come after them.
func (n *Node) applyLate(k *secrets.Keyring, indices []uint32) {
	for _, index := range indices {
		e := k.Log.Entry(index)
		o := k.Read(e, n.out)
		if o == nil {
			continue
		}
		n.out.Cost += op.CostAdmit
		n.updateEffect(k.Log, n.enforcers[k.Log].Admitted(e))
		n.graphs[k.Log].ApplyLate(o, *k.Log.Author(e), n.isVoid(k.Log, index))
		n.content.Decrypted(k.Log, o)
	}
	if len(indices) > 0 {
		n.effectChanges++
		n.changed()
	}
}

// noteRoomChange has the members of a room pass on its keys, in case the author of an addition cannot.
func (n *Node) noteRoomChange(k *secrets.Keyring, e *journal.Entry) {
	if k.Forwards() && messenger.ChangesAudience(k.Op(e.Index)) {
		n.scheduleKeySharing(k)
	}
}

// noteRoomVerdicts does the same after a checkpoint, which may have restored an addition.
func (n *Node) noteRoomVerdicts(k *secrets.Keyring, e *journal.Entry) {
	if e.Op.Certified != nil && k.Forwards() && n.enforcers[k.Log].ChangedMembers() {
		n.scheduleKeySharing(k)
	}
}

// welcome gives a room's keys to the member that one of the node's own operations has added, once that is saved.
func (n *Node) welcome(e *journal.Entry) {
	k := n.keyring(n.journal.Log(e.Op.Space))
	if k == nil || !messenger.ChangesAudience(k.Op(e.Index)) {
		return
	}
	room := messenger.RoomOfChange(k.Op(e.Index))
	owed := k.OwedIn(func(scope op.Scope) bool { return scope == room }, n.journal.Pending(k.Log), n.out)
	_ = n.signShares(k.Log, owed) // as in rekey
}

// sharesUnasked returns the scopes whose keys the node passes on without a request of its user. Where shares cost quota, those
// are only the whole space and the user's own rooms: else anyone could spend the user's quota by adding members to a room.
func (n *Node) sharesUnasked(l *journal.Log) func(op.Scope) bool {
	return func(scope op.Scope) bool {
		charter := l.Charter()
		if scope.IsZero() || charter.Quota == 0 || charter.Version != op.CharterV1 {
			return true
		}
		creation, known := l.Get(op.Element(scope).Op())
		return known && *l.Author(creation) == n.keys.Identity()
	}
}
