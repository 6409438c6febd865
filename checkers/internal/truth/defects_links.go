package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects on slow links.
const (
	RepeatsQueuedRequests Gap = "repeats-queued-requests"
	FloodsSlowLinks       Gap = "floods-slow-links"
	DropsDistantPeers     Gap = "drops-distant-peers"
	DropsAfterOneLoss     Gap = "drops-after-one-loss"
	PollsEverySpace       Gap = "polls-every-space"
	StaysInTheMesh        Gap = "stays-in-the-mesh"
)

func linkDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: DropsDistantPeers, Build: build, FixedIn: released.V07,
			What:       "drops a quiet neighbour to which a round trip takes over 5 s",
			Properties: []string{"overlay/connectivity"},
			Instead:    "The deadlines for delivery and durability still apply.",
		}, KnownGap{
			Gap: DropsAfterOneLoss, Build: build, FixedIn: released.V07,
			What:       "drops a quiet neighbour after one lost packet if three round trips take over 5 s",
			Properties: []string{"overlay/connectivity"},
			Instead:    "The deadlines for delivery and durability still apply.",
		}, KnownGap{
			Gap: PollsEverySpace, Build: build, FixedIn: released.V07,
			What:       "polls its peers in each space separately, which fills a slow link that is in many spaces",
			Properties: []string{"delivery/timely-delivery", "overlay/connectivity"},
			Instead:    "These properties hold for hosts that have at least 6.4 kbit/s for each of their spaces.",
		})
	}
	rows = append(rows, KnownGap{ // earlier releases have FloodsSlowLinks
		Gap: StaysInTheMesh, Build: released.V06, FixedIn: released.V07,
		What:       "keeps its neighbours behind a saturated link, so that a backlog crosses it late",
		Properties: []string{"delivery/timely-delivery"},
		Instead:    "The deadline applies to hosts whose link was not saturated.",
	})
	for _, build := range []string{released.V03, released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: RepeatsQueuedRequests, Build: build, FixedIn: released.V06,
			What:       "asks again for receipts and chunks after a fixed time, although the connection still carries them",
			Properties: []string{"delivery/bounded-repeats"},
			Instead:    "It stays within each connection's send credit.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: FloodsSlowLinks, Build: build, FixedIn: released.V06,
			What:       "sends or fetches a backlog many times over a slow link",
			Properties: []string{"delivery/backlog-drains"},
			Instead:    "The deadlines for delivery and durability still apply.",
		})
	}
	return rows
}
