# Two leaves probe each other under heavy loss. If the other's probe counts as an answer, an author repeats requests that are still on
# their way (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 3257375049446777
luck: 1
nodes: 4
device: cpu
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 2m40s
  sample: 15m0s
  network:
    kind: lognormal
    jitter: 0.17
    duplicate: 0.06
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
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: graph
      groups:
        - owners
        - people
      operations: 77
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 9.945s
    - kind: races
      groups:
        - owners
        - people
      operations: 25
      within: 86ms
  faults:
    - kind: lossy
      share: 0.42
      begin: 2.936s
      end: 11.321s
      loss: 0.68
    - kind: offline
      groups:
        - owners
      begin: 4.688s
      end: 8.169s
    - kind: partition
      groups:
        - people
        - rival
      begin: 9.945s
      end: 12.945s
  node:
    kernel: 6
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
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 2m40s
  end 4m10s
  sample 2m0s
  script 3 graph identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a times="2.765s 4.82s 6.255s 6.391s 7.265s 7.366s 8.515s 8.814s 8.816s 8.86s 10.205s 10.36s 25h0m11.395s 25h0m11.761s 25h0m12.239s 25h0m12.615s 25h0m12.676s 25h0m12.678s 25h0m13.158s 25h0m13.29s 25h0m14.153s 25h0m14.568s 25h0m14.922s" searchable=yes
  script 1 graph identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a times="2.493s 2.619s 3.003s 3.248s 3.898s 4.079s 5.308s 6.716s 7.799s 8.065s 8.838s 9.197s 9.433s 9.558s 9.997s 10.507s 10.637s 10.695s 11.125s 25h0m11.369s 25h0m12.436s 25h0m12.691s 25h0m13.22s 25h0m13.79s 25h0m14.037s" searchable=yes
  script 4 graph identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a times="2.962s 3.174s 3.391s 3.597s 3.638s 4.001s 4.004s 4.028s 4.445s 4.995s 6.966s 7.257s 7.312s 7.333s 7.671s 7.999s 8.035s 8.325s 8.8s 9.213s 9.298s 9.453s 9.455s 9.551s 25h0m11.517s 25h0m11.592s 25h0m13.496s 25h0m13.977s 25h0m14.639s" searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=setup times="3.315s 6.63s" searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=register times=10.946s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=register times=10.947s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=register times=10.946s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=register times=9.945s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=values times=11.098s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=values times=11.096s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=values times=11.098s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=values times=11.099s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=counter times=11.246s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=counter times=11.247s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=counter times=11.248s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=counter times=11.249s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=set times=25h0m11.396s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=set times=25h0m11.398s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=set times=25h0m11.397s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=set times=10.395s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=map times=25h0m11.546s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=map times=25h0m11.547s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=map times=25h0m11.546s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=map times=25h0m11.549s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=text times=25h0m11.697s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=text times=25h0m11.697s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=text times=25h0m11.698s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=text times=10.695s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=tree times=25h0m11.848s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=tree times=25h0m11.848s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=tree times=25h0m11.847s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=tree times=25h0m11.849s searchable=yes
  script 3 contests identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=list times=25h0m11.996s searchable=yes
  script 1 contests identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=list times=25h0m11.997s searchable=yes
  script 4 contests identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=list times=25h0m11.997s searchable=yes
  script 2 contests identity=aba8c24ae6c306f0467e53385e9d0998fae5132c72c14eb7aa9d397ef95d559a space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a value=list times=25h0m11.999s searchable=yes
  script 3 roles identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a do=revoke whom=ae4bda77eedf5a1970e56d481fea9ae2221e4a3487ff885199943b57a9e61636 was=member times=25h0m12.295s searchable=yes
  script 3 races identity=a7d43a15b725f8346ed2c39e855e8bd7eea817021a0cc90182a7a2ef5a446160 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a release=6 within=86ms spare=25h0m12s peers="1 4" devices="" times="2.012s 6.193s 6.87s 7.515s 9.021s 25h0m11.786s 25h0m12.536s 25h0m12.624s" searchable=yes
  script 1 races identity=e241a7bf50765cd31b50c8af4cbf2f09187603e340253663d099a233d406de83 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a release=6 within=86ms spare=25h0m12s peers="4 3" devices="" times="2.879s 5.739s 5.891s 8.566s 8.677s 8.855s" searchable=yes
  script 4 races identity=2e1b69d02be51eeae5920050387b5cf162f44f4995a73dae0d2031c487f93099 space=4b2178402db7b38c4ba924f55ec4fba6939850f3b54ebf18617547c00bf7910a release=6 within=86ms spare=25h0m12s peers="3 1" devices="" times="3.547s 4.113s 4.347s 5.621s 5.931s 6.78s 9.02s 10.506s 25h0m11.492s 25h0m13.943s 25h0m14.084s" searchable=yes
  fault lossy 2.936s 2m40s hosts=2,4 loss=0.68
  fault offline 4.688s 8.169s from=3 to=1-4
  fault partition 9.945s 25h0m12.945s from=1-2,4 to=3
# lgos-sim may replace this file unless you edit or rename it. Checksum: 1ae1f8c033d1
