# A replica is cut off for 3 s, and then sends pages that outlast the round. The only other one says that it has nothing, which the
# reader cannot tell from withholding, so the view is stale.
lgos-sim-plan: 1
seed: 2946089276935242
nodes: 4
hosts: 2-4
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 4
  duration: 13.323s
  sample: 6.6615s
  network:
    kind: fixed
    latency: 158ms
    jitter: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      spaces:
        - project
      all: true
      role: member
      device: laptop
      index: true
    - name: visitors
      count: 1
      spaces:
        - lobby
      all: true
      role: member
      device: laptop
      leaf: true
    - name: liars
      count: 1
      spaces:
        - project
      all: true
      role: member
      device: laptop
      liar:
        kind: withholder
        bodies: true
  node:
    kernel: 6
    fanout: 2
    broadcast:
      unsurveyed: true
    receipts: 1
    shelf: 24576
    page: 16
    limits:
      journal_refused: 4
      reconcile_wanted: 1
      replica_debts: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
plan: |
  calm 13.323s
  end 1m27.26884s
  sample 6.6615s
  sample 13.323s
  sample 19.9845s
  sample 26.646s
  sample 33.3075s
  sample 39.969s
  sample 46.6305s
  sample 53.292s
  sample 59.9535s
  sample 1m6.615s
  sample 1m13.2765s
  sample 1m19.938s
  sample 1m26.5995s
  script 3 across identity=81e84e6ce87526044b9e9d8eac7bee4f6eade583912ee253e8362e991b742d17 space=28bb6a333c5fc7f44bd3d11bb29e28fbc96bc33bdcd7256d88ea1a83806c77a9 times="2.382s 3.06s" messages=true interest0=69086fc2f0e3f2193a4fd90b45d8402159318f65aac7fe8f096799a5e773c5df interest1=69086fc2f0e3f2193a4fd90b45d8402159318f65aac7fe8f096799a5e773c5df interest2=28bb6a333c5fc7f44bd3d11bb29e28fbc96bc33bdcd7256d88ea1a83806c77a9 searchable=yes
  script 4 broadcasts identity=8c968d42478d651961913f12fc37a58a512356650ca0d0429ac7b25c3f0185da space=69086fc2f0e3f2193a4fd90b45d8402159318f65aac7fe8f096799a5e773c5df times="5.086s 5.745s 5.909s 6.239s 6.404s 6.568s 6.898s 7.722s" bytes=24576 searchable=yes
  script 4 focus identity=8c968d42478d651961913f12fc37a58a512356650ca0d0429ac7b25c3f0185da space=69086fc2f0e3f2193a4fd90b45d8402159318f65aac7fe8f096799a5e773c5df subjects=register users="513e9bb5706684a141e412375e166eb690aa43d528bb9925f3a810fbb6bffb81 779e22fcf86e83a801ddf2d86ec9f61b87b4d3fe69133f849b1e9a4622d057af" taste=3383068462082663979 role=member release=6 device=yes views=7.24s times="" searchable=yes
  fault one-way-cut 3.14s 5.985s from=1-3 to=4
