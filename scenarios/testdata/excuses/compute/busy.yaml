# Bob allows one job at a time, and a private job of 11 s holds that slot until Cat has served the public task.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: ../../tasks/devices/device-11s.yaml}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: cat, do: consent, with: {on: true}}
  - {at: 2s, by: bob, do: consent, with: {on: true, max: 1}}
  - {by: bob, do: set_terms}
  - {at: 4s, by: cat, do: crash}
  - {at: 5s, by: ann, do: run_task, with: {name: histogram.u32, input: "020000000100000007000000", quorum: 1, lease: 20s}, reply: any}
  - {at: 6s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000005000000", quorum: 1, workers: 2}}
  - {at: 8s, by: cat, do: restart}
