about: Where the oldest wins, an offline write with a lower logical clock does not displace a final one.
duration: 50s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {by: ann, do: create_task, with: {title: Sand}, as: sand}
  - {by: ann, do: create_task, with: {title: Paint}, as: paint}
  - by: ann
    do: create_document
    as: plan
    with:
      title: Plan
      content: '{"type":"doc","content":[{"type":"heading","attrs":{"level":1},"content":[{"type":"text","text":"Fence"}]}]}'
  - {at: 8s, by: bob, do: view_document, with: {document: $plan}, as: shown}
  - {by: bob, do: view_dependencies, with: {subscribe: true}}
  - {at: 10s, by: bob, do: cut}
  - {by: bob, do: add_dependency, with: {task: $sand, depends_on: $paint}}
  - {by: bob, do: lock_logical_section, with: {section: $shown.sections.0.section}}
  - {by: ann, do: update_task, with: {task: $sand, status: doing}}
  - {by: ann, do: update_task, with: {task: $sand, priority: 1}}
  - {by: ann, do: add_dependency, with: {task: $paint, depends_on: $sand}}
  - {by: ann, do: lock_logical_section, with: {section: $shown.sections.0.section}, reply: final}
  - {do: heal}
assert:
  - {groups: [ann, bob], view: view_dependencies, field: edges.0.task, equals: $paint}
  - {groups: [ann, bob], view: view_dependencies, field: edges.suspended, equals: [false, true]}
  - {groups: [ann, bob], view: view_document, with: {document: $plan}, field: sections.0.locks.0.holder, equals: $ann}
