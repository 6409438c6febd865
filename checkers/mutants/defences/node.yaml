# The defences and recovery paths of the node's root package, journal, rights, op, compute and kernel.
# "go doc ./internal/repotest/mutantcheck" describes the keys.

# Requests, frames and retries of the root package
- defence: A grant with an unknown key is denied.
  file: node/internal/api/rightsapi/rightsapi.go
  mutants: [rights-grant-ignores-unknown-keys]
  test: node.TestKeysOfAllRequests
- defence: A frame that does not decode is dropped.
  file: node/packet.go
  mutants: [node-panics-on-rubbish]
- defence: A frame of a newer protocol than the link's is dropped.
  file: node/packet.go
  mutants: [node-decodes-newest-protocol]
  test: TestOldKernel
- defence: A push for a space that the link does not share is dropped.
  file: node/receive.go
  mutants: [node-push-for-any-space]
- defence: Operations are verified whichever neighbour sends them.
  file: node/receive.go
  mutants: [node-old-neighbours-are-believed]
- defence: Imported operations are written to the disk and shown in open views.
  file: node/receive.go
  mutants: [journal-file-not-flushed, node-views-old-after-a-file]
- defence: A snapshot is corrected for what was invalidated or took effect again since it was written.
  file: node/receive.go
  mutants: [node-snapshot-outlives-a-revoke, node-revives-at-boot-alone]
- defence: A node requests receipts for its own operations when it gets them back from peers.
  file: node/receive.go
  mutants: [node-regained-never-asked-about]
- defence: Gossip for a space that the node does not replicate is dropped.
  file: node/broadcast.go
  mutants: [node-gossip-for-any-space]
- defence: A node that is no beacon drops quorum requests.
  file: node/replication.go
  mutants: [node-anyone-is-a-beacon]
- defence: A request for a receipt for bytes that are no operation is ignored.
  file: node/receipts.go
  mutants: [node-receipt-for-garbage]
- defence: A receipt waits for a strict commit, and is owed while the operation lacks parents.
  file: node/receipts.go
  mutants: [journal-soft-not-secured, replica-waiters-not-owed]
- defence: One push gets at most 64 receipts.
  file: node/receipts.go
  mutants: [node-receipts-without-limit]
- defence: After a restart a node requests the receipts that its own operations still lack.
  file: node/receipts.go
  mutants: [node-receipts-not-resumed]
- defence: A lost link is replaced.
  file: node/node.go
  mutants: [node-silence-replaces-nobody]
- defence: A node has a limited number of links.
  file: node/membership.go
  mutants: [pool-degree-doubled]
- defence: A request must name a space of the node by its whole id.
  file: node/request.go
  mutants: [node-space-by-its-beginning]
- defence: A node has at most 256 subscriptions.
  file: node/subscriptions.go
  mutants: [node-one-view-too-many]
- defence: A node signs no kind that its release does not know.
  file: node/authoring.go
  mutants: [kernel-signs-what-others-know]
- defence: A write at an old version needs the right that the user has now.
  file: node/authoring.go
  mutants: [node-right-unasked-at-versions]
- defence: A device key that the disk refused is written again before it signs.
  file: node/authoring.go
  mutants: [node-key-not-written-again]
- defence: A client, or the compute layer, is told when the disk refuses its operation.
  file: node/authoring.go
  mutants: [node-refusal-untold, node-compute-not-told-of-failures]
- defence: Key shares that the disk refused are signed again.
  file: node/authoring.go
  mutants: [secrets-refused-share-dropped]
- defence: A withdrawal of consent survives restarts, and full or damaged disks.
  file: node/boot.go
  mutants: [compute-damaged-word-believed, node-refusal-not-written-again]
- defence: A sealed space has no snapshot on the disk.
  file: node/snapshots.go
  mutants: [secrets-snapshot-in-plain]
- defence: A snapshot of another release, or of operations that the disk lost, is not used.
  file: node/snapshots.go
  mutants: [snapshot-of-another-kernel]
- defence: A timekeeper attests at most once per flush delay while its disk fails.
  file: node/timekeeper.go
  mutants: [passes-attests-in-every-step]
- defence: In a sealed space, every write to the graph is encrypted.
  file: node/encryption.go
  mutants: [secrets-edits-in-plain]
- defence: In a sealed space, the operations of public tasks are encrypted.
  file: node/encryption.go
  mutants: [sealed-tasks-in-plain]
- defence: In a sealed space, the messages of a private task are encrypted, and none goes to a removed member.
  file: node/internal/tasks/sealing.go
  mutants: [sealed-task-results-in-plain, sealed-task-for-removed-worker]
- defence: In a sealed space, a requester encrypts the records of its tasks.
  file: node/internal/tasks/store_sealed.go
  mutants: [sealed-task-stored-in-plain]
- defence: A graph job decrypts only the key epochs that its requester has.
  file: node/internal/graphtask/sealed.go
  mutants: [sealed-task-reads-all-keys]
- defence: A worker refuses a graph job that pins other key epochs than those of its channel.
  file: node/internal/tasks/execution.go
  untested: No strategy asks for a graph job with keys that it lacks.
- defence: A sealed operation of a task counts only if its author may compute, which a delegate may not.
  file: node/sealed_compute.go
  untested: No strategy signs sealed results under its delegates' keys.
- defence: A release without encryption signs nothing in a sealed space.
  file: node/encryption.go
  untested: A scenario that puts release 1 in a sealed space is rejected as invalid.
  test: TestOldKernelInSealedSpace
- defence: Plaintext stays out of the store that nodes share.
  file: node/encryption.go
  mutants: [secrets-plain-in-the-store]
- defence: Views are refreshed when a sign-in or a late key changes what is readable.
  file: node/encryption.go
  mutants: [sealed-view-stale-after-sign-in]
- defence: Any member passes on the keys that another member lacks.
  file: node/encryption.go
  mutants: [secrets-only-granters-share]
- defence: The graph of a sealed space is emptied before its plaintext is forgotten.
  file: node/keys.go
  mutants: [sealed-graph-cleared-too-late]

# Admission to the journal
- defence: An operation is admitted at most once.
  file: node/journal/journal.go
  mutants: [journal-forgets-what-is-old]
- defence: An operation needs the right to be written.
  file: node/journal/journal.go
  mutants: [journal-judges-bodies-alone]
- defence: An operation whose body is invalid for its kind is refused.
  file: node/journal/journal.go
  mutants: [op-old-kinds-of-new-schemas, policy-recall-smuggles]
- defence: A space has one genesis.
  file: node/journal/journal.go
  mutants: [journal-begins-twice]
- defence: An operation continues its own chain.
  file: node/journal/journal.go
  mutants: [journal-prev-of-another-life]
- defence: A logical clock is one above that of the parents.
  file: node/journal/journal.go
  mutants: [journal-clock-may-leap, journal-wall-time-for-a-clock]
- defence: A bad copy does not block the genuine operation.
  file: node/journal/journal.go
  mutants: [journal-refusal-sticks-to-the-id]
- defence: An operation that arrives before its parents waits for them.
  file: node/journal/journal.go
  mutants: [journal-early-is-wrong]
- defence: What follows a refused operation is refused too.
  file: node/journal/journal.go
  mutants: [journal-children-of-refused-wait]
  test: TestStories
- defence: An operation that is sent under the id of another space is refused.
  file: node/journal/journal.go
  untested: The replayer sends such operations, but they are valid in their own space, so admitting them breaks no property.
  test: node.TestSpacesOfOneLink
- defence: Two operations at one position of a chain are proof against the device.
  file: node/journal/journal.go
  mutants: [journal-twins-need-one-clock, journal-blames-none-at-start]
- defence: Nobody can fork the chain of another device.
  file: node/journal/chain.go
  mutants: [journal-chain-by-incarnation-alone]
- defence: Both sides of a fork are offered to peers.
  file: node/journal/chain.go
  mutants: [journal-fork-held-on-both-sides]
- defence: Each branch keeps its author when a chain begins twice under two identities.
  file: node/journal/chain.go
  mutants: [journal-branches-share-an-author]
  test: TestChainOfTwoPeople
- defence: One peer may have at most 4,096 operations in the causal buffer.
  file: node/journal/buffer.go
  mutants: [journal-share-one-over]
- defence: One peer may have at most 4 MiB in the causal buffer.
  file: node/journal/buffer.go
  mutants: [journal-share-bytes-unbounded]
- defence: All peers together may use eight times that.
  file: node/journal/buffer.go
  mutants: [journal-shares-unbounded]
  test: TestAllShares
- defence: An evicted operation is requested again, and only a limited number are remembered for that.
  file: node/journal/buffer.go
  mutants: [journal-remembers-all-evicted]
  test: TestForgotten
- defence: One round requests at most 256 missing operations, split evenly among peers.
  file: node/journal/buffer.go
  untested: Anti-entropy also fetches what a Byzantine peer could crowd out.
  test: TestMissingOfMany
- defence: A node remembers at most 4,096 refusals in a space.
  file: node/journal/refusals.go
  mutants: [journal-refusals-unbounded]
- defence: The hash table of ids is salted at each boot.
  file: node/journal/index.go
  untested: Collisions cost only real CPU time, and a step's virtual cost does not count probes.
  test: TestIndexSalt
- defence: A catch-up response of protocols 1 and 2 is limited in bytes.
  file: node/journal/log.go
  mutants: [journal-response-of-any-size]
  test: TestSinceFills
- defence: A full list of chain tips says nothing about the chains outside its range.
  file: node/journal/log.go
  untested: >-
    Needs more than 16,384 chains in one space on protocol 1 or 2, which is too costly for a mutant's scenario.
  test: TestSincePart
- defence: A damaged export yields the operations before the damage, and an error.
  file: node/journal/bundle.go
  mutants: [journal-damaged-bundle-yields-nothing]
  test: FuzzUnbundle

# Writing and recovery
- defence: Each boot begins a new chain, so that a restored disk cannot equivocate.
  file: node/journal/author.go
  mutants: [journal-life-without-entropy]
- defence: A failed commit, or another user's sign-in, ends the chain.
  file: node/journal/author.go
  mutants: [journal-chain-outlives-a-gap, journal-one-chain-for-all-persons]
- defence: A node can still write when there are more heads than an operation can name.
  file: node/journal/author.go
  mutants: [journal-too-many-heads-to-write]
- defence: A node does not sign an operation that it would refuse itself.
  file: node/journal/author.go
  mutants: [journal-signs-what-it-refuses]
  test: TestRefusedBeforeSigned
- defence: After a failed write, a client's operation is committed without those of others.
  file: node/journal/author.go
  mutants: [journal-refused-with-own, journal-room-tried-once, journal-refusal-overtaken]
- defence: A receipt is given only for what survives power loss.
  file: node/journal/disk.go
  mutants: [journal-relaxed-is-strict, journal-strict-is-every-commit]
- defence: A failed write is retried, as strictly as before.
  file: node/journal/disk.go
  mutants: [journal-refused-dropped, journal-refused-strictly-written-relaxed]
- defence: Power loss takes at most 1,024 operations of other nodes.
  file: node/journal/disk.go
  untested: Nothing is promised for operations without a receipt, and anti-entropy fetches them again.
  test: TestUnsyncedLimit
- defence: The record of which own operations are durable does not pass one that waits for its parents.
  file: node/journal/disk.go
  mutants: [journal-mark-passes-an-orphan]
  test: node.TestStories
- defence: On a full disk, the operations of others make room for a client's write.
  file: node/journal/eviction.go
  mutants: [journal-nothing-gives-way, journal-insists-behind-the-doomed, journal-evicts-only-once]
- defence: Operations with a receipt are never evicted.
  file: node/journal/eviction.go
  mutants: [journal-evicts-what-others-rest-on, pack-of-others-rest-gives-way]
- defence: The ancestors of an operation with a receipt are on the disk before it is sent, and are never evicted.
  file: node/journal/promises.go
  mutants: [journal-evicts-promised-ancestors]
  test: TestPromisedAncestorsStay
- defence: Caches are evicted before operations.
  file: node/journal/eviction.go
  mutants: [cache-outlasts-replicas, cache-of-former-lives-stays]
- defence: Evicted operations are written again when there is room.
  file: node/journal/eviction.go
  mutants: [journal-evicted-forgotten]
- defence: A node that knows its quota evicts early, and does not write back what it evicted.
  file: node/journal/budget.go
  mutants: [budget-never-evicts-early, budget-copies-fill-the-quota]
  test: TestBudgetEvictsOnce
- defence: Receipts leave a quarter of the quota to the user, and are declined only for that.
  file: node/journal/budget.go
  mutants: [budget-receipts-take-the-reserve, budget-ignores-unreclaimed-space, budget-declines-every-receipt]
  test: TestBudgetMarks
- defence: An eviction has a commit of its own, which no quota refuses.
  file: node/journal/budget.go
  mutants: [budget-evicts-with-the-write]
  test: TestUnknownQuota
- defence: An idle node refreshes its storage estimate, and writes what it withheld when there is room.
  file: node/journal/budget.go
  mutants: [budget-idle-node-never-asks]
- defence: Operations that wait to be pinned get records of their own when their pack is evicted.
  file: node/journal/compaction.go
  untested: The eviction must fall between a request for a receipt and its group commit, which no scenario arranges.
  test: TestPackEvictedBeforeItsPins
- defence: Caches and compaction stay within the budget.
  file: node/journal/budget.go
  untested: No scenario with a reported quota has caches, and the packs of browser-quota are smaller than the reserve.
  test: TestBudgetMarks
- defence: What other tabs write to the store counts against the budget.
  file: node/journal/meter.go
  untested: No scenario has two writers on a store with a reported quota.
  test: TestBudgetCountsOtherWriters
- defence: Compaction loses no operation, and leaves alone own ones that may lack receipts.
  file: node/journal/compaction.go
  mutants: [pack-leaves-last-out, pack-takes-all-along, pack-before-receipts]
- defence: A failed compaction is undone.
  file: node/journal/compaction.go
  mutants: [journal-failed-compaction-stands]
  test: TestPackFails
- defence: A damaged cache is not used.
  file: node/journal/cache.go
  mutants: [cache-damaged-believed]
- defence: A boot reads on past damaged records, and overwrites none.
  file: node/journal/recovery.go
  mutants: [journal-reads-up-to-the-damage, journal-torn-record-ends-reading, journal-reuses-places]
- defence: A paged boot reads every record exactly once.
  file: node/opening.go
  mutants: [boot-page-boundary-skips, boot-page-boundary-repeats, boot-short-page-is-last]
- defence: No input or step of a paged boot holds more than a page or a slice, and the boot ends in time.
  file: node/opening.go
  mutants: [boot-reads-rest-at-once, boot-admits-at-once, boot-verifies-after-last-page, boot-reads-single-records]
- defence: A boot skips verification only for packs that it has verified before.
  file: node/journal/recovery.go
  mutants: [cache-vouches-for-any-pack]
- defence: A boot keeps the intact part of a damaged pack.
  file: node/journal/recovery.go
  mutants: [journal-damaged-pack-dropped]
  test: TestDamagedPack
- defence: At most 64 damaged records are kept.
  file: node/journal/recovery.go
  mutants: [journal-keeps-all-damaged, journal-old-damaged-stay]
  test: TestManyDamaged
- defence: A damaged record of which own operations are durable is ignored.
  file: node/journal/recovery.go
  mutants: [journal-damaged-mark-believed]
  test: TestDurableBehindACommit

# Rights
- defence: Guests and outsiders may not write.
  file: node/rights/admission.go
  mutants: [rights-guests-write, auto-rights-strangers-write]
- defence: Nobody changes a role above those that it manages.
  file: node/rights/admission.go
  mutants: [rights-revokes-reach-owners, rights-delegation-everywhere]
- defence: Only a timekeeper attests the time.
  file: node/rights/admission.go
  mutants: [rights-anyone-attests-time]
- defence: Only an owner begins an epoch.
  file: node/rights/admission.go
  mutants: [rights-admin-begins-epoch]
- defence: A grant may expire at a time only if the space has timekeepers.
  file: node/rights/admission.go
  mutants: [rights-expiry-without-timekeepers]
- defence: Nobody delegates a role that it lacks.
  file: node/rights/admission.go
  mutants: [rights-guest-delegates-writing]
- defence: An outsider cannot store recalls.
  file: node/rights/admission.go
  mutants: [rights-outsider-recalls]
- defence: A revocation wins over a concurrent grant.
  file: node/rights/admission.go
  mutants: [rights-grant-beats-revoke]
- defence: An unknown kind of rights operation is refused.
  file: node/rights/rights.go
  mutants: [rights-unknown-kind-is-a-write]
- defence: A refused operation leaves nothing in the rights index.
  file: node/rights/index.go
  mutants: [rights-refused-stay-indexed]
  test: TestRefusedLeaveNothing
- defence: A revocation invalidates the concurrent writes of its target, in any order of arrival.
  file: node/rights/effect.go
  mutants: [rights-late-writer-escapes, rights-revoked-from-the-first, rights-first-known-chain-ends-all]
- defence: What depends on an invalidated grant is invalidated.
  file: node/rights/effect.go
  mutants: [rights-taint-not-passed-on, rights-ripple-of-writes-alone, rights-puppets-stand]
- defence: A fork invalidates the writes and grants of both branches.
  file: node/rights/effect.go
  mutants: [rights-fork-spares-twin, rights-earlier-fork-ignored, auto-rights-grants-not-undone]
- defence: A fork does not undo a revocation.
  file: node/rights/effect.go
  mutants: [rights-fork-undoes-revoke]
- defence: Writes take effect again when the revocation of their author is invalidated.
  file: node/rights/effect.go
  mutants: [rights-lapsed-revoke-not-reviewed, rights-void-revoke-strikes-late-writes]
- defence: A demoted admin cannot grant or revoke by back-dating.
  file: node/rights/resolution.go
  mutants: [rights-demoted-admin-still-grants]
- defence: A demotion or a narrowing invalidates the concurrent writes that it does not permit.
  file: node/rights/continuity.go
  mutants: [rights-narrowing-ignores-policy]
- defence: A grant that follows the end of a right restores no write.
  file: node/rights/continuity.go
  mutants: [rights-renewal-bridges-a-gap]
- defence: Key shares spend no quota, unless they have mutations.
  file: node/rights/quota.go
  mutants: [quota-key-shares-charged, quota-room-keys-charged, quota-writes-pass-as-key-shares]
- defence: A removed admin cannot retaliate by back-dating.
  file: node/rights/resolution.go
  mutants: [rights-revokes-always-bind, rights-decree-for-all-named]
- defence: A cycle of revocations is resolved alike on every node.
  file: node/rights/resolver.go
  mutants: [rights-cycle-broken-where-first-met, rights-power-by-arrival, rights-seniority-by-arrival]
- defence: A delegate can do no more than its issuer, and no longer.
  file: node/rights/delegation.go
  mutants: [passes-delegates-unbound, passes-outlive-their-issuer]
- defence: A delegation does not cover compute operations.
  file: node/rights/delegation.go
  mutants: [rights-delegate-computes]
- defence: Only its issuer can recall a delegation.
  file: node/rights/delegation.go
  mutants: [rights-anyone-recalls]
- defence: The end of a scoped grant also invalidates back-dated writes.
  file: node/rights/delegation.go
  mutants: [passes-end-by-the-writers-word, passes-recall-spares-what-is-back-dated]
- defence: A grant expires only by a majority of different timekeepers.
  file: node/rights/delegation.go
  mutants: [passes-one-timekeeper-is-enough, rights-timekeeper-counts-twice]
- defence: The search for a right ends in a cycle of delegations.
  file: node/rights/delegation.go
  mutants: [rights-delegation-cycle-unbounded]
- defence: A chain may not exceed the quota.
  file: node/rights/quota.go
  mutants: [quota-chain-is-not-counted]
- defence: Further chains and back-dating do not raise the quota.
  file: node/rights/quota.go
  mutants: [quota-other-chains-are-free, quota-goes-by-arrival]
- defence: Under a quota, members may not delegate writing.
  file: node/rights/quota.go
  mutants: [quota-members-make-puppets]
- defence: A client is denied a write that the quota would invalidate.
  file: node/rights/quota.go
  mutants: [quota-person-is-not-told]
- defence: Writes that are still being committed count against the quota.
  file: node/rights/quota.go
  mutants: [quota-pending-writes-are-free]
  test: TestPendingWritesCount

# Sealed spaces
- defence: A sign-in forgets the previous user's keys and plaintext.
  file: node/rights/secrets/keyring.go
  mutants: [sealed-plaintext-outlives-user, sealed-keys-outlive-user]
- defence: Operations that arrived before their key are decrypted when it comes.
  file: node/rights/secrets/keyring.go
  mutants: [secrets-late-key-unread]
- defence: The key in an envelope must be that of its epoch.
  file: node/rights/secrets/envelope.go
  mutants: [sealed-envelope-not-verified]
- defence: A box opens only for the device that sealed it.
  file: node/rights/secrets/envelope.go
  mutants: [sealed-box-of-any-device]
- defence: An identity that is no valid public key gets no key.
  file: node/rights/secrets/envelope.go
  mutants: [secrets-envelope-for-no-key]
  test: TestNoPoints
- defence: A writer changes the key after a right has ended.
  file: node/rights/secrets/rotation.go
  mutants: [secrets-never-rotates, secrets-rotates-for-the-removed, secrets-lapsed-keep-reading, secrets-fork-keeps-the-key]
- defence: Epochs and shares of removed members count for nothing.
  file: node/rights/secrets/rotation.go
  mutants: [secrets-planted-epoch-taken, secrets-void-shares-count]
- defence: A new member gets old keys only if the charter shares history.
  file: node/rights/secrets/rotation.go
  mutants: [secrets-history-for-all]
- defence: No nonce is used twice.
  file: node/rights/secrets/rotation.go
  mutants: [secrets-one-nonce]
- defence: Members wait a random time before they pass on a key, so that few do.
  file: node/rights/secrets/rotation.go
  mutants: [secrets-all-share-at-once]
- defence: A box may hold only kinds that change nothing but the graph.
  file: node/op/sealed.go
  mutants: [sealed-box-of-any-kind]
- defence: An operation with mutations beside its box is not decrypted.
  file: node/op/sealed.go
  mutants: [sealed-box-beside-mutations]

# The format of operations
- defence: The signature must verify, and cover the body.
  file: node/op/decode.go
  mutants: [op-signature-not-looked-at, op-body-hash-ignored, op-signs-for-another-use]
- defence: A device needs a certificate from its identity.
  file: node/op/decode.go
  mutants: [op-certificate-of-nobody, op-certificate-for-any-device, op-certificate-for-any-identity]
- defence: An operation has at most 256 mutations.
  file: node/op/decode.go
  mutants: [op-one-mutation-more]
- defence: An operation has at most 64 parents besides prev.
  file: node/op/decode.go
  mutants: [op-one-dep-more]
- defence: A value has at most 4 KiB.
  file: node/op/decode.go
  mutants: [op-value-one-byte-more, op-later-value-too-long]
- defence: A mutation refers only to earlier elements and characters of its operation.
  file: node/op/decode.go
  mutants: [op-refers-to-itself, op-anchor-past-the-end]
- defence: A deletion of text names a character.
  file: node/op/decode.go
  mutants: [op-deletes-no-character]
- defence: The header has all its fields, and sorted parents.
  file: node/op/decode.go
  mutants: [op-header-field-missing, op-parents-unsorted]
- defence: An operation has at most 64 KiB.
  file: node/op/store.go
  untested: The limit is checked in two places, so no single edit removes it. The misfit exceeds it.
  test: TestLimits
- defence: The caches of decoded and of refused operations are bounded.
  file: node/op/store.go
  untested: They belong to the simulator's process and to no host, so no checker sees them.
  test: TestStore
- defence: The cache compares whole encodings, not hashes.
  file: node/op/store.go
  untested: A strategy cannot find a collision of a randomly seeded hash.
  test: TestStoreComparesWholeBytes
- defence: Each value has only one valid encoding.
  file: node/op/cbor.go
  mutants: [op-float-too-long-passes, op-map-keys-unsorted]
- defence: A value is nested at most 16 deep.
  file: node/op/cbor.go
  mutants: [op-nests-too-deep]
- defence: A change of rights names each identity once, and a role that exists.
  file: node/op/args.go
  mutants: [op-grants-twice, op-grants-nothing]
- defence: A delegation names at most 16 identities.
  file: node/op/args.go
  mutants: [op-too-many-delegates]
- defence: A delegation gives at most the member role.
  file: node/op/args.go
  mutants: [op-delegates-admin-role]
- defence: A charter may not have both encryption and a quota.
  file: node/op/args.go
  untested: A genesis comes from the scenario, whose validation rejects this first.
  test: FuzzFounding
- defence: A policy restricts kinds, types, fields and the subtree.
  file: node/op/policy.go
  mutants: [policy-any-kind, policy-any-type, policy-any-field, policy-any-subtree, policy-moves-out-of-subtree]
- defence: A policy has at most 16 clauses.
  file: node/op/policy.go
  mutants: [policy-too-many-clauses]
- defence: The search for the root of a subtree ends after 32 ancestors.
  file: node/op/policy.go
  mutants: [policy-subtree-of-any-depth]
- defence: A pack cannot claim a body larger than its own size allows.
  file: node/op/pack.go
  mutants: [pack-body-unbounded]
- defence: A pack cannot refer to an id that it does not contain.
  file: node/op/pack.go
  mutants: [pack-id-unchecked]
- defence: A pack holds at most 1,024 operations and expands to at most 1 MiB.
  file: node/op/pack.go
  untested: No checker sees the memory that one step allocates.
  test: TestUnpackRefuses
- defence: A release stores but does not apply the kinds of a later schema.
  file: node/op/kind.go
  mutants: [op-knows-next-schema]

# Shared compute
- defence: A worker ignores a task beyond the limits.
  file: node/compute/task.go
  mutants: [compute-runs-long-input, compute-runs-model-download]
- defence: A quorum counts each identity once, and only valid results of selected workers.
  file: node/compute/task.go
  mutants: [compute-quorum-of-devices, compute-uninvited-results-count, compute-void-results-count, compute-quorum-one-less]
- defence: A client's task that can reach no quorum is denied.
  file: node/compute/request.go
  mutants: [compute-more-voices-than-workers]
- defence: Only the requester can accept a result or ask more workers.
  file: node/compute/compute.go
  mutants: [compute-anybody-accepts, compute-anybody-asks-on]
- defence: A result counts only if its task is in its causal past.
  file: node/compute/compute.go
  mutants: [compute-detached-result-counts]
- defence: An operation about a task that the disk refused is signed again.
  file: node/compute/compute.go
  mutants: [compute-flight-never-ends]
- defence: A worker does not answer a task again after a restart.
  file: node/compute/compute.go
  mutants: [compute-answers-again-after-a-crash, compute-result-again-after-full-disk]
- defence: A worker runs nothing without consent, which needs no right to withdraw.
  file: node/compute/worker.go
  mutants: [compute-no-is-yes, compute-no-needs-a-right]
- defence: The result of a job is discarded if consent was withdrawn while it ran.
  file: node/compute/worker.go
  mutants: [compute-result-after-withdrawal]
- defence: A host runs no more jobs than its configuration and its user allow.
  file: node/compute/worker.go
  mutants: [compute-job-over-limit, compute-user-limit-ignored]
- defence: A failed job has no result.
  file: node/compute/worker.go
  mutants: [compute-failed-job-answered]
- defence: An output of more than 32 KiB is not published.
  file: node/compute/worker.go
  mutants: [compute-long-output-published]
- defence: A worker does not start an invalidated task.
  file: node/compute/worker.go
  mutants: [compute-runs-invalidated-task]
- defence: A worker does not start a task that was accepted, or whose round was closed, before an extension selected it.
  file: node/compute/worker.go
  mutants: [compute-extension-revives-task]
  test: TestStories
- defence: A result that could not be signed is published later.
  file: node/compute/worker.go
  mutants: [compute-shelf-emptied-behind-its-back]
- defence: An offer that an older one from a lost disk supersedes is repeated.
  file: node/compute/worker.go
  mutants: [compute-superseded-offer-stays]
  test: TestStories
- defence: A requester without a quorum asks twice as many workers, and finally tells its client.
  file: node/compute/requester.go
  mutants: [compute-nobody-else-asked, compute-one-more-each-time, compute-never-gives-up]
- defence: With commit-reveal, a reveal counts only if it opens its own device's commitment, which the close names.
  file: node/compute/round_requester.go
  mutants: [commit-reveal-any-device, commit-reveal-late-commitments-count, commit-reveal-reveal-unchecked]
- defence: A close names only selected workers, and enough of them to outvote those that lie or withhold.
  file: node/compute/round_requester.go
  mutants: [commit-reveal-uninvited-commitments, commit-reveal-no-spares, commit-reveal-waits-for-all]
- defence: A requester whose disk may have lost a close signs no second one.
  file: node/compute/round_requester.go
  untested: No scenario damages the record of a close and cuts the requester off from the peers that have it.
  test: TestStories
- defence: A worker hides its output behind a secret salt until the requester has closed the round.
  file: node/compute/round_worker.go
  mutants: [commit-reveal-reveals-at-once, commit-reveal-anybody-closes, commit-reveal-no-salt]
- defence: A worker that has committed reveals after a restart too, but only with consent.
  file: node/compute/round_worker.go
  mutants: [commit-reveal-no-rerun, commit-reveal-without-consent]
- defence: A release without commit-reveal does not run such a task.
  file: node/compute/round.go
  mutants: [commit-reveal-old-release-runs]
- defence: A model must have the expected hash.
  file: node/compute/model_cache.go
  mutants: [model-nothing-is-one]

# Graph tasks
- defence: A worker answers from exactly the causal past of the pinned version, and judges rights and domain rules within it.
  file: node/internal/graphtask/past.go
  mutants: [graph-task-current-state, graph-task-current-rights, graph-task-ignores-rules, graph-task-keeps-later-version]
  test: TestLaterOperationsDoNotMatter
- defence: A worker that lacks part of the version waits for it.
  file: node/internal/graphtask/graphtask.go
  mutants: [graph-task-does-not-wait, graph-task-declines-early]
  test: TestWaitsForTheVersion
- defence: A worker limits a job's heads, operations, work and output, whatever the requester has checked.
  file: node/internal/graphtask/graphtask.go
  untested: No scenario has a space or a query near these limits.
  test: TestWorkerEnforcesLimits
- defence: A worker declines a malformed input without a panic.
  file: node/internal/graphtask/jobs.go
  untested: No Byzantine strategy sends graph tasks. FuzzDo covers malformed inputs.
  test: TestDenials
- defence: A node validates an index before it searches it.
  file: node/internal/graphtask/index.go
  untested: The cheater's wrong indexes are well-formed.
  test: TestLoadRefusesMalformedIndexes

# Verification of private tasks
- defence: A private task needs its whole quorum.
  file: node/internal/tasks/strategy.go
  mutants: [tasks-quorum-at-most-two]
- defence: Adaptive replication checks every worker at least at the audit floor.
  file: node/internal/tasks/strategy.go
  mutants: [tasks-adaptive-without-floor]
- defence: A referee's output replaces the worker's.
  file: node/internal/tasks/strategy.go
  mutants: [tasks-validator-only-confirms]
- defence: A wrong answer to a spot check convicts.
  file: node/internal/tasks/spot_check.go
  mutants: [tasks-spot-check-compares-lengths]
- defence: A bisection finds the first step in which two workers differ.
  file: node/internal/tasks/bisection.go
  mutants: [tasks-bisection-takes-the-equal-half]
- defence: The results of a convicted worker are revisited.
  file: node/internal/tasks/evidence.go
  mutants: [tasks-revisits-only-checked-results]
- defence: Top-k lists may differ only among near ties.
  file: node/internal/tasks/compare.go
  mutants: [tasks-top-k-without-ties, tasks-top-k-ignores-scores]
- defence: The requester computes the score of each index on which two top-k lists differ.
  file: node/internal/tasks/compare_indices.go
  mutants: [tasks-top-k-trusts-last-index]
  test: TestTopKIndicesAreScored
- defence: Under Freivalds' test, a secret vector checks every row of a product exactly, and a result that fails convicts.
  file: node/internal/tasks/freivalds.go
  mutants: [freivalds-vector-of-ones, freivalds-wraps-around, freivalds-skips-last-row, freivalds-convicts-nobody]
  test: TestFreivaldsDoesNotWrapAround
- defence: A requester refuses a task whose input is invalid.
  file: node/internal/tasks/task.go
  mutants: [task-invalid-input-accepted]
- defence: A worker's report of a failure costs a valid task no retry.
  file: node/internal/tasks/declines.go
  mutants: [task-lost-gpu-costs-retry]
- defence: A silent worker's lease expires.
  file: node/internal/tasks/attempt.go
  mutants: [tasks-lease-lasts-an-hour]
- defence: A worker that does not confirm its job is replaced, at no cost in retries.
  file: node/internal/tasks/reach.go
  mutants: [tasks-wait-for-absent-worker]
- defence: A task is not given again to a worker that has failed it, while others are eligible.
  file: node/internal/tasks/directory.go
  mutants: [tasks-failed-worker-redrawn]
- defence: A worker repeats a failed job or download for a public task.
  file: node/compute/retry.go
  mutants: [compute-failed-job-not-retried, compute-model-not-fetched-again]
- defence: A result must be the worker's signed claim about the attempt's job.
  file: node/internal/tasks/attempt.go
  mutants: [tasks-claim-of-any-job, tasks-claim-with-any-signature]
- defence: Downloaded bytes must have the hash that names them.
  file: node/internal/tasks/transfer.go
  mutants: [tasks-output-of-any-hash]
- defence: Evidence binds others only if an admin's or owner's validator ruled.
  file: node/internal/tasks/evidence.go
  mutants: [tasks-evidence-of-any-validator, tasks-evidence-of-own-ruling-binds-all]
- defence: Evidence needs two signed claims about one job that differ beyond the tolerance.
  file: node/internal/tasks/evidence.go
  mutants: [tasks-evidence-of-another-job, tasks-evidence-of-rounding, tasks-evidence-of-unclaimed-output, tasks-evidence-of-forged-claim, tasks-evidence-of-forged-ruling]
- defence: A claim about one step needs a Merkle proof.
  file: node/internal/tasks/merkle.go
  mutants: [tasks-evidence-of-unproven-step]
- defence: A worker verifies the pass of the user in whose name a job comes.
  file: node/internal/tasks/assignment.go
  mutants: [tasks-pass-of-anybody]
- defence: A local write that aborts behind a private task's refused commit is retried.
  file: node/journal/hints.go
  mutants: [tasks-commit-untracked]

# Releases and timers
- defence: Two nodes use the highest protocol that both support.
  file: node/kernel/kernel.go
  mutants: [kernel-agrees-on-the-higher, auto-kernel-oldest-never-agrees]
- defence: Two nodes without a common protocol do not connect.
  file: node/kernel/kernel.go
  mutants: [kernel-ignores-peer-minimum]
  test: TestAgree
- defence: A job has one timer, which further requests do not postpone.
  file: node/kernel/scheduler.go
  mutants: [kernel-soon-is-late]
- defence: An invitation admits only a user for whom its key has signed, until it expires.
  file: node/internal/apps/subscription/invitations.go
  mutants: [invitation-any-signature, invitation-never-expires]
  test: node.TestInvitations
- defence: Uses and withdrawals of an invitation count before they have reached the disk.
  file: node/internal/apps/subscription/invitations.go
  mutants: [invitation-forgets-pending-writes]
  test: node.TestInvitations
- defence: Not even an admin can undo the withdrawal of an invitation, or reset its uses.
  file: node/internal/apps/subscription/subscription.go
  untested: The Byzantine author in the scenarios is a member, who cannot write an invitation at all.
  test: node.TestForgedInvitations
- defence: Whoever is removed from a room or its space cannot write there, add others or return unaided, even from a stale tab.
  file: node/rights/group_members.go
  mutants: [rooms-stale-writes-count, rooms-stale-additions-count, rooms-guild-rejoined, rooms-survive-space-removal]
- defence: A late removal from a room takes nothing final, and a manager who has left for good removes nobody.
  file: node/rights/group_verdicts.go
  mutants: [rooms-removal-takes-final-work, rooms-former-manager-removes]
