package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects by which a node keeps an operation from being written or delivered.
const (
	OmitsOwnGrant            Gap = "omits-own-grant"
	ReceiptsWithoutAncestors Gap = "receipts-without-ancestors"
	EvictsPromisedAncestors  Gap = "evicts-promised-ancestors"
	NoSampledAnchors         Gap = "no-sampled-anchors"
	NeedsNearBeacons         Gap = "needs-near-beacons"
	StallsOnAncestors        Gap = "stalls-on-ancestors"
	AwaitsDeadPulls          Gap = "awaits-dead-pulls"
)

func availabilityDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: OmitsOwnGrant, Build: build, FixedIn: released.V06,
			What:       "may leave its user's grant out of a write's causal past if there are more than 64 heads, and then denies the write",
			Properties: []string{"policy/justified-denial"},
			Instead:    "Its denials in a space with at most 64 chains are justified.",
		}, KnownGap{
			Gap: NoSampledAnchors, Build: build, FixedIn: released.V06,
			What:       "has no anchors if its invitation names no contact, so a ring that fills its active view cuts it off",
			Properties: []string{"delivery/eventual-delivery", "convergence/equal-final-sets"},
			Instead:    "It gets all operations if it has a connection to an honest replica.",
		})
	}
	for _, build := range []string{released.V02, released.V03, released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: ReceiptsWithoutAncestors, Build: build, FixedIn: released.V06,
			What:       "gives a receipt for a write whose ancestors it has left off a nearly full disk",
			Properties: []string{"delivery/eventual-delivery", "convergence/acknowledged-writes"},
			Instead:    "It keeps the write itself.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: EvictsPromisedAncestors, Build: build, FixedIn: released.V07,
			What:       "evicts the ancestors of a write for which it has given a receipt",
			Properties: []string{"delivery/eventual-delivery", "convergence/acknowledged-writes"},
			Instead:    "It keeps the write itself.",
		})
	}
	return append(rows, KnownGap{
		Gap: NeedsNearBeacons, Build: released.V07, FixedIn: "after " + released.V07,
		What:       "as a beacon, never recovers from a lost disk if its round trip to one that it needs outlasts a round",
		Properties: []string{"durability/eventual-durability"},
		Instead:    "It stays out of quorums.",
	}, KnownGap{
		Gap: StallsOnAncestors, Build: released.V07, FixedIn: "after " + released.V07,
		What:       "leaves the link idle for seconds while a beacon fetches a write's large ancestors from the writer",
		Properties: []string{"availability/quorum-serves"},
		Instead:    "The write is durable in the next round.",
	}, KnownGap{
		Gap: AwaitsDeadPulls, Build: released.V07, FixedIn: "after " + released.V07,
		What:       "as a permanent leaf, waits up to a minute for a pull from a peer that is cut off, so its quorum reads end as unknown",
		Properties: []string{"availability/quorum-serves"},
		Instead:    "A later read is served.",
	})
}
