package generate

import "github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"

func (x *draft) supplyRaces(*spec.Scenario) {}
