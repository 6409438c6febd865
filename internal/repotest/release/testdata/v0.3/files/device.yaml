# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "Go on linux/amd64"
machine: "Intel(R) Xeon(R) Processor @ 2.00GHz, 2 cores"
commit: "7570e9843a0f5e3eb92af006c882aedee69be056"
software: false
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 2.296us, device: cpu}
  - {kernel: matmul.f32, work: 91125, time: 19.06us, device: cpu}
