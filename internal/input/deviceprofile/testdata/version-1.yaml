# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "llvmpipe (LLVM 15.0.6, 256 bits)"
machine: "AMD EPYC, 2 cores"
commit: ""
software: true
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 454.602us, device: webgpu}
  - {kernel: matmul.f32, work: 2097152, time: 10.633229ms, device: webgpu}
  - {kernel: matmul.f32, work: 134217728, time: 361.839687ms, device: webgpu}
