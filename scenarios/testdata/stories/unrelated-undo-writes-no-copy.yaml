# Right: only the device that restored erased text writes it again, and not one that undid another edit in the document.
duration: 60s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
network: {latency: 200ms}
steps:
  - {at: 2s, by: bob, do: create_document, with: {title: Annual report, content: a year of work}, as: d}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 0, length: 14}, reply: final}
  - {at: 19s, by: ann, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 0, text: x}}
  - {at: 20s, by: ann, do: undo_edit, with: {document: $d}}
  - {at: 41.1s, by: bob, do: undo_edit, with: {document: $d}} # on its way while the beacon erases
assert:
  - {groups: [ann, bob], view: view_document, with: {document: $d}, field: blocks.text, equals: [a year of work]}
  - {never: 40s..60s, groups: [ann, bob], view: view_document, with: {document: $d}, field: blocks.text, matches: 'year.*year'}
