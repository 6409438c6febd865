# The voters overtake a forced checkpoint, so a write again needs the beacon that is down.
lgos-sim-plan: 1
seed: 530254652958696
nodes: 11
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.07
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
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
      count: 1
      all: true
      beacon: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - ingestion
        - finality
        - hub
      operations: 83
      shared:
        - shared
      final: 0.5
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 172
      final: 1.0
      leave_final: true
    - kind: chat
      groups:
        - owners
        - people
      operations: 39
      channels: 1
      twice: 0.13
      canaries: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
      operations: 12
  faults:
    - kind: partition
      groups:
        - movers
      begin: 6.971s
      end: 10.508s
    - kind: power-loss
      groups:
        - refuge
      begin: 7.954s
      end: 7.974s
      lasting: true
      restart:
        least: 20ms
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 7.519s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 11.43s, by: operator, do: force_checkpoint, with: {beacons: [beacons]}, reply: [any]}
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
  calm 24s
  end 5m13.917s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  sample 2m36s
  sample 2m42s
  sample 2m48s
  sample 2m54s
  sample 3m0s
  sample 3m6s
  sample 3m12s
  sample 3m18s
  sample 3m24s
  sample 3m30s
  sample 3m36s
  sample 3m42s
  sample 3m48s
  sample 3m54s
  sample 4m0s
  sample 4m6s
  sample 4m12s
  sample 4m18s
  sample 4m24s
  sample 4m30s
  sample 4m36s
  sample 4m42s
  sample 4m48s
  sample 4m54s
  sample 5m0s
  sample 5m6s
  sample 5m12s
  script 2 core-probe identity=2ed0363964d0ca42e07c89bb5dd6139eea1c7ff87303ea43dc78caaec822707e space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 attach=true quorum=false
  script 4 core-probe identity=60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 attach=true quorum=false
  script 5 core-probe identity=b1adb746d05d78e52355289666888f85d2da1aa8b9193f5afd1d4c4500313593 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 attach=true quorum=false
  script 4 collisions identity=60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 apps="ingestion finality hub" users="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 77752b4bbba2208c104a5b908bd2b7ebfab13aaa7f7f602d13927014f774615b d023b1c0be4fd3b26ba89b2b652da97ce787f7ef70197bd872b248d8d4c3af62" common=11392007274328038448 together="2.916s 6.156s 21.324s 22.251s" times="2.587s 2.916s 4.456s 5.177s 6.156s 9.031s 9.061s 9.457s 12.666s 13.012s 13.674s 13.85s 14.056s 14.365s 18.933s 21.324s 22.251s" release=6 final=0.5 searchable=yes
  script 8 collisions identity=c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 apps="ingestion finality hub" users="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 77752b4bbba2208c104a5b908bd2b7ebfab13aaa7f7f602d13927014f774615b d023b1c0be4fd3b26ba89b2b652da97ce787f7ef70197bd872b248d8d4c3af62" common=11392007274328038448 together="2.916s 6.156s 21.324s 22.251s" times="2.08s 2.645s 2.695s 2.916s 4.291s 6.156s 9.531s 11.291s 12.581s 14.619s 16.227s 16.821s 18.415s 18.543s 19.033s 20.104s 21.324s 22.251s" release=6 final=0.5 searchable=yes
  script 9 collisions identity=e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 apps="ingestion finality hub" users="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 77752b4bbba2208c104a5b908bd2b7ebfab13aaa7f7f602d13927014f774615b d023b1c0be4fd3b26ba89b2b652da97ce787f7ef70197bd872b248d8d4c3af62" common=11392007274328038448 together="2.916s 6.156s 21.324s 22.251s" times="2.472s 2.916s 5.126s 6.156s 10.427s 12.103s 13.723s 14.593s 18.293s 18.521s 19.132s 20.912s 21.324s 22.251s 22.269s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=b1adb746d05d78e52355289666888f85d2da1aa8b9193f5afd1d4c4500313593 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 apps="ingestion finality hub" users="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 77752b4bbba2208c104a5b908bd2b7ebfab13aaa7f7f602d13927014f774615b d023b1c0be4fd3b26ba89b2b652da97ce787f7ef70197bd872b248d8d4c3af62" common=11392007274328038448 together="2.916s 6.156s 21.324s 22.251s" times="2.916s 2.924s 3.047s 4.213s 4.456s 5.206s 6.156s 7.747s 8.543s 9.711s 12.527s 12.528s 21.324s 22.251s 22.47s 22.657s" release=6 final=0.5 visitors="60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62" searchable=yes
  script 7 collisions identity=6be9cde9c6e6cda70e06e7845023cc958808973bf241a0af5cf6b4bbc16292e3 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 apps="ingestion finality hub" users="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 77752b4bbba2208c104a5b908bd2b7ebfab13aaa7f7f602d13927014f774615b d023b1c0be4fd3b26ba89b2b652da97ce787f7ef70197bd872b248d8d4c3af62" common=11392007274328038448 together="2.916s 6.156s 21.324s 22.251s" times="2.502s 2.916s 3.543s 6.156s 6.34s 8.805s 12.397s 13.388s 13.693s 13.807s 14.553s 14.722s 15.71s 17.179s 20.872s 21.324s 22.251s" release=6 final=0.5 visitors="60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62" searchable=yes
  script 4 turnover identity=60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 role=owner others="d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430" moving=2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430 links="" device=false agents=false tokens=yes times="2.07s 2.458s 3.023s 3.702s 3.916s 4.699s 5.078s 5.531s 5.652s 6.192s 7.439s 8.11s 8.133s 8.451s 8.719s 9.033s 9.392s 9.516s 9.707s 9.861s 10.757s 10.842s 11.081s 11.995s 13.259s 14.884s 15.317s 16.533s 16.862s 17.911s 19.018s 19.462s 19.597s 19.812s 20.806s 20.906s 21.148s 22.851s 23.508s 23.939s" final=1 leave=final searchable=yes
  script 8 turnover identity=c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 role=member others="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e 2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430" moving=2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430 links="" device=false agents=false tokens=yes times="2.128s 2.776s 3.057s 3.981s 4.135s 4.207s 5.077s 5.437s 5.525s 5.989s 6.052s 7.293s 7.301s 7.853s 7.92s 8.037s 8.103s 8.254s 8.302s 9.167s 9.812s 10.117s 10.302s 10.394s 11.021s 11.076s 11.393s 12.312s 12.381s 12.537s 13.609s 13.943s 14.255s 14.983s 15.317s 15.342s 15.358s 15.469s 15.78s 15.855s 15.886s 16.033s 16.262s 16.634s 18.118s 18.449s 21.212s 21.563s 23.056s 23.989s" final=1 leave=final searchable=yes
  script 9 turnover identity=e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 role=member others="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce 2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430" moving=2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430 links="" device=false agents=false tokens=yes times="3.542s 5.727s 5.787s 6.276s 6.297s 7.025s 7.212s 7.677s 10.115s 10.713s 10.849s 10.959s 11.493s 11.677s 11.728s 12.368s 12.51s 12.78s 12.903s 13.056s 13.582s 13.863s 14.913s 15.191s 15.598s 16.196s 16.58s 16.79s 19.149s 20.808s 21.551s 21.59s 21.657s 21.77s 23.435s" final=1 leave=final searchable=yes
  script 2 turnover identity=2ed0363964d0ca42e07c89bb5dd6139eea1c7ff87303ea43dc78caaec822707e space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 role=member others="70773611848e5d4d07393301e00a26710b6ffdffe61695a9dd7801fa614b2c4e d0ab7a53e27164412f581521b4caf4faaf0dcc6cb3958189809b93f02ac789ce d10e9de80af2570b16850e365c58d96abded935e602b69a30e048b0995bd975e" moving=2a810066b9bdd393dd1bd183964de4f55c5a257c1c0655206f55e990c3369430 links="" device=false agents=false tokens=yes times="2.037s 3.145s 3.618s 3.875s 3.942s 4.868s 4.94s 5.622s 6.246s 6.725s 6.98s 7.343s 7.407s 9.979s 11.133s 11.162s 11.164s 11.932s 12.452s 12.641s 12.768s 12.82s 12.873s 12.951s 13.864s 14.159s 14.265s 15.066s 15.193s 15.224s 15.381s 16.641s 16.708s 17.156s 17.601s 17.688s 18.011s 18.115s 18.168s 18.197s 18.22s 18.799s 19.662s 20.141s 23.014s 23.159s 23.248s" final=1 leave=final searchable=yes
  script 4 chat identity=60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 opens=1 reacts=true watch=no times="2.676s 3.376s 5.037s 8.088s 8.196s 8.261s 12.129s 12.735s 13.637s 15.232s 20.203s 20.38s 22.75s" twice=0.13 canaries=yes final=0.1 searchable=yes
  script 8 chat identity=c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 opens=0 reacts=true watch=no times="2.414s 3.956s 4.608s 7.098s 8.131s 11.83s 12.17s 13.212s 16.633s 17.894s 20.327s 22.834s" twice=0.13 canaries=yes final=0.1 searchable=yes
  script 9 chat identity=e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 opens=0 reacts=true watch=no times="4.924s 5.317s 7.045s 9.929s 10.09s 11.599s 12.353s 12.75s 13.295s 13.807s 16.01s 17.755s 22.049s 22.065s" twice=0.13 canaries=yes final=0.1 searchable=yes
  script 4 finality identity=60e1c78c8e7a513837f63cf293bc98501e93095ca9d1734d8bc7776e577f908a space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 times="13.965s 20.591s 21.203s" searchable=yes
  script 8 finality identity=c916f4b3ef6d931659be1b7d4a256af10f88055072bd4b98e8ac436ada8fa988 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 times="3.515s 10.623s 14.07s 16.058s" searchable=yes
  script 9 finality identity=e5d818c11ba07b570ac63b1d5582192e7d5e07d8aa69d671a45f08cd712fdf62 space=7bc21503a611802b408dc9dc320a4738fcaa470f7f9db9e43bbbd379e49cec28 times="5.414s 12.605s 13.841s 15.232s 19.715s" searchable=yes
  script 2 session
  script 4 session
  script 5 session
  script 6 session
  script 7 session
  script 8 session
  script 9 session
  script 6 step name=number-1 times=7.519s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 6 step name=number-2 times=11.43s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\"]}" reply=any
  fault partition 6.971s 10.508s from=2 to=1,3-11
  fault power-loss 7.954s 7.974s hosts=1 lasting on=1
