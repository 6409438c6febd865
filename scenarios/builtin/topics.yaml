# The topics of lgos-sim list, and their scenarios in the order of that list. A scenario is the file FOLDER/NAME.yaml, except for
# the few that scenarios/internal/catalog generates. The first sentence of its key about must fit on one line of that list.
#
# Scenarios under portable also pass with --set kernel=2, and those under model run a pretrained model.

- title: Baseline and combined
  folder: baseline
  scenarios: [calm-day, all-at-once, deployed, pandemonium, canary, calm-gossip, calm-checkpoints, calm-tasks]
  portable: [calm-day, all-at-once, canary]

- title: Partitions and bad links
  folder: partitions
  scenarios: [partition-heal, halved, severed, halves, one-way-cut, bad-links, bridge-partition, flapping, ocean-cable, held-link]
  portable: [partition-heal, halved, severed, halves, one-way-cut, bad-links, held-link]

- title: Offline work and catch-up
  folder: catch-up
  scenarios: [offline, long-offline, long-history, long-partition, late-joiner, silence, households, stalled-links]
  portable: [offline, long-offline, long-history, silence, households]

- title: Membership and broadcast
  folder: membership
  scenarios: [churn, flash-crowd, old-invitations, moved-on, many-spaces, many-circles, pairs, slow-gossip, steady-gossip, slow-uplinks,
    hyparview-paper, plumtree-paper, reload-alone, tunnel, hyparview-failure, maelstrom-grid, maelstrom-line, maelstrom-full, waku-shadow]
  portable: [old-invitations, moved-on, many-spaces, many-circles, pairs, slow-gossip]

- title: NAT, signaling and relays
  folder: nat
  scenarios: [nat-hell, signaling-down, relay-famine, relay-rations, bad-relays, expired-leases, connection-limit]

- title: Crashes, tabs and clocks
  folder: crashes
  scenarios: [crash-storm, power-loss, blackout, torn-write, tabs, sleepy-tabs, reopened, clock-jump, clock-anarchy, laptop-sleep]
  portable: [crash-storm, power-loss, blackout, torn-write, tabs, reopened, clock-jump, clock-anarchy, laptop-sleep]

- title: Disks and backups
  folder: disks
  scenarios: [lost-disk, full-disk, sole-author, cramped, bad-disk, torn-records, worn-disk, worn-caches, four-receipts, backups, read-back,
    restored-disk, stalled-disk, offline-reload]
  portable: [lost-disk, full-disk, sole-author, cramped, bad-disk, torn-records, worn-disk, worn-caches, four-receipts, backups, read-back,
    restored-disk, stalled-disk]

- title: Editing, chat and queries
  folder: editing
  scenarios: [crowd, drafting, documents, editing-sprint, shuffled, two-writers, knots, tree-wars, chat-day, refiled, seekers, clumsy,
    mark-boundaries, guarantees]
  portable: [crowd, drafting, documents, editing-sprint, shuffled, knots, tree-wars, chat-day, refiled, seekers, clumsy, mark-boundaries]

- title: Version skew
  folder: versions
  scenarios: [mixed-kernels, schema-change, concurrent-edits, contested-edits, sealed-edits, large-frames, fragmenters, downgraders,
    browser-quota, rolling-upgrade, stuck-at-half, withdrawn-release, poisoned-artefact, rotated-key, offline-key, minimum-version,
    update-from-peers, late-rollback, expired-manifest, paged-boot, migration-crash, rollback, two-releases-behind, window-closes,
    newer-disk, old-relays, old-beacon, upgrade-partition, old-release, all-releases]
  portable: [mixed-kernels, schema-change]

- title: Roles and permissions
  folder: roles
  scenarios: [roles-change, revoked, purge, comebacks, co-authors, demoted, overreach, shared-devices, duels, coup, subscriptions, proxies,
    demotions, renewals]
  portable: [roles-change, revoked, purge, comebacks, co-authors, demoted, overreach, shared-devices]

- title: Encrypted spaces
  folder: encryption
  scenarios: [sealed-day, evictions, paywall, thieves, sealed-forks, late-sign-in, sealed-tasks, sealed-graph-tasks, late-members,
    sealed-quotas, linked-spaces]

- title: Beacons and quorum reads
  folder: beacons
  scenarios: [beacon-loss, beacon-amnesia, all-beacons-down, all-clients-closed, minority, space-migration, beacon-replacement,
    two-beacons-die, false-suspicion, forgetful-beacon, stale-beacon, placement-hijack, beacon-bad-disk, lasting-faults]

- title: Checkpoints
  folder: checkpoints
  scenarios: [checkpoints, voter-crash, split-votes, double-voters, rival-checkpoints, forgotten-votes, restored-mid-round, lone-voter,
    lost-quorum, late-removals, erasure-day, false-erasers, team-life]

- title: Upgrades of a charter
  folder: upgrades
  scenarios: [charter-upgrade, rival-upgrades, tabs-left-behind]

- title: Queries across spaces
  folder: remote-queries
  scenarios: [wide-graph, priority-beacons, keepers-cut-off, bare-lies, nothing-new, long-fetch, bare-pages, last-keeper]

- title: Shared compute
  folder: compute
  scenarios: [lending, few-lenders, slow-lenders, lent-twice, late-home, lenders-leave, lenders-return, dismissed, lying-workers,
    second-round, cartel, devices, meddlers, colluding-workers, copied-results, commit-reveal, commit-reveal-crashes, graph-tasks,
    graph-analyses, critical-path-first, embeddings, rare-cheats, cheating-clique, spot-checks, validators, bisection, freivalds, false-evidence,
    freeloaders, lost-gpus, poisoned-models, task-crashes, large-inputs, worker-limits, mixed-tasks, cancelled-tasks, absent-workers,
    passing-failures, forgotten-tasks, hostile-numbers, tamperers, kept-weights, crowded-operands]
  portable: [lending, few-lenders, slow-lenders, lent-twice, late-home, lenders-leave, lenders-return, dismissed, lying-workers,
    second-round, devices, meddlers, colluding-workers, copied-results]
  model: [embeddings]

- title: Agents
  folder: agents
  scenarios: [summaries, summaries-on-workers, sealed-summaries, hostile-agents, semantic-search]
  model: [semantic-search]

- title: Applications
  folder: apps
  scenarios: [inbox-day, hub-day, editor-day, messenger-day, goals-day, learn-day, subscription-day, ingest-day, links-day, all-apps-day,
    shared-document, trash-day, files-day, files-released, rival-branches, turnover, comings-and-goings, rough-call, translated-call,
    all-apps-old-hosts]
  model: [translated-call]

- title: Byzantine authors
  folder: byzantine-authors
  scenarios: [equivocators, late-twins, turncoats, twins, framers, forgers, impostors, replayers, misfits, timewarpers]
  portable: [equivocators, late-twins, turncoats, forgers, misfits]

- title: Attacks on permissions
  folder: permission-attacks
  scenarios: [trespassers, backdaters, accomplices, usurpers, mutiny, poachers, sealed-poachers, overstayers, false-time, forked-revokes,
    rule-breakers, sealed-rule-breakers]
  portable: [trespassers]

- title: Attacks on the network
  folder: network-attacks
  scenarios: [withholders, censors, shufflers, sleepers, boasters, surrounded, sybil-ring, eclipse-one, eclipse-beacon, middlemen,
    divided-house, malformed-frames]
  portable: [withholders]

- title: Resource exhaustion
  folder: exhaustion
  scenarios: [flooders, quotas, hoarders, squatters, siege, heavy-hoarders, request-flood]
  portable: [hoarders, squatters]
