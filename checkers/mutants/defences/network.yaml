# The defences and recovery paths of node/wire, node/overlay, node/gossip and node/replica.
# "go doc ./internal/repotest/mutantcheck" describes the keys. The reasons under `untested` come from reading the code and the
# scenarios' statement coverage: those defences were not removed to confirm them.

- defence: A frame that ends before its fields do is dropped.
  file: node/wire/codec.go
  mutants: [wire-reads-past-the-end, wire-one-byte-frame-decoded]
  test: TestErrors

- defence: A frame longer than 1 MiB is dropped.
  file: node/wire/codec.go
  untested: The simulator fails a connection on which more than 1 MiB is queued, so no such frame arrives.
  test: TestLimits

- defence: A frame of a newer protocol than the link's is dropped.
  file: node/wire/codec.go
  mutants: [wire-newer-frames-decoded]
  test: TestAdded

- defence: A list in a frame of protocol 1 or 2 has a maximum length.
  file: node/wire/codec.go
  untested: >-
    malformed-frames reaches it, but the handlers cope with any list that fits in a frame, and other limits cap their
    work.
  test: TestLimits

- defence: A varint must be in its shortest form.
  file: node/wire/v2.go
  untested: malformed-frames reaches it, but frames are neither signed nor hashed, so a second encoding does no harm.
  test: TestErrors

- defence: A frame of an unknown class is dropped.
  file: node/wire/v3.go
  mutants: [wire-unknown-class-decoded]
  test: TestClass

- defence: Each list and integer in a frame of protocol 3 has a maximum.
  file: node/wire/v3.go
  mutants: [wire-list-limit-ignored]

- defence: A node of release 1 or 2 accepts at most two connections from one peer.
  file: node/overlay/overlay.go
  mutants: [overlay-one-peer-many-places]
  test: TestStrangers

- defence: A node of release 1 or 2 reserves slots for its own dials and for each space.
  file: node/overlay/overlay.go
  mutants: [overlay-strangers-take-all-places, overlay-strangers-take-a-lone-space, overlay-no-share-of-the-places]
  test: TestLoneSpace

- defence: A node of release 1 or 2 closes a connection on which no Hello arrives.
  file: node/overlay/overlay.go
  mutants: [overlay-silence-keeps-its-place]
  test: TestMute

- defence: A node of release 1 or 2 redials its contacts in turn, after a back-off that a handshake resets.
  file: node/overlay/overlay.go
  mutants: [overlay-first-contacts-alone, overlay-first-contact-again, overlay-backoff-not-reset]
  test: TestBackoff

- defence: A duplicate link takes over when the primary one closes.
  file: node/overlay/overlay.go
  mutants: [overlay-spare-stays-spare]
  test: TestGlare

- defence: A second Hello on a link is ignored.
  file: node/overlay/overlay.go
  mutants: [overlay-second-handshake-accepted]
  test: TestSecondHelloChangesNothing

- defence: A link is closed if its ends share no protocol.
  file: node/overlay/overlay.go
  mutants: [overlay-link-without-common-protocol]
  test: TestHello

- defence: A node keeps at most two inbound connections from one peer.
  file: node/overlay/connection_pool.go
  mutants: [pool-one-peer-many-links]

- defence: The number of links is capped, and the idlest unneeded link makes room.
  file: node/overlay/connection_pool.go
  mutants: [pool-degree-doubled]

- defence: A connection on which no Hello arrives is closed.
  file: node/overlay/connection_pool.go
  mutants: [pool-mute-links-stay]

- defence: A neighbour that does not answer a probe is dropped.
  file: node/overlay/connection_pool.go
  mutants: [hyparview-dead-keep-their-places]

- defence: A peer that exceeds the frame rate is disconnected.
  file: node/overlay/connection_pool.go
  mutants: [pool-frame-flood-tolerated]
  test: TestSideLinks

- defence: A peer that fills a slow link with malformed frames is disconnected, and refused for a while.
  file: node/overlay/wasteful_peers.go
  untested: No built-in scenario floods a slow link. The plan flooder-fills-a-slow-uplink does.
  test: TestMalformedFramesAndALateProbeEndALink

- defence: So is one that fills it with operations that lack their parents.
  file: node/overlay/wasteful_peers.go
  untested: No built-in scenario floods a slow link. The plan hoarder-fills-a-slow-downlink does.
  test: TestWastefulPeerIsBannedOnlyAtALeaf

- defence: A host with a standing queue on its slow link leaves the mesh.
  file: node/overlay/queue_watch.go
  mutants: [never-becomes-a-leaf]
  test: TestLateAnswersOfAllPeersMakeALeaf

- defence: A leaf rejoins the mesh, whatever its peers do.
  file: node/overlay/leaf.go
  mutants: [leaf-never-rejoins]
  test: TestLatePeersCannotKeepALeaf

- defence: Pushes keep to the window of their link.
  file: node/gossip/outbox.go
  mutants: [pushes-without-window]
  test: TestPushesKeepToTheWindow

- defence: During a call, files keep the queue of the link short.
  file: node/internal/flow/budget.go
  mutants: [link-budget-files-ignore-calls]
  test: TestChunksYieldToACall

- defence: Chunks keep off a connection that carries voice or heartbeats.
  file: node/overlay/bulk_link.go
  mutants: [link-budget-chunks-beside-voice]
  test: TestChunksLeaveTheLinkOfHeartbeats

- defence: The idle spaces of a connection take turns to poll.
  file: node/internal/flow/budget.go
  mutants: [link-budget-polls-in-every-space]
  test: TestPollsTakeTurns

- defence: A caret that would wait is dropped.
  file: node/internal/flow/classes.go
  mutants: [link-budget-carets-wait]
  test: TestCaretsPauseForAQueue

- defence: An unused link is closed after a timeout.
  file: node/overlay/connection_pool.go
  untested: Redundant as a defence with the cap on links; an idle link below the cap breaks no promise.
  test: TestSideLinks

- defence: Reach dials a peer at most once a second.
  file: node/overlay/connection_pool.go
  mutants: [overlay-reach-dials-without-pause]

- defence: Inbound peers on older releases take at most half of the side links.
  file: node/overlay/connection_pool.go
  mutants: [overlay-legacy-peers-unlimited]

- defence: A peer on an older release that a random walk named is not kept.
  file: node/overlay/connection_pool.go
  mutants: [overlay-keeps-legacy-peers-of-walks]
  test: TestWalksBringNoOlderKernels

- defence: A link that has carried only a Hello is evicted sooner.
  file: node/overlay/link.go
  untested: siege reaches it, but an evicted honest peer dials again within the delivery deadline.
  test: TestJunkIsNoUse

- defence: A peer's rate limits outlive its connections.
  file: node/overlay/rate_limit.go
  mutants: [overlay-reconnecting-renews-budget]
  test: TestBudgetsOutlastLinks

- defence: At most 64 budgets of disconnected peers are kept.
  file: node/overlay/rate_limit.go
  mutants: [overlay-budgets-without-limit]
  test: TestSpentBudgetsAreBounded

- defence: A node keeps links to anchors from its invitation, and reconciles over them.
  file: node/overlay/anchor.go
  mutants: [anchors-never-chosen, anchors-of-hearsay, anchors-chosen-not-heard, anchors-never-compared]

- defence: An unreachable anchor is dialled at most every 15 s.
  file: node/overlay/anchor.go
  mutants: [anchors-dialled-at-every-tick]

- defence: The search for bridges dials two peers per tick, and awaits at most six.
  file: node/overlay/bridges.go
  untested: The limit on links bounds the search too, and no checker limits its rate.
  test: TestVisitsAreLimited

- defence: A neighbour's random walks are forwarded at a limited rate.
  file: node/overlay/membership.go
  mutants: [hyparview-walks-by-the-tick]

- defence: Peers that a neighbour suggests take at most a quarter of the passive view.
  file: node/overlay/membership.go
  mutants: [hyparview-suggestions-without-limit]
  test: node/gossip.TestExchangeFillsNoView

- defence: The active view has a maximum size and holds no peer twice.
  file: node/overlay/view.go
  mutants: [hyparview-one-too-many, hyparview-twins]

- defence: The passive view has a maximum size.
  file: node/overlay/view.go
  mutants: [hyparview-passive-overfull, hyparview-passive-takes-all]

- defence: Urgent requests evict neighbours at a limited rate.
  file: node/overlay/view.go
  mutants: [hyparview-evicts-without-limit]
  test: TestStrangersEvictSlowly

- defence: Urgent requests never evict the last two neighbours that the node chose.
  file: node/overlay/view.go
  untested: Redundant with anchors, which keep a node connected whatever its view holds.
  test: TestStrangersEvictSlowly

- defence: A node with a view of three takes a census after it has lost a neighbour, and leaves a closed component.
  file: node/overlay/census.go
  untested: Evictions close a component in fewer than one run in a thousand, and any change of timing ends such a run's split.
  test: TestACensusMergesASmallComponentWithinACycle

- defence: A census token causes an eviction only while the node's own census is under way, and only one.
  file: node/overlay/census.go
  untested: No Byzantine strategy forges tokens.
  test: TestForgedTokensEvictOnlyOnceForEachCensus

- defence: A Welcome that was not requested is refused.
  file: node/overlay/view.go
  untested: malformed-frames reaches it, but the same peer could get the slot with an urgent request.
  test: TestAnySequence

- defence: A walk's hops, a shuffle's path and its sample are capped, and only one reply to a shuffle is accepted.
  file: node/overlay/random_walk.go
  untested: malformed-frames reaches them, but the walk rate and the size of the passive view already bound the harm.
  test: TestWalksAreCapped

- defence: Peers that fell silent are retried, so that the sides of a partition reconnect.
  file: node/overlay/neighbour_search.go
  mutants: [hyparview-lost-for-good]
  test: TestSidesFindEachOther

- defence: At most three silent peers are remembered.
  file: node/overlay/neighbour_search.go
  mutants: [hyparview-remembers-all-lost]

- defence: Neighbour requests are capped, and back off after failures.
  file: node/overlay/neighbour_search.go
  mutants: [hyparview-requests-without-limit, hyparview-search-without-backoff]
  test: TestAnySequence

- defence: A neighbour request expires after 45 s.
  file: node/overlay/neighbour_search.go
  untested: Needs peers that complete a handshake and then ignore the requests that they attracted.
  test: TestAnySequence

- defence: A session description must be signed by its sender, including the fingerprint.
  file: node/overlay/signed_sdp.go
  mutants: [signaling-fingerprint-unsigned, signaling-sdp-unsigned]
  test: TestDescriptionsAreAuthentic

- defence: Where no table of keys exists, a description needs the issuer's certificate for its sender's address and key.
  file: node/overlay/signed_sdp.go
  untested: Scenarios list every address's key, so only real nodes use certificates.
  test: TestCertificates

- defence: Of several offers with one session number, the driver has one at a time, so each gets its own answer.
  file: node/overlay/signaling_answers.go
  untested: Needs a replayed offer of an earlier boot that arrives within 30 ms of the new one, and then only delays a dial.
  test: TestReplayedOfferDoesNotTakeTheAnswer

- defence: A dial that fails at the browser's own limit pauses the search, and costs the peer nothing.
  file: node/overlay/membership.go
  mutants: [signaling-limit-taken-for-refusal]
  test: TestLocalLimitKeepsPeers

- defence: A description that is too short to hold a signature is dropped.
  file: node/overlay/signed_sdp.go
  mutants: [signaling-short-description-verified]

- defence: An answer is bound to the offer's nonce, so it cannot be replayed after a restart.
  file: node/overlay/signed_sdp.go
  mutants: [signaling-answer-not-bound]
  test: TestAnswersAreFresh

- defence: A node uses every signaling service.
  file: node/overlay/signaling_client.go
  mutants: [signaling-one-service-is-enough]

- defence: A lost service is redialled after a capped exponential back-off.
  file: node/overlay/signaling_client.go
  mutants: [signaling-redial-without-backoff, signaling-redial-wait-unbounded]

- defence: A registration is renewed before its lease ends.
  file: node/overlay/signaling_client.go
  mutants: [signaling-registration-renewed-hourly]

- defence: A neighbour relays a description only to its addressee.
  file: node/overlay/signaling_client.go
  mutants: [signaling-offer-carried-to-anybody]

- defence: Descriptions are relayed to a neighbour at a limited rate.
  file: node/overlay/signaling_client.go
  mutants: [signaling-relays-without-limit]
  test: TestSignalsDoNotFlood

- defence: A node answers at most 8 offers of one peer in a period.
  file: node/overlay/signaling_answers.go
  mutants: [signaling-answers-without-limit]
  test: TestFloodOfOffers

- defence: A node answers the offers of at most 256 peers in a period.
  file: node/overlay/signaling_answers.go
  untested: Needs more than 256 peers that dial one node within 10 s.
  test: TestFloodOfOffers

- defence: A service forgets a client whose connection or lease has ended.
  file: node/overlay/signaling_service.go
  mutants: [signaling-service-names-lost-holders, signaling-service-lease-inverted]
  test: TestServiceForgets

- defence: A service drops frames that would overflow a client's connection.
  file: node/overlay/signaling_service.go
  mutants: [signaling-service-overflows-client]
  test: TestFloodOfOffers

- defence: A service keeps one connection and one registration per peer.
  file: node/overlay/signaling_service.go
  mutants: [signaling-service-keeps-former-connection, signaling-service-registers-again]
  test: TestServiceForgets

- defence: A service disconnects a client that sends other frames.
  file: node/overlay/signaling_service.go
  untested: >-
    Nobody would notice, since the service acts on no such frame and any client can stay connected by registering.
  test: TestServiceForgets

- defence: A response to a Summary fits in one frame.
  file: node/gossip/gossip.go
  mutants: [gossip-answer-longer-than-a-frame]

- defence: A node of release 1 or 2 runs one catch-up at a time, and skips a neighbour that left one unanswered.
  file: node/gossip/gossip.go
  mutants: [gossip-asks-all-at-once, gossip-silent-asked-again]
  test: TestBoaster

- defence: A node of release 1 or 2 requests missing parents from its neighbours in turn.
  file: node/gossip/gossip.go
  mutants: [gossip-one-count-for-all-turns, gossip-first-cause-not-asked]

- defence: A catch-up that delivers only a trickle yields to other neighbours.
  file: node/gossip/gossip.go
  mutants: [gossip-trickle-never-yields]
  test: TestTrickle

- defence: Summaries draw at most one copy of the log per connection and timeout.
  file: node/gossip/gossip.go
  mutants: [gossip-summaries-answered-again]
  test: TestAmplification

- defence: Summaries and Wants of protocols 1 and 2 are sent and answered only with send credit.
  file: node/gossip/gossip.go
  mutants: [gossip-summary-answered-without-credit, gossip-wants-answered-without-credit]
  test: TestFullLink

- defence: Operations requested from the broadcast are sent at a limited rate.
  file: node/gossip/broadcast.go
  mutants: [broadcast-wants-not-charged]
  test: TestWishesHaveAQuota

- defence: Operations are broadcast only with send credit.
  file: node/gossip/outbox.go
  mutants: [broadcast-huge-without-credit, broadcast-small-without-credit]

- defence: A neighbour's outbox has a maximum size.
  file: node/gossip/outbox.go
  mutants: [broadcast-outbox-without-end]

- defence: Rights changes and small operations overtake large ones.
  file: node/gossip/outbox.go
  mutants: [broadcast-rights-last, broadcast-large-first]

- defence: At most 1,024 announcements wait for one neighbour.
  file: node/gossip/outbox.go
  mutants: [broadcast-announcements-without-limit]

- defence: A node waits for at most 1,024 operations that one neighbour announced.
  file: node/gossip/topic.go
  mutants: [broadcast-awaits-without-limit]
  test: TestBoasts

- defence: A neighbour that leaves and returns keeps its count of announcements.
  file: node/gossip/topic.go
  mutants: [broadcast-reconnecting-renews-announcements]
  test: TestRejoinedBoasts

- defence: >-
    An announced operation that does not arrive is requested from the next neighbour, and the silent one is suspected.
  file: node/gossip/topic.go
  untested: Redundant with reconciliation, which fetches the operation within the delivery deadline.
  test: TestBroadcast

- defence: At most 64 suspicions are kept.
  file: node/gossip/topic.go
  mutants: [broadcast-suspicions-without-limit]

- defence: At most 32 candidates for the leading operation are kept.
  file: node/gossip/plumtree.go
  mutants: [broadcast-leaders-without-limit]

- defence: A node forwards at most 16 tree rebuilds in a round, and rounds are 45 s apart.
  file: node/gossip/plumtree_rebuild.go
  mutants: [broadcast-rebuilds-without-limit, broadcast-rebuilds-without-pause]
  test: TestEndlessSurveys

- defence: A lost parent in the tree is replaced at once.
  file: node/gossip/plumtree_rebuild.go
  untested: Redundant with the graft after an announcement's timeout, which meets the delivery deadline.

- defence: >-
    GossipSub prunes and ignores peers with a low score, penalizes early grafts, and caps the mesh and the IDONTWANT
    lists.
  file: node/gossip/gossipsub.go
  untested: No checker models the scores, and reconciliation meets the delivery deadline with any mesh.
  test: TestBroadcast

- defence: GossipSub keeps two peers that the node chose in its mesh.
  file: node/gossip/gossipsub.go
  untested: Redundant for delivery with anchors and reconciliation.
  test: TestOutboundQuota

- defence: The negative scores of at most 64 disconnected peers are kept.
  file: node/gossip/gossipsub_score.go
  mutants: [broadcast-scores-without-limit]

- defence: Reconciliation frames for a space that the link does not share are ignored.
  file: node/gossip/reconciler.go
  mutants: [reconcile-unknown-space-served, reconcile-tells-of-other-spaces]

- defence: Neighbours that seem to agree still compare frontiers now and then.
  file: node/gossip/reconciler.go
  mutants: [reconcile-idle-for-ever]
  test: TestIdleComparisons

- defence: Abandoned sessions and the state of closed links are dropped.
  file: node/gossip/reconciler.go
  mutants: [reconcile-closed-links-kept]
  test: TestGoneLinksAreForgotten

- defence: A node pulls from one neighbour at a time, and from any that has what it lacks.
  file: node/gossip/reconcile_schedule.go
  mutants: [reconcile-pulls-from-all, reconcile-trusts-receipts]

- defence: A peer whose claim was false ranks behind the others, and is not pulled from for a while.
  file: node/gossip/reconcile_schedule.go
  mutants: [reconcile-false-claims-forgiven]
  test: TestBoastersGiveWay

- defence: A peer's pull quota and suspicion outlive its connections.
  file: node/gossip/reconcile_peer.go
  mutants: [reconcile-quota-per-link]
  test: TestQuotasOutlastLinks

- defence: A puller sends cells only in growing batches, up to its number of operations.
  file: node/gossip/reconcile_pull.go
  mutants: [reconcile-cell-by-cell]

- defence: A puller answers a limited number of ranges.
  file: node/gossip/reconcile_pull.go
  mutants: [reconcile-ranges-without-end]

- defence: After a link closes during a pull, pulls start with small frames.
  file: node/gossip/reconcile_pull.go
  mutants: [pull-never-gentle]

- defence: A failed pull is repeated with a new salt.
  file: node/gossip/reconcile_pull.go
  untested: It takes two operations whose 64-bit short ids collide.
  test: node/gossip/setdiff.TestGroundIDs

- defence: A supplier serves a limited number of one peer's pulls.
  file: node/gossip/reconcile_serve.go
  mutants: [reconcile-serves-every-pull, pull-quota-never-renewed]

- defence: One peer's pulls draw at most one copy of the log per timeout.
  file: node/gossip/reconcile_serve.go
  mutants: [reconcile-log-again-and-again]

- defence: A supplier requests no more cells than the limit, whatever count the puller claims.
  file: node/gossip/reconcile_serve.go
  mutants: [reconcile-cells-by-the-askers-word]

- defence: A supplier refuses cells and fingerprints that it did not request.
  file: node/gossip/reconcile_serve.go
  mutants:
    - reconcile-cell-count-unchecked
    - reconcile-fingerprints-without-ranges
    - reconcile-fingerprint-count-unchecked

- defence: A supplier answers a pull at once, and resumes when the link regains credit.
  file: node/gossip/reconcile_serve.go
  mutants: [reconcile-answers-late, reconcile-stalls-without-credit]

- defence: A sketch that names an operation that the supplier lacks falls back to ranges.
  file: node/gossip/reconcile_serve.go
  untested: Only a Byzantine puller or colliding short ids cause it, and a Byzantine puller is owed no exact answer.
  test: node/gossip/setdiff.TestUnknownItem

- defence: A missing parent is requested only once on a connection.
  file: node/gossip/reconcile_missing.go
  mutants: [reconcile-wishes-pile-up]
  test: TestNothingPilesUp

- defence: Operations requested by id are sent at a limited rate.
  file: node/gossip/reconcile_missing.go
  mutants: [reconcile-wants-not-charged]
  test: TestWishesHaveAQuota

- defence: At most 1,024 requested operations wait for one link's credit.
  file: node/gossip/reconcile_missing.go
  mutants: [reconcile-wants-wait-without-limit]
  test: TestWishesWaitForCredit

- defence: A decoder peels no more items than it has cells.
  file: node/gossip/setdiff/decoder.go
  mutants: [reconcile-peels-forever]
  test: TestLoopingCells

- defence: A range of one operation is not split, whatever the fingerprints.
  file: node/gossip/setdiff/ranges.go
  mutants: [reconcile-splits-single-keys]
  test: TestRangesEnd

- defence: An operation is durable only with enough receipts, each from another host.
  file: node/replica/replica.go
  mutants: [replica-one-receipt-less, replica-receipts-not-told-apart, replica-givers-unsorted]
  test: TestReceipts

- defence: An author asks other neighbours until it has enough receipts.
  file: node/replica/replica.go
  mutants: [replica-asks-once, replica-retries-once, replica-asks-nobody-twice, replica-retry-ends-at-who-has-nobody]
  test: TestRetry

- defence: Receipts are requested for the operations of earlier boots, a limited number at a time.
  file: node/replica/replica.go
  mutants: [replica-former-filled-early]
  test: TestRecovered

- defence: A node owes at most 256 receipts on one connection.
  file: node/replica/replica.go
  mutants: [replica-owes-without-limit]
  test: TestDebtsAreBounded

- defence: A receipt counts only if its link shares the space.
  file: node/replica/replica.go
  untested: >-
    malformed-frames reaches it, but a Byzantine peer can claim any space in its Hello and then give a false receipt
    anyway.

- defence: A neighbour that left, or had no credit, is replaced at once in a request for receipts.
  file: node/replica/receipt_resume.go
  untested: Redundant with the retry, which meets the durability deadline.
  test: TestResume

- defence: Only an owner's placement takes effect.
  file: node/replica/placement.go
  mutants: [placement-by-any-author]
  test: TestOwnersAloneMove

- defence: A placement whose quorums might not intersect is ignored.
  file: node/replica/placement.go
  mutants: [placement-without-majority-followed]

- defence: A round needs a quorum in every active placement.
  file: node/replica/quorum_round.go
  mutants:
    - quorum-of-a-minority
    - quorum-one-beacon-less
    - quorum-reads-by-half
    - quorum-acknowledges-early
    - quorum-of-the-newest-placement

- defence: A quorum read writes back what a beacon lacks.
  file: node/replica/quorum_round.go
  mutants: [quorum-no-write-back]

- defence: A beacon that names an operation that the reader cannot verify does not count.
  file: node/replica/quorum_round.go
  mutants: [quorum-counts-unverified-answer, quorum-waits-for-invented-ids]
  test: TestReadAgrees

- defence: A write round that fails is repeated.
  file: node/replica/quorum_write.go
  mutants: [quorum-write-not-repeated]

- defence: At most 16 write rounds run in a space.
  file: node/replica/quorum_write.go
  mutants: [quorum-writes-without-limit]

- defence: A round ends after a timeout, with an unknown result.
  file: node/replica/quorums.go
  mutants: [quorum-waits-on]

- defence: Any owner's node completes a reconfiguration.
  file: node/replica/quorums.go
  mutants: [placement-retired-by-nobody, placement-never-retired]

- defence: No quorum read starts while 64 rounds, plus 16 for each space, are open.
  file: node/replica/quorums.go
  mutants: [quorum-reads-without-limit]

- defence: A client pins another beacon when its own is unreachable.
  file: node/replica/quorums.go
  untested: Redundant for delivery with the overlay, and rounds dial all beacons themselves.
  test: TestPin

- defence: A beacon that has been silent long enough, and no other, is replaced by a spare.
  file: node/replica/failure_detector.go
  mutants:
    - watch-too-hasty
    - watch-too-patient
    - watch-never-forgives
    - watch-silence-begins-anew
    - watch-blind-without-one

- defence: A beacon answers only with what is strictly on its disk.
  file: node/replica/beacon.go
  mutants: [beacon-answers-before-its-disk]

- defence: A beacon with an empty disk counts in no quorum until it has caught up.
  file: node/replica/beacon.go
  mutants: [beacon-trusts-an-empty-disk, beacon-regains-too-late]

- defence: A beacon with a damaged disk counts in no quorum until it has caught up.
  file: node/replica/beacon.go
  mutants: [beacon-trusts-a-damaged-disk]

- defence: A beacon records that it is damaged before it deletes the damaged records.
  file: node/replica/beacon.go
  mutants: [beacon-repairs-before-recording-damage]
  test: TestDamageOutlivesACrash

- defence: A beacon queues at most 256 requests of one connection.
  file: node/replica/beacon.go
  mutants: [beacon-queues-without-limit]

- defence: A beacon clamps the offset of a read to the ids that it has.
  file: node/replica/beacon.go
  mutants: [beacon-offset-unchecked]

- defence: A beacon drops a request whose answer would not fit in a frame.
  file: node/replica/beacon.go
  untested: It takes more than 16,384 heads, which no scenario has.

- defence: Pages are sent only with send credit.
  file: node/replica/page_server.go
  mutants: [pages-without-credit]

- defence: A connection has at most two page requests waiting per space.
  file: node/replica/page_server.go
  mutants: [pages-queued-without-limit]

- defence: A copy of a whole space accepts only whole operations that verify, and drops a holder that sends others.
  file: node/replica/remote_cache.go
  mutants: [shelf-accepts-bare-operations]
  test: TestShelfVerifies

- defence: The cache of remote spaces stays within its quota.
  file: node/replica/remote_cache.go
  mutants: [shelf-quota-for-each, priority-beside-the-quota]

- defence: A priority subgraph is fetched from full beacons if its keepers are behind.
  file: node/replica/remote_cache.go
  mutants: [priority-keepers-alone, priority-behind-after-an-hour]

- defence: A copy in which a holder left operations without their parents is dropped.
  file: node/replica/remote_cache.go
  mutants: [shelf-keeps-orphans]
  test: TestShelfKeepsNoOrphans

- defence: At most 64 views wait for their copies.
  file: node/replica/remote_cache.go
  mutants: [shelf-views-wait-without-limit]

- defence: A copy is fresh only once two holders have said that nothing is left.
  file: node/replica/remote_copy.go
  mutants: [shelf-believes-one, shelf-believes-one-of-two]

- defence: Another holder is asked when one is slow.
  file: node/replica/remote_copy.go
  mutants: [shelf-one-holder]

- defence: An operation is accepted without its body only if two holders send it so.
  file: node/replica/remote_copy.go
  mutants: [priority-bare-on-one-word]
  test: TestBareNeedsTwo

- defence: Without a second holder, a priority subgraph is shown from unconfirmed operations, as stale.
  file: node/replica/remote_copy.go
  mutants: [priority-unconfirmed-not-shown]
  test: TestBareNeedsTwo

- defence: One holder's unconfirmed operations take at most 16 MiB.
  file: node/replica/remote_holder.go
  mutants: [shelf-unconfirmed-without-limit]

- defence: A keeper repeats a failed commit, and fetches again what follows a damaged record.
  file: node/replica/priority_subgraph.go
  mutants: [priority-failed-commit-not-repeated, priority-damaged-record-is-fatal]
  test: TestKeeperRecovers

- defence: A peer without a common protocol is redialled only after a delay of 5 to 30 s, and at most 256 are remembered.
  file: node/overlay/incompatible_peers.go
  untested: The redials cost only bandwidth, and no checker bounds the rate of dials to one peer.
  test: TestIncompatiblePeerIsDialledRarely

- defence: On a link of protocol 4, a frame above 64 KiB is sent as fragments, which use send credit.
  file: node/overlay/fragmentation.go
  mutants: [fragments-never-sent, fragments-without-credit]
  test: TestLongFramesAreFragmented

- defence: The unfinished frames of all links hold at most 8 MiB; beyond that a link is closed.
  file: node/overlay/fragmentation.go
  mutants: [fragments-held-without-limit]
  test: TestReassemblyIsBounded

- defence: A fragment that does not continue the unfinished frame is dropped.
  file: node/wire/fragment.go
  mutants: [fragments-in-any-order]
  test: TestBadFragments

- defence: A message above 64 KiB, a fragment of a frame above 1 MiB, and a fragment of the wrong size are dropped.
  file: node/wire/fragment.go
  untested: fragmenters reaches it, but its next message discards the frame before a sample could see the excess.
  test: TestBadFragments

- defence: A node always offers its whole range of protocols, and takes the highest that the peer shares.
  file: node/overlay/overlay.go
  mutants: [negotiation-falls-back, negotiation-settles-too-low]
  test: TestHello

- defence: A Hello on the unreliable channel is dropped.
  file: node/packet.go
  untested: The corrupt fault flips one bit, which turns no frame into a Hello.
  test: TestUnreliableHelloCannotDowngrade
