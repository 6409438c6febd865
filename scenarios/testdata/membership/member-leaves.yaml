# A member can leave a space without an admin.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}}
  - {by: cat, do: revoke, with: {who: cat}}
assert:
  - {groups: [ann], view: view_members, field: member_count, equals: 5}
