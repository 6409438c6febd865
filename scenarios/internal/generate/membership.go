package generate

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// addMembership links devices, lets users leave or changes the owners, in a sixth of the runs whose hosts all can. Those
// are compact, since they need further hosts.
func (x *draft) addMembership() {
	if !x.hasOldHosts() && x.OneIn("membership", 6) {
		x.try(func(x *draft) {
			x.addWork((&workload.Membership{}).Kind())
			x.compact = true
		})
	}
}

// supplyInvitations lets several owners admit applicants by the same invitations, in some runs with checkpoints.
func (x *draft) supplyInvitations(s *spec.Scenario) {
	if x.hasOldHosts() || len(s.Placements) == 0 || !x.OneIn("invitations", 6) {
		return
	}
	admins := []string{needs.Owners}
	for _, g := range s.Groups {
		if g.Role == "admin" && g.Liar == nil {
			admins = append(admins, g.Name)
		}
	}
	s.Work = append(s.Work, spec.Work{Spec: &workload.Apps{Groups: admins, Apps: []string{"invitations"}, Operations: x.Int("uses", 15, 30)}})
}
