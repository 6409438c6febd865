# Right: a module comes back if a lesson was on its way to it, and the lesson outlasts the retention. An empty one stays deleted.
duration: 80s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 1s, by: bob, do: create_course, with: {title: Birds}, as: course}
  - {by: bob, do: create_module, with: {course: $course, title: Waders}, as: waders}
  - {by: bob, do: create_module, with: {course: $course, title: Owls}, as: owls}
  - {at: 5s, by: bob, do: cut}
  - {by: bob, do: create_lesson, with: {module: $waders, title: The curlew}}
  - {by: ann, do: delete_module, with: {module: $waders}}
  - {by: ann, do: delete_module, with: {module: $owls}, reply: final}
  - {at: 20s, do: heal}
assert:
  - {groups: [ann, bob], view: view_course, with: {course: $course}, field: modules.title, equals: [Waders]}
  - {groups: [ann, bob], view: view_course, with: {course: $course}, contains_text: The curlew}
