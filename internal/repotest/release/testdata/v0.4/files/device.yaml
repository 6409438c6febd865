# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "Go on linux/amd64"
machine: "Intel(R) Xeon(R) Processor @ 2.00GHz, 2 cores"
commit: "d6ac504a22fc4f073dede7cd4fc8babfedf69dd4"
software: false
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 5.025us, device: cpu}
  - {kernel: matmul.f32, work: 91125, time: 14.377us, device: cpu}
