# convergence: a checkpoint settles a duel between admins, which changes the role that views must show.
lgos-sim-plan: 1
seed: 1128747431263651
nodes: 13
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 1m24.755s
  sample: 2.25s
  network:
    kind: regions
    jitter: 0.05
    loss: 0.01
    congestion: true
    transport: webrtc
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
      device: phone
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: admins
      count: 3
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: equivocator
        every: 1
    - name: beacons
      count: 2
      all: true
      role: member
      beacon: true
      service: true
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
        - admins
        - liars
      operations: 83
      drafts: 0.53
    - kind: collisions
      groups:
        - owners
        - people
        - admins
        - liars
      apps:
        - tasks
        - goals
      operations: 48
      shared:
        - shared
      final: 0.1
    - kind: duels
      among:
        - admins
    - kind: races
      groups:
        - owners
        - people
        - admins
        - liars
      operations: 25
      devices:
        - devices
  faults:
    - kind: power-loss
      groups:
        - shared
        - owners
      begin: 1.266s
      end: 3.946s
      times: 1
      restart:
        least: 50ms
        most: 757ms
    - kind: partition
      share: 0.3
      begin: 2.503s
      end: 7.75s
  node:
    kernel: 6
    gone: 1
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 2
  charters:
    - space: project
      resolver: power
      delegation: true
      quota: 16384
      retention: 1m0s
plan: |
  calm 1m24.755s
  end 2m50.37425s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 15.75s
  sample 24.75s
  sample 42.75s
  sample 1m18.75s
  sample 1m22.505s
  sample 1m24.755s
  sample 1m27.005s
  sample 1m29.255s
  sample 1m31.505s
  sample 1m33.755s
  sample 1m36.005s
  sample 1m38.255s
  sample 1m40.505s
  sample 1m42.755s
  sample 1m45.005s
  sample 1m47.255s
  sample 1m49.505s
  sample 1m51.755s
  sample 1m54.005s
  sample 1m56.255s
  sample 1m58.505s
  sample 2m0.755s
  sample 2m3.005s
  sample 2m5.255s
  sample 2m7.505s
  sample 2m9.755s
  sample 2m12.005s
  sample 2m14.255s
  sample 2m16.505s
  sample 2m18.755s
  sample 2m21.005s
  sample 2m23.255s
  sample 2m25.505s
  sample 2m27.755s
  sample 2m30.005s
  sample 2m32.255s
  sample 2m34.505s
  sample 2m36.755s
  sample 2m39.005s
  sample 2m41.255s
  sample 2m43.505s
  sample 2m45.755s
  sample 2m48.005s
  sample 2m50.255s
  script 9 graph identity=7fbb11bf671907d09696e7440cb11a918934978f827882f2637fe3d333a884eb space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.448s 4.287s 5.213s 5.57s 1m24.487s 1m24.515s" drafts=0.53
  script 10 graph identity=902910b00dc87181266e656dd70c7e2cf89f44a5d7519f0478d35721a2b6de4d space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.29s 2.766s 3.255s 4.202s 5.681s 1m23.143s 1m23.888s 1m23.975s 1m24.112s 1m24.232s" drafts=0.53
  script 3 graph identity=81c43aaa807434a0b1b88d23702f92cf80660b1d7c3220c461caa9a57ca706c8 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.086s 2.461s 4.023s 4.128s 1m22.657s 1m23.705s 1m23.949s" drafts=0.53
  script 6 graph identity=4ae8507f1d6c61ad031557093da4b78dd20c1f998cd7bca1cbaaa00686f562d3 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.422s 3.411s 4.063s 4.388s 6.455s 6.745s 1m22.548s 1m23.082s 1m23.679s 1m23.834s 1m24.069s 1m24.286s 1m24.407s 1m24.528s" drafts=0.53
  script 1 graph identity=dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.248s 3.738s 4.835s 4.891s 5.016s 5.024s 5.963s 1m24.111s" drafts=0.53
  script 11 graph identity=eaece7cf7b8fb050cd29069fcd5b2a282bea7a068becdbd18880c3b63fe27a57 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.697s 3.103s 3.331s 4.742s 5.081s 5.278s 5.287s 5.326s 1m22.896s 1m24.099s 1m24.424s 1m24.68s" drafts=0.53
  script 13 graph identity=210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.061s 2.173s 2.588s 3.168s 3.241s 4.109s 4.417s 4.599s 4.682s 5.17s 5.532s 5.915s 6.656s 1m22.839s 1m22.984s 1m23.358s 1m24.735s" drafts=0.53
  script 2 graph identity=b839485fa5d1e7ebd309df41625d8ff409671b16747ee92744ddc2f9d955bc01 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 times="2.239s 3.384s 3.922s 4.513s 5.942s 6.454s 1m22.87s 1m24.329s 1m24.5s" drafts=0.53
  script 9 collisions identity=7fbb11bf671907d09696e7440cb11a918934978f827882f2637fe3d333a884eb space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 4.291s 4.47s 4.592s 6.692s" release=6 final=0.1
  script 10 collisions identity=902910b00dc87181266e656dd70c7e2cf89f44a5d7519f0478d35721a2b6de4d space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="2.188s 3.083s 3.168s 3.83s 6.387s 1m22.602s 1m23.036s" release=6 final=0.1
  script 3 collisions identity=81c43aaa807434a0b1b88d23702f92cf80660b1d7c3220c461caa9a57ca706c8 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 1m22.573s 1m23.28s" release=6 final=0.1
  script 6 collisions identity=4ae8507f1d6c61ad031557093da4b78dd20c1f998cd7bca1cbaaa00686f562d3 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 1m23.253s" release=6 final=0.1
  script 1 collisions identity=dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.734s 3.83s 4.404s 5.938s 6.084s 1m24.584s" release=6 final=0.1
  script 11 collisions identity=eaece7cf7b8fb050cd29069fcd5b2a282bea7a068becdbd18880c3b63fe27a57 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 5.316s 5.579s 5.598s 5.988s" release=6 final=0.1
  script 13 collisions identity=210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 4.451s" release=6 final=0.1
  script 2 collisions identity=b839485fa5d1e7ebd309df41625d8ff409671b16747ee92744ddc2f9d955bc01 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="2.548s 3.83s 4.926s 5.874s 6.32s 1m22.656s 1m23.256s" release=6 final=0.1
  script 4 collisions identity=a1480786f2e4941be598eb650c9604c2b6048f7f82468631eed9538e502f39dc space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="2.609s 3.83s 6.018s 1m24.583s" release=6 final=0.1 visitors="7fbb11bf671907d09696e7440cb11a918934978f827882f2637fe3d333a884eb 902910b00dc87181266e656dd70c7e2cf89f44a5d7519f0478d35721a2b6de4d 81c43aaa807434a0b1b88d23702f92cf80660b1d7c3220c461caa9a57ca706c8 4ae8507f1d6c61ad031557093da4b78dd20c1f998cd7bca1cbaaa00686f562d3 dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b eaece7cf7b8fb050cd29069fcd5b2a282bea7a068becdbd18880c3b63fe27a57 210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6"
  script 12 collisions identity=3e1b66e4e4f9e781dde773193dbd9fb2b25d95873f8e7aca31e6fcb017ba1ba9 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 apps="tasks goals" users="86206b57df8b2d026c97f27d3f1991e3e1e971ab89604e8d11aad1a49b1c44cf 9c328235f603d7d8319d5f9188e13f83c7335e622dae8ae31ddc79d87f853317 5f5e47b82a704926bd6eadfc99399ce69f843ba050596d8a2ea1d4439e613848 81ddf46466cd8c3a43c14b34bcb3af30e8caa534e78a202c6533b71ee520ba68 249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa bc2d2cdbe15a73275678d8861d5264afec8954e9100f244cf0db74784685814d d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 265523affbd9fd0c06223ac5651f56337c952bec1be969a8b85961215efda737" common=5907645274926318489 together=3.83s times="3.83s 1m22.57s 1m23.488s 1m24.458s 1m24.515s" release=6 final=0.1 visitors="7fbb11bf671907d09696e7440cb11a918934978f827882f2637fe3d333a884eb 902910b00dc87181266e656dd70c7e2cf89f44a5d7519f0478d35721a2b6de4d 81c43aaa807434a0b1b88d23702f92cf80660b1d7c3220c461caa9a57ca706c8 4ae8507f1d6c61ad031557093da4b78dd20c1f998cd7bca1cbaaa00686f562d3 dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b eaece7cf7b8fb050cd29069fcd5b2a282bea7a068becdbd18880c3b63fe27a57 210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6"
  script 13 roles identity=210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 do=revoke whom=249d8ecdf83fe875f57fe6d31bee7e2a007912cbd936456c642481dbd55d0eaa was=admin times=6.293s beyond=yes
  script 1 roles identity=dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 do=revoke whom=d15a1a9c29cb857bb0c77d0af1d06b170c847d82a646d96c69e7fa5488050b48 was=admin times=6.293s beyond=yes
  script 9 races identity=7fbb11bf671907d09696e7440cb11a918934978f827882f2637fe3d333a884eb space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="10 3 6 1 11 13" devices=7 times="4.652s 1m24.523s"
  script 10 races identity=902910b00dc87181266e656dd70c7e2cf89f44a5d7519f0478d35721a2b6de4d space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="3 6 1 11 13 9" devices=7 times="2.786s 3.481s 4.378s"
  script 3 races identity=81c43aaa807434a0b1b88d23702f92cf80660b1d7c3220c461caa9a57ca706c8 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="6 1 11 13 9 10" devices=7 times="4.246s 6.004s 1m22.58s 1m24.581s"
  script 6 races identity=4ae8507f1d6c61ad031557093da4b78dd20c1f998cd7bca1cbaaa00686f562d3 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="1 11 13 9 10 3" devices=7 times="2.457s 3.674s 4.8s"
  script 1 races identity=dc686ba8d8669138ed78c96a573d8e900089cf70c0ef41a3df0def3ea52d746b space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="11 13 9 10 3 6" devices=7 times="6.15s 6.337s 1m24.315s 1m24.326s"
  script 11 races identity=eaece7cf7b8fb050cd29069fcd5b2a282bea7a068becdbd18880c3b63fe27a57 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="13 9 10 3 6 1" devices=7 times="2.603s 4.735s 1m22.87s 1m24.46s"
  script 13 races identity=210dd6c9d14efb2c310d8c923575e75caf21f01764d8206b184dd813588d32f6 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4 release=6 within=5ms spare=1m22.955s peers="9 10 3 6 1 11" devices=7 times="4.269s 5.167s 5.807s 6.164s 1m24.024s"
  script 7 races identity=1e3254951ca70ddc5ae7284e378a974aeb63ff0475e0d5f1d5edcd07891753e7 space=8f2c2d4a32ccd460d0399dc0391b34242a0370e2daf4d2bf7dad5a7effbd44e4
  fault power-loss 1.585699586s 1.641816566s hosts=4,9-10,12
  fault partition 2.503s 1m23.505s from=4,9,12-13 to=1-3,5-8,10-11
