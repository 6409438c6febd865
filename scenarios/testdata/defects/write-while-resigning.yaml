about: A member spends the quota and becomes an owner, who has none. The user then resigns, and at once writes again.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
charters: [{space: project, quota: 1024}]
spaces: [project]
steps:
  - {by: bob, do: graph_create, with: {type: note}, as: note}
  - {by: bob, do: graph_set, with: {element: $note, prop: text, value: "A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. A long note. "}}
  - {at: 4s, by: ann, do: grant, with: {who: bob, role: owner}}
  - {at: 6s, by: bob, do: demote, with: {who: bob, role: admin}}
  - {at: 6001ms, by: bob, do: graph_create, with: {type: note}, reply: denied}
