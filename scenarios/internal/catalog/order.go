package catalog

// fixedOrder names the scenarios with which All begins. Released output and scripts depend on this order, so it must not
// change. Do not add new scenarios here: they follow automatically.
func fixedOrder() []string {
	return []string{
		"calm-day", "partition-heal", "halved", "four-receipts", "severed", "offline", "old-invitations",
		"households", "halves", "pairs", "cramped", "moved-on", "many-circles", "long-history", "silence",
		"one-way-cut", "bad-links", "shuffled", "slow-gossip", "drafting", "documents", "editing-sprint",
		"crash-storm", "lenders-leave", "lenders-return", "dismissed", "power-loss", "blackout", "torn-write",
		"lost-disk", "backups", "read-back", "full-disk", "bad-disk", "torn-records", "worn-disk", "reopened",
		"worn-caches", "schema-change", "clock-jump", "clock-anarchy", "tabs", "long-offline", "equivocators",
		"late-twins", "turncoats", "forgers", "trespassers", "misfits", "withholders", "hoarders", "squatters",
		"lying-workers", "second-round", "meddlers", "devices", "colluding-workers", "mixed-kernels", "crowd",
		"roles-change", "revoked", "purge", "overreach", "clumsy", "shared-devices", "comebacks", "co-authors",
		"tree-wars", "knots", "seekers", "demoted", "chat-day", "refiled", "lending", "few-lenders", "late-home",
		"slow-lenders", "lent-twice", "many-spaces", "all-at-once", "canary", "two-writers", "duels", "coup",
		"backdaters", "sealed-day", "evictions", "thieves", "sealed-forks", "subscriptions", "paywall", "proxies",
		"poachers", "overstayers", "false-time", "replayers", "shufflers", "timewarpers", "flooders", "quotas",
		"accomplices", "usurpers", "mutiny", "impostors", "framers", "twins", "sleepers", "censors", "cartel",
		"sybil-ring", "eclipse-one", "eclipse-beacon", "forgetful-beacon", "stale-beacon", "middlemen",
		"divided-house", "bad-relays", "pandemonium", "signaling-down", "relay-famine", "relay-rations", "nat-hell",
		"beacon-loss", "beacon-amnesia", "all-beacons-down", "all-clients-closed", "minority", "space-migration",
		"beacon-replacement", "two-beacons-die", "false-suspicion", "wide-graph", "priority-beacons",
		"keepers-cut-off", "bare-lies", "nothing-new", "long-fetch", "long-partition", "late-joiner", "boasters",
		"churn", "flash-crowd", "sleepy-tabs", "bridge-partition", "flapping", "ocean-cable", "siege", "surrounded",
		"hyparview-paper", "steady-gossip", "slow-uplinks", "plumtree-paper",
	}
}
