# Right: Bob's typing copies Ann's heading into a title of his. When she erases her text, his node erases that copy too.
duration: 50s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - at: 2s
    by: ann
    do: create_document
    as: doc
    with:
      title: Plan
      content:
        type: doc
        content:
          - {type: paragraph, content: [{type: text, text: Overview}]}
          - {type: heading, attrs: {level: 2}, content: [{type: text, text: Closing the northern plant}]}
          - {type: paragraph, content: [{type: text, text: Outlook}]}
  - {by: ann, do: view_document, with: {document: $doc}, as: shown}
  - {at: 5s, by: bob, do: apply_block_op, with: {document: $doc, block: $shown.blocks.1.block, op: type, at: 26, text: "?"}}
  - {by: bob, do: suggest_block_op, with: {document: $doc, block: $shown.blocks.1.block, op: delete, title: too early}, as: removal}
  - {at: 8s, by: ann, do: accept_suggestion, with: {suggestion: $removal}, reply: final}
  - {at: 20s, by: ann, do: erase_text, with: {element: $doc}, reply: final}
assert:
  - {name: copied, at: 7s, groups: [ann], query: 'Section[title~"northern"] | count', equals: 1}
  - {name: erased, groups: [ann, bob], query: 'Section[title~"northern"] | count', equals: 0}
