# A scenario for lgos-sim. It passes as it is. Only `work` or `steps` is needed: every other key has a default.
# `lgos-sim describe scenario` explains all keys, and `lgos-sim check FILE` finds mistakes.

about: Members chat while some of them are cut off, and everyone catches up afterwards.
nodes: 20      # the number of hosts; --nodes overrides it
duration: 30s  # virtual time; a quiet period follows, in which all nodes must converge

network:  # lgos-sim describe network
  kind: regions  # six regions of the world; or fixed, with latency: 40ms
  loss: 0.5%
  bandwidth: true   # each region's rates; or your own, as in up: 5 Mbit/s
  congestion: true  # SCTP's slow start and window

groups:  # lgos-sim describe groups
  - {name: owners, count: 1, role: owner}  # every space needs an owner
  - {name: members, role: member}          # a group without a count or a share takes the rest
  # - {name: forgers, count: 2, role: member, liar: forger}  # lgos-sim list byzantine

work:  # what clients do: lgos-sim list workloads
  - {kind: chat, groups: [members], operations: 50}

faults:  # what goes wrong: lgos-sim list faults
  - {kind: partition, share: 30%, begin: 5s, end: 15s}
  # - {kind: tab-crash, groups: [owners], begin: 16s, end: 25s, restart: {least: 1s, most: 3s}}

steps:  # exact requests, beside or in place of work: lgos-sim list requests
  - {at: 3s, by: owners, do: create_channel, with: {name: news}, as: news}
  - {at: 8s, by: owners, do: send_message, with: {channel: $news, text: release today}}

assert:  # your own claims: lgos-sim describe assert
  - {at: end, query: 'Message[text="release today"] | count', equals: 1}
  # - {metric: delivery p50, below: 1s}  # lgos-sim list metrics
