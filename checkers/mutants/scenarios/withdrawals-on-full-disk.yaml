about: An owner withdraws an invitation twice in a row on a full disk. The second reply must not say that it is already withdrawn.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: others, count: 2, role: member}
faults:
  - {kind: full-disk, groups: [ann], begin: 3s, end: 6s, room: 0, reclaim: 5s}
steps:
  - {at: 2s, by: ann, do: create_invitation, with: {key: $ann, level: member, expires: 4000000000000, uses: 1}, as: link}
  - {at: 4s, by: ann, do: withdraw_invitation, with: {invitation: $link}, reply: storage}
  - {at: 4001ms, by: ann, do: withdraw_invitation, with: {invitation: $link}, reply: any}
