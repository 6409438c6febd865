package fault

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Lasts reports whether a spec's windows never end.
func Lasts(s Spec) bool {
	timed, ok := s.(interface{ period() When })
	return ok && timed.period().Lasting
}

// checkMayLast accepts the kinds that leave a fixed state behind, to which the other hosts can adapt by a deadline.
func checkMayLast(kind string) error {
	kinds := []string{kindPartition, kindOneWay, kindPartial, kindOffline, kindTabCrash, kindPowerLoss, kindFullDisk}
	if !slices.Contains(kinds, kind) {
		return fmt.Errorf("lasting: %s must end; these faults can last: %s", kind, strings.Join(kinds, ", "))
	}
	return nil
}

// lastingWindows generates windows that last on the hosts that their spec selects.
func lastingWindows(s Spec, when When, env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	err := checkMayLast(s.Kind())
	if err != nil {
		return nil, err
	}
	if when.Trigger != nil {
		return nil, errors.New("lasting: cannot be combined with trigger; give the time in begin")
	}
	windows, err := s.Windows(env, r)
	for i, w := range windows {
		windows[i].Lasting = selectedHosts(s, w)
	}
	return windows, err
}

// checkLasting checks that a lasting window spares the hosts that it leaves in the core, and the links between them.
func checkLasting(w sim.Window) error {
	if !w.Lasts() {
		return nil
	}
	reachesCore := func(arg string) bool { return !hostsNamed(w, arg).Without(w.Lasting).IsZero() }
	if reachesCore("hosts") || reachesCore("from") && reachesCore("to") {
		return errors.New("lasting: on must include the fault's hosts, or one side of its cut")
	}
	return checkMayLast(w.Kind)
}
