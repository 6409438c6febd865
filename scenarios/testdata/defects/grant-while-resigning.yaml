about: An owner resigns to admin and at once grants a role, as an admin may.
duration: 6s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 2, role: owner}
  - {name: cat, count: 1}
steps:
  - {at: 3s, by: ann, do: demote, with: {who: ann, role: admin}}
  - {at: 3001ms, by: ann, do: grant, with: {who: cat, role: member}, reply: any}
