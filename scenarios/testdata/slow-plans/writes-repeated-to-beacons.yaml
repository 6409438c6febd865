# Beacons that lack a phone's earlier writes must not be sent the later ones again and again.
lgos-sim-plan: 1
seed: 1388996281383034
nodes: 21
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 21
  duration: 34s
  sample: 8.5s
  network:
    kind: fixed
    latency: 8ms
    jitter: 0.23
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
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
      down: 1 Mbit/s
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      beacon: true
      liar:
        kind: laggard
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
      index: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  work:
    - kind: quorum
      groups:
        - owners
        - people
        - outsider
      operations: 31
      reads: 0.37
    - kind: tasks
      workers:
        - people
        - unlucky
        - outsider
      validators:
        - validators
      requesters:
        - owners
      tasks: 27
      size: 4
      kernels:
        - chat.classify
      verify:
        - spot-check
        - validator
        - quorum
      priorities:
        - 9
      deadline: 1m0s
    - kind: agents
      groups:
        - owners
        - people
        - outsider
      operations: 2
      agents:
        - hostile/fill-loop
      messages: 2
      fuel: 10000000
      deadline: 1m0s
    - kind: graph
      groups:
        - owners
        - people
        - travellers
        - outsider
      operations: 68
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - outsider
      operations: 21
      devices:
        - devices
    - kind: broadcasts
      groups:
        - travellers
      operations: 33
      begin: 27.623s
      every: 122ms
      bytes: 7757
  faults:
    - kind: poisoned-model
      groups:
        - unlucky
      begin: 0s
      end: 30s
    - kind: offline
      groups:
        - validators
        - owners
      begin: 18.494s
      end: 19.995s
    - kind: tab-crash
      groups:
        - owners
      begin: 3.944s
      end: 16.5s
      trigger:
        before: send
        nth: 12
      times: 1
      restart:
        least: 50ms
        most: 768ms
    - kind: offline
      share: 0.22
      begin: 10.243s
      end: 12.032s
    - kind: full-disk
      groups:
        - beacons
      begin: 7.015s
      end: 21.901s
      room: 297
      reported: true
    - kind: offline
      groups:
        - travellers
      begin: 27.623s
      end: 31.665s
    - kind: power-loss
      groups:
        - outsider
      begin: 14.754s
      end: 34s
      lasting: true
      restart:
        least: 19.246s
    - kind: power-loss
      groups:
        - refuge
      begin: 5.398s
      end: 5.418s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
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
  searchable: true
  steps:
    - {at: 5.032s, by: operator, do: place_space, with: {acks: 2, beacons: [refuge]}, reply: [any]}
    - {at: 7.584s, by: operator, do: force_checkpoint, with: {beacons: [beacons, liars]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
        - liars
      beacons: 4
  charters:
    - space: project
      resolver: seniority
      delegation: true
      retention: 15s
plan: |
  calm 34s
  end 5m46.77528s
  sample 8.5s
  sample 17s
  sample 25.5s
  sample 34s
  sample 42.5s
  sample 51s
  sample 59.5s
  sample 1m8s
  sample 1m16.5s
  sample 1m25s
  sample 1m33.5s
  sample 1m42s
  sample 1m50.5s
  sample 1m59s
  sample 2m7.5s
  sample 2m16s
  sample 2m24.5s
  sample 2m33s
  sample 2m41.5s
  sample 2m50s
  sample 2m58.5s
  sample 3m7s
  sample 3m15.5s
  sample 3m24s
  sample 3m32.5s
  sample 3m41s
  sample 3m49.5s
  sample 3m58s
  sample 4m6.5s
  sample 4m15s
  sample 4m23.5s
  sample 4m32s
  sample 4m40.5s
  sample 4m49s
  sample 4m57.5s
  sample 5m6s
  sample 5m14.5s
  sample 5m23s
  sample 5m31.5s
  sample 5m40s
  script 2 core-probe identity=80db525aeeaa7a13540555fbeb7f71487d5058e2b78ea58147979881cd9685a1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 attach=true quorum=true
  script 3 core-probe identity=ae8eb53cc4a32f9326ed915d73634ad474243738e8e3624440ece2cb301a11a5 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 attach=true quorum=true
  script 4 core-probe identity=9d1cb3ff094c386e99f0b6e158ecdf4be509e361e39d2d61b7043be3298bbabf space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 attach=true quorum=true
  script 13 quorum identity=d8a1ef5fb6a777a0b88e5daa0ddd77df0b044b25386526102bf305bb8e9eea5a space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="16.226s 27.215s" reads=0.37 searchable=yes
  script 15 quorum identity=9cbcc0a1956f9973dbb450576f0c88b5ce6af07f06d0b4068122d634ec475af1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="4.073s 6.281s 7.225s 18.333s 19.107s 22.307s 28.098s" reads=0.37 searchable=yes
  script 4 quorum identity=9d1cb3ff094c386e99f0b6e158ecdf4be509e361e39d2d61b7043be3298bbabf space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="2.023s 15.157s 20.287s 31.163s" reads=0.37 searchable=yes
  script 10 quorum identity=6bb7ba0c841b156be12291b4f429826210e827e9b12ca18d6de7c9dbc69e16e1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="6.117s 10.361s 11.13s 11.226s 15.205s 19.257s 30.07s 32.395s" reads=0.37 searchable=yes
  script 14 quorum identity=60f39e1721bd0f843e8dd6c4d246ad0d3a8dbe82c10f64ae339f1bc5282a65ad space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="6.003s 15.332s 22.175s 24.218s 28.013s" reads=0.37 searchable=yes
  script 16 quorum identity=6112d1a62bf6d459dbbd15b952ffd74b636ea8ecbb18f8a7bdb045793da8cd13 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="2.114s 10.276s 16.363s 23.174s 31.29s" reads=0.37 searchable=yes
  script 6 tasks identity=6122747e67cd914148ba536348d53b9f557e7718df04c25b0b2f346cb9506439 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker validator=yes times=2.884s searchable=yes
  script 4 tasks identity=9d1cb3ff094c386e99f0b6e158ecdf4be509e361e39d2d61b7043be3298bbabf space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=1.207s searchable=yes
  script 10 tasks identity=6bb7ba0c841b156be12291b4f429826210e827e9b12ca18d6de7c9dbc69e16e1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.87s searchable=yes
  script 14 tasks identity=60f39e1721bd0f843e8dd6c4d246ad0d3a8dbe82c10f64ae339f1bc5282a65ad space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.136s searchable=yes
  script 2 tasks identity=80db525aeeaa7a13540555fbeb7f71487d5058e2b78ea58147979881cd9685a1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=1.958s searchable=yes
  script 5 tasks identity=78c6eac4645df4a5e0926c6657034d023b89a10ba15501873ff03bd67dd39d72 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.519s searchable=yes
  script 8 tasks identity=06b22ec74fd818692e9b2d43d4ed09992990a4aca7359239c9db76526b13340b space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.717s searchable=yes
  script 17 tasks identity=4ced5c26e37d6db8aa0675ad1df1faff5b0cb3e9b103ad1d75acf610459f778a space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.489s searchable=yes
  script 16 tasks identity=6112d1a62bf6d459dbbd15b952ffd74b636ea8ecbb18f8a7bdb045793da8cd13 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=worker times=2.396s searchable=yes
  script 13 tasks identity=d8a1ef5fb6a777a0b88e5daa0ddd77df0b044b25386526102bf305bb8e9eea5a space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=requester seed=d38a522553e5fb84 kernels=chat.classify size=4 verify="spot-check validator quorum" priorities=9 deadline=60000 times="6.966s 7.464s 8.168s 9.501s 10.324s 11.581s 16.037s 21.18s 21.767s 22.966s 24.833s 26.734s 28.918s 29.163s" searchable=yes
  script 15 tasks identity=9cbcc0a1956f9973dbb450576f0c88b5ce6af07f06d0b4068122d634ec475af1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 role=requester seed=55d4b4e9a4e8cdae kernels=chat.classify size=4 verify="spot-check validator quorum" priorities=9 deadline=60000 times="7.435s 7.527s 9.978s 9.984s 14.428s 15.556s 16.21s 17.516s 20.355s 20.372s 21.849s 22.186s 24.217s" searchable=yes
  script 15 agents identity=9cbcc0a1956f9973dbb450576f0c88b5ce6af07f06d0b4068122d634ec475af1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 messages=2 fuel=10000000 deadline=1m0s agent=hostile/fill-loop turn=0 times=24.613s other-space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 searchable=yes
  script 16 agents identity=6112d1a62bf6d459dbbd15b952ffd74b636ea8ecbb18f8a7bdb045793da8cd13 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 messages=2 fuel=10000000 deadline=1m0s agent=hostile/fill-loop turn=1 times=29.568s other-space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 searchable=yes
  script 13 graph identity=d8a1ef5fb6a777a0b88e5daa0ddd77df0b044b25386526102bf305bb8e9eea5a space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="4.523s 6.567s 11.837s 21.283s 22.868s 28.589s 32.748s" searchable=yes
  script 15 graph identity=9cbcc0a1956f9973dbb450576f0c88b5ce6af07f06d0b4068122d634ec475af1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="4.746s 4.998s 6.768s 11.407s 14.086s 15.739s 19.174s 23.785s 25.051s 26.444s 30.42s 31.023s" searchable=yes
  script 4 graph identity=9d1cb3ff094c386e99f0b6e158ecdf4be509e361e39d2d61b7043be3298bbabf space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="6.447s 7.632s 7.794s 8.611s 14.985s 18.183s 22.062s 23.284s 26.383s 27.071s 27.665s 32.141s" searchable=yes
  script 10 graph identity=6bb7ba0c841b156be12291b4f429826210e827e9b12ca18d6de7c9dbc69e16e1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="2.502s 10.075s 13.697s 16.253s 16.566s 17.299s 25.158s 27.486s 30.992s 31.152s 33.066s" searchable=yes
  script 14 graph identity=60f39e1721bd0f843e8dd6c4d246ad0d3a8dbe82c10f64ae339f1bc5282a65ad space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="5.065s 5.42s 8.917s 12.147s 15.312s 17.756s 21.163s 22.728s 26.202s" searchable=yes
  script 3 graph identity=ae8eb53cc4a32f9326ed915d73634ad474243738e8e3624440ece2cb301a11a5 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="2.46s 10.849s 12.724s 17.133s 18.729s 21.937s 26.737s 28.135s 29.376s" searchable=yes
  script 16 graph identity=6112d1a62bf6d459dbbd15b952ffd74b636ea8ecbb18f8a7bdb045793da8cd13 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="9.881s 19.821s 21.051s 21.58s 24.379s 25.42s 27.017s 28.826s" searchable=yes
  script 13 races identity=d8a1ef5fb6a777a0b88e5daa0ddd77df0b044b25386526102bf305bb8e9eea5a space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="15 4 10 14 3 16" devices=11 times="2.519s 3.73s 16.157s 25.191s" searchable=yes
  script 15 races identity=9cbcc0a1956f9973dbb450576f0c88b5ce6af07f06d0b4068122d634ec475af1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="4 10 14 3 16 13" devices=11 times="2.904s 19.936s 25.885s 27.337s 33.022s 33.218s" searchable=yes
  script 4 races identity=9d1cb3ff094c386e99f0b6e158ecdf4be509e361e39d2d61b7043be3298bbabf space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="10 14 3 16 13 15" devices=11 times=8.847s searchable=yes
  script 10 races identity=6bb7ba0c841b156be12291b4f429826210e827e9b12ca18d6de7c9dbc69e16e1 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="14 3 16 13 15 4" devices=11 times="10.374s 10.535s 13.01s" searchable=yes
  script 14 races identity=60f39e1721bd0f843e8dd6c4d246ad0d3a8dbe82c10f64ae339f1bc5282a65ad space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="3 16 13 15 4 10" devices=11 times="5.515s 10.915s 23.71s 29.622s" searchable=yes
  script 3 races identity=ae8eb53cc4a32f9326ed915d73634ad474243738e8e3624440ece2cb301a11a5 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="16 13 15 4 10 14" devices=11 times="12.577s 22.322s" searchable=yes
  script 16 races identity=6112d1a62bf6d459dbbd15b952ffd74b636ea8ecbb18f8a7bdb045793da8cd13 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 release=6 within=5ms spare=27.2s peers="13 15 4 10 14 3" devices=11 times=7.126s searchable=yes
  script 11 races identity=0c0337892a2c61d10be841395d93dbd8f3434f5156becd7226077b8e97e134d4 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 searchable=yes
  script 3 broadcasts identity=ae8eb53cc4a32f9326ed915d73634ad474243738e8e3624440ece2cb301a11a5 space=b1bcd43270ce87ff5d6f7024eda9d3544a7bb845165800936f9f6a277a65a484 times="27.623s 27.745s 27.867s 27.989s 28.111s 28.233s 28.355s 28.477s 28.599s 28.721s 28.843s 28.965s 29.087s 29.209s 29.331s 29.453s 29.575s 29.697s 29.819s 29.941s 30.063s 30.185s 30.307s 30.429s 30.551s 30.673s 30.795s 30.917s 31.039s 31.161s 31.283s 31.405s 31.527s" bytes=7757 searchable=yes
  script 21 step name=number-1 times=5.032s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 21 step name=number-2 times=7.584s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\",\"liars\"]}" reply=any
  fault poisoned-model 0s 30s hosts=2,5,8,17
  fault offline 18.494s 19.995s from=6,13,15 to=1-21
  fault tab-crash 3.944s 16.5s hosts=13 before send nth=12 on=13 for=305.189508ms
  fault tab-crash 3.944s 16.5s hosts=15 before send nth=12 on=15 for=524.198193ms
  fault offline 10.243s 12.032s from=2,7,10,15,20 to=1-21
  fault full-disk 7.015s 21.901s hosts=9,19-20 room=297 reported=true
  fault offline 27.623s 31.665s from=3 to=1-21
  fault power-loss 14.754s 34s hosts=16 lasting on=16
  fault power-loss 5.398s 5.418s hosts=1,7,18 lasting on=1,7,18
