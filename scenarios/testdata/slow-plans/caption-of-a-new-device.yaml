# A device sends a caption right after it was linked.
lgos-sim-plan: 1
seed: 308523458553178
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 6m7.493s
  sample: 4s
  network:
    kind: fixed
    latency: 66ms
    jitter: 0.14
    congestion: true
    transport: webrtc
  spaces:
    - project
    - lobby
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
    - name: leavers
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      device: laptop
      liar:
        kind: trespasser
        gap: 1s
    - name: outsider
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: chat
      groups:
        - owners
        - people
        - phones
        - leavers
        - outsider
      operations: 20
      channels: 1
      rename: 0.08
      twice: 0.05
      ahead: true
    - kind: apps
      groups:
        - owners
        - people
        - phones
        - leavers
        - outsider
      apps:
        - messenger
      operations: 56
      trash: 0.36
      tokens: true
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      removed: 0.91
      strays: true
      leavers:
        - leavers
      owners:
        - owners
      heirs:
        - people
      resign: true
  faults:
    - kind: restored-disk
      share: 0.4
      begin: 6.675s
      end: 10.953s
      backup: 4.011s
      at_once: 1
      restart:
        least: 50ms
        most: 451ms
    - kind: frozen-tab
      share: 0.41
      begin: 12.576s
      end: 14.309s
      least: 1.5597s
    - kind: partition
      groups:
        - outsider
      begin: 10.498s
      end: 15s
      lasting: true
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
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
plan: |
  calm 6m7.493s
  end 8m21.40212s
  sample 3.75s
  sample 7.5s
  sample 12.475s
  sample 16.225s
  sample 23.725s
  sample 38.725s
  sample 1m8.725s
  sample 2m8.725s
  sample 4m8.725s
  sample 6m1.218s
  sample 6m3.743s
  sample 6m7.493s
  sample 6m11.243s
  sample 6m14.993s
  sample 6m18.743s
  sample 6m22.493s
  sample 6m26.243s
  sample 6m29.993s
  sample 6m33.743s
  sample 6m37.493s
  sample 6m41.243s
  sample 6m44.993s
  sample 6m48.743s
  sample 6m52.493s
  sample 6m56.243s
  sample 6m59.993s
  sample 7m3.743s
  sample 7m7.493s
  sample 7m11.243s
  sample 7m14.993s
  sample 7m18.743s
  sample 7m22.493s
  sample 7m26.243s
  sample 7m29.993s
  sample 7m33.743s
  sample 7m37.493s
  sample 7m41.243s
  sample 7m44.993s
  sample 7m48.743s
  sample 7m52.493s
  sample 7m56.243s
  sample 7m59.993s
  sample 8m3.743s
  sample 8m7.493s
  sample 8m11.243s
  sample 8m14.993s
  sample 8m18.743s
  script 1 core-probe identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 attach=true quorum=false
  script 4 core-probe identity=5f07b79c82b639826403add799aed4af3fdc4193721082adc3a5e16d88fdadb5 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 attach=true quorum=false
  script 5 core-probe identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 attach=true quorum=false
  script 1 core-probe identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=677c6cf8ddf1a426dbbdf15ca76fd82a9724fbad87384375dd19a7b93bb190cb attach=true quorum=false
  script 4 core-probe identity=5f07b79c82b639826403add799aed4af3fdc4193721082adc3a5e16d88fdadb5 space=677c6cf8ddf1a426dbbdf15ca76fd82a9724fbad87384375dd19a7b93bb190cb attach=true quorum=false
  script 5 core-probe identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=677c6cf8ddf1a426dbbdf15ca76fd82a9724fbad87384375dd19a7b93bb190cb attach=true quorum=false
  script 1 chat identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=677c6cf8ddf1a426dbbdf15ca76fd82a9724fbad87384375dd19a7b93bb190cb opens=1 reacts=true watch=no times="2.229s 3.279s 7.406s 8.552s" rename=0.08 twice=0.05
  script 5 chat identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 opens=1 reacts=true watch=no times="2.826s 5.763s 8.615s 6m7.184s" rename=0.08 twice=0.05
  script 7 chat identity=c00c8f746af20684bc8d27292f507586c338bb287d2a7785321557d390a5acc1 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 opens=0 reacts=true watch=no times="2.411s 7.835s 6m2.243s 6m2.379s 6m5.853s" rename=0.08 twice=0.05
  script 6 chat identity=974d7a8e231767d91d6d05e3af94ebeb11e8043af11a4cbd717133b1ee08b410 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 opens=0 reacts=true watch=no times=6m7.474s rename=0.08 twice=0.05
  script 4 chat identity=5f07b79c82b639826403add799aed4af3fdc4193721082adc3a5e16d88fdadb5 space=677c6cf8ddf1a426dbbdf15ca76fd82a9724fbad87384375dd19a7b93bb190cb opens=0 reacts=true watch=no times="7.348s 8.332s 6m1.704s 6m6.545s" rename=0.08 twice=0.05
  script 2 chat identity=bdbbc105c403eeef5b4adde77cb5427ee312b97272ee9974840701ad757c16d3 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 opens=0 reacts=true watch=no times="2.385s 6m5.462s" rename=0.08 twice=0.05
  script 1 apps identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role=owner others="5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a 47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab 211690580d0bb961e73c5b1107f49139fcbde185016eff598f985450b14541aa" first=true agents=false byzantine=false canaries=no times="3.003s 4.163s 4.556s 6.137s 6.874s 7.416s 8.222s 8.297s 6m1.698s 6m5.863s 6m6.78s" trash=0.36 tokens=yes
  script 5 apps identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role=member others="bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a 47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab 211690580d0bb961e73c5b1107f49139fcbde185016eff598f985450b14541aa 1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9" first=false agents=false byzantine=false canaries=no times="2.988s 3.988s 4.4s 4.591s 6.207s 6m4.571s 6m4.844s 6m5.191s" trash=0.36 tokens=yes
  script 7 apps identity=c00c8f746af20684bc8d27292f507586c338bb287d2a7785321557d390a5acc1 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role=member others="bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a 47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab 211690580d0bb961e73c5b1107f49139fcbde185016eff598f985450b14541aa 1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9 5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009" first=false agents=false byzantine=false canaries=no times="2.537s 2.838s 5.293s 5.404s 5.596s 7.097s 7.478s 6m2.686s 6m2.798s 6m2.839s 6m5.717s 6m6.382s 6m6.509s" trash=0.36 tokens=yes
  script 6 apps identity=974d7a8e231767d91d6d05e3af94ebeb11e8043af11a4cbd717133b1ee08b410 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role="" others="47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab 211690580d0bb961e73c5b1107f49139fcbde185016eff598f985450b14541aa 1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9 5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1" first=false agents=false byzantine=false canaries=no times="2.522s 2.991s 3.055s 3.606s 4.354s 5.849s 6m2.435s 6m2.968s 6m6.684s 6m7.418s" trash=0.36 tokens=yes
  script 4 apps identity=5f07b79c82b639826403add799aed4af3fdc4193721082adc3a5e16d88fdadb5 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role=admin others="211690580d0bb961e73c5b1107f49139fcbde185016eff598f985450b14541aa 1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9 5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a" first=false agents=false byzantine=false canaries=no times="3.287s 4.868s 7.03s 6m1.809s 6m2.979s 6m4.217s 6m5.921s" trash=0.36 tokens=yes
  script 2 apps identity=bdbbc105c403eeef5b4adde77cb5427ee312b97272ee9974840701ad757c16d3 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 apps=messenger role=member others="1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9 5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a 47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab" first=false agents=false byzantine=false canaries=no times="2.36s 3.372s 3.953s 4.193s 4.537s 8.625s 6m2.857s" trash=0.36 tokens=yes
  script 5 membership identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=offer whom=bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a times="2.136s 2.836s 3.536s 4.236s 4.936s 5.636s"
  script 6 membership identity=974d7a8e231767d91d6d05e3af94ebeb11e8043af11a4cbd717133b1ee08b410 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=accept whom=5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 times="2.486s 3.186s 3.886s 4.586s 5.286s 5.986s"
  script 5 membership identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=remove whom=bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a times="6m3.374s 6m4.074s 6m4.774s 6m5.474s 6m6.174s 6m6.874s"
  script 1 membership identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=offer whom=bb2cb6f846792fc0256abd0c06eea16df014ab67c5ec00a543957ac7b3f4546a times="5.169s 5.869s 6.569s 7.269s 7.969s 8.669s"
  script 1 membership identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=offer whom=5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 times="2.682s 3.382s 4.082s 4.782s 5.482s 6.182s"
  script 4 membership identity=5f07b79c82b639826403add799aed4af3fdc4193721082adc3a5e16d88fdadb5 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=leave whom=47f007d39adbe947289da1af783dad309757dc14b6ba06593bc3220d1c020dab times="8.415s 6m1.608s 6m2.308s 6m3.008s 6m3.708s 6m4.408s"
  script 1 membership identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=appoint whom=5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 times="5.429s 6.129s 6.829s 7.529s 8.229s 6m1.422s"
  script 1 membership identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=appoint whom=bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 times="5.558s 6.258s 6.958s 7.658s 8.358s 6m1.551s"
  script 1 membership identity=9610b8d926d66449d728953ad5b45cb7a221c1b08d395c93a585cee8ea676e8c space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=resign whom=1200e907a78f8b2bdf2b8c36b9c45ed001e0f8ebc51c91618832efee932f75d9 times="6m4.528s 6m5.228s 6m5.928s 6m6.628s 6m7.328s"
  script 5 membership identity=72a6bdfb87d550aa0098e3bd4cbb487907f43941152fd0f536c28b8ba6dcf069 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=resign whom=5c2aa390acd8615c48df738f45a055eeacf7861883620e2a36e44ed6a6742009 times="6m4.528s 6m5.228s 6m5.928s 6m6.628s 6m7.328s"
  script 7 membership identity=c00c8f746af20684bc8d27292f507586c338bb287d2a7785321557d390a5acc1 space=dbff95ce7e3ee2f515e4801fc187eeb9d6acfb2d9dd0e03e9a73207ffdbddb05 do=resign whom=bd74e6492ebbe56feb43334bf6751138e21f731be0feb0b97962c9ff769acfb1 times="6m4.528s 6m5.228s 6m5.928s 6m6.628s 6m7.328s"
  fault restored-disk 6m1.972879264s 6m2.142562668s hosts=4 backup=4.011s
  fault frozen-tab 6m5.092857637s 6m6.652557637s hosts=4
  fault frozen-tab 6m5.165105207s 6m6.724805207s hosts=5
  fault frozen-tab 6m5.226734797s 6m6.786434797s hosts=7
  fault partition 6m2.991s 6m7.493s from=2 to=1,3-7 lasting on=2
