# A link ends on a deleted character, and bold text one character before it. Text typed there cannot both continue
# the bold text and stay outside the link.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 1s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 2s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, abcd]]}}
  - {at: 3s, by: ann, do: mark_text, with: {element: $note, prop: body, at: 0, length: 3, key: link, value: home}}
  - {at: 4s, by: ann, do: mark_text, with: {element: $note, prop: body, at: 0, length: 1, key: bold, value: true, grows: true}}
  - {at: 5s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[1, 2, ""]]}}
  - {at: 6s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[1, 0, x]]}}
