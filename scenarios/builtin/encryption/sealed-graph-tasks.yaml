# This scenario has newcomers, who can read only part of the space, both ask for graph tasks and offer to work.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-5, SEC-1, I22.
about: >-
  Workers run graph tasks and agents of a sealed space that newcomers join. Neither as a requester nor as a worker may a newcomer learn an
  earlier message.
nodes: 14
duration: 24s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: newcomers, count: 3, device: laptop}
work:
  - {kind: chat, groups: [owners, people, requesters], operations: 60, channels: 2, canaries: true}
  - {kind: roles, of: [newcomers], changes: 8}
  # Triage posts hints; a summary in a thread would quote earlier messages to the newcomers.
  - {kind: agents, groups: [requesters], operations: 2, agents: [triage], canaries: true, verify: quorum, workers: [workers]}
  - kind: tasks
    workers: [workers, newcomers]
    requesters: [requesters, newcomers]
    tasks: 60
    kernels: [graph.query, graph.index, graph.view]
    verify: [quorum, adaptive]
    deadline: 1m
faults:
  # After a restart their users repeat the consent that was denied at first.
  - {kind: tab-crash, groups: [newcomers], begin: 12s, end: 16s, restart: {least: 200ms, most: 500ms}}
charters:
  - {space: project, sealed: joined}
