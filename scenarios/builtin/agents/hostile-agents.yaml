# It covers NODE-2, TASK-5.
about: Agents loop, exhaust memory, flood, and exceed their user's rights. Each must be stopped or refused.
nodes: 18
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member, device: laptop}
  - {name: guests, count: 2, all: true, role: guest, device: laptop}
  - {name: strangers, count: 2, all: true, device: laptop}
  - {name: dismissed, count: 2, all: true, role: member, device: laptop}
  - {name: shared, count: 2, all: true, role: member, device: laptop}
work:
  - kind: agents
    groups: [people]
    operations: 11
    agents: [hostile/endless-loop, hostile/fill-loop, hostile/log-flood, hostile/memory-bomb, hostile/deep-recursion, hostile/wild-pointer,
      hostile/huge-output, hostile/socket, hostile/future-format, hostile/query-flood, hostile/proposal-flood]
    messages: 1
    fuel: 10000000
  - {kind: agents, groups: [people], operations: 24, agents: [hostile/query, hostile/propose, hostile/infer], messages: 1, fuel: 10000000}
  - {kind: agents, groups: [people], operations: 8, agents: [hostile/propose], messages: 1, fuel: 10000000, read_only: true}
  - {kind: agents, groups: [guests], operations: 8, agents: [hostile/propose], messages: 1, fuel: 10000000}
  - {kind: agents, groups: [strangers], operations: 2, agents: [hostile/query], args: {do: list_channels}, messages: 1, fuel: 10000000}
  - {kind: agents, groups: [dismissed], operations: 8, agents: [hostile/query], args: {do: list_channels}, messages: 1, fuel: 10000000}
  - kind: agents
    groups: [shared]
    operations: 2
    agents: [hostile/query]
    args: {do: list_channels}
    messages: 1
    fuel: 10000000
    interrupt: 1.0
  - {kind: roles, of: [dismissed], changes: 6, revoke: 1.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
