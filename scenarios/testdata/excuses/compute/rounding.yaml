# The worker fuses multiply-adds, and the validator does not. The task compares bytes, so the honest worker is convicted.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: validator, count: 1, role: admin, device: desktop}
  - {name: worker, count: 1, role: member, device: laptop, rounding: fma}
work:
  - {kind: tasks, requesters: [ann], workers: [worker], validators: [validator], tasks: 1, kernels: [matmul.f32], shape: 2x64x4, verify: [validator]}
