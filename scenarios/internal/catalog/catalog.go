// Package catalog holds the built-in scenarios, one file per topic, and the generator of random scenarios.
//
// To add a scenario, write a function in its topic's file and name it in the list at the top of that file. The first
// sentence of its description must fit on one line of `lgos-sim list`.
package catalog

import "slices"

// Topic is a heading of `lgos-sim list` and the scenarios under it.
type Topic struct {
	Title   string
	Entries []Entry
}

// Entry is a built-in scenario.
type Entry struct {
	Scenario Scenario
	Portable bool // it also passes with --set kernel=2
	Model    bool // it runs a pretrained model
}

// portable lists a scenario that needs no protocol later than that of node release 2.
func portable(s Scenario) Entry { return Entry{Scenario: s, Portable: true} }

// newestOnly lists a scenario that is not run on older node releases.
func newestOnly(s Scenario) Entry { return Entry{Scenario: s} }

// withModel is newestOnly for a scenario that needs a pretrained model and ONNX Runtime.
func withModel(s Scenario) Entry { return Entry{Scenario: s, Model: true} }

// Topics returns all topics in listing order. Each call builds new scenarios, which the caller may modify.
func Topics() []Topic {
	return []Topic{
		baselineTopic(),
		partitionsTopic(),
		catchupTopic(),
		membershipTopic(),
		natTopic(),
		crashesTopic(),
		disksTopic(),
		editingTopic(),
		versionsTopic(),
		rolesTopic(),
		encryptionTopic(),
		beaconsTopic(),
		checkpointsTopic(),
		upgradesTopic(),
		remoteQueriesTopic(),
		computeTopic(),
		agentsTopic(),
		appsTopic(),
		byzantineAuthorsTopic(),
		permissionAttacksTopic(),
		networkAttacksTopic(),
		exhaustionTopic(),
	}
}

// All returns every scenario: those of fixedOrder first, then the others by topic.
func All() []Entry {
	var all []Entry
	for _, topic := range Topics() {
		all = append(all, topic.Entries...)
	}
	fromEnd := map[string]int{} // negative for the names in fixedOrder, and 0 for all others
	order := fixedOrder()
	for i, name := range order {
		fromEnd[name] = i - len(order)
	}
	slices.SortStableFunc(all, func(a, b Entry) int { return fromEnd[a.Scenario.Name] - fromEnd[b.Scenario.Name] })
	return all
}

// Find returns the scenario with the given name.
func Find(name string) (Entry, bool) {
	for _, topic := range Topics() {
		for _, e := range topic.Entries {
			if e.Scenario.Name == name {
				return e, true
			}
		}
	}
	return Entry{}, false
}
