# Two owners resign at once. The later resignation fails, so the space keeps an owner.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member}
steps:
  - {by: ann, do: grant, with: {who: bob, role: owner}}
  - {at: 4s, by: bob, do: cut}
  - {by: ann, do: demote, with: {who: ann, role: admin}}
  - {by: bob, do: create_channel, with: {name: hall}}
  - {by: bob, do: revoke, with: {who: bob}}
  - {do: heal}
assert:
  - {groups: [ann], view: view_members, field: role, equals: admin}
  - {groups: [bob], view: view_members, field: role, equals: owner}
  - {groups: [bob], view: view_invalidated, field: writes.0.reason, equals: overruled}
