# Eve, removed long ago, cannot take back a final document, with Cat's text in it, by revealing a fork of her chain.
duration: 150s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, timekeepers: [servers]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: cat, count: 1, role: member}
  - {name: eve, count: 1, role: member, liar: {kind: equivocator, every: 1, late: 120s}}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 9s, by: eve, do: set_profile, with: {name: Eve}}
  - {at: 10s, by: eve, do: create_document, with: {title: Contract}, as: doc}
  - {at: 13s, by: cat, do: apply_block_op, with: {document: $doc, block: $doc.2, op: type, text: a week of work}, reply: final}
  - {at: 30s, by: ann, do: revoke, with: {who: eve}, reply: final}
assert:
  - {name: written, at: 120s, groups: [ann, cat], view: view_document, with: {document: $doc}, contains_text: a week of work}
  - {name: kept, groups: [ann, cat], view: view_document, with: {document: $doc}, contains_text: a week of work}
