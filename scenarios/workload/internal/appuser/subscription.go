package appuser

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

const (
	namedRolesGranted     = "grants made from named roles"
	subscriptionsRecorded = "subscriptions recorded"
	subscriptionsRenewed  = "subscriptions renewed"
)

// subscriptionRoutine has admins define roles and plans and manage the access of the users they know. The others keep
// their profiles, cancel and delegate, and now and then try what only an admin may.
func subscriptionRoutine() Routine {
	return Routine{App: "subscription", Claims: []string{subscriptionsRecorded}, New: func() func(*Session) { return accessMove }}
}

func accessMove(s *Session) {
	s.Watch("view_access", Fields{"limit": 12}, func(v View) {
		switch role := v.Text("role"); {
		case role == "admin" || role == "owner":
			manageAccess(s, v)
		case role != "none" && s.Rand().IntN(8) == 0:
			changeCatalog(s, v) // must be denied
		default:
			useAccess(s, v)
		}
	})
}

func useAccess(s *Session, v View) {
	own, subscribed := Pick(s, v.Maps("subscriptions"))
	plan, planned := Pick(s, v.Maps("plans"))
	member, _ := Pick(s, v.Maps("members"))
	role, _ := Pick(s, v.Maps("roles"))
	friend, acquainted := Pick(s, s.Others)
	switch choice := s.Rand().IntN(12); {
	case choice < 2 && subscribed:
		s.Write("cancel_subscription", Fields{"subscription": own.Bytes("id")}, nil)
	case choice < 4 && planned:
		s.Watch("view_plan", Fields{"plan": plan.Bytes("id"), "limit": 8}, func(View) {})
	case choice == 4:
		s.Read("view_members", Fields{"temporary": s.Rand().IntN(2) == 0, "offset": s.Rand().IntN(3), "limit": 8}, func(View) {})
	case choice == 5 && member.Bytes("profile") != nil: // denied unless it is the user's own
		s.Write("delete_profile", Fields{"profile": member.Bytes("profile")}, nil)
	case choice == 6 && acquainted && role.Map("grant") != nil && role.Text("level") != "admin":
		s.Write("delegate", grantFields(role.Map("grant"), Fields{"who": [][]byte{friend}, "epoch": v.Map("space").Int("epoch") + 1}), nil)
	case choice == 7 && acquainted && v.Text("role") != "none":
		s.Write("recall", Fields{"who": s.Others}, nil)
	case choice == 8:
		s.Find(func(e []byte) { s.Write("cancel_subscription", Fields{"subscription": e}, nil) }, "Subscription") // mostly another user's
	default:
		s.Write("set_profile", Fields{"name": fmt.Sprintf("User %x", s.Me[:2]) + s.Canary(), "about": fmt.Sprint("Room ", s.Rand().IntN(99))}, nil)
	}
}

// grantFields returns the ready-made fields of a view, with some more.
func grantFields(ready View, more Fields) Fields {
	fields := Fields{}
	for _, name := range []string{"role", "policy", "who", "until", "epoch"} {
		value := expand(ready[name])
		if value != nil {
			fields[name] = value
		}
	}
	maps.Copy(fields, more)
	return fields
}

// untilIn returns the Unix time in milliseconds after a delay, by the host's clock.
func untilIn(s *Session, delay time.Duration) int64 {
	return max(1, (s.Now() + s.ClockOffset + delay).Milliseconds())
}

// grantable returns the roles or plans that have a grant below admin.
func grantable(all []View) []View {
	return slices.DeleteFunc(all, func(x View) bool { return x.Map("grant") == nil || x.Text("level") == "admin" })
}

func manageAccess(s *Session, v View) {
	plan, planned := Pick(s, grantable(v.Maps("plans")))
	running, renewable := Pick(s, slices.DeleteFunc(v.Maps("subscriptions"), func(x View) bool { return x.Map("renew") == nil }))
	switch choice := s.Rand().IntN(16); {
	case !planned || choice == 0:
		launchPlan(s, v)
	case v.Map("space").Bytes("id") == nil:
		s.Write("configure_space", Fields{"title": "Guild" + s.Canary(), "description": "Members and subscribers"}, nil)
	case choice < 4:
		changeCatalog(s, v)
	case choice < 6 && renewable:
		sell(s, running.Bytes("plan"), running.Bytes("holder"), grantFields(running.Map("renew"), nil), subscriptionsRenewed)
	case choice == 6 && renewable:
		s.Write("cancel_subscription", Fields{"subscription": running.Bytes("id")}, nil)
	case choice == 7 && v.Text("role") == "owner":
		s.Write("begin_epoch", Fields{"epoch": v.Map("space").Int("epoch") + 1}, nil)
	case choice == 8:
		useAccess(s, v)
	default:
		if user, known := Pick(s, s.Others); known {
			s.Read("view_members", Fields{"user": user}, func(found View) { manageUser(s, v, plan, user, found.Maps("members")) })
		}
	}
}

// manageUser sells a plan to a user, gives it a role, or removes it. Founders are never removed, so that the other
// applications keep their users.
func manageUser(s *Session, v, plan View, user []byte, found []View) {
	member, isMember := Pick(s, found)
	founder := slices.ContainsFunc(member.Maps("grants"), func(g View) bool { return g.Text("source") == "genesis" })
	role, named := Pick(s, grantable(v.Maps("roles")))
	more := Fields{"who": [][]byte{user}}
	switch choice := s.Rand().IntN(6); {
	case isMember && !member.Bool("manageable"):
		s.Watch("view_plan", Fields{"plan": plan.Bytes("id"), "limit": 8}, func(View) {})
	case choice < 2 && isMember && !founder:
		s.Write("revoke", more, nil)
	case choice == 2 && named:
		if v.Map("space").Int("timekeepers") > 0 && s.Rand().IntN(4) > 0 {
			more["until"] = untilIn(s, 2*time.Second)
		}
		s.Write("grant", grantFields(role.Map("grant"), more), func([]byte) { s.Count(namedRolesGranted) })
	default:
		if period := plan.Int("period_ms"); period > 0 {
			more["until"] = untilIn(s, time.Duration(period)*time.Millisecond)
		}
		sell(s, plan.Bytes("id"), user, grantFields(plan.Map("grant"), more), subscriptionsRecorded)
	}
}

// sell grants a period of a plan and records it.
func sell(s *Session, plan, user []byte, grant Fields, count string) {
	s.Write("grant", grant, func([]byte) {
		s.Write("record_subscription", Fields{"plan": plan, "user": user}, func([]byte) { s.Count(count) })
	})
}

// launchPlan defines a role, mostly with a policy on the applications' kinds, types, fields or a subtree, and a plan for it.
func launchPlan(s *Session, v View) {
	define := func(name string, role Fields) {
		role["name"] = name + s.Canary()
		s.Write("define_role", role, func(id []byte) {
			plan := Fields{"name": name + " plan" + s.Canary(), "role": id, "price": 100 * s.Rand().IntN(20), "currency": "EUR"}
			if v.Map("space").Int("timekeepers") > 0 && s.Rand().IntN(3) > 0 {
				plan["period_ms"] = 1500 + s.Rand().IntN(2000)
			} else {
				plan["epochs"] = 1 + s.Rand().IntN(2)
			}
			s.Write("define_plan", plan, func([]byte) {
				if s.Rand().IntN(2) == 0 {
					s.Write("delete_role", Fields{"role": id}, nil) // must be denied, since the plan offers it
				}
			})
		})
	}
	limit := func(name string, clauses ...Fields) {
		clauses = append(clauses, Fields{"types": []string{"UserIdentity", "Cancellation", "cancels"}})
		s.Write("define_policy", Fields{"name": name + s.Canary(), "clauses": clauses}, func(id []byte) {
			define(name, Fields{"level": "member", "policy": id})
		})
	}
	switch s.Rand().IntN(6) {
	case 0:
		define("Reader", Fields{"level": "guest"})
	case 1:
		define("Full member", Fields{"level": "member"})
	case 2:
		limit("Worker", Fields{"types": []string{"Task"}, "fields": []string{"status"}}, Fields{"types": []string{"Hint", "about"}})
	case 3:
		s.Find(func(root []byte) { limit("Contributor", Fields{"under": root}) }, "Channel", "Channel", "Document", "Goal")
	default:
		limit("Curator", Fields{"kinds": []string{"add_link", "remove_link"}, "types": []string{"Reference", "link_from", "link_to"}})
	}
}

// changeCatalog changes the settings, a policy, a role or a plan.
func changeCatalog(s *Session, v View) {
	plan, planned := Pick(s, v.Maps("plans"))
	role, named := Pick(s, v.Maps("roles"))
	policy, limited := Pick(s, v.Maps("policies"))
	switch choice := s.Rand().IntN(10); {
	case choice < 2 && limited:
		s.Write("delete_policy", Fields{"policy": policy.Bytes("id")}, nil)
	case choice == 2 && named:
		s.Write("delete_role", Fields{"role": role.Bytes("id")}, nil)
	case choice == 3 && planned:
		s.Write("retire_plan", Fields{"plan": plan.Bytes("id")}, nil)
	case choice < 6 && planned:
		s.Write("update_plan", Fields{"plan": plan.Bytes("id"), "price": plan.Int("price") + 50}, nil)
	case choice == 6 && planned:
		s.Link(plan.Bytes("id"), "includes", "Channel", "Document", "Course")
	case choice == 7 && planned: // denied, since nothing was granted
		s.Write("record_subscription", Fields{"plan": plan.Bytes("id"), "user": s.Me}, nil)
	default:
		s.Write("configure_space", Fields{"title": fmt.Sprint("Guild ", s.Rand().IntN(99)) + s.Canary()}, nil)
	}
}
