about: Two users set one property at the same moment, so that the writes have equal clocks.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 4, role: member}
steps:
  - {at: 3s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 7s, by: ann, do: graph_set, with: {element: $note, prop: title, value: mine}}
  - {at: 7s, by: bob, do: graph_set, with: {element: $note, prop: title, value: yours}}
