# durability: one of three hosts has no release left to start, so the other two cannot collect two receipts.
lgos-sim-plan: 1
seed: 2073442901038682
nodes: 3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation aa581b6ace1a (structure.edit), which host 2 saved at 15.29303664s, never became durable; the deadline was 1m23.637859589s, after all faults (and 1 more; also violated: liveness property durability/durable-share)"
  nodes: 3
  duration: 16s
  sample: 8s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      kernel: 3
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      kernel: 4
      all: true
      role: member
      device: phone
    - name: deployed
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 6
    gone: 2
    strategy: gossipsub
    page: 64
    membership:
      passive: 13
      cycle: 4.3s
    rollback_window: 1.095s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: secret
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: shared
  rollout:
    groups:
      - deployed
    check: 599ms
    publish:
      - at: 652ms
        release: "6"
        percent: 100
      - at: 13.203s
        withdraw: "6"
plan: |
  calm 16s
  end 1m24.678s
  script 2 focus identity=30680b193aff1e7196e87d5126a71ae9917b1460c60ecbde5e013e8005e04fdb space=5bb7d1eedbe8f25a659f7677d93f59c3f1ef1a1b7be6c9c33bc77d954ff542b9 subjects=values users="5ddf89372f0fe740a169eb5eee783342892ff86c96ba8b9f7b84110089cf27e0 12d3966cc40989ac5a38bd81a1a7e3e641fd8f2489e13310f9604d0fc68ce2d6 1067453acaa9158df1abbde7aa6856ebed777a6353012cee90360fa8fd8f2c36" taste=8529307537839544695 role=member release=4 device=yes canaries=yes views=6.634s times=15.285s searchable=yes
  fault tab-crash 13.04321862s 13.3046092s hosts=1
  fault tab-crash 14.802488969s 14.959859589s hosts=1
