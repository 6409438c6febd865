# Work that the beacons made final long before Ann's offline laptop removed Bob stays, and so does Cat's text in his document.
duration: 150s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, timekeepers: [servers]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 4s, by: ann, do: cut}
  - {at: 10s, by: bob, do: create_document, with: {title: Report}, as: doc, reply: final}
  - {at: 13s, by: cat, do: apply_block_op, with: {document: $doc, block: $doc.2, op: type, text: a week of work}, reply: final}
  - {at: 135s, by: ann, do: revoke, with: {who: bob}, reply: any}  # it may be refused or wait
  - {at: 136s, do: heal}
assert:
  - {name: written, at: 130s, groups: [cat], view: view_document, with: {document: $doc}, contains_text: a week of work}
  - {name: kept, groups: [ann, cat], view: view_document, with: {document: $doc}, contains_text: a week of work}
