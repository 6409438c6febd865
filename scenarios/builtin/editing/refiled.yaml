# This scenario changes a channel's content through relations alone. The channels are so quiet that no later change hides an update that a
# view missed.
# It covers APP-CHAT, NODE-3, I8.
about: Clients move and remove messages in quiet channels that others watch.
nodes: 12
duration: 1m30s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 8, operations: 240, channels: 3, watch: true, refile: 0.2}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
