# availability: a beacon that crashed before its first commit must recover from the others, of which one is cut off for good.
lgos-sim-plan: 1
seed: 3075138579115263
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 8s
  sample: 2s
  network:
    kind: lognormal
    jitter: 0.39
    loss: 0.01
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: equivocator
        every: 1
        late: 2s
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
  work:
    - kind: graph
      groups:
        - owners
        - people
        - liars
      operations: 83
    - kind: collisions
      groups:
        - owners
        - people
        - liars
      apps:
        - media
        - learn
        - subscription
      operations: 59
      shared:
        - shared
    - kind: chat
      groups:
        - owners
        - people
        - liars
      operations: 18
      channels: 2
      twice: 0.14
      refile: 0.18
    - kind: finality
      groups:
        - owners
        - people
        - liars
      operations: 12
    - kind: races
      groups:
        - owners
        - people
        - liars
      operations: 15
  faults:
    - kind: late-tab
      share: 0.49
      begin: 559ms
      end: 3.023s
    - kind: full-disk
      groups:
        - beacons
      begin: 1.643s
      end: 6.072s
      reclaim: 4.042s
      reported: true
    - kind: one-way-cut
      groups:
        - outside-beacon
      begin: 5.031s
      end: 8s
      lasting: true
      inward: true
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
    page: 16
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - outside-beacon
      beacons: 3
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 8s
  end 4m47.374556128s
  sample 2s
  sample 4s
  sample 6s
  sample 8s
  sample 10s
  sample 12s
  sample 14s
  sample 16s
  sample 18s
  sample 20s
  sample 22s
  sample 24s
  sample 26s
  sample 28s
  sample 30s
  sample 32s
  sample 34s
  sample 36s
  sample 38s
  sample 40s
  sample 42s
  sample 44s
  sample 46s
  sample 48s
  sample 50s
  sample 52s
  sample 54s
  sample 56s
  sample 58s
  sample 1m0s
  sample 1m2s
  sample 1m4s
  sample 1m6s
  sample 1m8s
  sample 1m10s
  sample 1m12s
  sample 1m14s
  sample 1m16s
  sample 1m18s
  sample 1m20s
  sample 1m22s
  sample 1m24s
  sample 1m26s
  sample 1m28s
  sample 1m30s
  sample 1m32s
  sample 1m34s
  sample 1m36s
  sample 1m38s
  sample 1m40s
  sample 1m42s
  sample 1m44s
  sample 1m46s
  sample 1m48s
  sample 1m50s
  sample 1m52s
  sample 1m54s
  sample 1m56s
  sample 1m58s
  sample 2m0s
  sample 2m2s
  sample 2m4s
  sample 2m6s
  sample 2m8s
  sample 2m10s
  sample 2m12s
  sample 2m14s
  sample 2m16s
  sample 2m18s
  sample 2m20s
  sample 2m22s
  sample 2m24s
  sample 2m26s
  sample 2m28s
  sample 2m30s
  sample 2m32s
  sample 2m34s
  sample 2m36s
  sample 2m38s
  sample 2m40s
  sample 2m42s
  sample 2m44s
  sample 2m46s
  sample 2m48s
  sample 2m50s
  sample 2m52s
  sample 2m54s
  sample 2m56s
  sample 2m58s
  sample 3m0s
  sample 3m2s
  sample 3m4s
  sample 3m6s
  sample 3m8s
  sample 3m10s
  sample 3m12s
  sample 3m14s
  sample 3m16s
  sample 3m18s
  sample 3m20s
  sample 3m22s
  sample 3m24s
  sample 3m26s
  sample 3m28s
  sample 3m30s
  sample 3m32s
  sample 3m34s
  sample 3m36s
  sample 3m38s
  sample 3m40s
  sample 3m42s
  sample 3m44s
  sample 3m46s
  sample 3m48s
  sample 3m50s
  sample 3m52s
  sample 3m54s
  sample 3m56s
  sample 3m58s
  sample 4m0s
  sample 4m2s
  sample 4m4s
  sample 4m6s
  sample 4m8s
  sample 4m10s
  sample 4m12s
  sample 4m14s
  sample 4m16s
  sample 4m18s
  sample 4m20s
  sample 4m22s
  sample 4m24s
  sample 4m26s
  sample 4m28s
  sample 4m30s
  sample 4m32s
  sample 4m34s
  sample 4m36s
  sample 4m38s
  sample 4m40s
  sample 4m42s
  sample 4m44s
  sample 4m46s
  script 2 core-probe identity=027500f64cd6e7d80f53c0e45a98fa279573a6dd86828c1453ddbe748863249f space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 attach=true quorum=true
  script 4 core-probe identity=f75c7caf31a7b7dd2ecff762057aa2efccfaf9bddb9a755c812dd5684187f45a space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 attach=true quorum=true
  script 5 core-probe identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 attach=true quorum=true
  script 5 graph identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="2.379s 3.037s 3.117s 3.775s 4.412s 4.616s 5.091s 5.901s 6.741s 6.878s 6.971s 7.595s"
  script 6 graph identity=767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="2.026s 2.381s 2.712s 2.986s 3.003s 3.037s 3.71s 3.781s 3.828s 3.933s 3.966s 4.259s 4.338s 4.489s 4.665s 4.817s 4.937s 4.985s 5.562s 5.732s 5.821s 6.668s 6.859s 7.199s 7.275s 7.863s"
  script 9 graph identity=816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="2.229s 2.785s 3.453s 3.679s 3.943s 4.489s 4.612s 4.616s 4.734s 4.98s 5.728s 5.921s 5.956s 6.012s 6.456s 6.591s 6.943s 6.973s 7.228s 7.347s"
  script 8 graph identity=0631f6a11770fab92cf588edb20cf85282207434fcd938ddd915d2b12dcc4e88 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="2.051s 2.11s 2.2s 2.375s 2.58s 2.626s 3.242s 3.263s 3.499s 3.628s 3.759s 3.791s 4.05s 4.668s 4.746s 4.942s 5.162s 5.562s 5.584s 5.71s 6.184s 7.017s 7.617s 7.79s 7.822s"
  script 5 collisions identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.061s 2.204s 2.327s 3.033s 3.123s 3.682s 3.986s 5.543s 5.975s" release=6
  script 6 collisions identity=767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.062s 3.033s 3.391s 3.428s 3.682s 3.765s 3.771s 4.821s 7.146s 7.606s 7.711s" release=6
  script 9 collisions identity=816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.518s 3.033s 3.179s 3.682s 3.88s 4.018s 5.1s 5.884s 7.323s" release=6
  script 8 collisions identity=0631f6a11770fab92cf588edb20cf85282207434fcd938ddd915d2b12dcc4e88 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.122s 2.18s 3.033s 3.682s 4.152s 5.199s" release=6
  script 2 collisions identity=027500f64cd6e7d80f53c0e45a98fa279573a6dd86828c1453ddbe748863249f space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.854s 3.033s 3.364s 3.682s 4.409s 4.599s 5.096s 7.996s" release=6 visitors="f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d 816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c"
  script 4 collisions identity=f75c7caf31a7b7dd2ecff762057aa2efccfaf9bddb9a755c812dd5684187f45a space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 apps="media learn subscription" users="bb5b42259edcfee2f3552947ba08d9a63acf9cc5e9dc30bdd2645d08c40be453 c910297a775ea65bb0109ad9f7c1d6d8c1b099feef0cf728c594bcf22d0fcdb9 f0e55f05bf9b031ad5f00a02691f8a0d926987f73dbeebe576a584a7c5b2c218 dddf4e3ab86248309659054847ea02b77345ce8b21af13d7ecf5c53ffc1e5643 751b0e0ad095e12b30b0789a9213b3503527a659a85e9457ade40452aecb80bd 92e24632d176016eb9aee04dc2bc3e48c4034e4109c849df10a0e429efa3ae8f" common=14907596431097044851 together="3.033s 3.682s" times="2.664s 2.701s 3.011s 3.033s 3.383s 3.682s 4.6s 6.314s 6.684s 6.982s 7.122s 7.125s 7.308s 7.917s" release=6 visitors="f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d 816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c"
  script 5 chat identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 opens=1 reacts=true watch=no times="4.473s 5.74s" twice=0.14 refile=0.18
  script 6 chat identity=767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 opens=1 reacts=true watch=no times="2.045s 2.387s 2.945s 3.802s 4.796s 5.056s 6.859s 7.392s 7.756s" twice=0.14 refile=0.18
  script 9 chat identity=816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 opens=0 reacts=true watch=no times="4.152s 4.187s 5.285s 5.561s 5.814s" twice=0.14 refile=0.18
  script 8 chat identity=0631f6a11770fab92cf588edb20cf85282207434fcd938ddd915d2b12dcc4e88 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 opens=0 reacts=true watch=no times="2.279s 5.414s" twice=0.14 refile=0.18
  script 5 finality identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="4.738s 5.706s 7.516s"
  script 6 finality identity=767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="2.423s 4.932s 6.439s 7.289s"
  script 9 finality identity=816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times=3.457s
  script 8 finality identity=0631f6a11770fab92cf588edb20cf85282207434fcd938ddd915d2b12dcc4e88 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 times="5.191s 5.824s 6.283s 6.556s"
  script 5 races identity=f3fe0835a496b5b1d7405fb181c92c0f4a0d81270a801bb068fbe6fbb6cccf69 space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 release=6 within=5ms spare=6.4s peers="6 9" devices="" times="2.322s 2.614s 2.634s 3.418s"
  script 6 races identity=767dbaeda806527409c94d5dc639b1d8f020b91bb5136c03eeb8fa93d169156d space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 release=6 within=5ms spare=6.4s peers="9 5" devices="" times="3.662s 4.474s 5.192s 5.762s 6.909s 7.478s"
  script 9 races identity=816fb2ceaad7faa6f2e16273bda12904cf1b2068b659e6fb09489833147f168c space=bd32af82e45738f60e2af83087f8485c96eb3a4306578b18a6041b02845bfe81 release=6 within=5ms spare=6.4s peers="5 6" devices="" times="2.511s 3.321s 4.642s 6.519s 6.735s"
  fault late-tab 1ns 996.890643ms hosts=1
  fault late-tab 1ns 938.875854ms hosts=2
  fault late-tab 1ns 1.062317115s hosts=4
  fault late-tab 1ns 1.100555018s hosts=5
  fault full-disk 1.643s 6.072s hosts=1,7 reclaim=4.042s reported=true
  fault one-way-cut 5.031s 8s from=1-2,4-9 to=3 lasting on=3
