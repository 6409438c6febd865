# Bob edits under a new key that Dan, who joins meanwhile, gets only after he has made the next edit.
duration: 15s
network: {latency: 100ms}
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: dan, count: 1}
  - {name: eve, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: graph_create, with: {type: page}, as: page}
  - {at: 4s, by: dan, do: watch_text, with: {element: $page, prop: body}}
  - {at: 5s, by: ann, do: grant, with: {who: dan, role: member}}
  - {at: 5s, by: bob, do: revoke, with: {who: eve}}
  - {at: 5.25s, by: bob, do: edit_text, with: {element: $page, prop: body, patches: [[0, 0, a]]}}
  - {at: 5.3s, by: dan, do: edit_text, with: {element: $page, prop: body, patches: [[0, 0, b]]}}
  - {at: 5.45s, by: dan, do: edit_text, with: {element: $page, prop: body, patches: [[0, 0, c]]}}
