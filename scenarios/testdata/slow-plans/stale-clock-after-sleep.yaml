# convergence: a neighbour's time that waited through a sleep does not set back the clock of calls.
lgos-sim-plan: 1
seed: 807631207129126
nodes: 4
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 7m27.021s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.37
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
      device: fused
      index: true
    - name: beacons
      count: 1
      all: true
      beacon: true
  work:
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - hub
        - messenger
      operations: 116
      erases: 0.23
      closes: 0.2
      tokens: true
      final: 1.0
    - kind: upgrade
      groups:
        - owners
      at: 3.051s
      retention: 15s
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 30
      trash: 0.32
      erases: 0.18
      final: 1.0
  faults:
    - kind: duplicate
      groups:
        - beacons
      begin: 3.288s
      end: 9.656s
      dup: 0.99
    - kind: sleep
      share: 0.42
      begin: 1.752s
      end: 7.357s
      least: 5.0445s
    - kind: bad-disk
      groups:
        - beacons
      begin: 4.332s
      end: 7.902s
      records: 0.3
      restart:
        least: 50ms
        most: 991ms
  node:
    kernel: 6
    strategy: flood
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
      beacons: 1
  charters:
    - space: project
      version: 2
plan: |
  calm 7m27.021s
  end 11m27.021s
  sample 2.5s
  sample 5s
  sample 8.326s
  sample 10.826s
  sample 15.826s
  sample 25.826s
  sample 45.826s
  sample 1m25.826s
  sample 2m45.826s
  sample 5m25.826s
  sample 7m22.847s
  sample 7m24.521s
  sample 7m27.021s
  sample 7m29.521s
  sample 7m32.021s
  sample 7m34.521s
  sample 7m37.021s
  sample 7m39.521s
  sample 7m42.021s
  sample 7m44.521s
  sample 7m47.021s
  sample 7m49.521s
  sample 7m52.021s
  sample 7m54.521s
  sample 7m57.021s
  sample 7m59.521s
  sample 8m2.021s
  sample 8m4.521s
  sample 8m7.021s
  sample 8m9.521s
  sample 8m12.021s
  sample 8m14.521s
  sample 8m17.021s
  sample 8m19.521s
  sample 8m22.021s
  sample 8m24.521s
  sample 8m27.021s
  sample 8m29.521s
  sample 8m32.021s
  sample 8m34.521s
  sample 8m37.021s
  sample 8m39.521s
  sample 8m42.021s
  sample 8m44.521s
  sample 8m47.021s
  sample 8m49.521s
  sample 8m52.021s
  sample 8m54.521s
  sample 8m57.021s
  sample 8m59.521s
  sample 9m2.021s
  sample 9m4.521s
  sample 9m7.021s
  sample 9m9.521s
  sample 9m12.021s
  sample 9m14.521s
  sample 9m17.021s
  sample 9m19.521s
  sample 9m22.021s
  sample 9m24.521s
  sample 9m27.021s
  sample 9m29.521s
  sample 9m32.021s
  sample 9m36.354695336s
  sample 9m38.854695336s
  sample 9m43.854695336s
  sample 9m53.854695336s
  sample 10m13.854695336s
  sample 10m53.854695336s
  script 3 apps identity=9015d170bbfcd819e785709d7d462bef828db821b7214ad5f59f6620af9d7da9 space=7b85537f12ee35332a11d46efb4a824bb31b19069eece0433d20d1cac4947aa7 apps="hub messenger" role=owner others="adddacea07ef537937b254053224497916627cd4a2273abecd7f71f4222c4f59 d9e2b9e5d5963611f96f684a78a0a875ec9f2f78a0e0d315835db86c7f965cb0" first=true agents=false byzantine=false canaries=no times="2.107s 2.151s 2.455s 3.11s 3.868s 3.882s 3.998s 4.407s 4.819s 4.994s 5.093s 5.106s 5.13s 5.145s 5.153s 5.329s 7m22.859s 7m22.87s 7m23.024s 7m23.214s 7m23.323s 7m23.376s 7m23.596s 7m23.955s 7m24.148s 7m24.429s 7m24.474s 7m24.492s 7m24.511s 7m24.554s 7m24.613s 7m24.71s 7m24.832s 7m25.083s 7m25.364s 7m25.801s 7m25.828s 7m25.936s 7m25.941s 7m26.394s 7m26.436s 7m26.487s 7m26.61s" final=1 erases=0.23 closes=0.2 tokens=yes
  script 2 apps identity=5ba53bf1d5a535889dc0aeb3738672c1962d6a2b60b07164ede091268e41ddc4 space=7b85537f12ee35332a11d46efb4a824bb31b19069eece0433d20d1cac4947aa7 apps="hub messenger" role=member others="d9e2b9e5d5963611f96f684a78a0a875ec9f2f78a0e0d315835db86c7f965cb0 ce2c1df1105e63708be120d7dd6071bbdc57506b1013b62c1e284b3eb94df10e" first=false agents=false byzantine=false canaries=no times="2.115s 2.187s 2.412s 2.779s 2.896s 2.915s 3.553s 3.744s 4.032s 4.279s 4.691s 7m22.923s 7m22.96s 7m23.603s 7m23.616s 7m23.719s 7m23.821s 7m23.939s 7m24.276s 7m24.421s 7m24.425s 7m24.888s 7m24.917s 7m25.104s 7m25.176s 7m26.104s 7m26.665s 7m26.724s 7m26.99s" final=1 erases=0.23 closes=0.2 tokens=yes
  script 4 apps identity=6c5d7da99cb9bae93312fa556723b12d19b53babfbce58ead963910804acba64 space=7b85537f12ee35332a11d46efb4a824bb31b19069eece0433d20d1cac4947aa7 apps="hub messenger" role=member others="ce2c1df1105e63708be120d7dd6071bbdc57506b1013b62c1e284b3eb94df10e adddacea07ef537937b254053224497916627cd4a2273abecd7f71f4222c4f59" first=false agents=false byzantine=false canaries=no times="2.061s 2.128s 2.514s 2.804s 2.825s 2.99s 3.174s 3.197s 3.309s 3.321s 3.408s 3.621s 3.694s 3.822s 4.222s 4.234s 4.288s 4.635s 4.903s 4.911s 5.681s 7m23.069s 7m23.083s 7m23.263s 7m23.518s 7m23.57s 7m23.591s 7m23.898s 7m24.108s 7m24.124s 7m24.314s 7m24.417s 7m24.753s 7m24.917s 7m25.883s 7m25.975s 7m26.037s 7m26.334s 7m26.389s 7m26.522s 7m26.573s 7m26.779s 7m26.908s 7m26.913s" final=1 erases=0.23 closes=0.2 tokens=yes
  script 3 upgrade identity=9015d170bbfcd819e785709d7d462bef828db821b7214ad5f59f6620af9d7da9 space=7b85537f12ee35332a11d46efb4a824bb31b19069eece0433d20d1cac4947aa7 times="3.051s 4.051s 5.051s 7m23.072s 7m24.072s 7m25.072s 7m26.072s" retention_ms=15000
  script 3 apps identity=9015d170bbfcd819e785709d7d462bef828db821b7214ad5f59f6620af9d7da9 space=7b85537f12ee35332a11d46efb4a824bb31b19069eece0433d20d1cac4947aa7 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.242s 2.561s 2.801s 2.843s 3.173s 3.516s 3.673s 3.714s 3.933s 4.138s 4.315s 5.012s 5.086s 5.41s 5.431s 5.643s 7m23.004s 7m24.092s 7m24.276s 7m24.61s 7m24.747s 7m24.875s 7m24.973s 7m25.081s 7m25.133s 7m25.308s 7m25.336s 7m26.211s 7m26.576s 7m26.76s" final=1 trash=0.32 erases=0.18
  fault duplicate 3.288s 7m26.677s hosts=1 dup=0.99
  fault sleep 2.286503153s 7m24.352003153s hosts=1
  fault sleep 1.965965596s 7m24.031465596s hosts=3
  fault bad-disk 4.535622363s 4.62687761s hosts=1 records=0.3
