# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "Go on linux/amd64"
machine: "Intel(R) Xeon(R) Processor @ 2.00GHz, 2 cores"
commit: "f074e06fe914336020928413b7c0fd929644a9ab"
software: false
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 1.851us, device: cpu}
  - {kernel: matmul.f32, work: 91125, time: 12.957us, device: cpu}
