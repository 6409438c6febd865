# Right: v0.7 does not know Freivalds' test, so after a rollback it leaves the task alone rather than accept a result unchecked.
# Ann stays with it. Bea updates again, and her task resumes. Their only worker runs v0.7 throughout.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner, later: [v0.7]}
  - {name: bea, count: 1, role: member, later: [v0.7, "6"]}
  - {name: worker, count: 1, role: member, device: laptop, build: v0.7}
steps:
  - {at: 2s, by: ann, do: run_task, with: {name: matmul.i8, input: "0100000001000000010000000203", verify: freivalds}, reply: any}
  - {at: 2s, by: bea, do: run_task, with: {name: matmul.i8, input: "0100000001000000010000000205", verify: freivalds}, reply: any}
  - {at: 4s, by: ann, do: crash}
  - {at: 4s, by: bea, do: crash}
  - {at: 5s, by: ann, do: restart}
  - {at: 5s, by: bea, do: restart}
  - {at: 8s, by: worker, do: consent, with: {on: true}}
  - {at: 9s, by: worker, do: set_terms}
  - {at: 15s, by: bea, do: crash}
  - {at: 16s, by: bea, do: restart}
assert:
  - {metric: private tasks settled, equals: 1}
  - {metric: requester share, above: 0}
