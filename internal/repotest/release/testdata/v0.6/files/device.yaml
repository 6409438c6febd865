# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.
lgos-sim-device: 1
adapter: "Go on linux/amd64"
machine: "AMD EPYC, 2 cores"
commit: "3cf5c865e852476faf5c66621b52726779e7f99f"
software: false
inexact: false
times:
  - {kernel: matmul.f32, work: 4096, time: 952ns, device: cpu}
  - {kernel: matmul.f32, work: 91125, time: 2.895us, device: cpu}
