// Package node is one honest LGOS peer. It wires together the layers in its subfolders, passes each input to the layer
// that it concerns, and routes client requests to the modules listed in modules.go.
//
// A node is a pure state machine: it has no clock, no goroutines, and no randomness other than its boot entropy.
//
// # Threats
//
// Every Byzantine strategy has a scenario here. It is named after the strategy, as "forgers" is after "forger", or has the
// strategy in parentheses. Each item then gives the defence, and what remains possible.
//
//   - Forged or unauthorized operations: forgers, misfits, trespassers. Defence: signatures, admission. A stolen key acts
//     as its owner until the identity is revoked. Anyone can read a space that is not sealed.
//   - Equivocation: equivocators, twins. Defence: the chain is invalidated from the fork on. An author can retract its own
//     writes and grants until they are final. Invalidated operations are kept without bound.
//   - Framing a device: framers. Defence: a proof is two admitted operations. No remaining attack is known.
//   - Replay, withholding: replayers, shufflers, impostors, withholders, censors, sleepers. Defence: hashes,
//     reconciliation. Attackers can still cause delay.
//   - Text passed off as erased: false-erasers. Defence: the proof of erasure. Views lack the text until an honest
//     neighbour sends it.
//   - Unknown kinds or fields: old-relays (later-release). Defence: they are valid, and relayed as signed. They take up
//     storage like any write.
//   - False clocks: timewarpers. Defence: stamps. False dates are shown, and a fast clock wins concurrent writes.
//   - Back-dating after removal: backdaters. Defence: revocation wins. A node shows the operation until it learns of the
//     removal, and may drop a task that the operation invalidates.
//   - Revoking the remover: duels, coup. Defence: the resolver; checkpoints ("late-removals"). Until the removal is final,
//     an admin who removes an admin is removed too. Under "seniority" or "power" the attacker may win, with all that it
//     back-dated.
//   - A malicious admin: purge, accomplices, usurpers, mutiny (mutineer). Defence: an owner's concurrent revocation. The
//     admin's grants and revocations that the owner had already seen stand, with all that they invalidated.
//   - Exceeding a policy or rule: poachers, sealed-poachers, rule-breakers. Defence: every replica checks them. The writer
//     chooses an operation's kind. An element moved out of a subtree still counts as inside.
//   - Writing after expiry: overstayers. Defence: the end invalidates what is not in its causal past. Without a renewal, a
//     timely write is lost if the timekeepers missed it or had over 64 heads. Admins' keys cannot be rotated.
//   - A false timekeeper: false-time (soothsayer). Defence: the median. Together with the false one, one honest timekeeper
//     that missed a write invalidates that write.
//   - Reading from outside: sealed-day, messenger-day. Defence: sealing, private rooms. Metadata is still visible. A stolen
//     identity key opens all that it was ever given.
//   - Reading after removal or expiry: evictions, paywall, turnover. Defence: a new key epoch. What was written before the
//     writer had the removal stays readable. A reader can leak the key, or delegate to ever more keys, each costing an
//     envelope.
//   - Planted keys: thieves. Defence: back-dated key shares are ignored. A bad envelope locks its recipient out of that
//     epoch. Each late key forces a rebuild of the graph.
//   - Eclipse and Sybil attacks: surrounded, sybil-ring, eclipse-one (eclipser). Defence: anchors. A ring captures most
//     active views, leaving only reconciliation to deliver.
//   - Bad signaling or relays: middlemen (interceptor), divided-house (divider), bad-relays. Defence: signatures, other
//     paths. If every service is Byzantine, no first connection is made. A relay sees who talks to whom.
//   - A lowered protocol: downgraders. Defence: version negotiation. Attackers can still cause delay.
//   - Bad beacons: forgetful-beacon (amnesiac), stale-beacon (laggard), placement-hijack. Defence: quorums of beacons that
//     an owner names. With 2 of 3, one Byzantine beacon can make a read stale. Preventing that takes 3 of 4.
//   - Voting twice: double-voters, rival-checkpoints (double-voter). Defence: quorums that share an honest voter. With 2 of
//     3, one Byzantine beacon can cause a conflict.
//   - Bad frames: malformed-frames, fragmenters. Defence: bounded fields and buffers. The senders stay connected, and can
//     hold 8 MiB of memory.
//   - False results: lying-workers, cartel (colluder), meddlers, copied-results (copier), rare-cheats and freivalds
//     (cheater), false-evidence (false-accuser). Defence: verification. Enough colluders win, and an unchecked result
//     stands until its worker is caught.
//   - Signed messages with one wrong field: tamperers. Defence: a receiver checks each field against what it asked for. A
//     worker can name another host's address, which then gets its jobs and declines them.
//   - Stalled or excessive jobs: bisection (staller), freeloaders. Defence: leases, queues per user. Each stall costs a
//     retry. Four members can fill a worker's queue.
//   - Altered downloads: poisoned-artefact (poisoner), rotated-key, poisoned-models. Defence: hashes, signed manifests. A
//     host that reaches only attackers gets no update or model.
//   - Flooding: hoarders, siege (squatter), boasters, flooders, quotas (glutton). Defence: caps per peer, quotas. A quota
//     bounds the graph, not the journal: extra chains and back-dated writes are kept, because honest operations may follow
//     them.
//
// A node signs each offer and answer with the key behind its address, so that whoever relays it cannot swap the DTLS
// fingerprint. Release 3 signs no SDP, but nobody can make two later nodes fall back to that. Offers can be replayed, and
// attackers can fill the browser's 500 connections with them.
//
// A third party cannot lower the protocol ("downgraders"): the Hello travels inside the authenticated channel, and a failed
// dial causes no fallback. This assumes that:
//
//   - DTLS protects the reliable channel. The simulator only compares fingerprints, and releases before 4 also take a Hello
//     from the unreliable channel.
//   - A connection without signaling authenticates its peer otherwise, as by TLS.
//   - Each address stands for the right key. The issuer of certificates can give any address to any key.
//
// A Byzantine peer can still offer an old protocol, and whoever blocks dials can leave a node with only old peers. A
// minimum version prevents both.
//
// An anchor is one of an invitation's first four contacts, to which a node keeps a link. A node that reaches none of its
// anchors picks four others at random, from the peers that the signaling services introduce. These are never its
// neighbours, and it replaces them in turn, so that no unlucky choice is final. Attackers can still cut the node off for as
// long as they are all of its neighbours and all of these anchors. An anchor of v0.5 or earlier does not announce new
// operations on such a link, so they may take two minutes.
//
// The checker confidentiality searches all that honest hosts send, store, show and share in memory for keys and canary
// strings. It derives who can decrypt what with its own HPKE implementation.
package node
