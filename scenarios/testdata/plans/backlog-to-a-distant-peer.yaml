# The centre of a star passes on 500 kB to a peer with a round trip of 3.4 s, and its other peer has a slow downlink. It must not take the
# distance for a queue on its own link, and send only 16 KiB in each round trip (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 3488531185258592
nodes: 3
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 20s
  sample: 10s
  network:
    kind: lognormal
    jitter: 0.05
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 64 kbit/s
  work:
    - kind: broadcasts
      groups:
        - travellers
      operations: 61
      begin: 13.254s
      every: 100ms
      bytes: 8196
    - kind: broadcasts
      groups:
        - people
      operations: 55
      begin: 13.254s
      every: 111ms
      bytes: 1600
  faults:
    - kind: offline
      groups:
        - travellers
      begin: 13.254s
      end: 19.359s
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    receipts: 1
    page: 64
    membership:
      active: 3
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
      retention: 1m0s
  topology: star
plan: |
  calm 20s
  end 5m17.553712755s
  script 2 broadcasts identity=76d6c210ffb671c2c6cd15161b9b0310da334fca56bbcf012a3555f4fa871975 space=03e4929da31da7041ee63e2edb9e08970d27f16e0e109a6bf3f5dd47cd965bff times="13.254s 13.354s 13.454s 13.554s 13.654s 13.754s 13.854s 13.954s 14.054s 14.154s 14.254s 14.354s 14.454s 14.554s 14.654s 14.754s 14.854s 14.954s 15.054s 15.154s 15.254s 15.354s 15.454s 15.554s 15.654s 15.754s 15.854s 15.954s 16.054s 16.154s 16.254s 16.354s 16.454s 16.554s 16.654s 16.754s 16.854s 16.954s 17.054s 17.154s 17.254s 17.354s 17.454s 17.554s 17.654s 17.754s 17.854s 17.954s 18.054s 18.154s 18.254s 18.354s 18.454s 18.554s 18.654s 18.754s 18.854s 18.954s 19.054s 19.154s 19.254s" bytes=8196 searchable=yes
  script 1 broadcasts identity=c9139c7ea48568f4ec581e67e9d669588787b5e7e82cb1acd00833743b18beb1 space=03e4929da31da7041ee63e2edb9e08970d27f16e0e109a6bf3f5dd47cd965bff times="13.254s 13.365s 13.476s 13.587s 13.698s 13.809s 13.92s 14.031s 14.142s 14.253s 14.364s 14.475s 14.586s 14.697s 14.808s 14.919s 15.03s 15.141s 15.252s 15.363s 15.474s 15.585s 15.696s 15.807s 15.918s 16.029s 16.14s 16.251s 16.362s 16.473s 16.584s 16.695s 16.806s 16.917s 17.028s 17.139s 17.25s 17.361s 17.472s 17.583s 17.694s 17.805s 17.916s 18.027s 18.138s 18.249s 18.36s 18.471s 18.582s 18.693s 18.804s 18.915s 19.026s 19.137s 19.248s" bytes=1600 searchable=yes
  fault offline 13.254s 19.359s from=2 to=1-3
