# It covers REP-4, SEC-2.
about: >-
  Fetching a space takes longer than the client waits for its query. One replica also claims to have nothing. Partial results must be marked
  as stale.
nodes: 60
network: {latency: 350ms}
spaces: [archive, lobby]
groups:
  - {name: writers, count: 2, spaces: [archive], role: owner}
  - {name: withholder, count: 1, spaces: [archive], liar: {kind: withholder}}
  - {name: people, spaces: [lobby], role: owner}
work:
  - {kind: graph, groups: [writers], operations: 500, until: 10s}
  # These make the log long. At this rate, many graph edits would follow their element's deletion and be denied.
  - {kind: chat, groups: [writers], operations: 1500, channels: 1, until: 10s}
  - {kind: across, groups: [people], operations: 60}
node: {receipts: 1, shelf: 65536}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
