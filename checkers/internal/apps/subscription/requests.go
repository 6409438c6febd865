package subscription

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func unlessAdmin(s *apps.Scene, _ apps.Values) string {
	if s.Role < model.RoleAdmin {
		return "its user is no admin"
	}
	return ""
}

// textsSet says which text field is not in its register, or which register changed without a field, or returns "".
func textsSet(before, after *apps.Scene, was, is apps.ID, f apps.Values, fields ...string) string {
	for _, name := range fields {
		want := before.Text(was, name)
		if f.Has(name) {
			want = f.Text(name)
		}
		if after.Text(is, name) != want {
			return "that leaves another " + name
		}
	}
	return ""
}

func profileSet(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	return textsSet(before, after, profileOf(before, before.User), profileOf(after, after.User), f, "name", "about")
}

func configured(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	return textsSet(before, after, settingsOf(before), settingsOf(after), f, "title", "description")
}

func roleDenial(s *apps.Scene, f apps.Values) string {
	if f.Has("policy") && f.Text("level") == "admin" {
		return "it restricts an admin"
	}
	return unlessAdmin(s, f)
}

func saysRole(w *apps.Write) (why, skip string) {
	var limits []apps.Mutation
	if w.Fields["policy"] != nil {
		limits = []apps.Mutation{{model.SetRegister, 0, "limited", true}, {model.CreateRelation, "limited_by", 0, apps.Field("policy")}}
	}
	return apps.Creates("Role", []string{"name", "level"}, limits...)(w)
}

func planDenial(s *apps.Scene, f apps.Values) string {
	switch fields := roleFields(s, f.Element("role")); {
	case f.Has("period_ms") == f.Has("epochs"):
		return "it has no period, or two"
	case f.Has("period_ms") && len(s.Graph.Set.Space.RightsOps[0].Timekeepers) == 0:
		return "the space has no timekeepers"
	case fields == nil || fields["role"] == model.RoleAdmin:
		return "its role cannot be granted for a period"
	}
	return unlessAdmin(s, f)
}

func updateDenial(s *apps.Scene, f apps.Values) string {
	if !f.Has("name") && !f.Has("price") {
		return "it changes nothing"
	}
	return unlessAdmin(s, f)
}

// unrecorded returns the newest grant of a user that holds, matches a plan and has no record, or nil.
func unrecorded(s *apps.Scene, plan apps.ID, user decode.Key) *model.RightsOp {
	offered := planFields(s, plan)
	for _, g := range accessIn(s).grants(user) {
		_, end := periodOf(s, plan, g)
		if g.Kind == "rights.grant" && end > 0 && offered != nil && equal(offered, g.fields()) &&
			!slices.ContainsFunc(s.All("Subscription"), func(e apps.ID) bool { return key(s, e, "holder") == user && key(s, e, "grant") == g.Op.ID }) {
			return g.RightsOp
		}
	}
	return nil
}

func recordDenial(s *apps.Scene, f apps.Values) string {
	if unrecorded(s, f.Element("plan"), f.Identity("user")) == nil {
		return "no unrecorded grant matches the plan"
	}
	return unlessAdmin(s, f)
}

func recorded(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	e, plan, user := model.ElementOf(o, 0), f.Element("plan"), f.Identity("user")
	if planOf(after, e) != plan || key(after, e, "holder") != user || key(after, e, "grant") != unrecorded(before, plan, user).Op.ID ||
		price(after, e) != price(before, plan) || after.Text(e, "currency") != before.Text(plan, "currency") ||
		after.Text(e, "plan_name") != before.Text(plan, "name") {
		return "that does not record the user's grant at the plan's price"
	}
	return ""
}

func cancelDenial(s *apps.Scene, f apps.Values) string {
	switch e := f.Element("subscription"); {
	case cancelled(s, e):
		return "it is cancelled already"
	case key(s, e, "holder") == s.User:
		return ""
	}
	return unlessAdmin(s, f)
}

func cancellationCounts(_, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	if !cancelled(after, f.Element("subscription")) {
		return "that does not cancel the subscription"
	}
	return ""
}
