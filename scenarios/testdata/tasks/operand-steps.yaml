# Steps give operands, name them, and remove them. A worker of v0.7 gets neither an operand nor a long side.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: old, count: 1, role: member, device: laptop, build: v0.7}
steps:
  - {at: 1s, by: bob, do: set_terms}
  - {at: 1s, by: bob, do: consent, with: {on: true}}
  - {at: 1s, by: cat, do: set_terms}
  - {at: 1s, by: cat, do: consent, with: {on: true}}
  - {at: 1s, by: old, do: set_terms}
  - {at: 1s, by: old, do: consent, with: {on: true}}
  - {at: 3s, by: ann, do: add_operand, with: {data: {kernel: matmul.i8, rows: [[3, 5], [4, 6]]}}, as: weights}
  - {at: 3s, by: ann, do: add_operand, with: {data: {kernel: cosine.topk, rows: [[1, 0], [0, 4]]}}, as: vectors}
  - {at: 3s, by: ann, do: add_operand, with: {data: {kernel: matmul.f32, shape: 2x1100x40, seed: 7}}, as: layer}
  - {at: 4s, by: ann, do: run_task, with: {name: matmul.i8, operand: $weights.operand, input: {a: [[1, 2]], n: 2}}, as: product}
  - {at: 4s, by: ann, do: run_task, with: {name: cosine.topk, operand: $vectors.operand, input: {k: 1, query: [0, 2], n: 2}}, as: nearest}
  - {at: 5s, by: ann, do: run_task, with: {name: matmul.f32, operand: $layer.operand, input: {shape: 2x1100x40, seed: 7}}, as: kept}
  - {at: 5s, by: ann, do: run_task, with: {name: matmul.f32, input: {shape: 2x1100x40, seed: 7}}, as: whole}
  - {at: 6s, by: ann, do: run_task, with: {name: matmul.i8, input: {shape: 1x16384x1}}}
  - {at: 6s, by: ann, do: run_task, with: {name: matmul.i8, operand: $weights.operand, input: {a: [[1, 2]], n: 3}}, reply: invalid}
  - {at: 6s, by: ann, do: run_task, with: {name: matmul.i8, input: {shape: 2048x1x2048}}, reply: invalid}
  - {at: 6s, by: old, do: add_operand, with: {data: 00ff}, reply: unsupported}
  - {at: 9s, by: ann, do: crash}
  - {at: 10s, by: ann, do: restart}
  - {at: 13s, by: ann, do: run_task, with: {name: matmul.i8, operand: $weights.operand, input: {a: [[2, 1]], n: 2}}, as: again}
  - {at: 16s, by: ann, do: remove_operand, with: {operand: $weights.operand}}
  - {at: 17s, by: ann, do: run_task, with: {name: matmul.i8, operand: $weights.operand, input: {a: [[1, 2]], n: 2}}, reply: not-found}
  - {at: 18s, by: ann, do: remove_operand, with: {all: true}, as: rest}
assert:
  - {query: $product.output, equals: [11, 17]}
  - {query: $again.output, equals: [10, 16]}
  - {query: $nearest.numbers.0, equals: 1}
  - {query: $kept.output, equals: $whole.output}
  - {step: rest, equals: 2}
  - {metric: operand copies, equals: 6}
  - {metric: operand bytes fetched again, equals: 0}
