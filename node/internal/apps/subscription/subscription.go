package subscription

import (
	"crypto/ed25519"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The types of vertex and relation.
const (
	profileType      = "UserIdentity"
	spaceType        = "Space"
	policyType       = "Policy"
	roleType         = "Role"
	planType         = "Plan"
	subscriptionType = "Subscription"
	cancellationType = "Cancellation"
	invitationType   = "Invitation"
	useType          = "InvitationUse"

	limitedBy    = "limited_by"
	offers       = "offers"
	subscribesTo = "subscribes_to"
	cancels      = "cancels"
)

// Limits of fields. Views clamp forged values to them.
const (
	maxPrice    = 1_000_000_000 // in minor units
	maxPeriodMS = 3660 * 24 * 3600 * 1000
	maxEpochs   = 1000
	maxListed   = 200
	maxUses     = 1000
	maxExpiry   = 1<<53 - 1 // Unix milliseconds; the greatest integer that JavaScript keeps exactly
)

// Module returns the module.
func Module() module.Module {
	name, long, price := kit.Text(1, 100), kit.Text(0, 1000).Optional(), kit.Int(0, maxPrice)
	limit := kit.Int(1, maxListed).Optional()
	return kit.App{
		Name:  "subscription",
		Types: types(),
		Writes: map[string]kit.Write{
			"set_profile":     {Fields: kit.Fields{"name": name, "about": long}, Draft: setProfile},
			"delete_profile":  kit.Deletion("profile", profileType),
			"configure_space": {Fields: kit.Fields{"title": name, "description": long}, Draft: configureSpace},

			"define_policy": {Fields: kit.Fields{"name": name, "clauses": clausesField()}, Draft: definePolicy},
			"delete_policy": kit.RestrictedDeletion("policy", policyType, "delete that role first", rolesWith),
			"define_role": {
				Fields: kit.Fields{"name": name, "level": kit.OneOf(levels()...), "policy": kit.Element(policyType).Optional()},
				Draft:  defineRole,
			},
			"delete_role": kit.RestrictedDeletion("role", roleType, "retire that plan first", plansOffering),

			"define_plan": {
				Fields: kit.Fields{
					"name": name, "role": kit.Element(roleType), "price": price, "currency": kit.Text(1, 10),
					"period_ms": kit.Int(1, maxPeriodMS).Optional(), "epochs": kit.Int(1, maxEpochs).Optional(),
				},
				Draft: definePlan,
			},
			"update_plan": {
				Fields: kit.Fields{"plan": kit.Element(planType), "name": name.Optional(), "price": price.Optional()},
				Draft:  updatePlan,
			},
			"retire_plan": kit.Deletion("plan", planType),

			"record_subscription": {Fields: kit.Fields{"plan": kit.Element(planType), "user": kit.Identity()}, Draft: recordSubscription},
			"cancel_subscription": {Fields: kit.Fields{"subscription": kit.Element(subscriptionType)}, Draft: cancelSubscription},
		},
		Views: map[string]kit.View{
			"view_access": {Fields: kit.Fields{"limit": limit}, Render: viewAccess},
			"view_members": {
				Fields: kit.Fields{
					"user": kit.Identity().Optional(), "temporary": kit.Bool().Optional(), "offset": kit.Int(0, 1<<30).Optional(), "limit": limit,
				},
				Render: viewMembers,
			},
			"view_plan": {Fields: kit.Fields{"plan": kit.Element(planType), "limit": limit}, Render: viewPlan},
		},
	}.Module()
}

func types() []kit.Type {
	admins, fixed := kit.Admins(), kit.AtCreation()
	relation := func(name, to string) []kit.Relation { return []kit.Relation{{Name: name, To: to, Create: fixed}} }
	return []kit.Type{
		{Name: profileType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Registers: kit.Registers(kit.Creator(), "name", "about")},
		{Name: spaceType, Create: admins, Registers: kit.Registers(admins, "title", "description")},
		{Name: policyType, Create: admins, Delete: admins, Registers: kit.Registers(fixed, "name", "clauses")},
		{
			Name: roleType, Create: admins, Delete: admins, Registers: kit.Registers(fixed, "name", "level", "limited"),
			Relations: relation(limitedBy, policyType),
		},
		{
			Name: planType, Create: admins, Delete: admins, Relations: relation(offers, roleType),
			Registers: append(kit.Registers(admins, "name", "price"), kit.Registers(fixed, "currency", "period_ms", "epochs")...),
		},
		{
			Name: subscriptionType, Create: admins, Relations: relation(subscribesTo, planType),
			Registers: append(kit.Registers(admins, "cancelled"), kit.Registers(fixed, "holder", "grant", "plan_name", "price", "currency")...),
		},
		{Name: cancellationType, Create: kit.Anyone(), Relations: relation(cancels, subscriptionType)},
	}
}

// AdmissionModule returns the requests that node release 5 added: invitations, and the list of delegates.
func AdmissionModule() module.Module {
	key := kit.Bytes(ed25519.PublicKeySize, ed25519.PublicKeySize)
	limit := kit.Int(1, maxListed).Optional()
	return kit.App{
		Name: "subscription", Since: wire.V5,
		Types: invitationTypes(),
		Writes: map[string]kit.Write{
			"create_invitation": {
				Fields: kit.Fields{
					"key": key, "level": kit.OneOf(levels()...), "expires": kit.Int(1, maxExpiry), "uses": kit.Int(1, maxUses),
					"note": kit.Text(0, 100).Optional(),
				},
				Draft: createInvitation,
			},
			"withdraw_invitation": {Fields: kit.Fields{"invitation": kit.Element(invitationType)}, Draft: withdrawInvitation},
			"use_invitation": {
				Fields: kit.Fields{
					"key": key, "user": kit.Identity(), "signature": kit.Bytes(ed25519.SignatureSize, ed25519.SignatureSize),
				},
				Draft: useInvitation,
			},
		},
		Views: map[string]kit.View{
			"view_invitations": {Fields: kit.Fields{"limit": limit}, Render: viewInvitations},
			"view_delegates":   {Fields: kit.Fields{"limit": limit}, Render: viewDelegates},
		},
	}.Module()
}

func invitationTypes() []kit.Type {
	admins, fixed := kit.Admins(), kit.AtCreation()
	withdrawal := module.Rule{Codes: []op.Code{op.Register}, Prop: "withdrawn", By: admins, Value: []byte{0xf5}} // only to true
	return []kit.Type{
		{
			Name: invitationType, Create: admins, Rules: []module.Rule{withdrawal},
			Registers: kit.Registers(fixed, "key", "level", "expires", "uses", "note"),
		},
		{Name: useType, Create: admins, Registers: kit.Registers(fixed, "key", "user")},
	}
}
