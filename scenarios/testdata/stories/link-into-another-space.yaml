# A link follows its target in another space for whoever has a role there. A shared host stops showing it when its user changes.
duration: 16s
spaces: [project, board]
charters:
  - {space: project, sealed: shared}
  - {space: board, sealed: shared}
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: cid, count: 2, role: member, all: true}
  - {name: bob, count: 1, role: member, spaces: [project]}
  - {name: old, count: 1, role: member, all: true, build: v0.6}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 2s, by: ann, space: board, do: create_goal, with: {title: Buy the competitor}, as: goal}
  - {at: 4s, by: ann, do: add_link, with: {from: $hall, to: $goal, to_space: board, label: see}}
  - {at: 5s, by: old, do: add_link, with: {from: $hall, to: $goal, to_space: board}, reply: invalid}
  - {at: 5s, by: ann, do: view_channel, with: {channel: $hall, subscribe: true}}
  - {at: 7s, by: ann, space: board, do: update_goal, with: {goal: $goal, title: Sell the company}}
  - {at: 11s, by: ann, do: sign_in, with: {seed: bob}}
assert:
  - {at: 6s, groups: [ann], view: view_channel, with: {channel: $hall, subscribe: true}, field: links.0.title, equals: Buy the competitor}
  - {at: 10s, groups: [ann, cid], view: view_channel, with: {channel: $hall, subscribe: true}, field: links.0.title, equals: Sell the company}
  - {at: 14s, groups: [ann, bob], view: view_channel, with: {channel: $hall, subscribe: true}, field: links.0.state, equals: elsewhere}
  - {at: 14s, groups: [old], view: view_channel, with: {channel: $hall}, field: links.0.state, equals: missing}
