lgos-sim-plan: 1
seed: 1146887077501859
nodes: 3
device: ""
scenario:
  name: generated
  about: Receipts wait behind retransmissions on the one slow link between three hosts.
  nodes: 3
  duration: 13s
  sample: 3.25s
  network:
    kind: lognormal
    jitter: 0.35
    loss: 0.02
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
      device: phone
  work:
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - invitations
        - goals
      operations: 96
  node:
    kernel: 5
    fanout: 2
    gone: 2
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  charters:
    - space: project
plan: |
  calm 13s
  end 2m12.459555316s
  sample 3.25s
  sample 6.5s
  sample 9.75s
  sample 13s
  sample 16.25s
  sample 19.5s
  sample 22.75s
  sample 26s
  sample 29.25s
  sample 32.5s
  sample 35.75s
  sample 39s
  sample 42.25s
  sample 45.5s
  sample 48.75s
  sample 52s
  sample 55.25s
  sample 58.5s
  sample 1m1.75s
  sample 1m5s
  sample 1m8.25s
  sample 1m11.5s
  sample 1m14.75s
  sample 1m18s
  sample 1m21.25s
  sample 1m24.5s
  sample 1m27.75s
  sample 1m31s
  sample 1m34.25s
  sample 1m37.5s
  sample 1m40.75s
  sample 1m44s
  sample 1m47.25s
  sample 1m50.5s
  sample 1m53.75s
  sample 1m57s
  sample 2m0.25s
  sample 2m3.5s
  sample 2m6.75s
  sample 2m10s
  script 1 apps identity=11639d16493ec2d0c7b7161495ddd3201815ed03f2ed121bba56965ecfa642a0 space=3f63c4272d8046095f065ce0cc1b5afb2d5a740bbd99a9dc8e1c6ed947301ec6 apps="invitations goals" role=owner others="165dfec5538b534bfa92e50b35b54b02dc216be77fff15650a6fed5afafa6046 8abdac8ba1e9694c6041f8fa4c349e8bc264464921b545f199c6c8059f45478c" first=true agents=false byzantine=false canaries=no times="2.913s 3.37s 3.603s 3.705s 4.299s 4.375s 4.967s 5.001s 5.271s 5.392s 5.806s 6.371s 6.685s 6.734s 7.131s 7.628s 8.375s 9.198s 9.229s 9.286s 9.425s 9.471s 9.691s 9.761s 10.173s 10.175s 10.615s 10.79s 11.621s 11.704s 11.995s 12.083s 12.084s 12.763s 12.783s"
  script 2 apps identity=3ae9488e555d64053ae542e5edcf8ec2ba56731282c7014654219304bb30d369 space=3f63c4272d8046095f065ce0cc1b5afb2d5a740bbd99a9dc8e1c6ed947301ec6 apps="invitations goals" role=member others="8abdac8ba1e9694c6041f8fa4c349e8bc264464921b545f199c6c8059f45478c 05d941fb78f79f983aa82b6200af5228d539917bafa484d8b33d5378cb9ad686" first=false agents=false byzantine=false canaries=no times="3.258s 3.462s 4.26s 4.322s 5.072s 5.142s 5.272s 5.402s 5.603s 5.701s 5.895s 6.067s 6.103s 6.606s 7.372s 7.376s 7.807s 7.829s 7.974s 7.989s 8.073s 8.388s 9.053s 9.589s 9.84s 10.524s 10.841s 11.025s 11.567s 11.87s 12.465s"
  script 3 apps identity=10bb383560b3a98050d17bb72f39e6724aa215fe1f0cd9fef2d632535b1cb2ab space=3f63c4272d8046095f065ce0cc1b5afb2d5a740bbd99a9dc8e1c6ed947301ec6 apps="invitations goals" role=member others="05d941fb78f79f983aa82b6200af5228d539917bafa484d8b33d5378cb9ad686 165dfec5538b534bfa92e50b35b54b02dc216be77fff15650a6fed5afafa6046" first=false agents=false byzantine=false canaries=no times="2.045s 2.323s 2.491s 2.885s 3.004s 3.226s 3.796s 3.897s 4.31s 6.128s 6.565s 6.713s 7.138s 7.218s 7.486s 7.828s 8.348s 8.491s 8.953s 9.893s 10.033s 10.664s 11.178s 11.801s 11.872s 12.051s 12.401s 12.403s 12.502s 12.613s"
