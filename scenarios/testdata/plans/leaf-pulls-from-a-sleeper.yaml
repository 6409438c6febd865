# A leaf on a quiet link pulls from a Byzantine peer that never answers. It started no other pull for a minute
# (convergence/equal-final-sets).
lgos-sim-plan: 1
seed: 2817420562076235
nodes: 3
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 3m53.034s
  sample: 18.1155s
  network:
    kind: regions
    jitter: 0.12
    duplicate: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
      leaf: true
    - name: people
      count: 1
      all: true
      role: member
      device: phone
      index: true
      leaf: true
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: sleeper
        at: 16.389s
  work:
    - kind: broadcasts
      groups:
        - owners
        - people
      operations: 27
      begin: 12.179s
      every: 261.434782ms
      bytes: 24576
    - kind: focus
      groups:
        - owners
        - people
      subjects:
        - text
      operations: 6
      phases:
        - begin: 28.622s
          end: 28.626s
          groups:
            - owners
            - people
          moves: 4
        - begin: 29.139s
          end: 29.143s
          groups:
            - people
          moves: 8
        - begin: 18.558s
          end: 23.394s
          groups:
            - owners
            - people
          moves: 1
        - begin: 18.558s
          end: 23.394s
          groups:
            - owners
            - people
          moves: 4
    - kind: races
      groups:
        - owners
        - people
      operations: 12
  faults:
    - kind: offline
      groups:
        - owners
      begin: 7.679s
      end: 17.783s
    - kind: offline
      groups:
        - owners
        - people
      begin: 18.558s
      end: 23.394s
    - kind: tab-crash
      groups:
        - owners
      begin: 23.393s
      end: 36.231s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    strategy: gossipsub
    receipts: 1
    limits:
      journal_waiting: 2
      broadcast_announcements: 2
      reconcile_wanted: 1
      replica_debts: 1
  disk:
    strict: 5ms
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
    - {at: 3m45.943s, by: owners, do: revoke, with: {who: people}, reply: [any]}
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 3m53.034s
  end 5m3.96824s
  sample 18.1155s
  sample 41.5085s
  sample 59.624s
  sample 1m35.855s
  sample 2m48.317s
  sample 3m40.196s
  sample 3m53.034s
  sample 4m11.1495s
  sample 4m29.265s
  sample 4m47.3805s
  script 3 broadcasts identity=9a13e2dbe68634d417c6c4ca14c7b6c0c2f5353fb9c464dd6ee54a26310e9b84 space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b times="12.44s 12.702s 13.225s 14.532s 14.793s 15.055s 15.316s 15.578s 16.101s 16.362s 16.623s 16.885s 17.146s 17.408s 17.669s 18.976s" bytes=24576 searchable=yes
  script 2 broadcasts identity=1e569a297db00f30da21537b8748b119d42874837c90ca64876cad28880a4dea space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b times="12.179s 12.963s 13.486s 13.748s 14.009s 14.27s 15.839s 17.931s 18.192s 18.453s 18.715s" bytes=24576 searchable=yes
  script 3 focus identity=9a13e2dbe68634d417c6c4ca14c7b6c0c2f5353fb9c464dd6ee54a26310e9b84 space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b subjects=text users="9f0e7ab2844e574edd54a0413c8010c84eb112c7cb37df4ff430c6b9697f0dff 711396a7f81111a506417d820ccf5c0102389f53767410a49e44f0898a80c7c7" taste=9443178363365791665 role=owner release=6 first=yes device=yes views=16.252s times="300ms 15.649s 19.563s 20.647s 20.887s 20.921s 21.154s 22.774s 3m41.319s 3m45.427s 3m45.427s 3m45.427s 3m45.427s" searchable=yes
  script 2 focus identity=1e569a297db00f30da21537b8748b119d42874837c90ca64876cad28880a4dea space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b subjects=text users="9f0e7ab2844e574edd54a0413c8010c84eb112c7cb37df4ff430c6b9697f0dff 711396a7f81111a506417d820ccf5c0102389f53767410a49e44f0898a80c7c7" taste=9443178363365791665 role=member release=6 device=yes views=20.843s times="12.066s 12.948s 17.933s 21.639s 22.007s 22.609s 23.287s 23.382s 3m45.426s 3m45.427s 3m45.428s 3m45.429s 3m45.942s 3m45.942s 3m45.944s 3m45.944s 3m45.944s 3m45.945s 3m45.945s 3m45.946s" searchable=yes
  script 3 races identity=9a13e2dbe68634d417c6c4ca14c7b6c0c2f5353fb9c464dd6ee54a26310e9b84 space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b release=6 within=5ms spare=3m45.788s peers=2 devices="" times="16.621s 18.809s 21.665s 22.774s 3m40.87s 3m44.546s" searchable=yes
  script 2 races identity=1e569a297db00f30da21537b8748b119d42874837c90ca64876cad28880a4dea space=27e6fe7407561dc88b51666b12e810e1ac399e513c9a4dbbc926d1b12aef4c3b release=6 within=5ms spare=3m45.788s peers=3 devices="" times="6.756s 14.003s 16.487s 3m45.933s 3m46.818s 3m49.029s" searchable=yes
  script 3 step name=number-1 times=3m45.943s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  fault offline 7.679s 17.783s from=3 to=1-3
  fault offline 18.558s 3m40.197s from=2-3 to=1-3
  fault tab-crash 3m43.321674818s 3m43.665009546s hosts=3
