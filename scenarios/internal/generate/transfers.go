package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// transfersTheme has files that take long to cross: during a call, or to a phone that reloads meanwhile.
func transfersTheme() theme {
	return theme{name: "transfers", since: 7, add: (*focusedDraft).transfers}
}

func (x *focusedDraft) transfers() {
	if x.OneIn("during a call", 3) {
		inApplication("calls", "calls", "files")(x)
		return
	}
	inApplication("files")(x)
	x.hostCounts = []int{3}
	x.sometimes(needs.Beacons, 3)
	x.addPhones()
	x.Last(48 * time.Second)
	x.then(func(s *spec.Scenario) {
		s.Work = append(s.Work, spec.Work{Spec: &workload.Apps{
			Groups: []string{needs.Owners, phonesGroup}, Apps: []string{"chat"}, Operations: x.Int("moves", 16, 30),
			Photos: 1, Tokens: true, Canaries: x.Has(needs.Sealed),
		}})
		x.restart(s, phonesGroup, x.Time("reload", s.Duration/3, s.Duration/2), x.Int("reloads", 1, 3))
	})
}
