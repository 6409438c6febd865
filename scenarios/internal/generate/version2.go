package generate

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Versions 2 to 6 are released, so a recipe must keep its meaning. This file fixes what would otherwise grow with the product, and
// golden_test.go notices any other change. A new kind or release needs a new version of the generator.

// nodeRelease returns the newest that hosts run. It also decides the charter version, and the requests that users make.
func nodeRelease(version int) uint8 {
	if version >= 3 {
		return wire.V6
	}
	return wire.V5
}

// oldReleases lists what old hosts may run, each as often as its weight. Real code costs about ten times as much, so it is rarer.
func oldReleases(version int) []oldHosts {
	all := []oldHosts{{1, ""}, {2, ""}, {3, ""}, {3, ""}, {4, ""}, {4, ""}}
	if version >= 3 {
		all = append(all, oldHosts{5, ""}, oldHosts{5, ""})
	}
	for _, r := range released.All() {
		if r.Node < nodeRelease(version) {
			all = append(all, oldHosts{r.Node, r.Name})
		}
	}
	return all
}

func strategyKinds() []string {
	return strings.Fields(`
		equivocator forger trespasser misfit withholder hoarder squatter meddler lying-worker colluder copier boaster
		backdater thief replayer shuffler timewarper soothsayer overstayer poacher flooder glutton accomplice usurper
		mutineer impostor framer twin sybil eclipser censor sleeper interceptor divider amnesiac laggard rule-breaker
		cheater staller false-accuser freeloader fragmenter downgrader poisoner later-release`)
}

func faultKinds() []string {
	return strings.Fields(`
		partition one-way-cut partial-partition offline lossy slow duplicate corrupt reorder hold tab-crash power-loss
		torn-step lost-disk full-disk bad-disk newer-disk clock-skew clock-jump hidden-tab frozen-tab closed-tab late-tab
		nat-rebinding gpu-loss poisoned-model bad-hosting`)
}

func workloadKinds() []string {
	return strings.Fields(`
		chat graph roles duels passes compute typing clumsy visits readers outline quorum move across broadcasts backups
		queries tasks agents edits apps coediting collisions history calls`)
}
