# Right: a node of v0.7 keeps cancelling the erasure of a removed heading's title. Its author gives way, and erases it with the text.
duration: 90s
charters: [{space: project, retention: 15s}]
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, build: v0.7}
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
  - {by: ann, do: add_link, with: {from: $doc, to: $shown.blocks.1.block}}
  - {at: 6s, by: bob, do: view_document, with: {document: $doc}}
  - {by: bob, do: suggest_block_op, with: {document: $doc, block: $shown.blocks.1.block, op: delete, title: too early}, as: removal}
  - {at: 8s, by: ann, do: accept_suggestion, with: {suggestion: $removal}, reply: final}
  - {by: ann, do: view_links, with: {element: $doc}}
assert:
  - {name: erased, groups: [ann, bob], query: 'Section[title~"northern"] | count', equals: 0}
