about: Users delete things on which others depend. Bob adds a task to a milestone while he is cut off from its deletion.
duration: 24s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 2, role: member}
faults: [{kind: partition, groups: [bob], begin: 5500ms, end: 8s}]
steps:
  - {by: ann, do: create_goal, with: {title: Move house}, as: goal}
  - {by: ann, do: create_milestone, with: {title: Packing, goal: $goal}, as: milestone}
  - {by: ann, do: create_task, with: {title: Sign, part_of: $goal, status: done}}
  - {by: ann, do: create_task, with: {title: Pack, part_of: $milestone}}
  - {by: ann, do: delete_milestone, with: {milestone: $milestone}}
  - {by: bob, do: create_task, with: {title: Label, part_of: $milestone}}
  - {by: ann, do: create_course, with: {title: Knots}, as: course}
  - {by: ann, do: create_module, with: {title: Hitches, course: $course}, as: module}
  - {by: ann, do: create_lesson, with: {title: Clove hitch, module: $module}}
  - {by: ann, do: delete_module, with: {module: $module}, reply: any}
  - {by: ann, do: define_policy, with: {name: hints, clauses: [{types: [Hint]}]}, as: policy}
  - {by: ann, do: define_role, with: {name: reviewer, level: member, policy: $policy}, as: role}
  - {by: ann, do: define_plan, with: {name: season, role: $role, price: 5, currency: EUR, epochs: 1}}
  - {by: ann, do: delete_policy, with: {policy: $policy}, reply: any}
  - {by: ann, do: delete_role, with: {role: $role}, reply: any}
  - {by: ann, do: post_hint, with: {about: $goal, kind: forecast, value: May}}
  - {by: ann, do: post_hint, with: {about: $goal, kind: forecast, value: June}, as: hint}
  - {by: ann, do: dismiss_hint, with: {hint: $hint}}
  - {by: ann, do: view_links, with: {element: $goal}}
  - {by: ann, do: view_progress, with: {goal: $goal}}
assert:
  - {view: view_progress, with: {goal: $goal}, field: goal.progress, contains: {status: active, tasks: 3}}
  - {view: view_course, with: {course: $course}, field: course.lessons, equals: 1}
  - {view: view_access, field: plans.role_name, equals: [reviewer]}
  - {view: view_access, field: policies.name, equals: [hints]}
  - {view: view_links, with: {element: $goal}, field: hints, equals: []}
