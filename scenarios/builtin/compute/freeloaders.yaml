# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-2, SEC-1, I16.
about: Guests send jobs to workers, and a member floods them. Workers must refuse the guests and keep room for other requesters.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 10, role: member, device: laptop}
  - {name: guests, count: 2, role: guest, liar: {kind: freeloader}}
  - {name: flooders, count: 1, role: member, device: laptop, liar: {kind: freeloader, flood: true}}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 40, deadline: 1m}
