# Bob edits a version from before his grant. The edit would not follow the grant, so every other node would refuse it.
duration: 10s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: graph_create, with: {type: page}, as: page}
  - {by: ann, do: edit_text, with: {element: $page, prop: body, patches: [[0, 0, draft]]}, as: draft}
  - {by: ann, do: grant, with: {who: bob, role: member}}
  - {at: 7s, by: bob, do: edit_text, with: {element: $page, prop: body, patches: [[0, 0, a]], version: [$draft]}, reply: rights}
