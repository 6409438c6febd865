package builtin

import (
	"bytes"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Rights describes spaces, grants, revocations, delegations and epochs, and the keys of sealed spaces.
func Rights() apps.App {
	terms := apps.Fields{"until": apps.IntRange(0, math.MaxInt64), "epoch": apps.IntRange(0, math.MaxInt64),
		"policy": apps.ListOf(policyClause)}
	delegationTerms := maps.Clone(terms)
	delegationTerms["device"] = apps.Boolean
	return apps.App{
		Name: "rights",
		Meanings: apps.Meanings{
			"who":    "the users, as groups or host numbers",
			"until":  "when it expires by the timekeepers, as a virtual time such as 20s or in Unix milliseconds; 0 means never",
			"epoch":  "the epoch with which it expires; 0 means none",
			"policy": "rules that limit what may be written, each with `kinds`, `types`, `fields` or `under`",
		},
		Kinds: map[string]model.Kind{
			"space.create":      {Schema: 1},
			"rights.grant":      {Schema: 1},
			"rights.revoke":     {Schema: 1},
			"rights.delegate":   {Schema: 1},
			"rights.recall":     {Schema: 1},
			"rights.time":       {Schema: 1},
			"rights.epoch":      {Schema: 1},
			"keys.share":        {Schema: 2},
			"sealed":            {Schema: 2},
			"rights.checkpoint": {Schema: 6},
			"rights.accept":     {Schema: model.AcceptSchema},
			"keys.private":      {Schema: 5},
			"private":           {Schema: 5},
		},
		Requests: map[string]apps.Request{
			"grant": {
				About:    "Gives users a role.",
				Meanings: apps.Meanings{"role": "guest, member, admin or, from charter version 3 on, owner, or 1 to 4; the last two get no until, epoch or policy"},
				Schema: apps.Schema{
					Required: apps.Fields{"who": apps.KeyList(1, math.MaxInt),
						"role": apps.IntRange(model.RoleGuest, model.RoleOwner)},
					Optional: terms,
					Strict:   true,
				},
				Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
					if r.Role >= model.RoleAdmin && r.Terms.Narrow() {
						return "the role of an admin has no terms", false
					}
					if r.Role == model.RoleOwner {
						return appointmentPrecondition(f.History.SpaceByID[r.Space], r)
					}
					return "", true
				},
				Writes: rightsChange,
			},
			"delegate": {
				About: "Lets users act with the requester's own rights.",
				Meanings: apps.Meanings{
					"role":   "guest or member, or 1 or 2",
					"device": "whether they may become the requester's linked devices, by `accept_link`; it needs a charter of version 3",
				},
				Schema: apps.Schema{
					Required: apps.Fields{"who": apps.KeyList(1, model.MaxDelegates),
						"role": apps.IntRange(model.RoleGuest, model.RoleMember)},
					Optional: delegationTerms,
					Strict:   true,
				},
				InRelease5: upToMember(model.MaxDelegates, terms),
				Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
					if !offersLink(f.History, r) {
						knowsField := feature.LinkedDevices.InSchema(truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life))
						return "", knowsField || !r.HasDeviceField()
					}
					return needsThirdCharter(f.History.SpaceByID[r.Space])
				},
				Writes: rightsChange,
			},
			"accept_link": acceptLink(),
			"revoke": {
				About:  "Takes away users' roles, and unlinks their devices. From charter version 3 on, anyone but the last owner can leave by naming only themselves.",
				Schema: apps.Schema{Required: apps.Fields{"who": apps.KeyList(1, math.MaxInt)}},
				Writes: rightsChange,
			},
			"recall": {
				About:  "Ends the requester's delegations to users.",
				Schema: apps.Schema{Required: apps.Fields{"who": apps.KeyList(1, math.MaxInt)}},
				Writes: rightsChange,
			},
			"demote": lowering(terms, model.RoleAdmin).Described(
				"Lowers users' rights to at most a role, on terms. Their concurrent writes stay if that permits them. "+
					"It needs a charter of version 2.",
				apps.Meanings{"role": "guest or member, or 1 or 2; from charter version 3 on also admin or 3, by which an owner resigns"}),
			"narrow": lowering(terms, model.RoleMember).Described(
				"Lowers the requester's delegations to users to at most a role, on terms. Their concurrent writes stay if "+
					"that permits them. It needs a charter of version 2.",
				apps.Meanings{"role": "guest or member, or 1 or 2"}),
			"view_invalidated": {
				About: "Shows the user's own writes that have lost their effect, with the reasons and their content. " +
					"It needs no role.",
				Meanings: apps.Meanings{
					"subscribe": "whether to show the view again whenever it changes",
					"offset":    "how many of the newest writes and texts to skip",
					"limit":     "how many writes and texts to show; the default is 50",
				},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				MinSchema:     apps.PromiseSchema,
				Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
					return "", !apps.As[apps.Values](r.Body).Bool("subscribe") || apps.FarFromViewLimit(f, r)
				},
				Schema: apps.Schema{
					Optional: apps.Fields{"subscribe": apps.Boolean, "offset": apps.IntRange(0, math.MaxUint32), "limit": apps.IntRange(1, 200)},
					Strict:   true, ExactCase: true,
				},
			},
			"begin_epoch": {
				About:    "Begins an epoch, which ends the grants that expire with it.",
				Meanings: apps.Meanings{"epoch": "number of the epoch"},
				Schema:   apps.Schema{Required: apps.Fields{"epoch": apps.IntRange(1, math.MaxInt64)}},
				Writes:   apps.Arguments("epoch"),
			},
		},
	}
}

// upToMember returns the fields of a request that gives or leaves some users at most the role of member.
func upToMember(users int, terms apps.Fields) *apps.Schema {
	return &apps.Schema{
		Required: apps.Fields{"who": apps.KeyList(1, users), "role": apps.IntRange(model.RoleGuest, model.RoleMember)},
		Optional: terms,
	}
}

// lowering describes a request that withdraws rights but for a remainder.
func lowering(terms apps.Fields, highest int64) apps.Request {
	return apps.Request{
		MinSchema:  apps.PromiseSchema,
		InRelease5: upToMember(math.MaxInt, terms),
		Schema: apps.Schema{
			Required: apps.Fields{"who": apps.KeyList(1, math.MaxInt), "role": apps.IntRange(model.RoleGuest, highest)},
			Optional: terms,
			Strict:   true, ExactCase: true,
		},
		Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
			if !f.History.SpaceByID[r.Space].KeepsAllowedWork() {
				return "the space's charter has version 1", false
			}
			if r.Role == model.RoleAdmin {
				return resignationPrecondition(f.History.SpaceByID[r.Space], r)
			}
			return "", f.History.SpaceByID[r.Space].FoundedVersion() > 1 // otherwise its host may lack the upgrade
		},
		Writes: rightsChange,
	}
}

// policyClause accepts a clause of a policy. It must have no unknown key, since a clause without conditions permits
// everything.
func policyClause(raw cbor.RawMessage) string {
	var clause map[string]cbor.RawMessage
	if cbor.Unmarshal(raw, &clause) != nil {
		return "is not a map with text keys"
	}
	for _, key := range slices.Sorted(maps.Keys(clause)) {
		if !slices.Contains([]string{"kinds", "types", "fields", "under"}, strings.ToLower(key)) {
			return "has the unexpected field " + key
		}
	}
	return apps.AnyValue(raw)
}

// rightsChange expects the identities, the role and the terms of the request.
func rightsChange(w *apps.Write) (why, skip string) {
	if w.Fields["who"] == nil {
		return "", apps.SkipIncomplete
	}
	return rightsMismatch(w.History, w.Request, w.Op), ""
}

// rightsMismatch says whether a rights operation differs from its request, or returns "".
func rightsMismatch(h *model.History, r *model.Request, o *model.Operation) string {
	named := slices.Clone(r.Targets())
	slices.SortFunc(named, func(x, y decode.Key) int { return bytes.Compare(x[:], y[:]) })
	want := r.RightsChange()
	if o.Rights != nil && r.Kind == "delegate" && o.Rights.ToDevice != offersLink(h, r) {
		return "it differs in whether its holders may become linked devices"
	}
	if want == nil || o.Rights == nil || o.Kind != want.Kind || !slices.Equal(o.Rights.Named, slices.Compact(named)) ||
		o.Rights.Remainder.Role != want.Remainder.Role || !o.Rights.Remainder.Terms.Equal(&want.Remainder.Terms) ||
		!o.Rights.Revoke && !o.Rights.EndsGrants() && (o.Rights.Roles[named[0]] != r.Role || !o.Rights.Terms.Equal(&r.Terms)) {
		return "it names other identities, another role or other terms"
	}
	return ""
}
