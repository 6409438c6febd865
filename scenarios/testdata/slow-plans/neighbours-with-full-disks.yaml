# durability: a write need not become durable while too few neighbours of its author have room.
lgos-sim-plan: 1
seed: 166366567455871
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 1m21.896s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.36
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
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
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
  work:
    - kind: graph
      groups:
        - owners
        - people
      operations: 86
      drafts: 0.15
    - kind: races
      groups:
        - owners
        - people
      operations: 33
      devices:
        - devices
  faults:
    - kind: offline
      groups:
        - signaling
        - owners
      begin: 8.305s
      end: 9.983s
    - kind: nat-rebinding
      share: 0.62
      begin: 3s
      end: 13s
    - kind: power-loss
      share: 0.54
      begin: 9.507s
      end: 12.524s
      times: 1
      restart:
        least: 50ms
        most: 892ms
    - kind: tab-crash
      share: 0.31
      begin: 184ms
      end: 9.716s
      times: 2
      restart:
        least: 50ms
        most: 176ms
    - kind: tab-crash
      groups:
        - people
      begin: 9.42s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: full-disk
      groups:
        - owners
      begin: 15.617s
      end: 22s
      lasting: true
  node:
    kernel: 6
    fanout: 2
    page: 16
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
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 1m21.896s
  end 5m17.12232s
  sample 5.5s
  sample 14.92s
  sample 20.42s
  sample 31.42s
  sample 53.42s
  sample 1m9.316s
  sample 1m10.896s
  sample 1m16.396s
  sample 1m21.896s
  sample 1m27.396s
  sample 1m32.896s
  sample 1m38.396s
  sample 1m43.896s
  sample 1m49.396s
  sample 1m54.896s
  sample 2m0.396s
  sample 2m5.896s
  sample 2m11.396s
  sample 2m16.896s
  sample 2m22.396s
  sample 2m27.896s
  sample 2m33.396s
  sample 2m38.896s
  sample 2m44.396s
  sample 2m49.896s
  sample 2m55.396s
  sample 3m0.896s
  sample 3m6.396s
  sample 3m11.896s
  sample 3m17.396s
  sample 3m22.896s
  sample 3m28.396s
  sample 3m33.896s
  sample 3m39.396s
  sample 3m44.896s
  sample 3m50.396s
  sample 3m55.896s
  sample 4m1.396s
  sample 4m6.896s
  sample 4m12.396s
  sample 4m17.896s
  sample 4m23.396s
  sample 4m28.896s
  sample 4m34.396s
  sample 4m39.896s
  sample 4m45.396s
  sample 4m50.896s
  sample 4m56.396s
  sample 5m1.896s
  sample 5m7.396s
  sample 5m12.896s
  script 1 core-probe identity=20d2debe689b7c21268bc791f06df084d3e695cb984da9018c1427ffcef37e11 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 attach=true quorum=false
  script 4 core-probe identity=90e781a7be54ca40ce881512b287adf4dfaef3d71bbfb74ce4f8ce6c0c144d68 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 attach=true quorum=false
  script 5 core-probe identity=6643c642804a058e39142013e12ce73adf7859749a41a99663e13afe12a4ff05 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 attach=true quorum=false
  script 3 graph identity=411b90592ec267b88c7d23d7a55c94e4933450d6ad3afc2069a1161887799489 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="3.644s 5.934s 6.269s 6.361s 1m10.534s 1m10.551s 1m16.135s 1m16.153s 1m17.546s 1m20.697s" drafts=0.15
  script 7 graph identity=e11b12b0a05341bd739a46493c0f9e44e17e09b10a81dea47f7ce0bd8d8bc62d space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="4.458s 8.564s 8.978s 1m10.333s 1m10.682s 1m10.814s 1m12.757s 1m12.833s 1m13.61s 1m14.202s 1m16.323s 1m16.881s 1m17.687s 1m19.65s 1m20.664s 1m21.667s 1m21.755s" drafts=0.15
  script 4 graph identity=90e781a7be54ca40ce881512b287adf4dfaef3d71bbfb74ce4f8ce6c0c144d68 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="2.142s 2.467s 4.041s 4.241s 5.95s 8.304s 1m11.438s 1m12.635s 1m17.024s 1m17.2s 1m18.939s 1m20.016s 1m20.966s" drafts=0.15
  script 5 graph identity=6643c642804a058e39142013e12ce73adf7859749a41a99663e13afe12a4ff05 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="5.077s 5.978s 6.742s 8.32s 8.458s 8.683s 1m11.162s 1m11.223s 1m12.006s 1m15.085s 1m20.445s" drafts=0.15
  script 6 graph identity=ea99c83162cdf0b5ce595c53d843d93f9457c3753169a0cc73800e8cbc442de9 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="2.245s 3.994s 5.541s 8.199s 1m9.654s 1m9.933s 1m10.184s 1m11.872s 1m15.282s 1m16.069s 1m17.395s 1m20.126s 1m20.915s" drafts=0.15
  script 8 graph identity=071ac0a10923399bef73de1410dd33fc143b10053ab9c41b01c69d8d69113d67 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 times="3.713s 4.023s 7.299s 7.679s 8.254s 1m9.662s 1m9.726s 1m10.24s 1m12.012s 1m12.229s 1m12.835s 1m13.373s 1m14.939s 1m16.068s 1m16.073s 1m16.492s 1m16.98s 1m18.395s 1m18.925s 1m19.101s 1m19.693s 1m20.925s" drafts=0.15
  script 3 races identity=411b90592ec267b88c7d23d7a55c94e4933450d6ad3afc2069a1161887799489 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="7 4 5 6 8" devices=1 times="5.881s 1m9.802s 1m16.747s 1m19.892s"
  script 7 races identity=e11b12b0a05341bd739a46493c0f9e44e17e09b10a81dea47f7ce0bd8d8bc62d space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="4 5 6 8 3" devices=1 times="2.051s 1m10.923s 1m13.165s 1m13.239s 1m18.767s"
  script 4 races identity=90e781a7be54ca40ce881512b287adf4dfaef3d71bbfb74ce4f8ce6c0c144d68 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="5 6 8 3 7" devices=1 times="7.848s 8.21s 9.246s 1m9.528s 1m17.859s 1m21.586s 1m21.63s"
  script 5 races identity=6643c642804a058e39142013e12ce73adf7859749a41a99663e13afe12a4ff05 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="6 8 3 7 4" devices=1 times="5.026s 7.381s 7.725s 1m9.79s 1m10.335s 1m13.369s"
  script 6 races identity=ea99c83162cdf0b5ce595c53d843d93f9457c3753169a0cc73800e8cbc442de9 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="8 3 7 4 5" devices=1 times="3.609s 1m9.545s 1m11.534s 1m12.903s 1m15.801s 1m20.217s"
  script 8 races identity=071ac0a10923399bef73de1410dd33fc143b10053ab9c41b01c69d8d69113d67 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107 release=6 within=5ms spare=1m17.496s peers="3 7 4 5 6" devices=1 times="3.247s 3.362s 1m11.868s 1m17.041s 1m19.396s"
  script 1 races identity=20d2debe689b7c21268bc791f06df084d3e695cb984da9018c1427ffcef37e11 space=e387529eed16423518bfc3b63da9c853d6e17c20e6ecfe4884178af1889f8107
  fault offline 8.305s 1m9.879s from=2-3,7 to=1-9
  fault nat-rebinding 6.565759846s 1m11.461759846s hosts=1
  fault nat-rebinding 4.510512853s 1m9.406512853s hosts=2
  fault nat-rebinding 7.012199204s 1m11.908199204s hosts=4
  fault nat-rebinding 5.140313443s 1m10.036313443s hosts=6
  fault nat-rebinding 3.585592258s 8.585592258s hosts=8
  fault nat-rebinding 5.09550196s 1m9.99150196s hosts=9
  fault power-loss 1m10.043301379s 1m10.727903565s hosts=2-4,6,8
  fault tab-crash 3.233830068s 3.409601276s hosts=2
  fault tab-crash 8.977660369s 9.041584393s hosts=2
  fault tab-crash 1.352670989s 1.469347104s hosts=8
  fault tab-crash 7.427005923s 7.523892764s hosts=8
  fault tab-crash 4.579669041s 4.73769074s hosts=9
  fault tab-crash 6.831859874s 6.91724292s hosts=9
  fault tab-crash 1m13.026613989s 1m13.234112879s hosts=4
  fault tab-crash 1m15.330682114s 1m15.403736194s hosts=5
  fault tab-crash 1m16.93361259s 1m17.023567394s hosts=6
  fault tab-crash 1m19.913977828s 1m20.160105294s hosts=8
  fault full-disk 1m15.513s 1m21.896s hosts=3,7 lasting on=3,7
