# overlay: the time to drop a host that an upgrade left behind counts from its real crash.
lgos-sim-plan: 1
seed: 207857023182834
nodes: 11
hosts: 1,3-6,9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/failure-detection: host 9 kept host 5 in its active view for too long after that host crashed (want at most 16.68512s, got 18.427984918s)"
  nodes: 11
  duration: 14s
  sample: 3.5s
  network:
    kind: regions
    jitter: 0.28
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
    - name: holders
      count: 2
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      device: laptop
      liar:
        kind: overstayer
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    page: 16
    rollback_window: 2.451s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes overlay fail
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: kept
      why: shrunk to what makes overlay fail
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      timekeepers:
        - beacons
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.469s
        release: "6"
        percent: 50
plan: |
  calm 14s
  end 1m34.462s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  script 4 passes identity=bc07dc72d2dc953b1aa118c275aa19ee80ef91ced854ad20a38f54c7c84689db space=2872e759fbc890cfce2f5ce9c6b3b94e32fd8a794841be53f390eadc44399e43 do=grant whom=2f2da66238fceb6183c03496b1104596b115aac514f104a39afb7ef1e8797023 was="" times=4.013s for=3.5s
  script 4 passes identity=bc07dc72d2dc953b1aa118c275aa19ee80ef91ced854ad20a38f54c7c84689db space=2872e759fbc890cfce2f5ce9c6b3b94e32fd8a794841be53f390eadc44399e43 do=grant whom=885cbd97d2d65ce51dd760ff6184af6cca34a905a20bb6c34257fa9b8a88f28e was="" times=6.778s for=3.5s
  script 4 passes identity=bc07dc72d2dc953b1aa118c275aa19ee80ef91ced854ad20a38f54c7c84689db space=2872e759fbc890cfce2f5ce9c6b3b94e32fd8a794841be53f390eadc44399e43 do=grant whom=885cbd97d2d65ce51dd760ff6184af6cca34a905a20bb6c34257fa9b8a88f28e was="" times=3.251s for=3.5s
  script 4 passes identity=bc07dc72d2dc953b1aa118c275aa19ee80ef91ced854ad20a38f54c7c84689db space=2872e759fbc890cfce2f5ce9c6b3b94e32fd8a794841be53f390eadc44399e43 do=grant whom=7e472af7e15e29136785040efe736354a54cbdc529f4f01443ea0b837cd1db1d was="" times=5.644s for=3.5s
  script 4 upgrade identity=bc07dc72d2dc953b1aa118c275aa19ee80ef91ced854ad20a38f54c7c84689db space=2872e759fbc890cfce2f5ce9c6b3b94e32fd8a794841be53f390eadc44399e43 times="6.057s 7.057s 8.057s 9.057s 10.057s 11.057s 12.057s 13.057s" retention_ms=0
  fault tab-crash 13.383578856s 13.484668022s hosts=5
  fault tab-crash 12.103456363s 12.784913413s hosts=4
