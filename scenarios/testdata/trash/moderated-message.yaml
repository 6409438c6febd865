# Right: only an admin undoes an admin's deletion, but the author can still erase. The Hub shows no part of what is deleted.
duration: 30s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: c}
  - {by: bob, do: send_message, with: {channel: $c, text: an insult to everybody}, as: m}
  - {by: bob, do: create_course, with: {title: Law}, as: d}
  - {by: bob, do: create_module, with: {course: $d, title: the terms of the merger}}
  - {by: bob, do: view_hub, with: {subscribe: true}}
  - {by: ann, do: delete_message, with: {message: $m}}
  - {by: ann, do: delete_course, with: {course: $d}}
  - {at: 10s, by: bob, do: view_trash, as: trash}
  - {by: bob, do: view_hub, as: hub}
  - {by: bob, do: restore_element, with: {element: $m}, reply: denied}
  - {by: bob, do: erase_text, with: {element: $m}}
  - {by: ann, do: restore_element, with: {element: $d}}
assert:
  - {step: trash, field: items.moderated, equals: [true, true]}
  - {step: hub, lacks_text: merger}
  - {groups: [bob], view: view_hub, contains_text: merger}
