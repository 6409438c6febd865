package gone

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// invalidatedAt returns when a checkpoint settled that a token's author lacked the right to write it, or truth.Forever. It must
// then go, whatever became of its deletion. Only a placeholder that is in use keeps its first text.
func (a *audit) invalidatedAt(token *prose.Token) time.Duration {
	o := a.history.Ops[token.Op]
	if !a.unauthorized[token.Op] || o == nil || !o.Stored() || a.space.MayBeBeforeUpgrade(o) || a.isInPlaceholderOfGoals(token) {
		return truth.Forever
	}
	for _, c := range a.space.Checkpoints {
		if c.Cut.Has(o.Index) && len(c.Certificates) > 0 && c.Certificates[0].Honest {
			return c.Certificates[0].At
		}
	}
	return truth.Forever
}

func (a *audit) isInPlaceholderOfGoals(token *prose.Token) bool {
	return slices.Contains([]string{"goal", "milestone", "task", "event", "resource"}, token.Kind.Name) && a.void[token.Places[0].Op()]
}

// isOldButPromised reports whether a node has accepted erase_text for a token from before an upgrade, and not denied it.
func (a *audit) isOldButPromised(token *prose.Token, deletions []deletion) bool {
	isPromised := func(d deletion) bool { return d.doubt == nil && a.erasedOnRequestAt(token, d) != truth.Forever }
	isLost := func(p prose.Place) bool { return a.void[p.Op()] }
	isInEffect := a.doubtOfWrite(token.Write) == nil && !slices.ContainsFunc(token.Places, isLost)
	return isInEffect && a.exemption(token) == a.props.excuses.beforeUpgrade && slices.ContainsFunc(deletions, isPromised)
}

// leftAfter returns when the departure became durable with which a token's author followed its own deletion on one host, or
// truth.Forever. The node must have asked for the erasure first, which counts unless its user was being removed anyway.
func (a *audit) leftAfter(token *prose.Token, d deletion) time.Duration {
	isLostWrite := func(o *model.Operation) bool { return o.Host == d.Host && a.void[o.ID] }
	for _, w := range a.writes["revoke"] {
		var fields struct {
			Who []decode.Key `cbor:"who"`
		}
		isDeparture := a.history.CBOR.Unmarshal(w.Body, &fields) == nil && slices.Contains(fields.Who, w.Identity)
		isAuthors := w.Identity == token.Identity && w.Identity == d.Identity && w.Host == d.Host && d.User == token.User
		if !isDeparture || !isAuthors || a.doubtOfWrite(w) != nil || !a.precedes(d.Op, w.Op) || !a.precedes(token.Op, w.Op) {
			continue
		}
		mayList := a.space.MayWrite(w.Identity, d.At) == model.Yes && a.space.MayWrite(w.Identity, w.At-1) == model.Yes
		if mayList && !slices.ContainsFunc(a.space.Ops, isLostWrite) {
			return w.DurableAt
		}
	}
	return truth.Forever
}

// keptUnreadAt returns by when the beacons had the last list with which the restorer of a container kept an encrypted operation's
// text, or 0. One who cannot read everything keeps too much, and the retention then begins anew.
func (a *audit) keptUnreadAt(o *model.Operation) (at time.Duration) {
	justified, _ := a.keepsOf(o)
	for _, x := range justified {
		at = max(at, min(x.InEffectSince(), a.end.At))
	}
	return at
}

// keepsOf returns the valid lists with which honest nodes kept an encrypted operation's text. One is justified only as the first
// answer to a schedule that knew of a deletion and not of its restoration.
func (a *audit) keepsOf(o *model.Operation) (justified, unjustified []*model.Operation) {
	if o == nil || !o.Stored() || !o.Private() && a.space.RightsOps[0].Secrecy != model.JoinedHistory {
		return nil, nil
	}
	isOwn := func(id model.PayloadID) bool { return decode.Key(id[:len(o.ID)]) == o.ID }
	var restorations, keeps []*model.Operation
	for _, x := range a.space.StoredOps() {
		if x.Kind == model.RestoreKind && len(x.Changes()) > 0 {
			restorations = append(restorations, x)
		}
		if !x.Honest || x.Erasure == nil || x.Erasure.Action != model.KeepPayloads || !slices.ContainsFunc(x.Erasure.Payloads, isOwn) {
			continue
		}
		isNews := func(schedule *model.Operation) bool {
			wasKnown := func(deletion decode.ElementID) bool { return a.precedes(decode.Key(deletion[:len(o.ID)]), schedule.ID) }
			wasMissed := func(r *model.Operation) bool {
				return !a.precedes(r.ID, schedule.ID) && slices.ContainsFunc(r.Changes()[0].Cancels, wasKnown)
			}
			hasAnswered := func(k *model.Operation) bool { return a.precedes(schedule.ID, k.ID) && a.precedes(k.ID, x.ID) }
			return slices.ContainsFunc(restorations, wasMissed) && !slices.ContainsFunc(keeps, hasAnswered)
		}
		switch {
		case a.void[x.ID]:
			continue
		case slices.ContainsFunc(o.Schedules(), isNews):
			justified = append(justified, x)
		default:
			unjustified = append(unjustified, x)
		}
		keeps = append(keeps, x)
	}
	return justified, unjustified
}
