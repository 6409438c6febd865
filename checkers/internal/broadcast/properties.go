package broadcast

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the conservation checker verifies (VM-6, SIM-8; I10, I16).
type properties struct {
	floodCost, treeForwarding, treeCost, treeConnected, treeAcyclic *report.Property
	announcementTimeout, sendCredit, priorityOrder                  *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		floodCost: t.Conformance("flood-cost",
			"An undisturbed flood reaches all n hosts with no more than the sum of their degrees minus n-1 payloads."),
		treeForwarding: t.Conformance("tree-forwarding",
			"An undisturbed Plumtree broadcast is forwarded along the whole spanning tree, so no host has to request it."),
		treeCost: t.Conformance("tree-cost",
			"An undisturbed Plumtree broadcast on a spanning tree reaches all n hosts with exactly n-1 payloads."),
		treeConnected: t.Conformance("tree-connected",
			"After a Plumtree broadcast that ran alone, eager links connect all hosts and both ends agree on each link."),
		treeAcyclic: t.Conformance("tree-acyclic",
			"A Plumtree broadcast that runs alone prunes every cycle of eager links."),
		announcementTimeout: t.Conformance("announcement-timeout",
			"A Plumtree node waits for the timeout before it requests an operation that was only announced."),
		sendCredit: t.Conformance("send-credit",
			"A node broadcasts no operation on a link that has no send credit, except by the id of one that the link has carried."),
		priorityOrder: t.Conformance("priority-order",
			"Of the operations that wait for send credit, rights changes are sent first, then small operations."),
	}
}
