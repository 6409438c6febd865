# Right: a task moves past an erasure whose checkpoint follows a Byzantine write that no sample has found yet.
duration: 40s
sample: 30s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: servers, count: 3, beacon: true}
  - {name: mallory, count: 1, role: member, liar: {kind: rule-breaker}}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: my password is hunter2}, as: m}
  - {by: bob, do: delete_message, with: {message: $m}}
  - {at: 8s, by: ann, do: run_task, with: {name: graph.query, input: a16571756572796f4368616e6e656c207c20636f756e74, deadline: 60s}}
  - {at: 9s, by: bob, do: erase_text, with: {element: $m}, reply: final}
  - {at: 15s, by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
