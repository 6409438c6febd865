# A write follows its author's revocation of another admin, which closes a cycle while the disk is stalled.
lgos-sim-plan: 1
seed: 1090340230826115
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 14s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.32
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
      device: laptop
      index: true
    - name: admins
      count: 3
      all: true
      role: admin
      device: laptop
    - name: temps
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
      index: true
  work:
    - kind: duels
      among:
        - admins
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 5
      revoke: 0.33
      watch: true
      return: 0.04
    - kind: graph
      groups:
        - owners
        - people
        - admins
        - temps
        - outsider
      operations: 41
      drafts: 0.57
    - kind: upgrade
      groups:
        - owners
      at: 5.932s
      retention: 15s
  faults:
    - kind: offline
      groups:
        - beacons
      begin: 2.865s
      end: 8.419s
    - kind: bad-disk
      share: 0.44
      begin: 9.088s
      end: 13.722s
      records: 0.31
      restart:
        least: 50ms
        most: 331ms
    - kind: stalled-disk
      share: 0.36
      begin: 3.5s
      end: 11.663s
      count: 2
      length: 2.721s
    - kind: bad-disk
      groups:
        - beacons
      begin: 8.097s
      end: 13.351s
      records: 0.24
      restart:
        least: 50ms
        most: 315ms
    - kind: one-way-cut
      groups:
        - outsider
      begin: 12.097s
      end: 14s
      lasting: true
      inward: true
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    limits:
      journal_waiting: 1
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      version: 2
plan: |
  calm 14s
  end 4m55.72303208s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m38s
  sample 1m41.5s
  sample 1m45s
  sample 1m48.5s
  sample 1m52s
  sample 1m55.5s
  sample 1m59s
  sample 2m2.5s
  sample 2m6s
  sample 2m9.5s
  sample 2m13s
  sample 2m16.5s
  sample 2m20s
  sample 2m23.5s
  sample 2m27s
  sample 2m30.5s
  sample 2m34s
  sample 2m37.5s
  sample 2m41s
  sample 2m44.5s
  sample 2m48s
  sample 2m51.5s
  sample 2m55s
  sample 2m58.5s
  sample 3m2s
  sample 3m5.5s
  sample 3m9s
  sample 3m12.5s
  sample 3m16s
  sample 3m19.5s
  sample 3m23s
  sample 3m26.5s
  sample 3m30s
  sample 3m33.5s
  sample 3m37s
  sample 3m40.5s
  sample 3m44s
  sample 3m47.5s
  sample 3m51s
  sample 3m54.5s
  sample 3m58s
  sample 4m1.5s
  sample 4m5s
  sample 4m8.5s
  sample 4m12s
  sample 4m15.5s
  sample 4m19s
  sample 4m22.5s
  sample 4m26s
  sample 4m29.5s
  sample 4m33s
  sample 4m36.5s
  sample 4m40s
  sample 4m43.5s
  sample 4m47s
  sample 4m50.5s
  sample 4m54s
  script 1 core-probe identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 attach=true quorum=true
  script 2 core-probe identity=51b19d27b70e9e1551e8155ac0297ebdee8a101fd3de2a483417c01c36e9ad50 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 attach=true quorum=true
  script 3 core-probe identity=be91a474fe77ccd3b96be004a44f49a6cccd87f59230fc459ceb8c2eb134bf72 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 attach=true quorum=true
  script 9 roles identity=e83be7f14ee70a61766ce939ead2c4967badec08190a0d1cd6ba7d7b8b1290d4 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=revoke whom=95186ad5dca4f39b51ed058477238b82679541d4c04f25f6522f094cf30b3155 was=admin times=6.272s beyond=yes
  script 6 roles identity=236c55be1f45d5d80d6949f313f8b561b4c35cda36e8e6c7bff006587d817094 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=revoke whom=358331c9b3a4e4a08dfb85447fe5c872669ec9be5cc43620e1560c3e9c4fc46a was=admin times=6.272s beyond=yes
  script 3 roles identity=be91a474fe77ccd3b96be004a44f49a6cccd87f59230fc459ceb8c2eb134bf72 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=revoke whom=ec1135cbe8bc51dc7c004b9d6e01cc0a59782cadd5739f210c6c18473bc976d2 was=admin times=6.272s beyond=yes
  script 5 roles identity=1549cc641756420568e5a163cdc97676c325c4d49b332fd87c6cfa2c73bfb1d5 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=view_invalidated whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=2s beyond=yes
  script 1 roles identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=grant whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=13.398s
  script 1 roles identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=revoke whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=5.154s
  script 1 roles identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=grant whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=5.984s
  script 1 roles identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=grant whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=13.447s
  script 1 roles identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 do=grant whom=7d968dbda07793a62fcd682fb07d0f55c4cbcf0d8e5acd2105dd0f17c4fa31e6 was=member times=10.867s
  script 1 graph identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="2.164s 10.253s 12.289s 12.316s" drafts=0.57
  script 2 graph identity=51b19d27b70e9e1551e8155ac0297ebdee8a101fd3de2a483417c01c36e9ad50 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="3.318s 4.525s 7.754s" drafts=0.57
  script 8 graph identity=5c0b322e5b00197ccf7b5ebf283bc2b2b44c749c6810252519c63e5d011b7247 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="5.904s 6.555s 10.873s 13.491s" drafts=0.57
  script 3 graph identity=be91a474fe77ccd3b96be004a44f49a6cccd87f59230fc459ceb8c2eb134bf72 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="3.189s 7.813s 8.59s" drafts=0.57
  script 6 graph identity=236c55be1f45d5d80d6949f313f8b561b4c35cda36e8e6c7bff006587d817094 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="2.3s 2.554s 2.94s 7.059s 7.864s 10.256s 10.915s" drafts=0.57
  script 9 graph identity=e83be7f14ee70a61766ce939ead2c4967badec08190a0d1cd6ba7d7b8b1290d4 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="5.485s 6.813s 7.469s 10.295s 13.14s" drafts=0.57
  script 5 graph identity=1549cc641756420568e5a163cdc97676c325c4d49b332fd87c6cfa2c73bfb1d5 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="3.938s 5.115s 6.235s 7.122s 7.486s 9.697s 11.993s 12.98s" drafts=0.57
  script 7 graph identity=9ed283c2cad5246617509a1d98ae587cb530856c945d99889f23a41ea24e78f3 space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="2.144s 2.496s 5.955s 6.651s 9.043s 9.886s 11.228s" drafts=0.57
  script 1 upgrade identity=466ce1a2f2008999af14dce815972050995c12b076c13f7521c9935ed463b90f space=d0ba7d88ff8f27bb267b334c97809a972a9208d058fe454469b32a5a644f3b80 times="5.932s 6.932s 7.932s 8.932s 9.932s 10.932s 11.932s 12.932s 13.932s" retention_ms=15000
  fault offline 2.865s 8.419s from=4 to=1-9
  fault bad-disk 9.991503571s 10.045211129s hosts=1 records=0.31
  fault bad-disk 9.241381963s 9.485620762s hosts=2 records=0.31
  fault bad-disk 11.857294395s 12.180999073s hosts=5 records=0.31
  fault bad-disk 10.295994738s 10.625328262s hosts=6 records=0.31
  fault stalled-disk 4.155909859s 6.876909859s hosts=7-9
  fault stalled-disk 8.449912311s 11.170912311s hosts=3,5,9
  fault bad-disk 11.407826528s 11.580906271s hosts=4 records=0.24
  fault one-way-cut 12.097s 14s from=1-6,8-9 to=7 lasting on=7
