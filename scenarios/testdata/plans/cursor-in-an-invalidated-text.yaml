# A removal invalidates every edit of a text. The text then does not exist, and a cursor in it has no position
# (convergence/cursor-positions).
lgos-sim-plan: 1
seed: 2239919445851916
nodes: 2
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 2
  duration: 51.168s
  sample: 25.584s
  network:
    kind: lognormal
    jitter: 0.31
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
      count: 1
      all: true
      role: member
      device: phone
  work:
    - kind: focus
      groups:
        - owners
        - people
      subjects:
        - text
      operations: 21
      phases:
        - begin: 17.359s
          end: 22.269s
          groups:
            - people
          moves: 2
        - begin: 20.18s
          end: 28.749s
          groups:
            - owners
            - people
          moves: 4
        - begin: 29.848s
          end: 29.852s
          groups:
            - owners
            - people
          moves: 2
        - begin: 45.375s
          end: 45.379s
          groups:
            - owners
            - people
          moves: 2
      canaries: true
  faults:
    - kind: partition
      groups:
        - people
      begin: 17.359s
      end: 22.269s
    - kind: one-way-cut
      groups:
        - owners
      begin: 20.18s
      end: 28.749s
      inward: true
    - kind: partition
      groups:
        - people
      begin: 28.749s
      end: 37.318s
    - kind: partition
      groups:
        - owners
      begin: 37.318s
      end: 45.887s
  node:
    kernel: 6
    fanout: 3
    strategy: flood
    receipts: 1
  disk:
    strict: 8ms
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
    - {at: 19.34s, by: owners, do: revoke, with: {who: people}, reply: [any]}
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 51.168s
  end 2m16.120397844s
  sample 25.584s
  sample 51.168s
  sample 1m16.752s
  sample 1m42.336s
  sample 2m7.92s
  script 1 focus identity=308e5b90a2c8d775b6105bc8a9f2eabed314125074bdca33c9a27b7f9cad7744 space=d73cddab1c55637ecb4af60baf3429d4a751f1850fb5f0a857efbd5dbbd02665 subjects=text users="2636ca44cda8488bb1b3e3dda35b547642809f29f327c0963f5bd562f5ff31b1 7d79c95433867dcd168302259bd9ffc3f7150c5c8380681e4f1fedb408e91b8e" taste=6621976157882173670 role=owner release=6 first=yes device=yes canaries=yes views=29.631s times="300ms 2.435s 20.427s 21.7s 21.869s 22.12s 22.752s 25.339s 29.848s 29.852s 30.473s 32.322s 36.892s 37.591s 42.861s 42.911s 44.141s 45.209s 45.376s 45.377s 46.57s" searchable=yes
  script 2 focus identity=c2fbfad1b694b82921d7b116235f6b7a9361c75b22b0a7e6a618c7be3ad8bb15 space=d73cddab1c55637ecb4af60baf3429d4a751f1850fb5f0a857efbd5dbbd02665 subjects=text users="2636ca44cda8488bb1b3e3dda35b547642809f29f327c0963f5bd562f5ff31b1 7d79c95433867dcd168302259bd9ffc3f7150c5c8380681e4f1fedb408e91b8e" taste=6621976157882173670 role=member release=6 device=yes canaries=yes views=22.438s times="12.931s 14.915s 18.192s 18.315s 21.28s 21.865s 21.906s 22.701s 25.563s 26.409s 29.451s 29.848s 29.849s 39.294s 40.329s 45.376s 45.377s 48.071s 51.154s" searchable=yes
  script 1 session
  script 2 session
  script 1 step name=number-1 times=19.34s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  fault partition 17.359s 22.269s from=2 to=1
  fault one-way-cut 20.18s 28.749s from=2 to=1
  fault partition 28.749s 37.318s from=2 to=1
  fault partition 37.318s 45.887s from=1 to=2
