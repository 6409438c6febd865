# compute: a host must follow its user's latest consent. Here a refusal from an earlier boot waits for parents that a
# full disk evicted, and must not override the later consent when they return. It depends on this network seed.
lgos-sim-plan: 1
seed: 2413232519469437
nodes: 29
hosts: 1-6
device: ""
scenario:
  name: drawn
  about: "Shrunk from a run that failed with compute: a host refused to compute although its user had consented"
  nodes: 16
  duration: 14s
  sample: 5s
  network:
    kind: fixed
    latency: 30ms
    jitter: 0.14
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      all: true
      role: member
      device: laptop
    - name: liars-2
      share: 0.12
      role: admin
      device: laptop
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
plan: |
  calm 4s
  end 57.132s
  script 4 chat identity=9c1240fc4a1164ddae11afb7ed745d7b9ec0b92598d6bedb09f1ff81a1671708 space=89e01004581a8b86af4c2a906e09b15e3c33840f88893baffcce698aabaebddf opens=1 reacts=true watch=yes times=""
  script 3 compute identity=059472020fd72ce8d842bd7a6548588044d6e9b0942c03764df526de95d0cc5c space=89e01004581a8b86af4c2a906e09b15e3c33840f88893baffcce698aabaebddf most=0 times=1.265s
  script 5 compute identity=7a0396abef72e9308ed4874a9af4ee1020e4fa91943b19e3bbc37da24f585711 space=89e01004581a8b86af4c2a906e09b15e3c33840f88893baffcce698aabaebddf most=1 times="2.003s 2.341s 2.583s"
  script 6 compute identity=6a8f5f28df3d18865e1f1b9b35f287899f061e8d2f2f2e06c08366138c93df19 space=89e01004581a8b86af4c2a906e09b15e3c33840f88893baffcce698aabaebddf most=0 times=2.06s
  script 5 compute identity=7a0396abef72e9308ed4874a9af4ee1020e4fa91943b19e3bbc37da24f585711 space=89e01004581a8b86af4c2a906e09b15e3c33840f88893baffcce698aabaebddf kernel=histogram.u32 input=ec0e000010000000978a4100ce73d019684d8b2a238c47030100000004781100cd440000f1020000e586bb156f0000009f44660b0700000061589400cf5ea306e8fc3d0013d80513 quorum=2 workers=3 times=2.293s
  fault full-disk 2.187s 3.187s hosts=5-6
  fault tab-crash 2.522s 3.233s hosts=5
