# This scenario ends rounds half done, so that some voters are locked and others are not.
#
# A voter is isolated for longer than a round, just when it has stored something that it is about to send.
about: Voters are cut off and lose power in the middle of rounds. They must keep their locks, and certify one chain.
nodes: 10
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], operations: 90}
faults:
  # While the third voter is down, the first four faults strike the other two, without which no round can end.
  - {kind: hold, groups: [first], begin: 3s, end: 8s, trigger: {after: committed, nth: 2, of: strict}, length: 3s}
  - {kind: hold, groups: [second], begin: 7s, end: 12s, trigger: {after: committed, nth: 3, of: strict}, length: 3s}
  - {kind: hold, groups: [first], begin: 11s, end: 16s, trigger: {after: committed, nth: 4, of: strict}, length: 3s}
  - {kind: hold, groups: [second], begin: 15s, end: 20s, trigger: {after: committed, nth: 5, of: strict}, length: 3s}
  - {kind: hold, groups: [second], begin: 19s, end: 24s, trigger: {after: committed, nth: 6, of: strict}, length: 3s}
  - {kind: hold, groups: [third], begin: 23s, end: 28s, trigger: {after: committed, nth: 2, of: strict}, length: 3s}
  - {kind: hold, groups: [first], begin: 27s, end: 32s, trigger: {after: committed, nth: 3, of: strict}, length: 3s}
  - {kind: hold, groups: [second], begin: 31s, end: 36s, trigger: {after: committed, nth: 4, of: strict}, length: 3s}
  - {kind: hold, groups: [third], begin: 35s, end: 40s, trigger: {after: committed, nth: 5, of: strict}, length: 3s}
  - {kind: hold, groups: [first], begin: 39s, end: 44s, trigger: {after: committed, nth: 6, of: strict}, length: 3s}
  - {kind: hold, groups: [second], begin: 43s, end: 48s, trigger: {after: committed, nth: 2, of: strict}, length: 3s}
  - {kind: hold, groups: [third], begin: 47s, end: 52s, trigger: {after: committed, nth: 3, of: strict}, length: 3s}
  - {kind: power-loss, groups: [third], begin: 2s, end: 19s, restart: {least: 17s}}
  - {kind: power-loss, groups: [first, second, third], begin: 20s, end: 55s, times: 2, restart: {least: 50ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third]}
