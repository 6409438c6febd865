# Workers get only numbered vertices and edges, and the requester's node names the elements again.
about: Ann has workers analyse her plan in a sealed space, without what she wrote in a private room.
duration: 35s
spaces: [main]
charters: [{space: main, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 1s, by: cat, do: consent, with: {on: true}}
  - {at: 2s, by: bob, do: set_terms}
  - {at: 2s, by: cat, do: set_terms}
  - {by: ann, do: create_goal, with: {title: Launch}, as: launch}
  - {by: ann, do: create_task, with: {title: Design, part_of: $launch, estimate: 2}, as: design}
  - {by: ann, do: create_task, with: {title: Build, part_of: $launch, estimate: 5}, as: build}
  - {by: ann, do: create_task, with: {title: Ship, part_of: $launch}, as: ship}
  - {by: ann, do: create_task, with: {title: Manual, part_of: $launch, estimate: 3}, as: manual}
  - {by: ann, do: add_dependency, with: {task: $build, depends_on: $design}}
  - {by: ann, do: add_dependency, with: {task: $ship, depends_on: $build}}
  - {by: ann, do: create_channel, with: {name: notes}, as: notes}
  - {by: ann, do: create_room, with: {title: Notes, kind: private, channel: $notes}}
  - {by: ann, do: send_message, with: {channel: $notes, text: The date may slip}, as: secret}

  - {by: ann, do: analyze_dependencies, with: {task: $design, direction: blocks}, as: blocked}
  - {by: ann, do: analyze_task_groups, with: {goal: $launch, verify: adaptive}, as: groups}
  - {by: ann, do: analyze_reach, with: {from: $ship, for_task: $build}, as: reach}
  - {by: ann, do: analyze_reach, with: {from: $notes, direction: in, types: [Channel, Message]}, as: room}
  - {by: ann, do: analyze_reach, with: {from: $secret}, reply: not-found}
  - {by: ann, do: analyze_reach, with: {from: $ship, for_task: $launch}, reply: not-found}
  - {by: ann, do: analyze_priorities, with: {limit: 1}, as: priorities}
  # The result names its elements also after a restart.
  - {by: ann, do: analyze_ranks, with: {types: [Task], verify: bisection, limit: 2}, as: ranks}
  - {by: ann, do: crash}
  - {by: ann, do: restart}
  - {by: ann, do: task_status, with: {task: $ranks.task}, as: again}
  - {by: ann, do: update_task, with: {task: $design, status: done}}
  - {by: ann, do: analyze_dependencies, with: {task: $ship}, as: awaited}
assert:
  - {step: blocked, field: result.items.element, equals: [$build, $ship]}
  - {step: groups, field: result.items.size, equals: [3, 1]}
  - {step: reach, field: result.items.distance, equals: [1, 1, 2]}
  - {step: room, field: result.vertices, equals: 1}
  - {step: priorities, field: result.items.element, equals: [$launch]}
  - {step: again, field: result.items.element, equals: [$design, $build]}
  - {step: awaited, field: result.items.element, equals: [$build]}
