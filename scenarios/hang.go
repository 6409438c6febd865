package scenarios

import (
	"fmt"
	"os"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hangLimitVar is an environment variable, so that it reaches the worker processes of sweeps and the runs of mutants.
const hangLimitVar = "LGOS_HANG_LIMIT"

// minHangLimit keeps a short Limits.MaxWall from turning a slow step into a failure.
const minHangLimit = 5 * time.Second

// hangLimit returns sim.Config.HangLimit. Unless the environment sets it, one step may not outlast Limits.MaxWall.
func hangLimit(limits Limits) (time.Duration, error) {
	switch text := os.Getenv(hangLimitVar); {
	case text == "off":
		return -1, nil
	case text != "":
		limit, err := quantity.Duration(text)
		if err != nil || limit <= 0 || limit > 24*time.Hour {
			return 0, fmt.Errorf("%s=%s: give a time of up to 24h, such as 2m, or off", hangLimitVar, text)
		}
		return limit, nil
	case limits.MaxWall > 0:
		return min(sim.DefaultHangLimit, max(limits.MaxWall, minHangLimit)), nil
	}
	return sim.DefaultHangLimit, nil
}
