# durability: the only beacon of a space counts its own copy of what its services write.
lgos-sim-plan: 1
seed: 3837934896382970
nodes: 5
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 16s
  sample: 4s
  network:
    kind: fixed
    latency: 77ms
    jitter: 0.15
    loss: 0.02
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
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - messenger
        - goals
      operations: 41
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - hub
      operations: 39
      agents: true
      canaries: true
  faults:
    - kind: duplicate
      groups:
        - owners
      begin: 2.596s
      end: 11.379s
      dup: 0.71
  node:
    kernel: 5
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
plan: |
  calm 16s
  end 1m30.9752s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  script 3 collisions identity=ca0a00be5396b4b8dbec54b40e9040949088389f3885631d2bae4506b72ce21e space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps="messenger goals" users="69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555" common=14217162720821689037 together="7.118s 11.037s" times="2.864s 3.992s 7.118s 7.792s 11.037s 12.533s 13.782s"
  script 1 collisions identity=6e6c267bed59b4ed9fb11c33f8583d53ad08e985af7e6784c0b4fb74bc7dbdcd space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps="messenger goals" users="69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555" common=14217162720821689037 together="7.118s 11.037s" times="5.213s 7.118s 9.131s 11.037s 11.054s 12.285s"
  script 2 collisions identity=803ceb18fbe997e5de907e118b63cb63d6f57017482142d18521d368ab8d9153 space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps="messenger goals" users="69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555" common=14217162720821689037 together="7.118s 11.037s" times="3.432s 5.27s 6.502s 6.955s 7.118s 7.913s 11.037s 11.189s 11.581s 14.056s 15.667s"
  script 4 collisions identity=fae2a713b26745044a96ba26ea8589de8ca2ea7c2a7ed7ff90ad3e420e02430a space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps="messenger goals" users="69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555" common=14217162720821689037 together="7.118s 11.037s" times="3.228s 3.25s 5.473s 5.869s 7.118s 7.593s 8.527s 8.89s 9.12s 9.371s 11.037s 11.317s 12.278s 13.492s 15.966s"
  script 3 apps identity=ca0a00be5396b4b8dbec54b40e9040949088389f3885631d2bae4506b72ce21e space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps=hub role=owner others="2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555" first=true agents=true byzantine=false canaries=yes times="2.707s 8.638s 11.194s 11.803s 12.827s 13.225s 13.964s 14.018s 14.742s 15.422s"
  script 1 apps identity=6e6c267bed59b4ed9fb11c33f8583d53ad08e985af7e6784c0b4fb74bc7dbdcd space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps=hub role=member others="478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293 7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555 69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f" first=false agents=true byzantine=false canaries=yes times="3.141s 3.32s 3.7s 4.655s 8.146s 9.242s 9.559s 11.343s 11.409s 13.214s 13.885s 15.641s"
  script 2 apps identity=803ceb18fbe997e5de907e118b63cb63d6f57017482142d18521d368ab8d9153 space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps=hub role=member others="7b9884662d7ef57167241a439c0acfb12ef9ef9641b7aa4df81890e8a2177555 69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff" first=false agents=true byzantine=false canaries=yes times="2.445s 2.567s 4.439s 5.117s 9.679s 12.384s 12.812s 13.612s 14.64s"
  script 4 apps identity=fae2a713b26745044a96ba26ea8589de8ca2ea7c2a7ed7ff90ad3e420e02430a space=7763172ee370bd2cd9911f46abb6752f65590eb6a38264bdddbc30c83cd45d01 apps=hub role=member others="69f51e755515ded97172e4370f415ce9757ba2c670feb0bdadf707f38a55f58f 2014ffdab885069d8f7615772915cf2a5cd7e484f51d339a4680fddfbcbea1ff 478f5e6d720e3a75af0387af73c0c9bc8553627ada430de1a6276bb844797293" first=false agents=true byzantine=false canaries=yes times="2.679s 3.35s 3.52s 3.785s 6.193s 6.504s 9.584s 12.151s"
  fault duplicate 2.596s 11.379s hosts=3 dup=0.71
