lgos-sim-plan: 1
seed: 90998149749322
nodes: 15
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A host keeps what it gave a Byzantine peer a receipt for, even on a full disk.
  nodes: 15
  duration: 2m51.703s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.1
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      index: true
    - name: restorers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: flooder
        receipts: true
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - goals
        - files
        - editor
      operations: 67
      final: 0.1
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - invitations
        - goals
      operations: 140
      canaries: true
      trash: 0.28
      erases: 0.11
      assigns: 0.15
      tokens: true
      final: 1.0
    - kind: backups
      groups:
        - restorers
      operations: 16
      watch: true
    - kind: chat
      groups:
        - owners
        - people
      operations: 32
      channels: 2
      watch: true
      refile: 0.06
      canaries: true
      final: 1.0
    - kind: races
      groups:
        - owners
        - people
      operations: 30
      devices:
        - devices
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 4.884s
      end: 30s
      restart:
        least: 25.116s
    - kind: offline
      groups:
        - restorers
      begin: 18s
      end: 30s
    - kind: lost-disk
      begin: 18s
      end: 19s
      groups:
        - restorers
      restart:
        least: 100ms
    - kind: tab-crash
      groups:
        - restorers
      begin: 20s
      end: 29s
      times: 2
      restart:
        least: 100ms
    - kind: full-disk
      groups:
        - relays
        - owners
      begin: 7.885s
      end: 25.317s
      room: 103
    - kind: bad-disk
      groups:
        - liars
        - owners
      begin: 25.454s
      end: 28.516s
      records: 0.36
      are: vanished
      restart:
        least: 50ms
        most: 110ms
    - kind: clock-jump
      groups:
        - beacons
      begin: 1.729s
      end: 2.729s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
  node:
    kernel: 6
    fanout: 2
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 1m42.962s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 1m43.155s, by: operator, do: force_checkpoint, with: {acks: 1, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.793s
  charters:
    - space: project
      sealed: shared
      retention: 10m0s
plan: |
  calm 2m51.703s
  end 5m20.9798s
  sample 14.015s
  sample 21.515s
  sample 36.515s
  sample 1m6.515s
  sample 1m41.819s
  sample 1m42.804s
  sample 1m56.5s
  sample 2m4s
  sample 2m19s
  sample 2m35.399s
  sample 2m36.703s
  sample 2m44.203s
  sample 2m51.703s
  sample 2m59.203s
  sample 3m6.703s
  sample 3m14.203s
  sample 3m21.703s
  sample 3m29.203s
  sample 3m36.703s
  sample 3m44.203s
  sample 3m51.703s
  sample 3m59.203s
  sample 4m6.703s
  sample 4m14.203s
  sample 4m21.703s
  sample 4m29.203s
  sample 4m36.703s
  sample 4m44.203s
  sample 4m51.703s
  sample 4m59.203s
  sample 5m6.703s
  sample 5m14.203s
  script 3 collisions identity=a9f5ce61799d62240c1a59a1b23a9f4bf5dcae59c2718dace0bb31957887a9ca space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="goals files editor" users="39b0da08146dfe32b40182281a567cded5f977ed08ce8838dba2fdec0c9794c0 dab3ad949501e93e3676631b5687cda5f487fb19d18caa43853dc323e00951f2 ff982c224ae9b9d5b99d1cbc20704002e9030afd120a7b0ce2dc7e7a2417e789" common=10395956369050163082 together="2.403s 3.563s 1m42.451s 2m36.767s 2m37.014s" times="2.403s 3.563s 5.171s 1m42.325s 1m42.398s 1m42.451s 1m42.568s 1m44.738s 1m45.063s 1m48.369s 2m36.72s 2m36.767s 2m37.014s 2m38.111s 2m40.2s 2m40.492s 2m46.82s 2m49.763s 2m51.64s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=4ca8f7d2abfb4ff9e3565c00e24380926b6673cf30a8eb7a192092359c23f379 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="goals files editor" users="39b0da08146dfe32b40182281a567cded5f977ed08ce8838dba2fdec0c9794c0 dab3ad949501e93e3676631b5687cda5f487fb19d18caa43853dc323e00951f2 ff982c224ae9b9d5b99d1cbc20704002e9030afd120a7b0ce2dc7e7a2417e789" common=10395956369050163082 together="2.403s 3.563s 1m42.451s 2m36.767s 2m37.014s" times="2.403s 3.563s 4.694s 5.336s 6.085s 1m42.451s 1m44.53s 1m46.219s 1m48.333s 2m36.149s 2m36.168s 2m36.767s 2m37.014s 2m39.478s 2m42.101s 2m42.44s 2m44.23s 2m49.096s" release=6 final=0.1 searchable=yes
  script 15 collisions identity=0fba0e36bfcedb8bb58f9f36ada3849aacd1e32a566f92b3d35682afdbcd4c8d space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="goals files editor" users="39b0da08146dfe32b40182281a567cded5f977ed08ce8838dba2fdec0c9794c0 dab3ad949501e93e3676631b5687cda5f487fb19d18caa43853dc323e00951f2 ff982c224ae9b9d5b99d1cbc20704002e9030afd120a7b0ce2dc7e7a2417e789" common=10395956369050163082 together="2.403s 3.563s 1m42.451s 2m36.767s 2m37.014s" times="2.352s 2.403s 2.715s 3.34s 3.563s 1m42.451s 1m43.083s 1m44.757s 1m45.079s 1m47.56s 2m35.717s 2m35.868s 2m36.767s 2m37.014s 2m39.097s 2m39.444s 2m39.687s 2m40.124s 2m40.761s 2m44.685s 2m44.805s 2m45.162s 2m46.596s 2m47.205s 2m47.528s 2m47.926s 2m49.602s 2m50.927s 2m51.422s" release=6 final=0.1 searchable=yes
  script 3 apps identity=a9f5ce61799d62240c1a59a1b23a9f4bf5dcae59c2718dace0bb31957887a9ca space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="invitations goals" role=owner others="dab3ad949501e93e3676631b5687cda5f487fb19d18caa43853dc323e00951f2 ff982c224ae9b9d5b99d1cbc20704002e9030afd120a7b0ce2dc7e7a2417e789" first=true agents=false byzantine=false canaries=yes times="2.383s 2.78s 2.931s 4.133s 4.55s 5.657s 6.059s 1m42.119s 1m42.277s 1m42.347s 1m42.893s 1m43.198s 1m43.243s 1m43.369s 1m44.36s 1m44.415s 1m44.833s 1m45.656s 1m46.14s 1m46.757s 1m46.758s 1m46.763s 1m47.607s 1m47.87s 1m48.833s 2m35.481s 2m36.167s 2m36.459s 2m36.508s 2m36.859s 2m37.327s 2m37.338s 2m38.162s 2m38.212s 2m39.382s 2m39.486s 2m39.808s 2m40.405s 2m40.885s 2m45.275s 2m45.325s 2m45.83s 2m46.19s 2m47.425s 2m47.971s 2m48.812s 2m49.014s 2m49.223s 2m49.537s 2m51.494s" final=1 trash=0.28 erases=0.11 assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=4ca8f7d2abfb4ff9e3565c00e24380926b6673cf30a8eb7a192092359c23f379 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="invitations goals" role=member others="ff982c224ae9b9d5b99d1cbc20704002e9030afd120a7b0ce2dc7e7a2417e789 39b0da08146dfe32b40182281a567cded5f977ed08ce8838dba2fdec0c9794c0" first=false agents=false byzantine=false canaries=yes times="2.52s 2.928s 3.111s 3.739s 4.092s 4.244s 4.561s 5.347s 1m42.132s 1m42.935s 1m43.656s 1m43.688s 1m45.934s 1m47.829s 2m35.442s 2m36.288s 2m36.47s 2m37.431s 2m37.439s 2m37.955s 2m39.014s 2m39.152s 2m39.767s 2m39.805s 2m39.965s 2m40.387s 2m40.842s 2m41.002s 2m41.62s 2m42.69s 2m45.858s 2m46.068s 2m46.752s 2m47.359s 2m47.769s 2m48.59s 2m48.594s 2m48.727s 2m48.803s 2m48.963s 2m49.173s 2m50.643s 2m50.972s 2m51.019s" final=1 trash=0.28 erases=0.11 assigns=0.15 tokens=yes searchable=yes
  script 15 apps identity=0fba0e36bfcedb8bb58f9f36ada3849aacd1e32a566f92b3d35682afdbcd4c8d space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 apps="invitations goals" role=member others="39b0da08146dfe32b40182281a567cded5f977ed08ce8838dba2fdec0c9794c0 dab3ad949501e93e3676631b5687cda5f487fb19d18caa43853dc323e00951f2" first=false agents=false byzantine=false canaries=yes times="4.03s 4.753s 5.375s 5.866s 1m41.821s 1m42.014s 1m42.607s 1m42.632s 1m43.019s 1m43.285s 1m43.686s 1m43.785s 1m44.284s 1m44.544s 1m45.972s 1m46.603s 1m48.336s 1m48.575s 1m48.945s 2m35.598s 2m35.732s 2m36.296s 2m37.326s 2m37.591s 2m37.603s 2m38.543s 2m38.862s 2m39.798s 2m40.014s 2m40.321s 2m41.416s 2m41.723s 2m41.856s 2m42.656s 2m42.771s 2m43.026s 2m43.854s 2m44.625s 2m45.522s 2m45.566s 2m46.233s 2m49.413s 2m49.817s 2m50.079s 2m50.859s 2m50.899s" final=1 trash=0.28 erases=0.11 assigns=0.15 tokens=yes searchable=yes
  script 11 backups identity=dbda0838454b6e1249c106a1b9cc4618f8ced906121f6e6d2eb2d18c9cc41cd2 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 times="2.605s 5.073s 6.166s 1m42.307s 2m35.705s 2m35.91s 2m36.026s 2m37.56s 2m38.201s 2m40.042s 2m41.935s 2m43.585s 2m47.183s 2m47.184s 2m47.639s 2m47.841s" watch=yes searchable=yes
  script 3 chat identity=a9f5ce61799d62240c1a59a1b23a9f4bf5dcae59c2718dace0bb31957887a9ca space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 opens=1 reacts=true watch=yes times="2.41s 1m42.014s 2m37.905s 2m40.54s 2m41.021s 2m43.944s 2m44.238s 2m45.295s" refile=0.06 canaries=yes final=1 searchable=yes
  script 10 chat identity=4ca8f7d2abfb4ff9e3565c00e24380926b6673cf30a8eb7a192092359c23f379 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 opens=1 reacts=true watch=yes times="1m42.114s 1m44.49s 1m45.315s 2m37.169s 2m38.767s 2m40.299s 2m40.39s 2m48.5s 2m48.551s 2m50.227s 2m50.248s 2m51.16s" refile=0.06 canaries=yes final=1 searchable=yes
  script 15 chat identity=0fba0e36bfcedb8bb58f9f36ada3849aacd1e32a566f92b3d35682afdbcd4c8d space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 opens=0 reacts=true watch=yes times="6.042s 1m43.942s 1m46.074s 1m47.671s 1m47.762s 2m37.283s 2m40.764s 2m41.27s 2m44.066s 2m46.377s 2m48.697s 2m51.037s" refile=0.06 canaries=yes final=1 searchable=yes
  script 3 races identity=a9f5ce61799d62240c1a59a1b23a9f4bf5dcae59c2718dace0bb31957887a9ca space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 release=6 within=5ms spare=2m45.703s peers="10 15" devices=14 times="1m48.072s 1m48.418s 2m35.982s 2m36.307s 2m37.861s 2m41.057s 2m42.757s 2m46.129s 2m47.819s 2m49.593s 2m50.095s" searchable=yes
  script 10 races identity=4ca8f7d2abfb4ff9e3565c00e24380926b6673cf30a8eb7a192092359c23f379 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 release=6 within=5ms spare=2m45.703s peers="15 3" devices=14 times="1m44.525s 1m45.338s 1m45.845s 1m48.567s 2m42.31s 2m45.004s 2m47.094s" searchable=yes
  script 15 races identity=0fba0e36bfcedb8bb58f9f36ada3849aacd1e32a566f92b3d35682afdbcd4c8d space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 release=6 within=5ms spare=2m45.703s peers="3 10" devices=14 times="2.411s 3.953s 1m45.569s 1m48.487s 1m48.921s 2m36.596s 2m37.985s 2m38.415s 2m41.418s 2m44.4s 2m46.463s 2m51.562s" searchable=yes
  script 14 races identity=4a6cc85f52ddd47970574549f571404d0f048fbeb762cf253832d31f6f455eb0 space=59788d02ec34a25dd48fc3a0a5494bced863f2decbb0c40acf3ce25748c13e32 searchable=yes
  script 3 session
  script 10 session
  script 11 session
  script 12 session
  script 14 session
  script 15 session
  script 12 step name=number-1 times=1m42.962s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 12 step name=number-2 times=1m43.155s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 4.884s 2m51.703s hosts=8
  fault offline 2m39.703s 2m51.703s from=11 to=1-15
  fault lost-disk 2m39.790117712s 2m39.890117712s hosts=11
  fault tab-crash 2m41.868609261s 2m41.968609261s hosts=11
  fault tab-crash 2m49.929308193s 2m50.029308193s hosts=11
  fault full-disk 1m43.189s 2m47.02s hosts=3,9 room=103
  fault bad-disk 2m48.814532143s 2m48.906790886s hosts=3 records=0.36 are=vanished
  fault bad-disk 2m49.560757323s 2m49.642531766s hosts=4 records=0.36 are=vanished
  fault clock-jump 2.135235564s 2.135235564s hosts=1 jump=9456h43m22.470817465s
  fault clock-jump 2.506705127s 2.506705127s hosts=2 jump=-3194h26m44.208828701s
  fault clock-jump 2.471243448s 2.471243448s hosts=5 jump=-1590h37m49.862695546s
