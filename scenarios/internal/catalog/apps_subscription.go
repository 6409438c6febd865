package catalog

import (
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// subscriptionDay has admins sell access to users without a role, who work in all applications while it lasts. It ends by
// the timekeepers, by an epoch or by a revocation. The admins and their customers are few, so that all know each other.
// The admins also admit applicants by invitations.
// It covers APP-SUB, I21.
func subscriptionDay() Scenario {
	s := appDay("subscription-day", "Admins sell plans and give temporary access. Its end must show at once in every application.", "subscription", 48)
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 1, Kernel: wire.Newest, Role: "admin"}, Group{Name: "subscribers", Count: 4, Kernel: wire.Newest})
	s.Charters = []Charter{{Space: "project", Timekeepers: s.Placements[0].On}}
	s.Nodes += 3
	s.Work[0].Spec.(*workload.Apps).Claim = false // the next workload has the admins, and makes the claims
	s.Work = append(s.Work,
		Work{Spec: &workload.Apps{Groups: []string{"owners", "admins", "subscribers", "guests"}, Apps: []string{"subscription"}, Operations: 130, Claim: true}},
		Work{Spec: &workload.Apps{Groups: []string{"owners", "subscribers"}, Operations: 80, Final: finalShare}},
		Work{Spec: &workload.Apps{Groups: []string{"owners", "admins", "guests"}, Apps: []string{"invitations"}, Operations: 60}})
	return s
}
