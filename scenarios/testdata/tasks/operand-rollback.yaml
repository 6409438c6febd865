# A requester and a worker go back to v0.7 and return. The open task resumes, and the worker's copy is still there.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner, later: [v0.7, newest]}
  - {name: bob, count: 1, role: member, device: laptop, later: [v0.7, newest]}
  - {name: people, count: 1, role: member}
steps:
  - {at: 1s, by: bob, do: set_terms}
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 2s, by: ann, do: add_operand, with: {data: {kernel: matmul.i8, shape: 1x64x1024}}, as: weights}
  - {at: 3s, by: ann, do: run_task, with: {name: matmul.i8, quorum: 1, operand: $weights.operand, input: {shape: 1x64x1024}}, as: first}
  - {at: 7s, by: people, do: set_terms}
  - {at: 9s, by: bob, do: crash}
  - {at: 10s, by: ann, do: run_task, with: {name: matmul.i8, quorum: 1, operand: $weights.operand, input: {shape: 1x64x1024}}, as: second, reply: accepted}
  - {at: 11s, by: ann, do: crash}
  - {at: 12s, by: ann, do: restart}
  - {at: 12s, by: bob, do: restart}
  - {at: 15s, by: ann, do: task_status, with: {task: $second.task}, reply: not-found}
  - {at: 17s, by: ann, do: crash}
  - {at: 17s, by: bob, do: crash}
  - {at: 18s, by: ann, do: restart}
  - {at: 18s, by: bob, do: restart}
  - {at: 22s, by: ann, do: task_status, with: {task: $second.task}, as: resumed}
assert:
  - {query: $resumed.output, equals: $first.output}
  - {metric: operand bytes fetched, equals: 65536}
