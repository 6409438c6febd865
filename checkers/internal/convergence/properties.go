package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// properties are what the convergence checker verifies. Each check names its requirements where it is made.
type properties struct {
	strongConvergence, foldableOperations, correctHeads, inspectableReplicas *report.Property
	equalFinalSets, acknowledgedWrites, unknownKindsPreserved, traceText     *report.Property

	validOperations, noInventedOperations, signedAsRequested, accurateTimestamps *report.Property

	knownRequests, knownKinds *report.Property

	causalOrder, monotonicClock, causalReferences, completeParents, causalStability *report.Property

	observedRemove, textEditIntent, markIntent, markBoundaries, listIntent, laterWins *report.Property

	propertyReads, cursorPositions, queryResults, indexMatchesState *report.Property
	textSubscriptions                                               *report.Property
	completeExport, completeImport, operationCount                  *report.Property

	invalidRequestsDenied, denialReason, immediateDenial *report.Property
	noSpuriousDenial, noWriteOnDenial                    *report.Property
}

func declareProperties(t *report.Table, x excuses) properties {
	replicas := t.Topic("replicas")
	operations := t.Topic("operations")
	causality := t.Topic("causality")
	edits := t.Topic("edits")
	reads := t.Topic("reads")
	requests := t.Topic("requests")
	return properties{
		strongConvergence: replicas.Safety("strong-convergence",
			"Replicas with the same operations have byte-identical state, the one that the CRDT specifications give."),
		foldableOperations: replicas.Safety("foldable-operations",
			"The CRDT specifications define a state for every set of operations that a replica stores."),
		correctHeads: replicas.Safety("correct-heads",
			"A replica's heads are exactly those of its operations that no other one follows."),
		inspectableReplicas: replicas.Safety("inspectable-replicas",
			"A running node reports the operations of each of its spaces, and which of them are invalidated."),
		equalFinalSets: replicas.Liveness("equal-final-sets",
			"Once faults have ended, all honest replicas of a space come to store the same operations.", x.outsideCore),
		acknowledgedWrites: replicas.Safety("acknowledged-writes",
			"An operation that a node acknowledged still exists at the end, unless the node lost its disk.", x.lostDisk, x.stranded),
		unknownKindsPreserved: replicas.Safety("unknown-kinds-preserved",
			"A node stores operations of kinds that its release does not know byte for byte."),
		traceText: replicas.Safety("trace-text",
			"After clients have replayed an editing trace, every replica has the trace's final text.", x.outsideCore),

		validOperations: operations.Safety("valid-operations",
			"A replica stores only well-formed, correctly signed operations, together with their causal parents."),
		noInventedOperations: operations.Safety("no-invented-operations",
			"A stored operation has a known author, and an honest author's node signed it for a request or a duty."),
		signedAsRequested: operations.Safety("signed-as-requested",
			"An operation says exactly what its client requested."),
		accurateTimestamps: operations.Safety("accurate-timestamps",
			"An operation's timestamp is within a second of its author's wall clock."),

		knownRequests: operations.Safety("known-requests",
			"A node denies every request that no application's table describes."),
		knownKinds: operations.Safety("known-kinds",
			"A node signs only operations of the kinds that the applications' tables describe."),

		causalOrder: causality.Safety("causal-order",
			"A node applies an honest operation only after its causal parents."),
		monotonicClock: causality.Safety("monotonic-clock",
			"Each operation that a node saves has a greater logical clock than its earlier ones, across restarts too.",
			x.lostDisk, x.fullDisk, x.unsavedWrite, x.rolledBack, x.namedVersion),
		causalReferences: causality.Safety("causal-references",
			"An operation refers only to its causal past, and an edit of a named version only to that version."),
		completeParents: causality.Safety("complete-parents",
			"A new operation causally follows every operation that its node had applied.", x.namedVersion, x.parentLimit),
		causalStability: causality.Safety("causal-stability",
			"A node counts as stable exactly the operations that every writer has signed or built on."),

		observedRemove: edits.Safety("observed-remove",
			"A removal cancels every addition of the value that its node had seen, and no addition of another value.", x.invalidated, x.noKey),
		textEditIntent: edits.Safety("text-edit-intent",
			"A text edit takes effect where the client typed it.", x.parentLimit, x.invalidated, x.noKey, x.byzantineEdit),
		markIntent: edits.Safety("mark-intent",
			"A mark covers the range of text that the client selected.", x.parentLimit, x.invalidated, x.byzantineEdit),
		markBoundaries: edits.Safety("mark-boundaries",
			"Typed text gets a mark only inside it, or at its end if the mark grows, even where characters were deleted.",
			x.parentLimit, x.invalidated, x.noKey, x.byzantineEdit, x.conflictingMarks),
		listIntent: edits.Safety("list-intent",
			"An inserted or moved list item is placed directly after the item that the client named, or at the front.",
			x.parentLimit, x.invalidated, x.byzantineEdit),

		laterWins: edits.Safety("later-wins",
			"From charter version 3 on, a value wins against, and a message is shown after, those that its author had seen, and those "+
				"written 2 s earlier unless a wrong clock decides. That counts for at most 10 s beyond its checkpoint.", x.excerpt, x.wrongClock),

		propertyReads: reads.Safety("property-reads",
			"Reading a text, set, register, map, tree or list returns its value under the operations applied so far.",
			x.parentLimit, x.invalidated, x.byzantineEdit),
		cursorPositions: reads.Safety("cursor-positions",
			"A node converts between text positions and cursors as the specifications do.", x.parentLimit, x.invalidated, x.byzantineEdit),
		queryResults: reads.Safety("query-results",
			"A query returns what a naive evaluation over the node's applied operations returns."),
		indexMatchesState: reads.Safety("index-matches-state",
			"A replica's index of elements and relations equals one rebuilt from its state."),
		textSubscriptions: reads.Safety("text-subscriptions",
			"A subscriber to a text receives each of its edits once, in causal order and with the right author."),
		completeExport: reads.Safety("complete-export",
			"An exported file contains exactly the operations of the space that the node has applied."),
		completeImport: reads.Safety("complete-import",
			"After an import, a node has applied every valid operation in the file."),
		operationCount: reads.Safety("operation-count",
			"A node reports the true number of operations that it has applied in a space."),

		invalidRequestsDenied: requests.Safety("invalid-requests-denied",
			"A node denies a request that is malformed or fails a precondition, and signs nothing for it.", x.hostDown),
		denialReason: requests.Safety("denial-reason",
			"The denial of an invalid request gives a code and a reason."),
		immediateDenial: requests.Conformance("immediate-denial",
			"A node denies an invalid request at the instant at which it receives it, or at which its wait for earlier writes ends."),
		noSpuriousDenial: requests.Safety("no-spurious-denial",
			"A node does not deny a signed-in client's request that is well-formed and meets its preconditions.", x.fullDisk, x.excerpt, x.userChanged),
		noWriteOnDenial: requests.Safety("no-write-on-denial",
			"A node signs no operation for a request that it denies, unless its disk refuses the write.", x.fullDisk),
	}
}
