# compute must raise no false alarm: a requester's timeout starts when its task is on the disk, not when it is signed.
lgos-sim-plan: 1
seed: 1
nodes: 12
hosts: 5,7-8
device: cpu
scenario:
  name: second-round
  about: "Shrunk from a run that failed with compute: a requester asked more workers only after its timeout had passed"
  nodes: 24
  duration: 30s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
    - name: lenders
      share: 0.4
      role: member
      device: laptop
    - name: liars
      share: 0.2
      role: member
      device: laptop
  disk:
    strict: 250ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
plan: |
  calm 3s
  end 57.54s
  script 5 compute identity=66ef2aad034a707ecafab7f422424e424d9605a5c1d2665cb8e75bbd731833ae space=1669b5e15940b5edfb2889081c57167a7247ca0a0ece028dbfafe4850f354729 most=1 times=2s
  script 7 compute identity=d328929aad50d8ef7e9d5736c8a652cfcf742faf20b70086b393fc66ca0feb1a space=1669b5e15940b5edfb2889081c57167a7247ca0a0ece028dbfafe4850f354729 kernel=prefixsum.u32 input=100000003d632934390868f677fc90de85fd368f125116d227f1799c88fd03545329f9fdf46fa43ab32c3b78e4039939d7c84a953e792572cd83459c007fe0b6bdd523ed quorum=2 workers=2 times=2s
