# A revocation has invalidated Bob's tag. Ann's removal cancels only the additions that have effect at her host.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
faults: [{kind: offline, groups: [bob], begin: 3s, end: 6s}]
steps:
  - {at: 1s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 2s, by: ann, do: graph_add, with: {element: $note, prop: tags, value: tea}}
  - {at: 4s, by: bob, do: graph_add, with: {element: $note, prop: tags, value: tea}}
  - {at: 5s, by: ann, do: revoke, with: {who: bob}}
  - {at: 14s, by: ann, do: graph_remove, with: {element: $note, prop: tags, value: tea}}
