# Eve, an admin removed a minute ago, cannot use a stale tab to remove Bob in return and erase his final work.
duration: 150s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, delegation: true, sealed: shared, timekeepers: [servers]}]  # as lgos-sim live founds a space
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: eve, count: 1, role: admin}
  - {name: new, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 5s, by: eve, do: cut}
  - {at: 10s, by: bob, do: create_document, with: {title: Handbook}, reply: final}
  - {by: bob, do: grant, with: {who: new, role: member}, reply: final}
  - {at: 25s, by: new, do: create_document, with: {title: Minutes}, reply: final}
  - {at: 70s, by: bob, do: revoke, with: {who: eve}, reply: final}
  - {at: 135s, by: eve, do: revoke, with: {who: bob}, reply: any}
  - {do: heal}
assert:
  - {name: written, at: 130s, groups: [ann], query: Document, field: title, equals: [Handbook, Minutes]}
  - {name: work-stays, groups: [ann], query: Document, field: title, equals: [Handbook, Minutes]}
  - {name: invitee-stays, groups: [new], view: view_access, field: role, equals: member}
