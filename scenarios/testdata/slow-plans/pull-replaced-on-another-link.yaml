# A beacon pulls from a phone over a second link, while its first pull waits for send credit. The phone must not drop the first without
# a word (reconciliation/pulls-answered).
lgos-sim-plan: 1
seed: 2743467218165811
nodes: 4
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 48s
  sample: 24s
  network:
    kind: fixed
    latency: 138ms
    jitter: 0.14
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
    unreliable: shared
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
      up: 1 Mbit/s
      down: 1 Mbit/s
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: focus
      groups:
        - owners
        - people
        - travellers
      subjects:
        - files
      operations: 15
      until: 43.177s
      phases:
        - begin: 36.799s
          end: 48s
          groups:
            - owners
            - travellers
          moves: 4
        - begin: 43.177s
          end: 43.181s
          groups:
            - owners
            - travellers
          moves: 4
      final: 1.0
    - kind: broadcasts
      groups:
        - travellers
      operations: 96
      begin: 34.778s
      every: 134ms
      bytes: 5208
    - kind: broadcasts
      groups:
        - people
      operations: 88
      begin: 34.778s
      every: 146ms
      bytes: 5681
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 25
      photos: 0.5
      tokens: true
      final: 1.0
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 24
      photos: 1.0
      tokens: true
      final: 0.5
  faults:
    - kind: partial-partition
      groups:
        - owners
      begin: 36.799s
      end: 48s
      to:
        - travellers
    - kind: offline
      groups:
        - travellers
      begin: 34.778s
      end: 47.708s
    - kind: tab-crash
      groups:
        - travellers
      begin: 19.761s
      end: 48s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    page: 23
    membership:
      passive: 28
      cycle: 5.895s
  disk:
    strict: 11ms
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 48s
  end 2m14.454592s
  sample 24s
  sample 48s
  sample 1m12s
  sample 1m36s
  sample 2m0s
  script 4 focus identity=2a55ad8d716d3bc6777a717eaad135277f427a1e92a8917abd7787f8cb393fb3 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 subjects=files users="e2371263844a7ee0aeef769f0c1665a3b873b01588c76dc5d5d1eae44cf86d82 dd3bf4ac772a535a72777c75ecb5bbf2d0038ebc986f12db794ee1ad1edc87b2 3638b248ab9130e4c464522348db709d4144f07b8098daa064c727b9c9d035a9" taste=18232439483631313702 role=owner release=6 first=yes device=yes final=1 views=20.761s times="300ms 11.258s 22.604s 26.462s 37.058s 38.525s 40.388s 42.253s 42.299s 43.178s 43.179s 43.179s 43.181s" searchable=yes
  script 2 focus identity=ced6f41d06e5b657dd208da694719822c898a30784f74998ea859f969703ae86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 subjects=files users="e2371263844a7ee0aeef769f0c1665a3b873b01588c76dc5d5d1eae44cf86d82 dd3bf4ac772a535a72777c75ecb5bbf2d0038ebc986f12db794ee1ad1edc87b2 3638b248ab9130e4c464522348db709d4144f07b8098daa064c727b9c9d035a9" taste=18232439483631313702 role=member release=6 device=yes final=1 views=25.745s times="3.736s 7.191s 14.295s 17.107s 19.76s 23.136s 30.328s 31.018s" searchable=yes
  script 1 focus identity=4c6531ac0480dc4f8cc07787efe93f32069154bcc23b216428d69fc1fa117d86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 subjects=files users="e2371263844a7ee0aeef769f0c1665a3b873b01588c76dc5d5d1eae44cf86d82 dd3bf4ac772a535a72777c75ecb5bbf2d0038ebc986f12db794ee1ad1edc87b2 3638b248ab9130e4c464522348db709d4144f07b8098daa064c727b9c9d035a9" taste=18232439483631313702 role=member release=6 device=yes final=1 views=28.763s times="26.886s 30.026s 37.278s 40.068s 42.794s 43.177s 43.179s 43.179s 43.18s 44.057s 47.862s" searchable=yes
  script 1 broadcasts identity=4c6531ac0480dc4f8cc07787efe93f32069154bcc23b216428d69fc1fa117d86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 times="34.778s 34.912s 35.046s 35.18s 35.314s 35.448s 35.582s 35.716s 35.85s 35.984s 36.118s 36.252s 36.386s 36.52s 36.654s 36.788s 36.922s 37.056s 37.19s 37.324s 37.458s 37.592s 37.726s 37.86s 37.994s 38.128s 38.262s 38.396s 38.53s 38.664s 38.798s 38.932s 39.066s 39.2s 39.334s 39.468s 39.602s 39.736s 39.87s 40.004s 40.138s 40.272s 40.406s 40.54s 40.674s 40.808s 40.942s 41.076s 41.21s 41.344s 41.478s 41.612s 41.746s 41.88s 42.014s 42.148s 42.282s 42.416s 42.55s 42.684s 42.818s 42.952s 43.086s 43.22s 43.354s 43.488s 43.622s 43.756s 43.89s 44.024s 44.158s 44.292s 44.426s 44.56s 44.694s 44.828s 44.962s 45.096s 45.23s 45.364s 45.498s 45.632s 45.766s 45.9s 46.034s 46.168s 46.302s 46.436s 46.57s 46.704s 46.838s 46.972s 47.106s 47.24s 47.374s 47.508s" bytes=5208 searchable=yes
  script 2 broadcasts identity=ced6f41d06e5b657dd208da694719822c898a30784f74998ea859f969703ae86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 times="34.778s 34.924s 35.07s 35.216s 35.362s 35.508s 35.654s 35.8s 35.946s 36.092s 36.238s 36.384s 36.53s 36.676s 36.822s 36.968s 37.114s 37.26s 37.406s 37.552s 37.698s 37.844s 37.99s 38.136s 38.282s 38.428s 38.574s 38.72s 38.866s 39.012s 39.158s 39.304s 39.45s 39.596s 39.742s 39.888s 40.034s 40.18s 40.326s 40.472s 40.618s 40.764s 40.91s 41.056s 41.202s 41.348s 41.494s 41.64s 41.786s 41.932s 42.078s 42.224s 42.37s 42.516s 42.662s 42.808s 42.954s 43.1s 43.246s 43.392s 43.538s 43.684s 43.83s 43.976s 44.122s 44.268s 44.414s 44.56s 44.706s 44.852s 44.998s 45.144s 45.29s 45.436s 45.582s 45.728s 45.874s 46.02s 46.166s 46.312s 46.458s 46.604s 46.75s 46.896s 47.042s 47.188s 47.334s 47.48s" bytes=5681 searchable=yes
  script 4 apps identity=2a55ad8d716d3bc6777a717eaad135277f427a1e92a8917abd7787f8cb393fb3 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 apps=chat role=owner others=3638b248ab9130e4c464522348db709d4144f07b8098daa064c727b9c9d035a9 first=true agents=false byzantine=false canaries=no times="2.095s 2.549s 2.831s 18.884s 21.648s 22.458s 24.372s 27.526s 32.434s 38.955s 40.104s 40.274s 41.229s 45.563s" final=1 photos=0.5 tokens=yes searchable=yes
  script 1 apps identity=4c6531ac0480dc4f8cc07787efe93f32069154bcc23b216428d69fc1fa117d86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 apps=chat role=member others=e2371263844a7ee0aeef769f0c1665a3b873b01588c76dc5d5d1eae44cf86d82 first=false agents=false byzantine=false canaries=no times="8.19s 20.466s 25.499s 26.98s 30.341s 33.64s 39.96s 40.914s 44.88s 45.891s 46.143s" final=1 photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=2a55ad8d716d3bc6777a717eaad135277f427a1e92a8917abd7787f8cb393fb3 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 apps=chat role=owner others=3638b248ab9130e4c464522348db709d4144f07b8098daa064c727b9c9d035a9 first=true agents=false byzantine=false canaries=no times="3.917s 5.217s 6.678s 8.145s 12.089s 14.464s 18.679s 19.293s 21.795s 34.923s 36.875s 45.473s" final=0.5 photos=1 tokens=yes searchable=yes
  script 1 apps identity=4c6531ac0480dc4f8cc07787efe93f32069154bcc23b216428d69fc1fa117d86 space=63db81731a10f596182d12fae10e6154d6570a8d27176f06ee9a6676227158c4 apps=chat role=member others=e2371263844a7ee0aeef769f0c1665a3b873b01588c76dc5d5d1eae44cf86d82 first=false agents=false byzantine=false canaries=no times="2.247s 4.179s 11.615s 13.405s 20.576s 22.196s 24.4s 32.6s 33.907s 43.658s 46.534s 47.073s" final=0.5 photos=1 tokens=yes searchable=yes
  fault partial-partition 36.799s 48s from=4 to=1
  fault offline 34.778s 47.708s from=1 to=1-4
  fault tab-crash 22.999031425s 23.194385065s hosts=1
