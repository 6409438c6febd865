about: Ann replaces the end of a link and the rest of the text, which has an equal link that grows. The new text must not be linked.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 1s, by: ann, do: graph_create, with: {type: note}, as: note}
  - {at: 2s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, abcd]]}}
  - {at: 3s, by: ann, do: mark_text, with: {element: $note, prop: body, at: 0, length: 2, key: link, value: home}}
  - {at: 4s, by: ann, do: mark_text, with: {element: $note, prop: body, at: 3, length: 1, key: link, value: home, grows: true}}
  - {at: 5s, by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[1, 3, x]]}}
