package goals

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// addAssignees adds the resources that stand for users to a projection that has the others.
func addAssignees(p *apps.Projection) {
	p.Types["Resource"].Props["user"] = []model.Permit{{Who: model.CreatingOp, Codes: []uint64{model.SetRegister}, Third: true}}
	p.Writes["assign_member"] = apps.WriteSpec{
		About:    "Gives a task to a user, whom the Hub notifies. Needs release 6 and charter version 3.",
		Meanings: apps.Meanings{"user": "the identity of someone with a role"},
		Since:    feature.Assignees.Release(), Required: apps.Fields{"task": apps.ElementID, "user": apps.Identity},
		Names: map[string][]string{"task": {"Task"}}, Denial: denyAssignee, Effect: assigned,
	}
}

// userOf returns the user for whom a resource stands, or zero.
func userOf(s *apps.Scene, resource apps.ID) decode.Key {
	user := apps.As[[]byte](s.Graph.Register(resource, "user"))
	if len(user) != len(decode.Key{}) {
		return decode.Key{}
	}
	return decode.Key(user)
}

func (p project) withUser(view apps.Object, key string, resource apps.ID) apps.Object {
	if userOf(p.Scene, resource) != (decode.Key{}) {
		view[key] = userOf(p.Scene, resource)
	}
	return view
}

// assigneeOf returns the user that a request names, also by one of the user's devices.
func assigneeOf(s *apps.Scene, f apps.Values) decode.Key {
	return s.Graph.Set.Authz.UserOf(f.Identity("user"))
}

func ownerOf(s *apps.Scene, f apps.Values) apps.ID {
	return project{Scene: s}.one(f.Element("task"), "owned_by", "Resource")
}

func denyAssignee(s *apps.Scene, f apps.Values) string {
	switch user := assigneeOf(s, f); {
	case !feature.Assignees.InCharter(s.Graph.Set.CharterVersion()):
		return "the space's charter has no assignees"
	case s.RoleOf(user) == 0:
		return "the user has no role"
	case userOf(s, ownerOf(s, f)) == user:
		return "the task is the user's already"
	}
	return ""
}

func assigned(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	user, changes := assigneeOf(before, f), o.Changes()
	resource := changes[len(changes)-1].To
	known := apps.Where(before.All("Resource"), func(e apps.ID) bool { return userOf(before, e) == user })
	switch {
	case userOf(after, resource) != user || !slices.Contains(after.Targets(f.Element("task"), "owned_by"), resource):
		return "the task does not get that user"
	case len(known) > 0 && resource != known[0]:
		return "the user has an older resource"
	}
	return ""
}
