# kept: a key that has become a linked device is not shown its earlier saved search.
lgos-sim-plan: 1
seed: 703568749931227
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 1m4.491s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.39
    loss: 0.01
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
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 2
      all: true
      device: laptop
      liar:
        kind: eclipser
        of: owners
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - phones
      apps:
        - messenger
        - finality
        - tasks
      operations: 100
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
        - phones
      apps:
        - goals
        - editor
      operations: 102
      erases: 0.11
      closes: 0.2
      assigns: 0.15
      tokens: true
      final: 0.5
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
    - kind: races
      groups:
        - owners
        - people
        - phones
      operations: 18
  faults:
    - kind: full-disk
      groups:
        - beacons
      begin: 6.935s
      end: 18.544s
      room: 604
    - kind: tab-crash
      groups:
        - people
      begin: 9.287s
      end: 22s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    strategy: flood
    page: 16
    limits:
      reconcile_wanted: 2
      quorum_writes: 1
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
      acks: 3
  charters:
    - space: project
      retention: 15s
plan: |
  calm 1m4.491s
  end 5m4.491s
  sample 5.5s
  sample 14.787s
  sample 20.287s
  sample 31.287s
  sample 51.778s
  sample 53.491s
  sample 58.991s
  sample 1m4.491s
  sample 1m9.991s
  sample 1m15.491s
  sample 1m20.991s
  sample 1m26.491s
  sample 1m31.991s
  sample 1m37.491s
  sample 1m42.991s
  sample 1m48.491s
  sample 1m53.991s
  sample 1m59.491s
  sample 2m4.991s
  sample 2m10.491s
  sample 2m15.991s
  sample 2m21.491s
  sample 2m26.991s
  sample 2m32.491s
  sample 2m37.991s
  sample 2m43.491s
  sample 2m48.991s
  sample 2m54.491s
  sample 2m59.991s
  sample 3m5.491s
  sample 3m15.04724s
  sample 3m20.54724s
  sample 3m31.54724s
  sample 3m53.54724s
  sample 4m37.54724s
  script 9 collisions identity=a9c4191f9ef8e16925178490bf05b57a23238bc9b250bc52c8269932ddbb15fa space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="messenger finality tasks" users="8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3" common=13272791304753416553 together="3.608s 5.063s 52.168s 55.292s 1m2.604s 1m4.314s" times="3.608s 3.895s 3.972s 4.25s 5.063s 5.113s 6.107s 7.439s 52.168s 53.612s 55.172s 55.292s 57.492s 57.892s 58.508s 58.86s 1m1.21s 1m2.027s 1m2.604s 1m3.332s 1m3.891s 1m4.314s 1m4.39s" release=6 final=1
  script 1 collisions identity=1443e037e6ce43dbe5a2ff9ccb5fb5c5cffb015910ff7e257f785c534cc1a286 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="messenger finality tasks" users="8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3" common=13272791304753416553 together="3.608s 5.063s 52.168s 55.292s 1m2.604s 1m4.314s" times="2.8s 3.588s 3.608s 3.856s 4.234s 4.556s 5.063s 6.118s 8.679s 52.168s 53.001s 55.292s 55.467s 57.986s 58.114s 58.304s 59.048s 59.907s 59.937s 1m0.726s 1m2.545s 1m2.604s 1m3.861s 1m4.314s" release=6 final=1
  script 6 collisions identity=cd3c58fa2d39e5272a79431aaa0e9639de59810744249fb34e6e63800c4b3406 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="messenger finality tasks" users="8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3" common=13272791304753416553 together="3.608s 5.063s 52.168s 55.292s 1m2.604s 1m4.314s" times="3.608s 4.538s 4.67s 4.752s 5.063s 5.533s 5.747s 5.896s 6.348s 6.403s 7.37s 7.937s 52.168s 52.434s 52.563s 53.101s 53.204s 54.596s 54.667s 55.292s 57.783s 57.783s 58.6s 1m2.604s 1m3.943s 1m4.029s 1m4.207s 1m4.314s" release=6 final=1
  script 10 collisions identity=f6e1c5d65d65cc01d3cbd904632398c866b9d03508295cc00ef781faa23be335 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="messenger finality tasks" users="8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3" common=13272791304753416553 together="3.608s 5.063s 52.168s 55.292s 1m2.604s 1m4.314s" times="3.012s 3.608s 5.063s 5.718s 6.185s 6.406s 8.63s 9.123s 9.218s 52.168s 52.688s 53.244s 53.714s 54.558s 55.292s 56.194s 56.223s 59.558s 1m1.392s 1m2.456s 1m2.604s 1m3.634s 1m4.035s 1m4.314s" release=6 final=1
  script 9 apps identity=a9c4191f9ef8e16925178490bf05b57a23238bc9b250bc52c8269932ddbb15fa space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="goals editor" role=owner others="0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3" first=true agents=false byzantine=false canaries=no times="2.883s 4.761s 4.998s 5.174s 6.269s 8.263s 8.515s 9.119s 52.531s 52.927s 54.057s 54.69s 54.862s 55.166s 55.354s 55.473s 55.586s 55.638s 55.982s 57.573s 58.24s 58.36s 59.694s 1m0.259s 1m1.693s 1m1.695s 1m1.784s 1m1.866s 1m1.908s 1m2.756s 1m2.86s 1m2.982s" final=0.5 erases=0.11 closes=0.2 assigns=0.15 tokens=yes
  script 1 apps identity=1443e037e6ce43dbe5a2ff9ccb5fb5c5cffb015910ff7e257f785c534cc1a286 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="goals editor" role=member others="604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509 a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3 8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425" first=false agents=false byzantine=false canaries=no times="2.055s 2.288s 2.454s 2.732s 3.168s 3.757s 4.53s 4.641s 5.544s 5.775s 6.516s 7.384s 8.073s 9.012s 51.86s 53.362s 54.872s 55.705s 57.081s 58.398s 59.678s 1m1.075s 1m2.74s 1m4.386s" final=0.5 erases=0.11 closes=0.2 assigns=0.15 tokens=yes
  script 6 apps identity=cd3c58fa2d39e5272a79431aaa0e9639de59810744249fb34e6e63800c4b3406 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="goals editor" role=member others="a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3 8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe" first=false agents=false byzantine=false canaries=no times="3.555s 5.003s 6.036s 6.078s 7.594s 9.041s 52.036s 52.826s 53.216s 54.165s 54.384s 55.166s 55.879s 59.243s 59.352s 1m0.13s 1m1.503s 1m1.945s" final=0.5 erases=0.11 closes=0.2 assigns=0.15 tokens=yes
  script 10 apps identity=f6e1c5d65d65cc01d3cbd904632398c866b9d03508295cc00ef781faa23be335 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 apps="goals editor" role="" others="8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 0af2ff88a1ec15adf40245a83b78f3f6dc53ebfa69a143847330e7e7ed5b8cbe 604a28733558ea6bf9a6b9da116a7b50f61b7e21784428c1487b76412c755509" first=false agents=false byzantine=false canaries=no times="2.134s 2.811s 3.01s 4.079s 4.646s 4.919s 5.019s 6.506s 6.816s 7.208s 8.008s 8.68s 9.225s 53.19s 53.364s 55.242s 55.83s 56.182s 57.391s 57.773s 58.511s 59.529s 59.996s 1m0.476s 1m0.856s 1m0.873s 1m2.204s 1m3.744s" final=0.5 erases=0.11 closes=0.2 assigns=0.15 tokens=yes
  script 9 membership identity=a9c4191f9ef8e16925178490bf05b57a23238bc9b250bc52c8269932ddbb15fa space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 do=offer whom=a67f8f8e9592caca80070c4f2a45ffa07525e4a7a2f5790f060bc15198d7c8c3 times="3.311s 4.011s 4.711s 5.411s 6.111s 6.811s"
  script 10 membership identity=f6e1c5d65d65cc01d3cbd904632398c866b9d03508295cc00ef781faa23be335 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 do=accept whom=8b77d95d65ad804ccee504a1f374d6b34e27455f0c9311ca5ec3edbdd199a425 times="3.661s 4.361s 5.061s 5.761s 6.461s 7.161s"
  script 9 races identity=a9c4191f9ef8e16925178490bf05b57a23238bc9b250bc52c8269932ddbb15fa space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 release=6 within=5ms spare=1m0.091s peers="1 6 10" devices="" times="57.917s 59.376s 1m2.521s"
  script 1 races identity=1443e037e6ce43dbe5a2ff9ccb5fb5c5cffb015910ff7e257f785c534cc1a286 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 release=6 within=5ms spare=1m0.091s peers="6 10 9" devices="" times="6.478s 6.71s 53.997s 58.061s 1m1.805s 1m1.806s"
  script 6 races identity=cd3c58fa2d39e5272a79431aaa0e9639de59810744249fb34e6e63800c4b3406 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 release=6 within=5ms spare=1m0.091s peers="10 9 1" devices="" times="8.266s 9.032s 55.79s 1m2.376s"
  script 10 races identity=f6e1c5d65d65cc01d3cbd904632398c866b9d03508295cc00ef781faa23be335 space=ed1b87481493b52f181ad30882c9347aa6fd3a6a21d0d6478b0a6dc8e7977108 release=6 within=5ms spare=1m0.091s peers="9 1 6" devices="" times="4.642s 8.128s 52.441s 59.275s 1m3.702s"
  fault full-disk 6.935s 1m1.035s hosts=2,8,11 room=604
  fault tab-crash 54.153376839s 54.41368221s hosts=1
  fault tab-crash 57.338986304s 57.553150733s hosts=6
