package goals

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// userProp is the register of a resource that stands for a user, from op.CharterV3 on. Such a resource needs no name, since
// clients show the user's.
const userProp = "user"

func userRule() module.Rule {
	return module.Rule{Codes: []op.Code{op.Register}, Prop: userProp, By: kit.AtCreation(), Charter: feature.Assignees.Charter()}
}

// AssigneeModule returns the module that assigns tasks to users.
func AssigneeModule() module.Module {
	return kit.App{
		Name: "assignees", Extends: "goals", Since: feature.Assignees.Release(),
		Writes: map[string]kit.Write{
			"assign_member": {Fields: kit.Fields{"task": kit.Element(taskType), "user": kit.Identity()}, Draft: assignMember},
		},
	}.Module()
}

// userOf returns the user for whom a resource stands, or zero.
func userOf(s *kit.Space, resource op.Element) (user op.Key) {
	if resource == (op.Element{}) {
		return user
	}
	stored := kit.Decode[[]byte](s, resource, userProp)
	if len(stored) == len(user) {
		copy(user[:], stored)
	}
	return user
}

// withUser adds to a view the user for whom a resource stands, if there is one.
func withUser(s *kit.Space, view kit.Object, key string, resource op.Element) kit.Object {
	user := userOf(s, resource)
	if user != (op.Key{}) {
		view[key] = user
	}
	return view
}

func assignMember(s *kit.Space, a kit.Args, d *kit.Draft) error {
	task, user := a.Element("task"), s.Roster().User(a.Identity("user"))
	switch {
	case !feature.Assignees.InCharter(s.CharterVersion()):
		return step.DenyUnsupported.Errorf("only a space with charter version 3 can assign a task to a user; assign it to a resource")
	case s.Roster().Role(user) == op.None:
		return step.DenyNotFound.Errorf("user has no role in this space")
	case userOf(s, readTask(s, task).owner) == user:
		return step.DenyNoChange.Errorf("the task is already assigned to this user")
	}
	resource := resourceFor(s, d, user)
	d.Unrelate(s.Out(task, ownedBy, resourceType))
	d.Relate(task, ownedBy, resource)
	return nil
}

// resourceFor returns the oldest resource that stands for a user, and creates one if there is none.
func resourceFor(s *kit.Space, d *kit.Draft, user op.Key) op.Element {
	for _, e := range s.All(resourceType) {
		if userOf(s, e) == user {
			return e
		}
	}
	e := d.Create(resourceType)
	d.Set(e, userProp, user[:])
	return e
}
