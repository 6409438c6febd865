# A phone with a downlink of 64 kbit/s returns to photos and a backlog, and leaves the mesh. It declined the answer to its last probe, so
# the author took each later answer for that of the next grant, and repeated requests that were still queued (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 2926080423483809
nodes: 3
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 3
  duration: 48s
  sample: 24s
  network:
    kind: fixed
    latency: 47ms
    jitter: 0.28
    loss: 0.01
    reorder: 0.09
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    unreliable: shared
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 64 kbit/s
  work:
    - kind: focus
      groups:
        - owners
        - people
        - travellers
      subjects:
        - files
      operations: 6
      until: 43.243s
      phases:
        - begin: 44.924s
          end: 44.928s
          groups:
            - owners
            - people
          moves: 2
        - begin: 43.243s
          end: 43.247s
          groups:
            - owners
            - people
          moves: 3
    - kind: broadcasts
      groups:
        - travellers
      operations: 66
      begin: 32.437s
      every: 209ms
      bytes: 5818
    - kind: broadcasts
      groups:
        - people
      operations: 66
      begin: 32.437s
      every: 209ms
      bytes: 1575
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 20
      photos: 1.0
      tokens: true
  faults:
    - kind: partial-partition
      groups:
        - owners
      begin: 39.223s
      end: 48s
      to:
        - people
    - kind: offline
      groups:
        - travellers
      begin: 32.437s
      end: 46.255s
    - kind: tab-crash
      groups:
        - travellers
      begin: 22.854s
      end: 48s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 2
  disk:
    strict: 20ms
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 48s
  end 5m12.62968s
  sample 24s
  sample 48s
  sample 1m12s
  sample 1m36s
  sample 2m0s
  sample 2m24s
  sample 2m48s
  sample 3m12s
  sample 3m36s
  sample 4m0s
  sample 4m24s
  sample 4m48s
  sample 5m12s
  script 3 focus identity=c37adc98867342955b1618282e8554a60449fb420120e3659ce19f2fa9a6e154 space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea subjects=files users="f470f5e3d4717e43024cd1360e23c9f7f7990226ac2b14492199eea1bd269cd6 4714de83b76f39d13c233712c461a855afb44bac2079855cd2ef81b0417fc3cb 4cf10aaf79f3e6df0a150a8bd6cda55e6f2905e48b9f3a52ae275ced768e943f" taste=1571590691745292845 role=owner release=6 first=yes device=yes views=24.369s times="300ms 15.185s 17.282s 18.801s 19.497s 21.703s 22.078s 43.243s 43.246s 43.246s 44.925s 44.925s" searchable=yes
  script 1 focus identity=047c03847569e5a32c6847718b241688b08f2f8c9f2829e6ab6bf7748cd3728a space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea subjects=files users="f470f5e3d4717e43024cd1360e23c9f7f7990226ac2b14492199eea1bd269cd6 4714de83b76f39d13c233712c461a855afb44bac2079855cd2ef81b0417fc3cb 4cf10aaf79f3e6df0a150a8bd6cda55e6f2905e48b9f3a52ae275ced768e943f" taste=1571590691745292845 role=member release=6 device=yes views=23.627s times="43.244s 43.246s 43.246s 44.924s 44.925s" searchable=yes
  script 2 focus identity=4d379d76b529be0617f9105a48db97f048d304a21eac9267afd69cbd21dd77f9 space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea subjects=files users="f470f5e3d4717e43024cd1360e23c9f7f7990226ac2b14492199eea1bd269cd6 4714de83b76f39d13c233712c461a855afb44bac2079855cd2ef81b0417fc3cb 4cf10aaf79f3e6df0a150a8bd6cda55e6f2905e48b9f3a52ae275ced768e943f" taste=1571590691745292845 role=member release=6 device=yes views=24.48s times="" searchable=yes
  script 2 broadcasts identity=4d379d76b529be0617f9105a48db97f048d304a21eac9267afd69cbd21dd77f9 space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea times="32.437s 32.646s 32.855s 33.064s 33.273s 33.482s 33.691s 33.9s 34.109s 34.318s 34.527s 34.736s 34.945s 35.154s 35.363s 35.572s 35.781s 35.99s 36.199s 36.408s 36.617s 36.826s 37.035s 37.244s 37.453s 37.662s 37.871s 38.08s 38.289s 38.498s 38.707s 38.916s 39.125s 39.334s 39.543s 39.752s 39.961s 40.17s 40.379s 40.588s 40.797s 41.006s 41.215s 41.424s 41.633s 41.842s 42.051s 42.26s 42.469s 42.678s 42.887s 43.096s 43.305s 43.514s 43.723s 43.932s 44.141s 44.35s 44.559s 44.768s 44.977s 45.186s 45.395s 45.604s 45.813s 46.022s" bytes=5818 searchable=yes
  script 1 broadcasts identity=047c03847569e5a32c6847718b241688b08f2f8c9f2829e6ab6bf7748cd3728a space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea times="32.437s 32.646s 32.855s 33.064s 33.273s 33.482s 33.691s 33.9s 34.109s 34.318s 34.527s 34.736s 34.945s 35.154s 35.363s 35.572s 35.781s 35.99s 36.199s 36.408s 36.617s 36.826s 37.035s 37.244s 37.453s 37.662s 37.871s 38.08s 38.289s 38.498s 38.707s 38.916s 39.125s 39.334s 39.543s 39.752s 39.961s 40.17s 40.379s 40.588s 40.797s 41.006s 41.215s 41.424s 41.633s 41.842s 42.051s 42.26s 42.469s 42.678s 42.887s 43.096s 43.305s 43.514s 43.723s 43.932s 44.141s 44.35s 44.559s 44.768s 44.977s 45.186s 45.395s 45.604s 45.813s 46.022s" bytes=1575 searchable=yes
  script 3 apps identity=c37adc98867342955b1618282e8554a60449fb420120e3659ce19f2fa9a6e154 space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea apps=chat role=owner others=4cf10aaf79f3e6df0a150a8bd6cda55e6f2905e48b9f3a52ae275ced768e943f first=true agents=false byzantine=false canaries=no times="17.275s 19.567s 21.496s 36.463s 37.291s 39.043s 46.114s" photos=1 tokens=yes searchable=yes
  script 2 apps identity=4d379d76b529be0617f9105a48db97f048d304a21eac9267afd69cbd21dd77f9 space=ff1f4f62fb48e242a2f4a6c82a51c720387a7941de594b0d6c20c659caba5bea apps=chat role=member others=f470f5e3d4717e43024cd1360e23c9f7f7990226ac2b14492199eea1bd269cd6 first=false agents=false byzantine=false canaries=no times="7.737s 15.876s 21.337s 23.796s 24.055s 26.678s 30.734s 34.399s 34.721s 35.465s 36.046s 36.105s 45.789s" photos=1 tokens=yes searchable=yes
  fault partial-partition 39.223s 48s from=3 to=1
  fault offline 32.437s 46.255s from=2 to=1-3
  fault tab-crash 25.21326471s 25.336876932s hosts=2
  fault tab-crash 37.759863019s 38.033639229s hosts=2
