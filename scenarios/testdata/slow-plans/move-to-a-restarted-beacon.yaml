# gone: a space moves to a single beacon that has restarted without a record of votes. The checkpoint that makes it the voter
# must have its nonce, so that checkpoints go on and deleted text is erased.
lgos-sim-plan: 1
seed: 1811267822499351
nodes: 11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with gone/not-shown: host 6 has \"the budget is broken #ACLHUCBSBY\", the text of send_message, in view_trash (unencoded), although delete_message deleted it at 17.61806674s (want gone by 2m50.726s, got there at 3m20s) (and 7 more; also violated: liveness property gone/not-stored)"
  nodes: 11
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.34
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: spares
      count: 1
      all: true
      beacon: true
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: backdater
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
  node:
    kernel: 6
    fanout: 2
    page: 16
    limits:
      journal_refused: 4
      replica_debts: 2
      quorum_writes: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
  tail: 3m0s
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 2
  charters:
    - space: project
      version: 2
plan: |
  calm 20s
  end 3m20s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m56.4484s
  sample 3m1.4484s
  sample 3m11.4484s
  script 3 roles identity=88ef3234ef24020259685dbf6e84d9338bee843044a712eb4224c114f60d3281 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 do=view_invalidated whom=40266f6dca1c5503c468c120f2b08653594506b821969b6c77798fefe4c54fbf was=admin times=2s beyond=yes
  script 6 roles identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 do=revoke whom=40266f6dca1c5503c468c120f2b08653594506b821969b6c77798fefe4c54fbf was=admin times=13.623s
  script 6 roles identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 do=revoke whom=40266f6dca1c5503c468c120f2b08653594506b821969b6c77798fefe4c54fbf was=admin times=8.662s
  script 6 roles identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 do=revoke whom=40266f6dca1c5503c468c120f2b08653594506b821969b6c77798fefe4c54fbf was=admin times=15.714s
  script 6 move identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 times=9.135s to=10 acks=1
  script 6 apps identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 apps="chat editor" role=owner others="ca77d59f5783747a09957c38456dee49c59a5d19db365361792a3190cef8b1ba dad6b2e91af00b681a4586d88fe7e9c955b55ba94dbce904f4bd6b03b1ce0180 fc197d1049f02c065dd116230c4e37f467c927673668172365ad659748fb66fa 5087b8f3e7491f7e9441978200ae5f980854330079fd21a306298ecc52ff3b14" first=true agents=false byzantine=false canaries=no times="2.47s 2.674s 4.613s 4.991s 5.737s 5.79s 6.157s 6.808s 8.289s 14.282s 14.734s 15.029s 15.179s 15.638s 15.831s 17.08s 17.61s 17.629s 18.985s" final=0.1 trash=0.35 erases=0.1 closes=0.2 curates=0.15 tokens=yes
  script 8 apps identity=08a8631be222ba505f586790c26f91532989ec808e09f5984b7b98204d915d73 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 apps="chat editor" role=member others="dad6b2e91af00b681a4586d88fe7e9c955b55ba94dbce904f4bd6b03b1ce0180 fc197d1049f02c065dd116230c4e37f467c927673668172365ad659748fb66fa 5087b8f3e7491f7e9441978200ae5f980854330079fd21a306298ecc52ff3b14 9b71b4da10cbe0307fb330a1d7bbd04e2f45495534952bb9cbe620820c548e98" first=false agents=false byzantine=false canaries=no times="2.133s 3.462s 5.668s 5.786s 5.894s 6.834s 6.884s 7.143s 7.322s 7.758s 9.711s 11.748s 12.728s 12.822s 13.366s 14.328s 15.044s 15.448s 15.582s 16.217s 16.778s 17.133s 17.737s 18.354s 18.443s 19.148s 19.716s 19.746s" final=0.1 trash=0.35 erases=0.1 closes=0.2 curates=0.15 tokens=yes
  script 9 apps identity=7ce3419f8a868d52bf8ea4cad911c6618b405aa5791f8465c15329f1dd388b2c space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 apps="chat editor" role=member others="fc197d1049f02c065dd116230c4e37f467c927673668172365ad659748fb66fa 5087b8f3e7491f7e9441978200ae5f980854330079fd21a306298ecc52ff3b14 9b71b4da10cbe0307fb330a1d7bbd04e2f45495534952bb9cbe620820c548e98 ca77d59f5783747a09957c38456dee49c59a5d19db365361792a3190cef8b1ba" first=false agents=false byzantine=false canaries=no times="2.797s 3.574s 3.666s 4.329s 4.733s 5.646s 5.916s 7.905s 8.219s 9.022s 9.103s 10.237s 10.331s 10.911s 11.431s 12.585s 13.073s 13.819s 13.888s 14.579s 14.923s 15.045s 16.465s" final=0.1 trash=0.35 erases=0.1 closes=0.2 curates=0.15 tokens=yes
  script 11 apps identity=331584c34b49d22e53903b75d1cc38f0aa94fca7fa6a222ec8ab1e6e98127981 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 apps="chat editor" role=member others="5087b8f3e7491f7e9441978200ae5f980854330079fd21a306298ecc52ff3b14 9b71b4da10cbe0307fb330a1d7bbd04e2f45495534952bb9cbe620820c548e98 ca77d59f5783747a09957c38456dee49c59a5d19db365361792a3190cef8b1ba dad6b2e91af00b681a4586d88fe7e9c955b55ba94dbce904f4bd6b03b1ce0180" first=false agents=false byzantine=false canaries=no times="2.622s 3.565s 4.977s 5.285s 5.946s 7.57s 7.742s 7.932s 8.012s 8.328s 8.784s 11.076s 11.201s 12.004s 12.97s 14.005s 14.293s 17.816s 18.115s 18.597s" final=0.1 trash=0.35 erases=0.1 closes=0.2 curates=0.15 tokens=yes
  script 4 apps identity=49b44631413da29fe1ce931c5a34387cd0afc9208ff0472bbd31ee9ad59d1fa4 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 apps="chat editor" role=member others="9b71b4da10cbe0307fb330a1d7bbd04e2f45495534952bb9cbe620820c548e98 ca77d59f5783747a09957c38456dee49c59a5d19db365361792a3190cef8b1ba dad6b2e91af00b681a4586d88fe7e9c955b55ba94dbce904f4bd6b03b1ce0180 fc197d1049f02c065dd116230c4e37f467c927673668172365ad659748fb66fa" first=false agents=false byzantine=false canaries=no times="2.176s 3.578s 3.671s 4.493s 4.814s 5.324s 6.331s 6.801s 8.437s 8.771s 9.152s 9.92s 10.889s 11.095s 11.623s 11.799s 12.859s 13.27s 16.135s 16.404s 17.248s 17.74s 17.798s 17.916s 18.487s 19.047s" final=0.1 trash=0.35 erases=0.1 closes=0.2 curates=0.15 tokens=yes
  script 6 upgrade identity=dcddf0a6ac681a6126c1f244c9ee49726c049a040437dece24971b9b0a02dfb2 space=dc7854af6951f67f8b6f6380f68fe02db4c5782ab292985e870fd70af1c64eb3 times="4.13s 5.13s 6.13s 7.13s 8.13s 9.13s 10.13s 11.13s 12.13s 13.13s 14.13s 15.13s 16.13s 17.13s 18.13s 19.13s" retention_ms=15000
  fault power-loss 1.601s 7.552s hosts=1,3,6,8,10 after commit nth=4 on=1,3,6,8,10 for=118.89341ms
