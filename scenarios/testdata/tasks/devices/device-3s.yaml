# Every prefix sum takes 3 s, whatever its size.
lgos-sim-device: 1
times:
  - {kernel: prefixsum.u32, work: 1, time: 3s}
  - {kernel: prefixsum.u32, work: 100000000, time: 3s}
