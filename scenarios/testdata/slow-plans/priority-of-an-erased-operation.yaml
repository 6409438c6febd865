# conservation: an operation without its erased values has the priority of its smaller size.
lgos-sim-plan: 1
seed: 4110608762593185
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 28s
  sample: 7s
  network:
    kind: fixed
    latency: 77ms
    jitter: 0.25
    loss: 0.02
    congestion: true
    transport: webrtc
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
      all: true
      role: member
      device: phone
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: beacons
      count: 2
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 17
      kernels:
        - analyze_ranks
      verify:
        - validator
      priorities:
        - 0
      deadline: 1m0s
      lease: 3s
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - goals
        - messenger
        - ingest
        - subscription
      operations: 236
      agents: true
      erases: 0.25
      assigns: 0.15
      tokens: true
      final: 0.1
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - goals
        - index-search
        - learn
      operations: 118
      shared:
        - shared
      final: 1.0
    - kind: upgrade
      groups:
        - owners
      at: 5.662s
      retention: 1m0s
  faults:
    - kind: stalled-disk
      groups:
        - people
      begin: 7s
      end: 20.068s
    - kind: tab-crash
      groups:
        - people
      begin: 9.129s
      end: 25.739s
      times: 2
      restart:
        least: 50ms
        most: 446ms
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 2
  charters:
    - space: project
      version: 2
    - space: lobby
      retention: 1m0s
plan: |
  calm 28s
  end 4m28s
  sample 7s
  sample 14s
  sample 21s
  sample 28s
  sample 35s
  sample 42s
  sample 49s
  sample 56s
  sample 1m3s
  sample 1m10s
  sample 1m17s
  sample 1m24s
  sample 1m31s
  sample 1m38s
  sample 1m45s
  sample 1m58.80425s
  sample 2m5.80425s
  sample 2m19.80425s
  sample 2m47.80425s
  sample 3m43.80425s
  script 1 tasks identity=91b0afd3ed0231e38afa0b32eec5fdcb742f94724a2da9a0aa0990a9c60460d9 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=worker validator=yes times=2.207s
  script 1 tasks identity=91b0afd3ed0231e38afa0b32eec5fdcb742f94724a2da9a0aa0990a9c60460d9 space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=worker validator=yes times=1.925s
  script 4 tasks identity=5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=worker times=1.717s
  script 4 tasks identity=5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=worker times=1.496s
  script 7 tasks identity=6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=worker times=2.364s
  script 7 tasks identity=6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=worker times=1.627s
  script 10 tasks identity=e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=worker times=1.43s
  script 10 tasks identity=e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=worker times=1.357s
  script 11 tasks identity=3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=worker times=2.903s
  script 11 tasks identity=3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=worker times=1.079s
  script 9 tasks identity=f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=requester seed=afda9f989842785b kernels=analyze_ranks size=16 verify=validator priorities=0 deadline=60000 lease=3000 times="11.874s 17.003s 17.514s 22.616s"
  script 9 tasks identity=f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=requester seed=a292d64b64550aeb kernels=analyze_ranks size=16 verify=validator priorities=0 deadline=60000 lease=3000 times="12.376s 13.993s 18.589s 21.56s 21.867s"
  script 2 tasks identity=d391b45a41d36ff41478cc3ae67cfb27c7ed780d56cdbd1def1e00df9e1418f7 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c role=requester seed=82f2116b734209a7 kernels=analyze_ranks size=16 verify=validator priorities=0 deadline=60000 lease=3000 times="11.646s 13.639s 15.093s 16.314s 16.542s"
  script 2 tasks identity=d391b45a41d36ff41478cc3ae67cfb27c7ed780d56cdbd1def1e00df9e1418f7 space=a32d64594e601f0661f670d30efaa9b3cab6876142142837fdf50c72bf1debb5 role=requester seed=e8954d3c6bf2a978 kernels=analyze_ranks size=16 verify=validator priorities=0 deadline=60000 lease=3000 times="8.794s 9.121s 16.835s"
  script 9 apps identity=f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals messenger ingest subscription" role=owner others="5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0" first=true agents=true byzantine=false canaries=no times="2.142s 4.138s 4.589s 5.758s 5.962s 6.425s 7.147s 7.883s 8.544s 9.515s 10.38s 11.802s 12.611s 12.679s 13.91s 14.371s 14.636s 16.282s 16.722s 17.234s 17.45s 17.932s 19.933s 20.192s 20.388s 21.013s 22.225s 23.157s 23.502s 24.629s 25.105s 25.296s 25.976s 26.559s 26.742s 26.929s 27.243s 27.88s" final=0.1 erases=0.25 assigns=0.15 tokens=yes
  script 4 apps identity=5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals messenger ingest subscription" role=member others="abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d" first=false agents=true byzantine=false canaries=no times="2.011s 2.495s 2.67s 3.947s 4.168s 4.962s 6.393s 6.395s 6.664s 6.704s 7.087s 7.244s 7.487s 8.084s 8.412s 8.564s 10.062s 10.708s 10.98s 11.782s 12.029s 12.156s 12.345s 13.356s 13.453s 14.022s 14.223s 14.587s 14.906s 14.946s 15.63s 15.816s 16.086s 17.305s 17.759s 17.875s 17.898s 17.956s 19.305s 19.653s 19.86s 19.99s 20.129s 20.757s 21.566s 21.571s 21.801s 22.93s 23.219s 24.065s 24.877s 24.901s 26.674s 27.098s 27.413s" final=0.1 erases=0.25 assigns=0.15 tokens=yes
  script 7 apps identity=6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals messenger ingest subscription" role=member others="e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54" first=false agents=true byzantine=false canaries=no times="3.077s 4.215s 4.644s 5.473s 7.342s 7.393s 7.898s 8.549s 8.591s 12.344s 12.953s 13.161s 14.03s 14.267s 14.973s 15.356s 15.408s 16.258s 16.38s 16.52s 16.58s 17.215s 17.642s 18.158s 18.759s 18.764s 18.979s 20.036s 21.095s 21.27s 21.886s 22.34s 22.431s 23.214s 23.591s 23.606s 25.192s 25.239s 25.713s 26.124s 26.159s 27.022s 27.197s 27.458s 27.734s" final=0.1 erases=0.25 assigns=0.15 tokens=yes
  script 10 apps identity=e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals messenger ingest subscription" role=member others="f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8" first=false agents=true byzantine=false canaries=no times="2.672s 2.932s 3.492s 4.021s 4.706s 5.011s 5.35s 5.511s 5.793s 6.345s 7.082s 7.769s 9.62s 9.852s 10.429s 10.53s 11.217s 11.324s 11.756s 12.106s 12.325s 12.371s 14.576s 15.362s 15.53s 15.926s 16.578s 16.606s 17.416s 17.824s 17.912s 18.256s 18.329s 18.889s 19.108s 20.274s 20.713s 21.078s 21.259s 21.689s 22.551s 22.561s 22.573s 24.069s 25.221s 26.18s 26.235s 26.587s 27.378s 27.393s" final=0.1 erases=0.25 assigns=0.15 tokens=yes
  script 11 apps identity=3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals messenger ingest subscription" role=member others="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1" first=false agents=true byzantine=false canaries=no times="3.066s 3.607s 3.81s 3.831s 4.155s 4.156s 4.371s 4.505s 4.952s 5.481s 5.685s 6.012s 6.601s 7.205s 7.214s 7.511s 8.833s 9.255s 9.457s 9.595s 9.648s 10.625s 11.219s 11.742s 12.296s 12.646s 13.009s 13.084s 13.173s 14.118s 14.529s 15.141s 17.353s 17.616s 18.319s 18.828s 19.421s 20.361s 20.877s 21.194s 21.195s 21.251s 21.393s 22.066s 25.297s 25.649s 27.071s 27.566s" final=0.1 erases=0.25 assigns=0.15 tokens=yes
  script 9 collisions identity=f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="2.238s 3.24s 4.972s 7.766s 7.796s 11.215s 12.219s 12.233s 15.022s 16.259s 19.413s 19.646s 20.842s 21.421s 22.261s 24.158s 24.267s 24.774s 26.928s 27.188s" release=6 final=1
  script 4 collisions identity=5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="2.003s 2.39s 2.63s 4.141s 4.77s 6.824s 7.51s 7.766s 9.925s 12.602s 14.962s 16.259s 16.596s 17.128s 18.732s 19.413s 20.842s 22.401s 24.131s 24.479s 26.994s 27.487s 27.912s" release=6 final=1
  script 7 collisions identity=6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="6.67s 7.766s 10.896s 11.527s 12.089s 15.014s 16.243s 16.259s 16.622s 19.32s 19.413s 20.842s 24.873s 27.735s" release=6 final=1
  script 10 collisions identity=e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="3.419s 3.523s 3.548s 5.782s 7.766s 10.281s 15.126s 15.638s 16.259s 16.369s 16.821s 19.237s 19.413s 20.842s 23.098s" release=6 final=1
  script 11 collisions identity=3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="7.766s 9.622s 13.153s 14.143s 14.188s 16.259s 17.381s 19.413s 20.842s 27.695s 27.949s" release=6 final=1
  script 3 collisions identity=461bb451d0584384ccb500c87e1ed2d362de28c7940723c7da940d1db127093c space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="2.041s 5.063s 5.678s 5.805s 7.263s 7.766s 8.995s 11.192s 11.455s 12.799s 12.808s 15.136s 16.259s 18.945s 19.115s 19.413s 20.842s 24.283s 24.597s 26.219s 26.348s 26.808s 27.347s" release=6 final=1 visitors="f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc 5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe 3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df"
  script 5 collisions identity=e4416fa059ab0961e6e7388f8c9dfbec9aab97292b4559cd822e4c53d35c8a49 space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c apps="goals index-search learn" users="d4c0c507191c6bfa285b1c1bfbc05d9c8231bdc576f714009dcd4c2b3f4c035d 5951322f68bd110d2f257ff4f906d5e474f907b4d229ad2d0bf70fbf28d69b54 abd12dc72c15527e81602fb6f79c7e55c57d0e31430b6e6f972ba1c9c5fdeae8 e4cfdfe48c0d37bf7e6a35037ff0b5327fb7925473c765c891af949f3f1e23c1 f6d1e7b3a1aa7cbdbd5c02ac2777efc29214679bd54b1bc1bebdea2d76cf63a0 5175e2a0dd9ac4fc36d38a51e581d11ec92c7cbc23cb3d181c476329cce04c44 616d507a56650f5bfa6c96a13c0b8d7165d51ad20ff02af60bad92586119e1e2" common=14431133754704464890 together="7.766s 16.259s 19.413s 20.842s" times="2.436s 3.013s 3.908s 6.612s 7.766s 15.549s 16.205s 16.259s 19.413s 20.842s 21.984s" release=6 final=1 visitors="f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc 5b29256bfc4f877c7a289571e6d98bba5d00c1578d8160411a65c54003a712e0 6f0bde26b7e23cc59c5a259c6f5da4f3caeb9b398a9c6c88e3d6b358ad657b1c e9740c6206e6ebf97f19459db4fad046554dc13c25ecf4dbfbf8bf2157bb5bbe 3e0bd47460b8acd254e0770a8146d1e675b1baa88cf54eb70c14fa267785a0df"
  script 9 upgrade identity=f15849b3409905836564e1459f4649d205f1bcb607b7b7fd6d639745e0727fdc space=b98333c6bff53f63d6c6ea751477db2d61b4fdf62b775f15cabc74be89389b9c times="5.662s 6.662s 7.662s 8.662s 9.662s 10.662s 11.662s 12.662s 13.662s 14.662s 15.662s 16.662s 17.662s 18.662s 19.662s 20.662s 21.662s 22.662s 23.662s 24.662s 25.662s 26.662s 27.662s" retention_ms=60000
  fault stalled-disk 7s 20.068s hosts=4,7,10-11
  fault tab-crash 16.424058758s 16.597598924s hosts=4
  fault tab-crash 17.833296585s 18.230527351s hosts=4
  fault tab-crash 16.732556789s 17.095496657s hosts=7
  fault tab-crash 17.689370654s 17.858262427s hosts=7
  fault tab-crash 14.970001301s 15.142446703s hosts=10
  fault tab-crash 20.25129809s 20.666799252s hosts=10
  fault tab-crash 16.956954867s 17.095655065s hosts=11
  fault tab-crash 20.716450864s 20.818202325s hosts=11
