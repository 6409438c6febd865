# Right: a subscribed link into another space follows a heading there through a suggestion, a removal and its undo.
duration: 16s
spaces: [project, board]
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: bob, count: 1, role: member, all: true}
steps:
  - {at: 2s, by: ann, do: create_task, with: {title: Review}, as: task}
  - {by: ann, space: board, do: create_document, with: {title: Plan, content: Overview}, as: doc}
  - by: ann
    space: board
    do: apply_block_op
    with: {document: $doc, block: $doc.2, op: insert, content: {type: heading, content: [{type: text, text: Launch in May}]}}
    as: heading
  - {by: ann, do: add_link, with: {from: $task, to: $heading, to_space: board}}
  - {at: 4s, by: bob, do: view_links, with: {element: $task, subscribe: true}}
  - {at: 5s, by: ann, space: board, do: suggest_block_op, with: {document: $doc, block: $heading, op: type, at: 10, length: 3, text: July, title: later}, as: change}
  - {by: ann, space: board, do: accept_suggestion, with: {suggestion: $change}}
  - {at: 8s, by: ann, space: board, do: apply_block_op, with: {document: $doc, block: $heading, op: delete}}
  - {at: 11s, by: ann, space: board, do: undo_edit, with: {document: $doc}}
assert:
  - {at: 7s, view: view_links, with: {element: $task, subscribe: true}, field: links.0.title, equals: Launch in July}
  - {at: 10s, view: view_links, with: {element: $task, subscribe: true}, field: links.0.state, equals: deleted}
  - {at: 13s, view: view_links, with: {element: $task, subscribe: true}, field: links.0.title, equals: Launch in July}
