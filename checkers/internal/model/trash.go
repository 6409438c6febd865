package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// RestoreKind is the kind of operation in which a RemoveValue of the property RestoredProp cancels deletions of its element.
const (
	RestoreKind  = "restore_element"
	RestoredProp = "restored"
)

// HasTrash reports whether the space's charter has the trash.
func (s *Space) HasTrash() bool { return feature.Trash.InCharter(s.CharterVersion()) }

// MayLeaveTrash reports whether the retention of a deletion may have ended by a time, if no clock is faulty. Both times are true.
func (s *Space) MayLeaveTrash(deletedAt, by time.Duration) bool {
	const tolerance = 10 * time.Second // by which checkpoint time may gain on true time
	return s.HasCheckpoints() && by+tolerance >= deletedAt+s.Retention()
}

// GoesToTrash reports whether an application's type of vertex can be restored.
func GoesToTrash(vertexType string) bool {
	deletion := traits.Of(vertexType).Deletion
	return deletion == traits.Trash || deletion == traits.SharedTrash
}

// allowsRestoration is allows for a restoration.
func (c *ruleCheck) allowsRestoration(made origin) bool {
	_, governed := c.rulesOf(made)
	restorable := governed && made.Code == CreateNode && GoesToTrash(made.Name)
	return feature.Trash.InCharter(c.Charter) && restorable && c.isActor(ItsCreator|AdminsAndUp, made)
}

// StandingDeletions returns, by element, those of some effective operations whose deletion of it none of them cancels. It keeps
// their order.
func StandingDeletions(effective []*Operation) map[decode.ElementID][]*Operation {
	cancelled := map[decode.ElementID][]decode.ElementID{}
	for _, o := range effective {
		for _, x := range o.Changes() {
			if x.Restores {
				cancelled[x.Element] = append(cancelled[x.Element], x.Cancels...)
			}
		}
	}
	standing := map[decode.ElementID][]*Operation{}
	for _, o := range effective {
		for i, x := range o.Changes() {
			if x.Code == DeleteElement && !slices.Contains(cancelled[x.Element], ElementOf(o, i)) {
				standing[x.Element] = append(standing[x.Element], o)
			}
		}
	}
	return standing
}

// CreatesContainer reports whether an operation begins with the creation of a channel, a document or a branch.
func (s *Space) CreatesContainer(o *Operation) bool {
	const documentSchema = 4
	changes := o.Changes()
	if len(changes) == 0 || changes[0].Code != CreateNode {
		return false
	}
	if changes[0].Name == "Document" {
		return s.vocabulary.SchemaOf(o.Kind) >= documentSchema
	}
	creator := traits.Of(changes[0].Name).Placeholder
	return o.Kind == creator && s.vocabulary.SchemaOf(creator) != 0
}

// hasPlaceholder reports whether the element of one of an operation's mutations has a placeholder.
func (s *Space) hasPlaceholder(o *Operation, index int) bool {
	const applicationSchema = 4
	x := o.Changes()[index]
	switch {
	case x.Code != CreateNode || index > 0 && o.Kind != "build_course":
		return false
	case traits.Of(x.Name).Placeholder == traits.AnyKind:
		return s.vocabulary.SchemaOf(o.Kind) >= applicationSchema
	}
	return index == 0 && s.CreatesContainer(o)
}

// markPlaceholders marks the invalidated creations of containers that an effective operation writes to, or relates to anything.
// With each it marks the relations that file it under an older element, which it uses in turn.
func (k *OpSet) markPlaceholders(s *ReferenceState, ops []foldedOp) {
	orphaned := map[decode.ElementID]*foldedOp{}
	for i, o := range ops {
		for index := 0; o.void && index < len(o.Changes()); index++ {
			if k.Space.hasPlaceholder(o.Operation, index) {
				orphaned[ElementOf(o.Operation, index)] = &ops[i]
			}
		}
	}
	if len(orphaned) == 0 || !feature.Placeholders.InCharter(k.Space.CharterVersion()) {
		return
	}
	var used []decode.ElementID
	for _, o := range ops {
		if !s.takesEffect(o) || o.BeforeUpgrade() {
			continue
		}
		for _, x := range o.Changes() {
			used = append(used, x.usedElements()...)
		}
	}
	for ; len(used) > 0; used = used[1:] {
		e := used[0]
		o := orphaned[e]
		if o == nil {
			continue
		}
		delete(orphaned, e)
		o.placeholders = append(o.placeholders, int(e[32]))
		for index, x := range o.Changes() {
			isFiling := x.Name == "part_of" || x.Name == "proposal_for" && o.Kind == "create_branch"
			isOlder := decode.Key(x.To[:32]) != o.ID || x.To[32] < e[32]
			if x.Code == CreateRelation && x.From == e && isFiling && isOlder {
				o.placeholders = append(o.placeholders, index)
				used = append(used, x.To)
			}
		}
	}
}

// usedElements returns the element whose property a change writes, or the ends that it gives a relation.
func (x Change) usedElements() []decode.ElementID {
	switch x.Code {
	case CreateNode, DeleteElement:
		return nil
	case CreateRelation, MoveRelation:
		return []decode.ElementID{x.From, x.To}
	}
	return []decode.ElementID{x.Element}
}

// Placeholders returns the operations without effect whose containers are visible in a state.
func (k *OpSet) Placeholders(s *ReferenceState) (all []decode.Key) {
	for _, o := range k.foldedOps(s) {
		if o.placeholders != nil {
			all = append(all, o.ID)
		}
	}
	return all
}

// RetentionStart returns the earliest time from which the retention of a deletion may count, if it was first certified at a time.
// The checkpoint may state an earlier one, as when a sole voter has slept, which it cannot tell from a jump of its clock.
func (b *History) RetentionStart(deletion *Operation, certified time.Duration) time.Duration {
	if !deletion.Stored() {
		return certified
	}
	start := certified
	for _, c := range deletion.Space.Checkpoints {
		if c.Cut.Has(deletion.Index) {
			stated := time.Duration(c.TimeMS)*time.Millisecond - b.Truth.Wall0
			start = min(start, max(stated, deletion.At.Truncate(time.Millisecond)))
		}
	}
	return start
}

// RewrittenDocument returns the document whose restored text an operation writes again, or the zero id.
func (o *Operation) RewrittenDocument() (document decode.ElementID) {
	if o.Kind == RestoreKind && len(o.Changes()) > 0 && o.Changes()[0].Code == EditText {
		return o.Changes()[0].Element
	}
	return document
}
