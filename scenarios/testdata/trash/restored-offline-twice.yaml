# Right: a document that two users restore offline has its text once, with its marks.
duration: 110s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_document, with: {title: Annual report, content: a year of wor}, as: d}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: type, at: 13, text: k}}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: annotate, at: 2, length: 4, mark: bold}}
  - {by: bob, do: apply_block_op, with: {document: $d, block: $d.2, op: annotate, at: 10, length: 4, mark: link, href: "https://example.org"}}
  - {at: 7s, by: bob, do: delete_document, with: {document: $d}, reply: final}
  - {at: 12s, by: bob, do: cut}
  - {by: ann, do: cut}
  - {at: 15s, by: bob, do: restore_element, with: {element: $d}}
  - {by: ann, do: restore_element, with: {element: $d}}
  - {at: 60s, do: heal}
  - {at: 100s, by: ann, do: view_document, with: {document: $d}, as: shown}
  - {by: ann, do: view_hub}
assert:
  - {groups: [ann, bob], view: view_document, with: {document: $d}, field: blocks.text, equals: [a year of work]}
  - {step: shown, field: content.content.0.content.text, equals: ["a ", year, " of ", work]}
  - {step: shown, field: content.content.0.content.1.marks.type, equals: [bold]}
  - {step: shown, field: content.content.0.content.3.marks.type, equals: [link]}
