# Right: a task with an invalid input is denied at once with the compute kernel's message, and does not hold up the next task.
# The first input is a product of 1 by 1 matrices with the element 1e-10. The second announces a side of 100,000.
duration: 15s
network: {latency: 20ms}
groups:
  - {name: requester, count: 1, role: owner}
  - {name: workers, count: 4, role: member, device: laptop}
work: [{kind: tasks, requesters: [requester], workers: [workers], tasks: 1}]
steps:
  - {at: 8s, by: requester, do: run_task, with: {name: matmul.f32, input: "010000000100000001000000ffe6db2e0000803f"}, as: small, reply: invalid}
  - {at: 8s, by: requester, do: run_task, with: {name: matmul.f32, input: "0100000001000000a0860100"}, as: wide, reply: invalid}
  - {at: 9s, by: requester, do: run_task, with: {name: prefixsum.u32, input: [1, 2, 3]}, as: sums}
assert:
  - {at: 9s, step: small, field: code, equals: invalid}
  - {at: 9s, step: wide, field: why, contains: "matmul.f32: n is 100000; it must be"}
  - {at: 10s, step: sums, field: output, equals: [1, 3, 6]}
