# An edit of a named version follows only that version, or the next edit would count its positions in another text.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 1s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 2s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, one]]}, as: first}
  - {at: 3s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, two]]}}
  - {at: 6s, by: bob, do: edit_text, with: {element: $note, prop: body, patches: [[3, 0, three]], version: [$first]}}
