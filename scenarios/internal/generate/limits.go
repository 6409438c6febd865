package generate

import "github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"

func (x *draft) supplyLimits(*spec.Scenario) {}
