# Three hosts return with backlogs, and one has 128 kbit/s. Requests for receipts must not carry what the peer has
# already pulled, or the last writes arrive too late (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 1818441384760890
luck: 216
nodes: 3
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 20s
  sample: 10s
  network:
    kind: fixed
    latency: 61ms
    jitter: 0.1
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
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
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 128 kbit/s
  work:
    - kind: broadcasts
      groups:
        - owners
        - travellers
        - people
      operations: 29
      begin: 2.777s
      every: 223.675324ms
      bytes: 24576
    - kind: focus
      groups:
        - owners
        - people
        - travellers
      subjects:
        - set
      operations: 11
      phases:
        - begin: 4.308s
          end: 6.541s
          groups:
            - owners
            - people
            - travellers
          moves: 1
        - begin: 6.262s
          end: 10.678s
          groups:
            - travellers
          moves: 5
        - begin: 6.262s
          end: 10.678s
          groups:
            - people
          moves: 6
    - kind: broadcasts
      groups:
        - travellers
      operations: 35
      begin: 10.709s
      every: 182ms
      bytes: 8228
    - kind: broadcasts
      groups:
        - people
      operations: 86
      begin: 10.709s
      every: 74ms
      bytes: 2604
  faults:
    - kind: partial-partition
      share: 0.2
      begin: 10.109s
      end: 13.951s
      count: 2
      length: 1.807s
      other: 0.6
    - kind: offline
      groups:
        - people
      begin: 4.308s
      end: 13.222s
    - kind: offline
      groups:
        - owners
        - travellers
      begin: 4.308s
      end: 6.541s
    - kind: tab-crash
      groups:
        - owners
        - travellers
      begin: 11.222s
      end: 12.222s
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - people
        - travellers
      begin: 6.262s
      end: 10.678s
    - kind: offline
      groups:
        - travellers
      begin: 10.709s
      end: 17.091s
  node:
    kernel: 6
    fanout: 2
    limits:
      replica_debts: 1
      snapshot_threshold: 4
      compaction_threshold: 2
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
  steps:
    - {at: 10.481s, by: owners, do: revoke, with: {who: people}, reply: [any]}
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 20s
  end 3m10.5093s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  script 2 broadcasts identity=3f4e6c5ede4092547fc26491a7dde5219292e7124a381fa72eb8b296ca58b02e space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b times="4.119s 5.237s 5.461s 6.132s 6.356s 7.027s 7.474s 8.145s 8.369s 8.816s" bytes=24576 searchable=yes
  script 1 broadcasts identity=dbf44bb3b412c5a43a22fe5c08c7addc56abb02d8c7ba940b1198507dcc0ed75 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b times="2.777s 3.001s 3.448s 3.672s 3.895s 5.014s 5.685s 5.908s 6.579s 6.803s 7.698s" bytes=24576 searchable=yes
  script 3 broadcasts identity=ad996a5f823cbc925ad45ab48f8644123e1bbf3a8b2eddbe149bc59a2b562cd8 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b times="3.224s 4.343s 4.566s 4.79s 7.251s 7.922s 8.593s 9.04s" bytes=24576 searchable=yes
  script 2 focus identity=3f4e6c5ede4092547fc26491a7dde5219292e7124a381fa72eb8b296ca58b02e space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b subjects=set users="61caf30e6006a0fb03daa1fddbcb3952b732e2bb7ba2b32c01bc77b5da9356a9 782deaf313813fcee7dfd457d480ecd0dcd83897dda3fbd3e7f1abeed32ee691 370b1e65ff392b7fd7cfffecef3c8913f73c2e9d0623f058e19b091a4f607984" taste=10865652561229129120 role=owner release=6 first=yes device=yes views=10.233s times="300ms 4.811s 5.89s 6.475s 6.825s 14.367s 19.248s 19.429s" searchable=yes
  script 3 focus identity=ad996a5f823cbc925ad45ab48f8644123e1bbf3a8b2eddbe149bc59a2b562cd8 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b subjects=set users="61caf30e6006a0fb03daa1fddbcb3952b732e2bb7ba2b32c01bc77b5da9356a9 782deaf313813fcee7dfd457d480ecd0dcd83897dda3fbd3e7f1abeed32ee691 370b1e65ff392b7fd7cfffecef3c8913f73c2e9d0623f058e19b091a4f607984" taste=10865652561229129120 role=member release=6 device=yes views=8.775s times="2.548s 5.701s 5.851s 6.518s 6.859s 8.004s 8.489s 9.702s 10.146s 10.57s 11.467s" searchable=yes
  script 1 focus identity=dbf44bb3b412c5a43a22fe5c08c7addc56abb02d8c7ba940b1198507dcc0ed75 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b subjects=set users="61caf30e6006a0fb03daa1fddbcb3952b732e2bb7ba2b32c01bc77b5da9356a9 782deaf313813fcee7dfd457d480ecd0dcd83897dda3fbd3e7f1abeed32ee691 370b1e65ff392b7fd7cfffecef3c8913f73c2e9d0623f058e19b091a4f607984" taste=10865652561229129120 role=member release=6 device=yes views=8.535s times="4.411s 6.829s 7.868s 8.159s 8.711s 8.747s 10.053s" searchable=yes
  script 1 broadcasts identity=dbf44bb3b412c5a43a22fe5c08c7addc56abb02d8c7ba940b1198507dcc0ed75 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b times="10.709s 10.891s 11.073s 11.255s 11.437s 11.619s 11.801s 11.983s 12.165s 12.347s 12.529s 12.711s 12.893s 13.075s 13.257s 13.439s 13.621s 13.803s 13.985s 14.167s 14.349s 14.531s 14.713s 14.895s 15.077s 15.259s 15.441s 15.623s 15.805s 15.987s 16.169s 16.351s 16.533s 16.715s 16.897s" bytes=8228 searchable=yes
  script 3 broadcasts identity=ad996a5f823cbc925ad45ab48f8644123e1bbf3a8b2eddbe149bc59a2b562cd8 space=cd9b04c2dc24196c5234f41b2acef853c1c7d81426df356497829d850af93e8b times="10.709s 10.783s 10.857s 10.931s 11.005s 11.079s 11.153s 11.227s 11.301s 11.375s 11.449s 11.523s 11.597s 11.671s 11.745s 11.819s 11.893s 11.967s 12.041s 12.115s 12.189s 12.263s 12.337s 12.411s 12.485s 12.559s 12.633s 12.707s 12.781s 12.855s 12.929s 13.003s 13.077s 13.151s 13.225s 13.299s 13.373s 13.447s 13.521s 13.595s 13.669s 13.743s 13.817s 13.891s 13.965s 14.039s 14.113s 14.187s 14.261s 14.335s 14.409s 14.483s 14.557s 14.631s 14.705s 14.779s 14.853s 14.927s 15.001s 15.075s 15.149s 15.223s 15.297s 15.371s 15.445s 15.519s 15.593s 15.667s 15.741s 15.815s 15.889s 15.963s 16.037s 16.111s 16.185s 16.259s 16.333s 16.407s 16.481s 16.555s 16.629s 16.703s 16.777s 16.851s 16.925s 16.999s" bytes=2604 searchable=yes
  script 2 step name=number-1 times=10.481s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  fault partial-partition 10.205044481s 12.012044481s from=1 to=3
  fault partial-partition 12.117056669s 13.924056669s from=2 to=1
  fault offline 4.308s 13.222s from=3 to=1-3
  fault offline 4.308s 6.541s from=1-2 to=1-3
  fault tab-crash 11.377501601s 11.692426602s hosts=1
  fault tab-crash 11.291009253s 11.681464596s hosts=2
  fault partition 6.262s 10.678s from=1,3 to=2
  fault offline 10.709s 17.091s from=1 to=1-3
