# Right: a beacon that is behind catches up within a quorum round, although two of the peers from which it would pull have
# just gone offline. It must not wait for one after the other.
lgos-sim-plan: 1
seed: 2334017172703155
nodes: 12
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/quorum-serves: host 11 did not serve request 12884901922 (send_message), made at 11.665s in space project, by 19.665s although it was not cut off from 3 of the beacons [3 5 9 1]"
  nodes: 12
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.03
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
      device: fused
      index: true
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 1
      liar:
        kind: divider
      signaling: true
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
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
  node:
    kernel: 6
    limits:
      journal_waiting: 2
      broadcast_announcements: 4
      replica_debts: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 9.446s
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 30s
  end 2m28.01488s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  script 6 clumsy identity=ed5bf10a6e1ef1630593a1d45f6ad2024dd494d20ce0170f52f5440494a7deb7 space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 watches=257 times="3.568s 5.27s 5.459s 5.688s 11.496s 12.142s 13.557s 14.732s 18.518s 19.409s 21.765s 28.098s 28.323s 28.732s"
  script 2 clumsy identity=be1331f23baf2613e3e00c97034e2ef14f72cd56b27a4d3c14220df744d76f8a space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 watches=0 times="2.87s 4.651s 10.58s 12.528s 13.991s 14.357s 14.777s 20.694s 26.795s"
  script 11 clumsy identity=4c2016357c9e75e9b157e18c247c741802c8eccf40d5f12f9d1e1cf3f5fc853d space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 watches=0 times="7.145s 9.93s 11.665s 16.302s 16.998s 18.194s 21.91s 22.256s 25.13s 25.71s 26.179s 26.357s 28.251s 29.221s 29.236s"
  script 6 chat identity=ed5bf10a6e1ef1630593a1d45f6ad2024dd494d20ce0170f52f5440494a7deb7 space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 opens=1 reacts=true watch=yes times="2.872s 3.828s 5.556s 9.154s 15.251s 18.935s 19.229s 19.92s 20.38s 23.683s 23.683s 24.122s 28.511s" final=0.1
  script 2 chat identity=be1331f23baf2613e3e00c97034e2ef14f72cd56b27a4d3c14220df744d76f8a space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 opens=0 reacts=true watch=yes times="3.469s 4.243s 5.571s 5.603s 8.995s 10.39s 14.951s 16.549s 18.408s 19.311s 22.21s 23.293s 24.125s" final=0.1
  script 11 chat identity=4c2016357c9e75e9b157e18c247c741802c8eccf40d5f12f9d1e1cf3f5fc853d space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 opens=0 reacts=true watch=yes times="5.954s 9.111s 12.774s 14.105s 14.399s 16.254s 17.216s 22.667s 23.447s 29.972s" final=0.1
  script 7 chat identity=34cb036261b2e05e987e354f95dbf53e1e259e43cc62c397117857697f3cbe4c space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 opens=0 reacts=true watch=yes times="6.01s 11.847s 11.998s 13.283s 15.124s 21.318s 22.51s" final=0.1
  script 2 membership identity=be1331f23baf2613e3e00c97034e2ef14f72cd56b27a4d3c14220df744d76f8a space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 do=offer whom=9d3130294724bf9ab1a0ca1e63b5d2e08f8c1daa7bac8cda47058483ee9dc6ec times="2.7s 3.4s 4.1s 4.8s 5.5s 6.2s"
  script 7 membership identity=34cb036261b2e05e987e354f95dbf53e1e259e43cc62c397117857697f3cbe4c space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 do=accept whom=3ed3e98936e2f6240cd45ae70d00e836e2407457c6388a3005a370811bd6587f times="3.05s 3.75s 4.45s 5.15s 5.85s 6.55s"
  script 2 membership identity=be1331f23baf2613e3e00c97034e2ef14f72cd56b27a4d3c14220df744d76f8a space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 do=remove whom=9d3130294724bf9ab1a0ca1e63b5d2e08f8c1daa7bac8cda47058483ee9dc6ec times="20.189s 20.889s 21.589s 22.289s 22.989s 23.689s"
  script 6 membership identity=ed5bf10a6e1ef1630593a1d45f6ad2024dd494d20ce0170f52f5440494a7deb7 space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 do=offer whom=9d3130294724bf9ab1a0ca1e63b5d2e08f8c1daa7bac8cda47058483ee9dc6ec times="17.646s 18.346s 19.046s 19.746s 20.446s 21.146s"
  script 6 membership identity=ed5bf10a6e1ef1630593a1d45f6ad2024dd494d20ce0170f52f5440494a7deb7 space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 do=offer whom=3ed3e98936e2f6240cd45ae70d00e836e2407457c6388a3005a370811bd6587f times="4.43s 5.13s 5.83s 6.53s 7.23s 7.93s"
  script 6 races identity=ed5bf10a6e1ef1630593a1d45f6ad2024dd494d20ce0170f52f5440494a7deb7 space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 release=6 within=5ms spare=24s peers="2 11 7" devices="" times="3.219s 4.258s 6.347s 11.215s 12.995s 15.44s 19.617s 24.917s 25.207s 26.38s"
  script 2 races identity=be1331f23baf2613e3e00c97034e2ef14f72cd56b27a4d3c14220df744d76f8a space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 release=6 within=5ms spare=24s peers="11 7 6" devices="" times="6.24s 9.331s 9.571s 20.062s 21.594s 24.653s 28.565s"
  script 11 races identity=4c2016357c9e75e9b157e18c247c741802c8eccf40d5f12f9d1e1cf3f5fc853d space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 release=6 within=5ms spare=24s peers="7 6 2" devices="" times="8.51s 12.574s 13.323s 13.954s 14.398s 19.679s 20.036s 25.734s 26.96s"
  script 7 races identity=34cb036261b2e05e987e354f95dbf53e1e259e43cc62c397117857697f3cbe4c space=f816db3d607e9cdcd259228cda02d5522835cca4b2062c1c8865a54a9abcae87 release=6 within=5ms spare=24s peers="6 2 11" devices="" times="6.915s 12.788s 13.645s 18.933s 19.238s 20.878s 22.811s 23.872s 24.695s 25.879s 28.206s 28.662s"
  fault power-loss 1.888s 30s hosts=8
  fault offline 11.691s 22.495s from=2,5-8,12 to=1-12
