// Package subscription describes the application that manages access, and checks its views against the checkers' own
// derivation of rights (APP-SUB).
package subscription

import (
	"crypto/ed25519"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const (
	admins         = model.AdminsAndUp
	creatorOrAdmin = model.ItsCreator | admins

	maxPrice  = 1e9
	maxPeriod = 3660 * 86_400_000 // milliseconds
	maxEpochs = 1000
	maxUses   = 1000
	maxNames  = 2000
	maxExpiry = 1<<53 - 1 // Unix milliseconds
)

// App describes the application.
func App() apps.App {
	limit := apps.IntRange(1, 200)
	return apps.Projection{
		Name: "subscription", Types: types(), Writes: writes(), Invariants: invariants(),
		Meanings: apps.Meanings{"plan": "the plan"},
		Views: map[string]apps.ViewSpec{
			"view_access": {
				About:    "Shows the space's settings, members, policies, roles, plans and subscriptions. Needs release 4.",
				Meanings: apps.Meanings{"limit": "the most items in each list; 50 if left out"},
				Optional: apps.Fields{"limit": limit}, Render: viewAccess,
			},
			"view_members": {
				About: "Shows members with their profiles and the grants that hold. Needs release 4.",
				Meanings: apps.Meanings{
					"limit":     "the most members; 50 if left out",
					"offset":    "how many members to skip",
					"temporary": "only those whose role rests on grants with an end",
					"user":      "only this user",
				},
				Optional: apps.Fields{"user": apps.Identity, "temporary": apps.Boolean, "offset": apps.IntRange(0, 1<<30), "limit": limit},
				Render:   viewMembers,
			},
			"view_plan": {
				About:    "Shows a plan with its subscriptions and sales. Needs release 4.",
				Meanings: apps.Meanings{"limit": "the most subscriptions; 50 if left out"},
				Required: apps.Fields{"plan": apps.ElementID}, Optional: apps.Fields{"limit": limit}, Render: viewPlan,
			},
			"view_invitations": {
				About:    "Shows an admin the invitations, newest first, with their users and states. Needs release 5.",
				Meanings: apps.Meanings{"limit": "the most invitations, of which open ones are chosen first; 50 if left out"},
				Since:    invitationSchema, Optional: apps.Fields{"limit": limit}, Render: viewInvitations,
			},
			"view_names": {
				About:    "Shows the names that users have chosen, also those of former members, and who founded the space. Needs release 6.",
				Meanings: apps.Meanings{"limit": "the most names; 2000 if left out", "offset": "how many names to skip"},
				Since:    feature.MembershipViews.Release(), Render: viewNames,
				Optional: apps.Fields{"offset": apps.IntRange(0, 1<<30), "limit": apps.IntRange(1, maxNames)},
			},
			"view_delegates": {
				About:    "Shows who delegates a role to whom, the user's own delegations first. Needs release 5.",
				Meanings: apps.Meanings{"limit": "the most delegates; 50 if left out"},
				Since:    invitationSchema, Optional: apps.Fields{"limit": limit}, Render: viewDelegates,
			},
		},
	}.App()
}

func types() map[string]model.VertexRules {
	type permits = model.Permissions
	fixed := func(names ...string) map[string][]model.Permit {
		return apps.Registers(nil, model.CreatingOp, names...)
	}
	to := func(name, target string) map[string]model.RelationRules {
		return map[string]model.RelationRules{name: {Permissions: permits{Create: apps.By(model.CreatingOp)}, Target: target}}
	}
	anyone, admin := apps.By(model.AnyWriter), apps.By(admins)
	invitationProps := fixed("key", "level", "expires", "uses", "note")
	invitationProps["withdrawn"] = []model.Permit{{Who: admins, Codes: []uint64{model.SetRegister}, Equals: true}}
	return map[string]model.VertexRules{
		"UserIdentity": {Permissions: permits{Create: anyone, Delete: apps.By(creatorOrAdmin), Props: apps.Registers(nil, model.ItsCreator, "name", "about")}},
		"Space":        {Permissions: permits{Create: admin, Props: apps.Registers(nil, admins, "title", "description")}},
		"Policy":       {Permissions: permits{Create: admin, Delete: admin, Props: fixed("name", "clauses")}},
		"Role":         {Permissions: permits{Create: admin, Delete: admin, Props: fixed("name", "level", "limited")}, Relations: to("limited_by", "Policy")},
		"Plan": {
			Permissions: permits{Create: admin, Delete: admin, Props: apps.Registers(fixed("currency", "period_ms", "epochs"), admins, "name", "price")},
			Relations:   to("offers", "Role"),
		},
		"Subscription": {
			Permissions: permits{Create: admin, Props: apps.Registers(fixed("holder", "grant", "plan_name", "price", "currency"), admins, "cancelled")},
			Relations:   to("subscribes_to", "Plan"),
		},
		"Cancellation":  {Permissions: permits{Create: anyone}, Relations: to("cancels", "Subscription")},
		"Invitation":    {Permissions: permits{Create: admin, Props: invitationProps}, FromSchema: invitationSchema},
		"InvitationUse": {Permissions: permits{Create: admin, Props: fixed("key", "user")}, FromSchema: invitationSchema},
	}
}

func writes() map[string]apps.WriteSpec {
	type names = map[string][]string
	name, long, price, id := apps.TextOf(1, 100), apps.TextOf(0, 1000), apps.IntRange(0, maxPrice), apps.ElementID
	return map[string]apps.WriteSpec{
		"set_profile": {
			About:    "Creates or changes the user's own profile. Needs release 4.",
			Meanings: apps.Meanings{"name": "the name that other members see", "about": "a description of the user"},
			Required: apps.Fields{"name": name}, Optional: apps.Fields{"about": long}, Effect: profileSet,
		},
		"delete_profile": apps.Deletion("profile", creatorOrAdmin, "UserIdentity").Described(
			"Deletes a profile. Its user and admins may.", apps.Meanings{"profile": "the profile"}),
		"configure_space": {
			About:    "Sets the space's title and description. Admins may. Needs release 4.",
			Meanings: apps.Meanings{"title": "title of the space", "description": "what the space is for"},
			Required: apps.Fields{"title": name},
			Optional: apps.Fields{"description": long},
			Denial:   unlessAdmin,
			Effect:   configured,
		},
		"define_policy": {
			About: "Names a policy, which roles can use. Admins may. Needs release 4.",
			Meanings: apps.Meanings{
				"clauses": "rules that limit what may be written, each with `kinds`, `types`, `fields` or `under`",
				"name":    "name of the policy",
			},
			Required: apps.Fields{"name": name, "clauses": checkClauses}, Denial: unlessAdmin, Says: apps.Creates("Policy", []string{"name", "clauses"}),
		},
		"delete_policy": apps.Deletion("policy", admins, "Policy").Described(
			"Deletes a policy, from release 5 on only if no role has it. Existing grants hold.",
			apps.Meanings{"policy": "the policy"}),
		"define_role": {
			About: "Names a level of rights with a policy. It grants nothing. Admins may. Needs release 4.",
			Meanings: apps.Meanings{
				"level":  "guest, member or admin",
				"name":   "name of the role",
				"policy": "the policy that limits a guest or a member",
			},
			Required: apps.Fields{"name": name, "level": apps.OneOf("guest", "member", "admin")}, Optional: apps.Fields{"policy": id},
			Names: names{"policy": {"Policy"}}, Denial: roleDenial, Says: saysRole,
		},
		"delete_role": apps.Deletion("role", admins, "Role").Described(
			"Deletes a named role, from release 5 on only if no plan offers it. Existing grants hold.",
			apps.Meanings{"role": "the named role"}),
		"define_plan": {
			About: "Offers a named role for a price and a period. Admins may. Needs release 4.",
			Meanings: apps.Meanings{
				"currency":  "currency of the price",
				"name":      "name of the plan",
				"price":     "price of one period, in minor units",
				"role":      "the named role, which must be below admin",
				"epochs":    "instead of period_ms: the period in epochs",
				"period_ms": "the period in milliseconds, in a space with timekeepers",
			},
			Required: apps.Fields{"name": name, "role": id, "price": price, "currency": apps.TextOf(1, 10)},
			Optional: apps.Fields{"period_ms": apps.IntRange(1, maxPeriod), "epochs": apps.IntRange(1, maxEpochs)},
			Names:    names{"role": {"Role"}}, Denial: planDenial,
			Says: apps.Creates("Plan", []string{"name", "price", "currency", "period_ms", "epochs"},
				apps.Mutation{model.CreateRelation, "offers", 0, apps.Field("role")}),
		},
		"update_plan": {
			About:    "Changes a plan's name or price. Recorded subscriptions keep theirs.",
			Meanings: apps.Meanings{"name": "the new name", "price": "the new price"},
			Required: apps.Fields{"plan": id}, Optional: apps.Fields{"name": name, "price": price},
			Names: names{"plan": {"Plan"}}, Denial: updateDenial, Says: apps.Sets("plan", "name", "price"),
		},
		"retire_plan": apps.Deletion("plan", admins, "Plan").Described(
			"Deletes a plan. Its subscriptions run out and cannot be renewed.", nil),
		"record_subscription": {
			About:    "Records that a user's newest matching grant is a paid period of a plan. Admins may.",
			Meanings: apps.Meanings{"user": "the subscriber"},
			Required: apps.Fields{"plan": id, "user": apps.Identity}, Names: names{"plan": {"Plan"}}, Denial: recordDenial, Effect: recorded,
		},
		"cancel_subscription": {
			About:    "Stops the renewals of a subscription. Its holder and admins may.",
			Meanings: apps.Meanings{"subscription": "the subscription"},
			Required: apps.Fields{"subscription": id}, Names: names{"subscription": {"Subscription"}}, Denial: cancelDenial, Effect: cancellationCounts,
		},
		"create_invitation": {
			About: "Records an invitation, whose link holds the seed of its key. Admins may, for a level that they may grant. Needs release 5.",
			Meanings: apps.Meanings{
				"expires": "the Unix time in milliseconds from which it is refused",
				"key":     "the invitation's Ed25519 public key, which no other invitation may have",
				"level":   "guest, member or admin",
				"note":    "a remark for admins",
				"uses":    "how many users may use it",
			},
			Since: invitationSchema,
			Required: apps.Fields{
				"key": apps.BytesOf(ed25519.PublicKeySize), "level": apps.OneOf("guest", "member", "admin"),
				"expires": apps.IntRange(1, maxExpiry), "uses": apps.IntRange(1, maxUses),
			},
			Optional: apps.Fields{"note": apps.TextOf(0, 100)},
			Denial:   invitingDenial, Says: apps.Creates("Invitation", []string{"key", "level", "expires", "uses", "note"}),
		},
		"withdraw_invitation": {
			About:    "Withdraws an invitation for good. Its users keep their roles. Admins may. Needs release 5.",
			Meanings: apps.Meanings{"invitation": "the invitation"},
			Since:    invitationSchema,
			Required: apps.Fields{"invitation": id}, Names: names{"invitation": {"Invitation"}}, Denial: withdrawalDenial,
			Says: apps.Mutations(apps.Mutation{model.SetRegister, apps.Field("invitation"), "withdrawn", true}),
		},
		"use_invitation": {
			About: "Records that a user takes one use of an invitation. It grants nothing. Admins may. Needs release 5.",
			Meanings: apps.Meanings{
				"key":       "the invitation's public key",
				"signature": "by that key, of `lgos-invitation-1`, the space's id and the user",
				"user":      "the applicant",
			},
			Since: invitationSchema,
			Required: apps.Fields{
				"key": apps.BytesOf(ed25519.PublicKeySize), "user": apps.Identity, "signature": apps.BytesOf(ed25519.SignatureSize),
			},
			Denial: useDenial, Says: apps.Creates("InvitationUse", []string{"key", "user"}),
		},
	}
}

// checkClauses accepts a policy: 1 to 16 maps, each with some of the keys kinds, types, fields and under.
func checkClauses(raw cbor.RawMessage) string {
	clauses := apps.As[[]map[any]any](raw)
	if apps.AnyValue(raw) != "" || len(clauses) < 1 || len(clauses) > 16 {
		return "is not a list of 1 to 16 clauses"
	}
	for _, c := range clauses {
		valid := 0
		for _, key := range []string{"kinds", "types", "fields"} {
			list, _ := c[key].([]any)
			if len(list) >= 1 && len(list) <= 16 && !slices.ContainsFunc(list, func(item any) bool {
				name, _ := item.(string)
				return len(name) < 1 || len(name) > 64
			}) {
				valid++
			}
		}
		if root, _ := c["under"].([]byte); len(root) == len(apps.ID{}) && apps.ID(root) != (apps.ID{}) {
			valid++
		}
		if valid == 0 || valid < len(c) {
			return "has a clause that is empty, or has more than lists of kinds, types and fields and an element as under"
		}
	}
	return ""
}
