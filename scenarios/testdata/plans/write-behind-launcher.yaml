lgos-sim-plan: 1
seed: 553338400246415
nodes: 13
device: ""
scenario:
  name: generated
  about: A full disk refuses the launcher's commit, which aborts the user's write.
  nodes: 13
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.27
    loss: 0.02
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
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 82
    - kind: races
      groups:
        - owners
        - people
        - deployed
      operations: 25
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 1.87s
      end: 30s
      restart:
        least: 28.13s
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 30s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: clock-jump
      groups:
        - relays
        - owners
      begin: 19.049s
      end: 28.481s
      most: 24h0m0s
      back: 0.5
    - kind: bad-hosting
      groups:
        - deployed
      begin: 0s
      end: 8.413s
      serves: nothing
    - kind: full-disk
      groups:
        - deployed
      begin: 5.279s
      end: 24.012s
    - kind: full-disk
      groups:
        - beacons
      begin: 2.322s
      end: 22.135s
      room: 223
      reported: true
  node:
    kernel: 5
    fanout: 2
    strategy: gossipsub
    page: 16
    rollback_window: 1.29s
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.523s
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 5.787s
    publish:
      - at: 2.547s
        release: "5"
        percent: 100
      - at: 26.699s
        percent: 100
plan: |
  calm 30s
  end 2m39.80632s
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
  sample 2m30s
  sample 2m37.5s
  script 4 graph identity=5ddd5a581edf5458f90006fcef522f51c38426349a1b47ea0b290ea8b305dfb4 space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="5.786s 8.765s 10.366s 11.407s 11.581s 14.387s 14.774s 16.996s 19.255s 20.787s 22.322s 25.113s 26.417s"
  script 11 graph identity=5c31ae9424e2697833af8d87ee76ab3e4ff123eb7dcde4c6a0eea763b3468a6a space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="2.392s 2.644s 4.061s 5.784s 6.895s 7.631s 11.798s 13.323s 14.781s 15.645s 15.995s 17.369s 18.153s 18.318s 20.217s 21.044s 22.601s 24.766s"
  script 13 graph identity=60691dbd5c11c2614654edb337cd6cdf7e5819d14bf8594a276a3bdac7b7ad6f space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="3.573s 4.675s 11.914s 11.969s 12.493s 13.19s 14.21s 15.065s 19.394s 19.651s 21.97s 23.828s 23.918s 27.529s 28.977s"
  script 1 graph identity=30b17da6eba635c4d7baea17e99c713fbd272178bcf637833b8012aeb311ffd3 space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="2.21s 4.554s 8.065s 16.571s 17.379s 17.455s 19.713s 21.204s 21.706s 24.194s 26.358s"
  script 7 graph identity=8ed924653b6b1b0cd36c867c0e97a6f439759c8c175181359ca77223bd62a08c space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="2.091s 2.594s 19.4s 23.47s 23.571s 24.741s 25.228s 29.548s"
  script 10 graph identity=513d3605e6b8ab272622209c2439924d56488eedebc0a84d7c4d091ac0ab084a space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 times="3.99s 6.564s 7.056s 7.643s 9.13s 10.713s 11.852s 18.292s 19.348s 19.383s 20.18s 20.657s 20.831s 21.129s 23.674s 24.236s 29.866s"
  script 4 races identity=5ddd5a581edf5458f90006fcef522f51c38426349a1b47ea0b290ea8b305dfb4 space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=5 within=5ms spare=24s peers="11 13 1 7 10" devices="" times="2.305s 17.125s 18.74s"
  script 11 races identity=5c31ae9424e2697833af8d87ee76ab3e4ff123eb7dcde4c6a0eea763b3468a6a space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=5 within=5ms spare=24s peers="13 1 7 10 4" devices="" times="3.955s 6.125s 6.31s 15.701s 16.96s 19.755s 22.627s 23.391s"
  script 13 races identity=60691dbd5c11c2614654edb337cd6cdf7e5819d14bf8594a276a3bdac7b7ad6f space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=5 within=5ms spare=24s peers="1 7 10 4 11" devices="" times="2.884s 6.803s 8.34s 12.732s 13.645s"
  script 1 races identity=30b17da6eba635c4d7baea17e99c713fbd272178bcf637833b8012aeb311ffd3 space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=4 within=5ms spare=24s peers="7 10 4 11 13" devices="" times="8.334s 12.858s 19.452s"
  script 7 races identity=8ed924653b6b1b0cd36c867c0e97a6f439759c8c175181359ca77223bd62a08c space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=4 within=5ms spare=24s peers="10 4 11 13 1" devices="" times="19.719s 26.186s 27.409s 29.193s"
  script 10 races identity=513d3605e6b8ab272622209c2439924d56488eedebc0a84d7c4d091ac0ab084a space=d1fe86c56410a31a7814f6586640cc51db675b3375d6f558fd2573e4c0123862 release=4 within=5ms spare=24s peers="4 11 13 1 7" devices="" times="18.323s 20.255s"
  fault power-loss 1.87s 30s hosts=12
  fault tab-crash 5.827355664s 6.165569797s hosts=1
  fault tab-crash 15.251458864s 15.495317147s hosts=1
  fault tab-crash 22.88673838s 23.252433286s hosts=1
  fault tab-crash 6.419503423s 6.496284276s hosts=7
  fault tab-crash 12.817444897s 13.129110668s hosts=7
  fault tab-crash 27.77897247s 28.167177682s hosts=7
  fault tab-crash 10.344958955s 10.555523186s hosts=10
  fault tab-crash 16.735548347s 16.849676394s hosts=10
  fault tab-crash 26.439780795s 26.507846622s hosts=10
  fault clock-jump 27.010260034s 27.010260034s hosts=4 jump=18h3m41.279693556s
  fault clock-jump 24.637720248s 24.637720248s hosts=6 jump=17m3.499622885s
  fault bad-hosting 0s 8.413s hosts=1,7,10 serves=nothing
  fault full-disk 5.279s 24.012s hosts=1,7,10
  fault full-disk 2.322s 22.135s hosts=2-3,5 room=223 reported=true
