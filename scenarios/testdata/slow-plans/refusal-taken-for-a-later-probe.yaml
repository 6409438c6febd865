# A leaf with a long queue refuses a neighbour request whose answer seems to have come already. If that counts for a later probe, requests
# for receipts seem to have passed, and are repeated (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 1860701690269501
nodes: 3
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 3m19.814s
  sample: 24s
  network:
    kind: lognormal
    jitter: 0.19
    loss: 0.01
    reorder: 0.03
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 64 kbit/s
  work:
    - kind: focus
      groups:
        - owners
        - people
        - travellers
      subjects:
        - files
      operations: 14
      until: 47.242s
      phases:
        - begin: 45.093s
          end: 48s
          groups:
            - travellers
            - owners
          moves: 4
        - begin: 47.242s
          end: 47.246s
          groups:
            - travellers
            - owners
          moves: 3
    - kind: broadcasts
      groups:
        - travellers
      operations: 39
      begin: 33.765s
      every: 344ms
      bytes: 8205
    - kind: broadcasts
      groups:
        - people
      operations: 42
      begin: 33.765s
      every: 320ms
      bytes: 2666
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 22
      photos: 0.5
      tokens: true
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 29
      photos: 1.0
      tokens: true
  faults:
    - kind: partial-partition
      groups:
        - travellers
      begin: 45.093s
      end: 48s
      to:
        - owners
    - kind: offline
      groups:
        - travellers
      begin: 33.765s
      end: 47.212s
    - kind: tab-crash
      groups:
        - travellers
      begin: 17.054s
      end: 48s
      times: 3
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    broadcast:
      timeout: 1.385s
      unbatched: true
      threshold: 3
    validation: 11ms
    limits:
      broadcast_leaders: 1
  disk:
    strict: 22ms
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
      retention: 10m0s
plan: |
  calm 3m19.814s
  end 8m15.767148891s
  sample 24s
  sample 1m11s
  sample 1m35s
  sample 2m23s
  sample 3m18.814s
  sample 3m19.814s
  sample 3m43.814s
  sample 4m7.814s
  sample 4m31.814s
  sample 4m55.814s
  sample 5m19.814s
  sample 5m43.814s
  sample 6m7.814s
  sample 6m31.814s
  sample 6m55.814s
  sample 7m19.814s
  sample 7m43.814s
  sample 8m7.814s
  script 3 focus identity=12a8823d1a0b28aec190300965de6a8ce8261dd4a9a1214b04abce58aeffcdb8 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 subjects=files users="e7143515741cc225978aaba028b1fe7cbeb37e1929766f48f822962abacfb679 3baf8c0d28c603cbfdd8b4411a0e7644e536bf3b2e7077cdbd92a5536319925c d5c4e86251c5f004c8d1d1491d454a2f683439abf211595e493383ce2165d20f" taste=9202825892182641908 role=owner release=6 first=yes device=yes views=25.571s times="300ms 13.338s 25.582s 27.815s 37.132s 42.488s 45.687s 45.957s 3m19.058s 3m19.058s 3m19.059s 3m19.172s 3m19.764s" searchable=yes
  script 1 focus identity=58a87aaf0ca17eb45d537f04383d0ec829495ea2269393a3e39f8805fa7727f8 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 subjects=files users="e7143515741cc225978aaba028b1fe7cbeb37e1929766f48f822962abacfb679 3baf8c0d28c603cbfdd8b4411a0e7644e536bf3b2e7077cdbd92a5536319925c d5c4e86251c5f004c8d1d1491d454a2f683439abf211595e493383ce2165d20f" taste=9202825892182641908 role=member release=6 device=yes views=20.033s times="10.63s 13.408s 28.331s 31.323s" searchable=yes
  script 2 focus identity=6a7a84e50dba7884ad57fd86d2cd9368e05e4f14d0d36f3684bf982a1d474986 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 subjects=files users="e7143515741cc225978aaba028b1fe7cbeb37e1929766f48f822962abacfb679 3baf8c0d28c603cbfdd8b4411a0e7644e536bf3b2e7077cdbd92a5536319925c d5c4e86251c5f004c8d1d1491d454a2f683439abf211595e493383ce2165d20f" taste=9202825892182641908 role=member release=6 device=yes views=26.758s times="9.455s 22.019s 23.58s 39.262s 45.385s 45.427s 46.413s 46.759s 46.761s 3m19.056s 3m19.057s 3m19.06s" searchable=yes
  script 2 broadcasts identity=6a7a84e50dba7884ad57fd86d2cd9368e05e4f14d0d36f3684bf982a1d474986 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 times="33.765s 34.109s 34.453s 34.797s 35.141s 35.485s 35.829s 36.173s 36.517s 36.861s 37.205s 37.549s 37.893s 38.237s 38.581s 38.925s 39.269s 39.613s 39.957s 40.301s 40.645s 40.989s 41.333s 41.677s 42.021s 42.365s 42.709s 43.053s 43.397s 43.741s 44.085s 44.429s 44.773s 45.117s 45.461s 45.805s 46.149s 46.493s 46.837s" bytes=8205 searchable=yes
  script 1 broadcasts identity=58a87aaf0ca17eb45d537f04383d0ec829495ea2269393a3e39f8805fa7727f8 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 times="33.765s 34.085s 34.405s 34.725s 35.045s 35.365s 35.685s 36.005s 36.325s 36.645s 36.965s 37.285s 37.605s 37.925s 38.245s 38.565s 38.885s 39.205s 39.525s 39.845s 40.165s 40.485s 40.805s 41.125s 41.445s 41.765s 42.085s 42.405s 42.725s 43.045s 43.365s 43.685s 44.005s 44.325s 44.645s 44.965s 45.285s 45.605s 45.925s 46.245s 46.565s 46.885s" bytes=2666 searchable=yes
  script 3 apps identity=12a8823d1a0b28aec190300965de6a8ce8261dd4a9a1214b04abce58aeffcdb8 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 apps=chat role=owner others=d5c4e86251c5f004c8d1d1491d454a2f683439abf211595e493383ce2165d20f first=true agents=false byzantine=false canaries=no times="3.276s 9.472s 14.401s 14.628s 18.353s 24.618s 25.27s 36.906s 40.47s 41.477s 43.362s" photos=0.5 tokens=yes searchable=yes
  script 2 apps identity=6a7a84e50dba7884ad57fd86d2cd9368e05e4f14d0d36f3684bf982a1d474986 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 apps=chat role=member others=e7143515741cc225978aaba028b1fe7cbeb37e1929766f48f822962abacfb679 first=false agents=false byzantine=false canaries=no times="6.084s 7.583s 8.685s 9.796s 11.83s 14.336s 22.686s 28.085s 28.514s 35.431s 36.428s" photos=0.5 tokens=yes searchable=yes
  script 3 apps identity=12a8823d1a0b28aec190300965de6a8ce8261dd4a9a1214b04abce58aeffcdb8 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 apps=chat role=owner others=d5c4e86251c5f004c8d1d1491d454a2f683439abf211595e493383ce2165d20f first=true agents=false byzantine=false canaries=no times="2.32s 4.374s 6.391s 14.225s 14.556s 15.333s 17.071s 29.187s 29.247s 30.634s 31.746s 31.826s 37.045s 38.982s 41.076s 42.169s 3m18.963s" photos=1 tokens=yes searchable=yes
  script 2 apps identity=6a7a84e50dba7884ad57fd86d2cd9368e05e4f14d0d36f3684bf982a1d474986 space=d40f3e20af92c4901a17554d5aaa0f1318f0cc5b9c358c7effd895d5766d16d7 apps=chat role=member others=e7143515741cc225978aaba028b1fe7cbeb37e1929766f48f822962abacfb679 first=false agents=false byzantine=false canaries=no times="2.003s 3.738s 3.96s 10.781s 16.42s 20.582s 37.189s 38.526s 38.584s 39.318s 39.957s 46.696s" photos=1 tokens=yes searchable=yes
  fault partial-partition 45.093s 3m19.814s from=2 to=3
  fault offline 33.765s 3m19.026s from=2 to=1-3
  fault tab-crash 17.822189215s 17.929152653s hosts=2
  fault tab-crash 36.830488323s 37.148321506s hosts=2
  fault tab-crash 42.700341132s 42.917952586s hosts=2
