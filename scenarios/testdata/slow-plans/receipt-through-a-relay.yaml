# Right: a beacon that a partial partition cuts off may still give its receipt through a relay.
lgos-sim-plan: 1
seed: 1623562342280548
nodes: 15
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 15
  duration: 4m7.75s
  sample: 6s
  network:
    kind: regions
    jitter: 0.28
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      device: laptop
      liar:
        kind: trespasser
        gap: 1s
        placement: true
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: outside-beacon
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: outsider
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
        - outsider
      apps:
        - analyses
        - media
        - hub
      operations: 94
      shared:
        - shared
      final: 1.0
    - kind: graph
      groups:
        - owners
        - people
        - outsider
      operations: 41
      drafts: 0.32
      canaries: true
    - kind: contests
      groups:
        - owners
        - people
        - outsider
      of:
        - rival
      by:
        - owners
      at: 19.71s
    - kind: races
      groups:
        - owners
        - people
        - outsider
      operations: 21
    - kind: apps
      groups:
        - owners
      apps:
        - invitations
      operations: 29
      erases: 0.05
      final: 0.1
  faults:
    - kind: offline
      share: 0.28
      begin: 12.096s
      end: 15.946s
    - kind: torn-step
      groups:
        - beacons
      begin: 3.732s
      end: 16.578s
      restart:
        least: 50ms
        most: 780ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 19.71s
      end: 22.71s
    - kind: partial-partition
      groups:
        - outside-beacon
      begin: 10.681s
      end: 24s
      lasting: true
      to:
        - people
    - kind: power-loss
      groups:
        - outsider
      begin: 10.311s
      end: 24s
      lasting: true
      restart:
        least: 13.689s
    - kind: power-loss
      groups:
        - refuge
      begin: 6.966s
      end: 6.986s
      lasting: true
      restart:
        least: 20ms
  node:
    kernel: 6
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
    - {at: 6.081s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 11.12s, by: operator, do: force_checkpoint, with: {beacons: [outside-beacon, beacons]}, reply: [any]}
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 2m0s
plan: |
  calm 4m7.75s
  end 9m7.768s
  sample 6s
  sample 17.984s
  sample 23.984s
  sample 35.984s
  sample 59.984s
  sample 1m47.984s
  sample 3m23.984s
  sample 3m55.734s
  sample 3m55.75s
  sample 4m1.75s
  sample 4m7.75s
  sample 4m13.75s
  sample 4m19.75s
  sample 4m25.75s
  sample 4m31.75s
  sample 4m37.75s
  sample 4m43.75s
  sample 4m49.75s
  sample 4m55.75s
  sample 5m1.75s
  sample 5m7.75s
  sample 5m13.75s
  sample 5m19.75s
  sample 5m25.75s
  sample 5m31.75s
  sample 5m37.75s
  sample 5m43.75s
  sample 5m49.75s
  sample 5m55.75s
  sample 6m1.75s
  sample 6m7.75s
  sample 6m13.75s
  sample 6m19.75s
  sample 6m25.75s
  sample 6m31.75s
  sample 6m37.75s
  sample 6m43.75s
  sample 6m49.75s
  sample 6m55.75s
  sample 7m1.75s
  sample 7m7.75s
  sample 7m13.75s
  sample 7m19.75s
  sample 7m25.75s
  sample 7m31.75s
  sample 7m37.75s
  sample 7m43.75s
  sample 7m49.75s
  sample 7m55.75s
  sample 8m1.75s
  sample 8m7.75s
  sample 8m13.75s
  sample 8m19.75s
  sample 8m25.75s
  sample 8m31.75s
  sample 8m37.75s
  sample 8m43.75s
  sample 8m49.75s
  sample 8m55.75s
  sample 9m1.75s
  sample 9m7.75s
  script 2 core-probe identity=5cbc8d2d2e5ba7fc2fa150fb432d3204d69adcb06d842bc454a6246d9e6a023a space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 attach=true quorum=false
  script 3 core-probe identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 attach=true quorum=false
  script 4 core-probe identity=66ff9f0b2a61dd7aac42a474fe45c864c876b9df37fa7b038f4b7f6982face61 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 attach=true quorum=false
  script 14 collisions identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.063s 2.126s 2.441s 3.991s 5.62s 6.163s 10.066s 3m57.471s 3m57.598s 3m58.59s 3m58.952s 3m59.807s 4m0.433s 4m3.009s 4m4.506s" release=6 final=1 searchable=yes
  script 6 collisions identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.126s 3.184s 4.791s 6.536s 7.596s 10.716s 3m58.59s 3m59.807s 4m0.188s 4m1.511s 4m5.961s 4m6.181s" release=6 final=1 searchable=yes
  script 13 collisions identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.126s 2.215s 2.871s 3.324s 5.975s 8.418s 3m58.59s 3m59.187s 3m59.795s 3m59.807s 4m0.826s 4m0.964s 4m7.295s" release=6 final=1 searchable=yes
  script 1 collisions identity=cdcdd36d4e596951b78d35270dd0885bd7ffb2d4c9720ee8fb1e9a51f0bae7a3 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.126s 3.674s 4.311s 4.362s 4.854s 5.492s 7.191s 7.802s 9.002s 3m56.64s 3m58.59s 3m58.596s 3m59.258s 3m59.807s 4m5.531s 4m6.469s" release=6 final=1 searchable=yes
  script 2 collisions identity=5cbc8d2d2e5ba7fc2fa150fb432d3204d69adcb06d842bc454a6246d9e6a023a space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.126s 2.659s 3s 3.502s 6.166s 6.968s 7.921s 9.57s 9.655s 10.155s 3m58.59s 3m58.867s 3m59.807s 4m0.224s 4m0.519s 4m3.306s 4m6.213s" release=6 final=1 visitors="826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c cdcdd36d4e596951b78d35270dd0885bd7ffb2d4c9720ee8fb1e9a51f0bae7a3" searchable=yes
  script 4 collisions identity=66ff9f0b2a61dd7aac42a474fe45c864c876b9df37fa7b038f4b7f6982face61 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps="analyses media hub" users="f989f7cc53225a5eb0968a3850374596603a98b7cd36cc4fe48ea5cdad23d344 85c0a0a3bb5a1bd41eb4fbf48d35b3cc71a40822b5dcd044cb12cac06ac2173a f768f42b450465b63bfbd3caab3f55d107e2d49f0691b6327a0e23c2efeef086 01e62be08c7491cfa2c493bcbf82af6a613b70f033d7d5a5001d5ef0b97b13d6 348dd080c661222beae942d3b137535830d1621b88a5a15a0de11e9ce782b9dd 4d7c5d83e415dbcc760a8f5f9e144da6f576a8a62394ad563ae2d159a05d4f51" common=3144382023843433518 together="2.126s 3m58.59s 3m59.807s" times="2.126s 3.203s 6.422s 6.633s 11.508s 3m56.559s 3m56.585s 3m58.59s 3m59.305s 3m59.807s 4m0.272s 4m1.409s 4m2.14s 4m2.568s 4m2.952s 4m4.945s" release=6 final=1 visitors="826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c cdcdd36d4e596951b78d35270dd0885bd7ffb2d4c9720ee8fb1e9a51f0bae7a3" searchable=yes
  script 14 graph identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 times="6.673s 8.141s 8.326s 9.458s 11.758s 3m55.806s 3m59.014s 4m2.308s 4m4.028s 4m5.772s 4m6.232s 4m6.848s" drafts=0.32 canaries=yes searchable=yes
  script 6 graph identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 times="5.483s 7.711s 8.314s 9.872s 3m59.005s 3m59.464s 4m0.918s" drafts=0.32 canaries=yes searchable=yes
  script 13 graph identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 times="2.082s 2.832s 3.182s 3.889s 9.644s 10.335s 3m56.371s 3m56.934s 3m58.861s 3m59.095s 4m1.28s" drafts=0.32 canaries=yes searchable=yes
  script 1 graph identity=cdcdd36d4e596951b78d35270dd0885bd7ffb2d4c9720ee8fb1e9a51f0bae7a3 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 times="3.752s 6.985s 7.498s 8.41s 8.916s 10.484s 4m0.701s 4m2.297s 4m2.472s 4m6.309s 4m7.205s" drafts=0.32 canaries=yes searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=setup times="6.57s 3m56.89s" searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=register times=4m4.462s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=register times=4m4.461s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=register times=4m4.463s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=register times=4m4.464s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=values times=4m4.612s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=values times=4m4.611s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=values times=4m4.611s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=values times=4m3.61s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=counter times=4m4.761s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=counter times=4m4.763s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=counter times=4m4.761s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=counter times=4m4.764s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=set times=4m4.912s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=set times=4m4.911s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=set times=4m4.911s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=set times=4m4.914s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=map times=4m5.061s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=map times=4m5.063s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=map times=4m5.061s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=map times=4m5.06s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=text times=4m5.211s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=text times=4m5.212s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=text times=4m5.211s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=text times=4m4.21s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=tree times=4m5.361s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=tree times=4m5.361s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=tree times=4m5.363s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=tree times=4m5.364s searchable=yes
  script 14 contests identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=list times=4m5.512s searchable=yes
  script 6 contests identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=list times=4m5.511s searchable=yes
  script 13 contests identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=list times=4m5.512s searchable=yes
  script 3 contests identity=06a5754b7f054bf6d50ad940dd0c087860bb37ba5f38a7e60f9a9d27c79c799c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 value=list times=4m5.51s searchable=yes
  script 14 roles identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 do=revoke whom=4786dd33cc55cf60ceda022ab107380fa1bee33f5a44519545bc1e300cbb6743 was=member times=4m5.81s searchable=yes
  script 14 races identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 release=6 within=5ms spare=4m2.95s peers="6 13 1" devices="" times="3m56.354s 4m5.022s" searchable=yes
  script 6 races identity=a40c13ea3fc48937fda877169327a975ed8658ed7f35458341d937a1af2e8d8c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 release=6 within=5ms spare=4m2.95s peers="13 1 14" devices="" times="3.514s 3m59.38s 4m0.051s 4m0.084s 4m1.689s" searchable=yes
  script 13 races identity=ecf55b6d6af34212a02c22df16f24c99f43047a2fc5c002eaee61fedbceae49c space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 release=6 within=5ms spare=4m2.95s peers="1 14 6" devices="" times="3m56.026s 3m56.348s 3m58.464s 3m59.371s 4m0.845s 4m1.024s 4m1.731s 4m3.426s 4m4.09s" searchable=yes
  script 1 races identity=cdcdd36d4e596951b78d35270dd0885bd7ffb2d4c9720ee8fb1e9a51f0bae7a3 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 release=6 within=5ms spare=4m2.95s peers="14 6 13" devices="" times="5.228s 11.897s 3m57.311s 3m58.318s 4m1.177s" searchable=yes
  script 14 apps identity=826ac99d584b92596691810933b7a3a9dd02eb96a5ea1c499a5f7af370a5f121 space=78073e57200e7317319e5fb627b4d5cda20081f5ab77e35ebf00d78614b166b2 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="2.515s 2.716s 3.08s 3.227s 4.406s 4.455s 4.698s 6.033s 7.105s 7.739s 9.209s 9.974s 11.751s 3m56.321s 3m56.36s 3m57.715s 3m57.907s 3m58.309s 3m58.809s 3m59.607s 4m0.201s 4m2.905s 4m2.93s 4m3.27s 4m3.764s 4m3.898s 4m4.067s 4m6.024s 4m6.757s" final=0.1 erases=0.05 searchable=yes
  script 1 session
  script 2 session
  script 3 session
  script 4 session
  script 6 session
  script 8 session
  script 10 session
  script 12 session
  script 13 session
  script 14 session
  script 15 session
  script 12 step name=number-1 times=6.081s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 12 step name=number-2 times=11.12s space=project do=force_checkpoint with="{\"beacons\":[\"outside-beacon\",\"beacons\"]}" reply=any
  fault offline 3m55.846s 3m59.696s from=4,10-12 to=1-15
  fault torn-step 4.395252814s 10.818252814s hosts=10 restart=264.038835ms
  fault torn-step 5.563731322s 3m55.736731322s hosts=15 restart=221.742038ms
  fault partition 4m3.46s 4m6.46s from=3,6,13 to=1-2,4-5,7-12,14-15
  fault partial-partition 10.681s 4m7.75s from=8 to=6,13 lasting on=8
  fault power-loss 10.311s 4m7.75s hosts=1 lasting on=1
  fault power-loss 6.966s 6.986s hosts=11 lasting on=11
