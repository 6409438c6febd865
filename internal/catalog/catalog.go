// Package catalog groups the built-in scenarios by topic, for listings.
package catalog

import "strings"

// Topic is a heading and the names of the scenarios under it, in the order in which they are listed.
type Topic struct {
	Title string
	Names []string
}

// Topics returns all topics. Every built-in scenario is in exactly one.
func Topics() []Topic {
	return []Topic{
		{"Baseline and combined", []string{
			"calm-day", "all-at-once", "pandemonium", "canary",
		}},
		{"Partitions and bad links", []string{
			"partition-heal", "halved", "severed", "halves", "one-way-cut", "bad-links", "bridge-partition", "flapping",
			"ocean-cable",
		}},
		{"Offline work and catch-up", []string{
			"offline", "long-offline", "long-history", "long-partition", "late-joiner", "silence", "households",
		}},
		{"Membership and broadcast", []string{
			"churn", "flash-crowd", "old-invitations", "moved-on", "many-spaces", "many-circles", "pairs", "slow-gossip",
			"steady-gossip", "slow-uplinks", "hyparview-paper", "plumtree-paper",
		}},
		{"NAT, signaling and relays", []string{
			"nat-hell", "signaling-down", "relay-famine", "relay-rations", "bad-relays",
		}},
		{"Crashes, tabs and clocks", []string{
			"crash-storm", "power-loss", "blackout", "torn-write", "tabs", "sleepy-tabs", "reopened", "clock-jump",
			"clock-anarchy",
		}},
		{"Disks and backups", []string{
			"lost-disk", "full-disk", "cramped", "bad-disk", "torn-records", "worn-disk", "worn-caches", "four-receipts",
			"backups", "read-back",
		}},
		{"Editing, chat and queries", []string{
			"crowd", "drafting", "documents", "editing-sprint", "shuffled", "two-writers", "knots", "tree-wars", "chat-day",
			"refiled", "seekers", "clumsy",
		}},
		{"Version skew", []string{
			"mixed-kernels", "schema-change",
		}},
		{"Roles and permissions", []string{
			"roles-change", "revoked", "purge", "comebacks", "co-authors", "demoted", "overreach", "shared-devices",
			"duels", "coup", "subscriptions", "proxies",
		}},
		{"Encrypted spaces", []string{
			"sealed-day", "evictions", "paywall", "thieves", "sealed-forks",
		}},
		{"Beacons and quorum reads", []string{
			"beacon-loss", "beacon-amnesia", "all-beacons-down", "all-clients-closed", "minority", "space-migration",
			"beacon-replacement", "two-beacons-die", "false-suspicion", "forgetful-beacon", "stale-beacon",
		}},
		{"Queries across spaces", []string{
			"wide-graph", "priority-beacons", "keepers-cut-off", "bare-lies", "nothing-new", "long-fetch",
		}},
		{"Shared compute", []string{
			"lending", "few-lenders", "slow-lenders", "lent-twice", "late-home", "lenders-leave", "lenders-return",
			"dismissed", "lying-workers", "second-round", "cartel", "devices", "meddlers", "colluding-workers",
		}},
		{"Byzantine authors", []string{
			"equivocators", "late-twins", "turncoats", "twins", "framers", "forgers", "impostors", "replayers", "misfits",
			"timewarpers",
		}},
		{"Attacks on permissions", []string{
			"trespassers", "backdaters", "accomplices", "usurpers", "mutiny", "poachers", "overstayers", "false-time",
		}},
		{"Attacks on the network", []string{
			"withholders", "censors", "shufflers", "sleepers", "boasters", "surrounded", "sybil-ring", "eclipse-one",
			"eclipse-beacon", "middlemen", "divided-house",
		}},
		{"Resource exhaustion", []string{
			"flooders", "quotas", "hoarders", "squatters", "siege",
		}},
	}
}

// Headline returns the first sentence of a scenario's description, without its full stop.
func Headline(about string) string {
	first, _, _ := strings.Cut(about, ". ")
	return strings.TrimSuffix(first, ".")
}
