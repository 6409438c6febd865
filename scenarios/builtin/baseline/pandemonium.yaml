# This scenario is the worst mix: 30% of the hosts are Byzantine, with 22 strategies, and so is one beacon of three.
# It covers SIM-3, SEC-1..5.
about: >-
  30% of the nodes are Byzantine, with 22 strategies, as is 1 of 3 beacons. In one plain and one sealed space, no unauthorized operation may
  take effect, no secret may leak and no honest device may be blamed.
nodes: 100
duration: 16s
sample: 20s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, vault]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: beacons, count: 2, kernel: newest, all: true, beacon: true}
  - {name: forgetful, count: 1, kernel: newest, all: true, beacon: true, liar: {kind: amnesiac}}
  - {name: backdater, share: 0.01, spaces: [project], role: admin, liar: {kind: backdater}}
  - {name: usurper, share: 0.01, spaces: [project], role: admin, liar: {kind: usurper}}
  - {name: accomplice, share: 0.01, spaces: [project], role: admin, liar: {kind: accomplice}}
  - {name: misfit, share: 0.01, spaces: [project], role: admin, liar: {kind: misfit, gap: 250ms}}
  - {name: mutineer, share: 0.03, spaces: [project], role: admin, liar: {kind: mutineer}}
  - {name: equivocator, share: 0.01, spaces: [project], role: member, liar: {kind: equivocator, every: 1}}
  - {name: timewarper, share: 0.01, spaces: [project], role: member, liar: {kind: timewarper}}
  - {name: framer, share: 0.01, spaces: [project], role: member, liar: {kind: framer}}
  - {name: hoarder, share: 0.01, spaces: [project], role: member, liar: {kind: hoarder, orphans: 128}}
  - {name: twin, share: 0.02, spaces: [project], role: member, liar: {kind: twin}}
  - {name: shuffler, share: 0.02, spaces: [project], role: member, liar: {kind: shuffler}}
  - {name: thief, share: 0.01, spaces: [vault], role: member, liar: {kind: thief}}
  - {name: replayer, share: 0.01, spaces: [vault], role: member, liar: {kind: replayer}}
  - {name: boaster, share: 0.01, spaces: [vault], role: member, liar: {kind: boaster}}
  - {name: squatter, share: 0.01, spaces: [vault], role: member, liar: {kind: squatter}}
  - {name: withholder, share: 0.02, spaces: [vault], role: member, liar: {kind: withholder}}
  - {name: censor, share: 0.02, spaces: [vault], role: member, liar: {kind: censor, of: people}}
  - {name: sleeper, share: 0.02, spaces: [vault], role: member, liar: {kind: sleeper}}
  - {name: impostor, share: 0.02, spaces: [vault], role: member, liar: {kind: impostor}}
  - {name: forger, share: 0.01, spaces: [vault], liar: {kind: forger}}
  - {name: trespasser, share: 0.01, spaces: [vault], liar: {kind: trespasser}}
  - {name: eclipser, share: 0.01, spaces: [vault], liar: {kind: eclipser, of: owners}}
  - {name: warden-project, count: 1, spaces: [project], role: owner} # each warden is of one space only, so that every revocation reaches its target
  - {name: warden-vault, count: 1, spaces: [vault], role: owner}
work:
  - {kind: chat, groups: [owners], operations: 16, canaries: true}
  - {kind: chat, groups: [people], authors: 24, operations: 80, canaries: true}
  - {kind: graph, groups: [people], authors: 8, operations: 24, canaries: true}
  - {kind: graph, groups: [equivocator], operations: 6}
  - {kind: graph, groups: [twin], operations: 12}
  - {kind: roles, by: [warden-project], of: [backdater], changes: 4, revoke: 1.0}
  - {kind: roles, by: [warden-project], of: [usurper], changes: 4, revoke: 1.0}
  - {kind: roles, by: [warden-vault], of: [thief], changes: 4, revoke: 1.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: "no quorum reads: tolerating one Byzantine beacon takes four"}
placements:
  - {space: project, on: [beacons, forgetful]}
charters:
  - {space: project, delegation: true}
  - {space: vault, sealed: shared}
