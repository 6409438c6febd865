# view_finality says why a key has no role. A device deletes its copy on "unlinked", so nothing else may look like that.
duration: 50s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 8s, by: bob, do: recall, with: {who: phone}, reply: final}
  - {at: 12s, by: phone, do: view_finality, as: recalled}
  # Neither that recall, once the phone is linked again, nor another member's, nor a narrowing unlinks it.
  - {at: 14s, by: bob, do: delegate, with: {who: phone, role: member, device: true, epoch: 1}}
  - {at: 17s, by: ann, do: recall, with: {who: phone}, reply: final}
  - {at: 19s, by: bob, do: narrow, with: {who: phone, role: guest, epoch: 1}, reply: final}
  - {at: 22s, by: ann, do: begin_epoch, with: {epoch: 1}, reply: final}
  - {at: 27s, by: phone, do: view_finality, as: expired}
  # Leaving does, and so does a removal.
  - {at: 28s, by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 31s, by: bob, do: revoke, with: {who: bob}, reply: final}
  - {at: 36s, by: phone, do: view_finality, as: departed}
  - {by: bob, do: view_finality, as: leaver}
  - {at: 39s, by: ann, do: grant, with: {who: bob, role: member}, reply: final}
  - {at: 43s, by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 46s, by: ann, do: revoke, with: {who: bob}, reply: final}
assert:
  - {step: recalled, field: removal.reason, equals: unlinked}
  - {step: recalled, field: removal.final, equals: true}
  - {step: expired, lacks_text: unlinked}
  - {step: departed, field: removal.reason, equals: unlinked}
  - {step: leaver, field: removal.reason, equals: left}
  - {groups: [bob], view: view_finality, field: removal.reason, equals: removed}
  - {groups: [phone], view: view_finality, field: removal.reason, equals: unlinked}
