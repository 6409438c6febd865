package authz

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// lossView is the request that shows users their writes without effect.
const lossView = "view_invalidated"

// lossesPerPage is the highest limit of that request.
const lossesPerPage = 200

// reportedLoss is one of the writes in a reply to it.
type reportedLoss struct {
	Op      []byte          `cbor:"op"`
	Reason  string          `cbor:"reason"`
	Cause   []byte          `cbor:"cause"`
	By      []byte          `cbor:"by"`
	Changes cbor.RawMessage `cbor:"changes"`
}

// lossAudit compares what one replica shows its user with the operations that have no effect there.
type lossAudit struct {
	*Policy
	model.Replica
	user      decode.Key
	forbidden map[*model.Operation]bool
	rooms     *model.Rooms
}

func (p *Policy) recordLossView(e *sim.Event) {
	reply := e.Effect.(*step.Reply)
	r := p.History.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}]
	if r != nil && r.Kind == lossView && reply.Status == step.Shown {
		p.watches[r.RequestID] = bytes.Clone(reply.Body)
	}
}

// askForLosses returns a host's reply to a request for its user's losses, or nil.
func askForLosses(v sim.View, h sim.HostID, space decode.Key, fields map[string]any) []byte {
	fields["do"] = lossView
	fields["space"] = space[:]
	answer := v.Inspect(h, model.InspectQuery(step.InspectView, space)+hex.EncodeToString(decode.Encode(fields)))
	if len(answer) < 2 || step.Status(answer[1]) != step.Shown {
		return nil
	}
	return answer[2:]
}

// checkLossReports asks each host at the end for its user's losses, if the user has any or has asked before.
func (p *Policy) checkLossReports(end sim.End) {
	asked := map[sim.HostID]bool{}
	for _, r := range p.History.Requests {
		if p.watches[r.RequestID] != nil {
			asked[r.Host] = true
			p.checkLossWatch(end, r)
		}
	}
	losers := map[*model.ReferenceState]map[decode.Key]bool{}
	for _, k := range p.History.TakeSnapshot(end.At, end.View, true).Replicas {
		user := p.History.SignedIn(k.Host)
		if k.Set == nil || len(k.Set.Invalid) > 0 || user == (decode.Key{}) {
			continue
		}
		state := k.Set.StateSeenBy(user, truth.Release{Schema: k.Schema}, k.Set.VoidIDs())
		a := &lossAudit{Policy: p, Replica: k, user: user, forbidden: map[*model.Operation]bool{}, rooms: k.Set.Rooms(state)}
		for _, o := range k.Set.Forbidden(state) {
			a.forbidden[o.Operation] = true
		}
		if losers[state] == nil {
			losers[state] = a.losers()
		}
		if losers[state][user] || asked[k.Host] {
			a.check(end)
		}
	}
}

// checkLossWatch checks the last view of a request, if it subscribed.
func (p *Policy) checkLossWatch(end sim.End, r *model.Request) {
	prop := p.props.lossesWatched
	var fields map[string]any
	if p.History.CBOR.Unmarshal(r.Body, &fields) != nil || fields["subscribe"] != true {
		return
	}
	switch {
	case r.Ended():
		prop.Skip(apps.SkipEnded)
		return
	case r.HostDown:
		prop.Skip(skipHostDown)
		return
	case end.Cut != "":
		prop.Skip(apps.SkipRunCut)
		return
	}
	prop.Check()
	delete(fields, "subscribe")
	if !bytes.Equal(askForLosses(end.View, r.Host, r.Space, fields), p.watches[r.RequestID]) {
		prop.Fail(report.At(end.At, r.Host).Space(r.Space).Request(r.ID),
			"host %d left the view of request %d (%s) out of date", r.Host, r.ID, r.Kind)
	}
}

func (a *lossAudit) invalidated(o *model.Operation) bool {
	return o != nil && o.Space == a.Space && a.Set.Has(o.ID) && (a.Set.Authz.IsVoid(o) || a.forbidden[o])
}

// lost reports whether its author must be told of an operation: it is invalidated, or it refers to an element whose
// creation is. A key share is no work of its author.
func (a *lossAudit) lost(o *model.Operation) bool {
	if o.Kind == "keys.share" || o.Kind == "keys.private" {
		return false
	}
	if a.invalidated(o) {
		return true
	}
	gone := func(e decode.ElementID) bool { return a.invalidated(a.History.Ops[apps.CreatorOf(e[:])]) }
	return slices.ContainsFunc(o.Changes(), func(x model.Change) bool { return gone(x.Element) || gone(x.From) || gone(x.To) })
}

// losers returns the authors of the replica's lost operations.
func (a *lossAudit) losers() map[decode.Key]bool {
	authors := map[decode.Key]bool{}
	if len(a.forbidden) == 0 && len(a.Set.VoidIDs()) == 0 {
		return authors
	}
	for _, o := range a.Set.Ops {
		if !authors[o.Author] && a.lost(o) {
			authors[o.Author] = true
		}
	}
	return authors
}

// reported returns all pages of the user's losses, by operation.
func (a *lossAudit) reported(v sim.View) map[decode.Key]*reportedLoss {
	all := map[decode.Key]*reportedLoss{}
	for offset := 0; offset <= len(a.Set.Ops); offset += lossesPerPage {
		var page struct {
			Writes []*reportedLoss `cbor:"writes"`
		}
		reply := askForLosses(v, a.Host, a.Space.ID, map[string]any{"offset": offset, "limit": lossesPerPage})
		_ = a.History.WideCBOR.Unmarshal(reply, &page) // what it fails to show is missed below
		for _, w := range page.Writes {
			all[decode.ToKey(w.Op)] = w
		}
		if len(page.Writes) < lossesPerPage {
			break
		}
	}
	return all
}

func (a *lossAudit) check(end sim.End) {
	prop := a.props.lossesReported
	var shown map[decode.Key]*reportedLoss
	if a.Schema >= apps.PromiseSchema {
		shown = a.reported(end.View)
	}
	fail := func(id decode.Key, format string, args ...any) {
		prop.Fail(report.At(end.At, a.Host).Space(a.Space.ID).Ops(id),
			"host %d, asked for the invalidated writes of %s, %s", a.Host, decode.ShortID(a.user), fmt.Sprintf(format, args...))
	}
	for _, o := range a.Set.Ops {
		loss := shown[o.ID]
		if o.Author != a.user || loss == nil && !a.lost(o) {
			continue
		}
		delete(shown, o.ID)
		readable := a.History.CanRead(a.Set.Members, a.user, o)
		switch {
		case a.Schema < apps.PromiseSchema:
			prop.Skip(apps.SkipNotPromised)
			continue
		case loss == nil && !readable && !a.invalidated(o): // unread, it had no effect here that it could lose
			prop.Skip(apps.SkipNoKey)
			continue
		}
		prop.Check()
		switch {
		case loss == nil:
			fail(o.ID, "left out operation %s (%s)", o, o.Kind)
		case !a.explains(loss, o):
			fail(o.ID, "gave operation %s (%s) the reason %q with the cause %.4x by %.4x, which is not true",
				o, o.Kind, loss.Reason, loss.Cause, loss.By)
		case readable && a.missingContent(loss, a.Set.CopyOf(o)) != nil:
			fail(o.ID, "showed operation %s (%s) without %s", o, o.Kind, model.DiagnoseCBOR(a.missingContent(loss, a.Set.CopyOf(o))))
		}
	}
	for _, id := range decode.SortedKeys(shown) {
		prop.Check()
		fail(id, "listed operation %s, which is not among theirs", decode.ShortID(id))
	}
}

// explains reports whether the reason, the cause and the culprit of a loss are true of an operation.
func (a *lossAudit) explains(loss *reportedLoss, o *model.Operation) bool {
	authz, cause := a.Set.Authz, a.History.Ops[decode.ToKey(loss.Cause)]
	if loss.Cause != nil && (cause == nil || !a.Set.Has(cause.ID) || !bytes.Equal(loss.By, cause.Author[:])) {
		return false
	}
	switch loss.Reason {
	case "orphaned":
		return !a.invalidated(o) && a.invalidated(cause)
	case "rule":
		demotions := authz.ConcurrentDemotions(o)
		return a.forbidden[o] && (cause == nil && demotions == nil || cause != nil && slices.Contains(demotions, cause.Rights))
	case "room":
		return a.rooms.Refuses(o)
	case "fork":
		return authz.IsVoid(o) && authz.Forked(o)
	case "quota":
		return authz.OverQuota.Has(o.Index)
	case "overruled":
		return authz.IsVoid(o) && o.Rights != nil && (o.Rights.Revoke && len(authz.Cycles) > 0 || a.Space.LosesToSuccession(o.Rights))
	}
	if !authz.IsVoid(o) || cause == nil || cause.Rights == nil || cause.Rights.Follows(o) {
		return false
	}
	r, holders := cause.Rights, a.Space.WithIssuers(o.Author)
	concerns := slices.ContainsFunc(r.Named, func(who decode.Key) bool { return slices.Contains(holders, who) })
	switch loss.Reason {
	case "revoked":
		return concerns && r.Revoke && r.Remainder.Role == 0 && !authz.IsVoid(cause)
	case "demoted":
		return concerns && r.Revoke && r.Remainder.Role > 0 && !authz.IsVoid(cause)
	case "recalled":
		return concerns && r.Kind == model.RecallKind
	case "expired":
		return (r.Kind == model.TimeKind || r.Kind == model.EpochKind) && a.Space.HasScopedGrant(o.Author)
	case "grant-invalidated":
		return concerns && !r.Revoke && o.RightsPast.Has(r.Number) && authz.IsVoid(cause)
	}
	return false
}

// missingContent returns the encoding of a value, a text or a name that an operation wrote and its loss does not show,
// or nil.
func (a *lossAudit) missingContent(loss *reportedLoss, o *model.Operation) cbor.RawMessage {
	var content []cbor.RawMessage
	for _, x := range o.Changes() {
		content = append(content, x.Value)
	}
	for _, m := range a.History.Mutations(o) {
		for _, part := range m.Parts {
			var decoded any
			_ = a.History.CBOR.Unmarshal(part, &decoded) // a value that Go cannot hold is among those above
			content = appendTexts(content, decoded)
		}
	}
	for _, piece := range content {
		if len(o.Changes()) > 0 && !bytes.Contains(loss.Changes, piece) {
			return piece
		}
	}
	return nil
}

// appendTexts appends the encodings of the texts in a value, or in its arrays, that are not empty.
func appendTexts(to []cbor.RawMessage, value any) []cbor.RawMessage {
	switch value := value.(type) {
	case string:
		if value != "" {
			to = append(to, decode.Encode(value))
		}
	case []any:
		for _, item := range value {
			to = appendTexts(to, item)
		}
	}
	return to
}
