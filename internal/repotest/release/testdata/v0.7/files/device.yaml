# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "Go on linux/amd64"
machine: "AMD EPYC, 2 cores"
commit: "1b6e11c20c96538227c98cd01707c4a37f2efac4"
software: false
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 1.252us, device: cpu}
  - {kernel: matmul.f32, work: 91125, time: 7.944us, device: cpu}
