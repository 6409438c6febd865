# An operand of 128 MiB arrives within the default deadline, although its worker reloads. Both hosts still have it after another reload.
duration: 360s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: people, count: 1, role: member}
steps:
  - {at: 1s, by: bob, do: set_terms}
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 3s, by: ann, do: add_operand, with: {data: {kernel: matmul.i8, shape: 1x16384x8192}}, as: w}
  - {at: 8s, by: ann, do: run_task, with: {name: matmul.i8, quorum: 1, operand: $w.operand, input: {shape: 1x16384x8192}}}
  - {at: 20s, by: people, do: set_terms}
  - {at: 60s, by: bob, do: crash}
  - {at: 62s, by: bob, do: restart}
  - {at: 330s, by: ann, do: crash}
  - {at: 331s, by: ann, do: restart}
  - {at: 331s, by: bob, do: crash}
  - {at: 332s, by: bob, do: restart}
  - {at: 350s, by: ann, do: run_task, with: {name: matmul.i8, verify: freivalds, operand: $w.operand, input: {shape: 1x16384x8192, seed: 3}}}
assert:
  - {metric: operand copies, equals: 1}
  - {metric: operand bytes fetched again, below: 1000000}
