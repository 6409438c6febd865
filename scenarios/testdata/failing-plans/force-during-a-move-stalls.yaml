lgos-sim-plan: 1
seed: 2245867040461964
nodes: 11
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: No checkpoint follows a force during a move. The cause is open.
  nodes: 11
  duration: 25s
  sample: 6.25s
  network:
    kind: regions
    jitter: 0.25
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
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: shuffler
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - finality
        - graph
      operations: 71
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - invitations
      operations: 58
      canaries: true
      trash: 0.16
      erases: 0.12
      curates: 0.15
      tokens: true
      final: 1.0
    - kind: finality
      groups:
        - owners
        - people
      operations: 6
      force:
        - owners
  faults:
    - kind: clock-skew
      groups:
        - signaling
        - owners
      begin: 9.292s
      end: 20.839s
      most: 24h0m0s
    - kind: partition
      share: 0.33
      begin: 832ms
      end: 17.065s
    - kind: restored-disk
      groups:
        - beacons
      begin: 3s
      end: 5s
      backup: 2s
      restart:
        least: 200ms
    - kind: power-loss
      groups:
        - beacons
      begin: 748ms
      end: 22.419s
      trigger:
        after: commit
        nth: 5
      times: 1
      restart:
        least: 50ms
        most: 961ms
    - kind: offline
      share: 0.52
      begin: 6.887s
      end: 19.27s
  node:
    kernel: 6
    strangers: true
    strategy: gossipsub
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 17s, by: operator, do: place_space, with: {acks: 2, beacons: [refuge]}, reply: [any]}
    - {at: 21.487s, by: operator, do: force_checkpoint, with: {acks: 2, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 15s
plan: |
  calm 25s
  end 4m25s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 37.5s
  sample 43.75s
  sample 50s
  sample 56.25s
  sample 1m2.5s
  sample 1m8.75s
  sample 1m15s
  sample 1m21.25s
  sample 1m27.5s
  sample 1m33.75s
  sample 1m40s
  sample 1m46.25s
  sample 1m52.5s
  sample 1m58.75s
  sample 2m5s
  sample 2m11.25s
  sample 2m17.5s
  sample 2m23.75s
  sample 2m30s
  sample 2m36.25s
  sample 2m42.5s
  sample 2m48.75s
  sample 2m55s
  sample 3m3.513s
  sample 3m9.763s
  sample 3m22.263s
  sample 3m47.263s
  script 10 collisions identity=5b1df10a57d771a18dcb32cb14300255cbec0c8652321df951a46c23bd356672 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps="finality graph" users="f49aa94c2c62a912908055c03aec00ee0d55b405776ab5dc1c21abd4efcc3009 047df89a552a68a63f436942a9bbbb9652d1d0176bd2864f630297245b54ad82 f0998d7fc053ba3635925c758d647f7f4e6908750be665198b4d85e020a594ff" common=16344694960328492257 together="3.914s 12.773s 16.285s 16.804s 21.868s" times="2.198s 3.914s 4.316s 4.326s 6.318s 7.649s 8.837s 12.078s 12.773s 12.816s 13.464s 14.745s 14.833s 16.285s 16.297s 16.414s 16.699s 16.804s 19.684s 20.877s 21.868s 22.719s 23.385s 23.943s" release=6 final=1 searchable=yes
  script 1 collisions identity=271a6cd3f3e2e9e3996b4f042d17610d43c7f8d3e0424330b6b4249b2136eb97 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps="finality graph" users="f49aa94c2c62a912908055c03aec00ee0d55b405776ab5dc1c21abd4efcc3009 047df89a552a68a63f436942a9bbbb9652d1d0176bd2864f630297245b54ad82 f0998d7fc053ba3635925c758d647f7f4e6908750be665198b4d85e020a594ff" common=16344694960328492257 together="3.914s 12.773s 16.285s 16.804s 21.868s" times="3.233s 3.914s 4.406s 4.928s 6.504s 6.561s 7.016s 8.222s 10.451s 12.238s 12.773s 12.895s 13.01s 16.285s 16.703s 16.804s 17.437s 17.676s 18.221s 20.795s 21.868s 22.298s 22.942s 23.023s 24.772s 24.982s" release=6 final=1 searchable=yes
  script 9 collisions identity=f03f517711239efc856905e13f371d200f77c7266b165b13fa2127b5e73b93c0 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps="finality graph" users="f49aa94c2c62a912908055c03aec00ee0d55b405776ab5dc1c21abd4efcc3009 047df89a552a68a63f436942a9bbbb9652d1d0176bd2864f630297245b54ad82 f0998d7fc053ba3635925c758d647f7f4e6908750be665198b4d85e020a594ff" common=16344694960328492257 together="3.914s 12.773s 16.285s 16.804s 21.868s" times="2.356s 3.296s 3.843s 3.914s 8.947s 12.773s 12.924s 14.047s 16.285s 16.804s 17.179s 18.334s 19.217s 21.627s 21.868s 22.084s 24.591s 24.636s 24.793s" release=6 final=1 searchable=yes
  script 10 apps identity=5b1df10a57d771a18dcb32cb14300255cbec0c8652321df951a46c23bd356672 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps=invitations role=owner others="047df89a552a68a63f436942a9bbbb9652d1d0176bd2864f630297245b54ad82 f0998d7fc053ba3635925c758d647f7f4e6908750be665198b4d85e020a594ff" first=true agents=false byzantine=false canaries=yes times="3.184s 3.645s 3.871s 3.94s 4.629s 5.955s 7.502s 7.951s 9.776s 11.1s 11.378s 11.913s 12.434s 13.926s 14.967s 15.302s 16.315s 16.486s 17.354s 17.69s 20.768s 24.102s 24.436s" final=1 trash=0.16 erases=0.12 curates=0.15 tokens=yes searchable=yes
  script 1 apps identity=271a6cd3f3e2e9e3996b4f042d17610d43c7f8d3e0424330b6b4249b2136eb97 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps=invitations role=member others="f0998d7fc053ba3635925c758d647f7f4e6908750be665198b4d85e020a594ff f49aa94c2c62a912908055c03aec00ee0d55b405776ab5dc1c21abd4efcc3009" first=false agents=false byzantine=false canaries=yes times="3.3s 4.589s 7.493s 7.864s 8.026s 8.283s 8.41s 9.298s 13.551s 15.67s 15.994s 17.055s 17.402s 19.541s 20.522s 21.485s" final=1 trash=0.16 erases=0.12 curates=0.15 tokens=yes searchable=yes
  script 9 apps identity=f03f517711239efc856905e13f371d200f77c7266b165b13fa2127b5e73b93c0 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 apps=invitations role=member others="f49aa94c2c62a912908055c03aec00ee0d55b405776ab5dc1c21abd4efcc3009 047df89a552a68a63f436942a9bbbb9652d1d0176bd2864f630297245b54ad82" first=false agents=false byzantine=false canaries=yes times="3.108s 3.511s 4.238s 4.371s 4.644s 4.883s 7.057s 7.168s 8.128s 8.562s 9.285s 10.159s 11.214s 14.052s 16.208s 18.99s 22.776s 23.817s 24.778s" final=1 trash=0.16 erases=0.12 curates=0.15 tokens=yes searchable=yes
  script 10 finality identity=5b1df10a57d771a18dcb32cb14300255cbec0c8652321df951a46c23bd356672 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 times="5.139s 13.759s" searchable=yes
  script 1 finality identity=271a6cd3f3e2e9e3996b4f042d17610d43c7f8d3e0424330b6b4249b2136eb97 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 times=6.074s searchable=yes
  script 9 finality identity=f03f517711239efc856905e13f371d200f77c7266b165b13fa2127b5e73b93c0 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 times="3.078s 15.896s 20.69s" searchable=yes
  script 10 finality identity=5b1df10a57d771a18dcb32cb14300255cbec0c8652321df951a46c23bd356672 space=93d352aa352279bbaefb93df8c3d4defb1d3d25094ddad5bd4d66566de064dc0 times="3s 5s 7s 9s 11s 13s 15s 17s 19s 21s 23s 25s" force=yes searchable=yes
  script 1 session
  script 8 session
  script 9 session
  script 10 session
  script 8 step name=number-1 times=17s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 8 step name=number-2 times=21.487s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault clock-skew 9.292s 20.839s hosts=4 skew=-2h5m2.574353502s
  fault clock-skew 9.292s 20.839s hosts=10 skew=8h44m20.92214006s
  fault partition 832ms 17.065s from=3,6-7,10 to=1-2,4-5,8-9,11
  fault restored-disk 3.085925038s 3.285925038s hosts=7 backup=2s
  fault power-loss 748ms 22.419s hosts=7 after commit nth=5 on=7 for=402.522131ms
  fault offline 6.887s 19.27s from=1-2,4,7,10-11 to=1-11
