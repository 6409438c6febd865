# A view stays one-sided while the answer waits on a slow link, in a network without loss.
lgos-sim-plan: 1
seed: 3252908998093333
nodes: 14
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 14
  duration: 24s
  sample: 6s
  network:
    kind: lognormal
    jitter: 0.37
  spaces:
    - project
    - lobby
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: equivocator
        every: 1
        late: 3s
        backwards: true
    - name: beacons
      count: 5
      all: true
      beacon: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  work:
    - kind: graph
      groups:
        - owners
        - people
        - travellers
        - liars
      operations: 55
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
        - liars
      apps:
        - editor
        - erasure
        - ingestion
      operations: 56
      final: 0.5
    - kind: calls
      groups:
        - owners
        - people
      operations: 13
      users: 4
    - kind: apps
      groups:
        - owners
        - people
        - travellers
        - liars
      apps:
        - hub
      operations: 48
      agents: true
      trash: 0.28
      erases: 0.09
      tokens: true
      final: 0.5
    - kind: upgrade
      groups:
        - owners
      at: 12.922s
      retention: 10m0s
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - liars
      operations: 32
      within: 179ms
    - kind: broadcasts
      groups:
        - people
      operations: 57
      begin: 17.373s
      every: 113ms
      bytes: 1964
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 14
      trash: 0.34
      erases: 0.13
      photos: 0.5
      tokens: true
      final: 0.1
  faults:
    - kind: slow
      share: 0.27
      begin: 5.02s
      end: 14.204s
      factor: 4.0
      extra: 225ms
      bandwidth: 256000.0
    - kind: tab-crash
      share: 0.56
      begin: 10.335s
      end: 16.605s
      times: 1
      restart:
        least: 50ms
        most: 2.98s
    - kind: power-loss
      groups:
        - beacons
      begin: 19.802s
      end: 23.356s
      times: 2
      restart:
        least: 50ms
        most: 111ms
    - kind: offline
      groups:
        - travellers
      begin: 17.373s
      end: 23.857s
    - kind: partition
      groups:
        - old-tab
        - refuge
      begin: 6.462s
      end: 16.021s
  node:
    kernel: 6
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 6.462s, by: old-tab, do: sign_in, with: {seed: operator}, reply: [any]}
    - {at: 7.352s, by: operator, do: demote, with: {role: admin, who: operator}, reply: [any]}
    - {at: 10.442s, by: old-tab, do: begin_epoch, with: {epoch: 1}, reply: [any]}
    - {at: 10.832s, by: old-tab, do: force_checkpoint, with: {acks: 1, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 5
  charters:
    - space: project
      version: 1
    - space: lobby
      retention: 10m0s
plan: |
  calm 24s
  end 5m52.4471277s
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
  sample 5m18s
  sample 5m24s
  sample 5m30s
  sample 5m36s
  sample 5m42s
  sample 5m48s
  script 2 graph identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 times="4.54s 9.794s 12.995s 14.48s 14.973s 20.575s 21.651s 22.551s" searchable=yes
  script 11 graph identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 times="4.437s 5.088s 5.359s 5.768s 9.57s 11.43s 14.654s 15.533s 18.878s 21.686s" searchable=yes
  script 5 graph identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 times="6.691s 9.628s 10.092s 15.542s 17.019s 19.197s" searchable=yes
  script 6 graph identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 times="7.998s 9.509s 11.486s 12.637s 14.493s 14.971s 15.008s 15.919s 20.303s 22.478s 22.731s" searchable=yes
  script 3 graph identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 times="2.028s 2.583s 2.927s 9.064s 9.152s 15.798s 21.791s" searchable=yes
  script 1 graph identity=e4f1a0e377a21067a3c680b777c89509e1d1d7b890fc1e5c202dccfcf4af7445 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 times="2.342s 2.738s 5.132s 6.269s 11.478s 11.53s 14.962s 15.42s 15.899s 18.222s 21.037s 21.394s 23.585s" searchable=yes
  script 2 collisions identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="2.842s 4.231s 7.511s 8.941s 11.317s 12.579s 13.442s 15.29s 17.584s 19.231s 23.423s" release=6 final=0.5 searchable=yes
  script 11 collisions identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="10.844s 12.579s 19.231s 19.392s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="3.035s 3.057s 6.377s 7.009s 7.713s 8.15s 9.291s 12.579s 12.828s 19.231s 22.538s" release=6 final=0.5 searchable=yes
  script 6 collisions identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="4.132s 4.805s 7.783s 12.313s 12.579s 13.368s 13.962s 15.966s 16.033s 17.3s 19.231s 20.74s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="3.58s 3.953s 6.447s 9.36s 12.579s 19.231s 20.634s 22.919s" release=6 final=0.5 searchable=yes
  script 1 collisions identity=e4f1a0e377a21067a3c680b777c89509e1d1d7b890fc1e5c202dccfcf4af7445 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps="editor erasure ingestion" users="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" common=856450869579084022 together="12.579s 19.231s" times="3.969s 5.262s 5.774s 7.55s 12.579s 19.231s 21.357s 23.498s" release=6 final=0.5 searchable=yes
  script 2 calls identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 role=owner others="de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35" first=true byzantine=false canaries=no times="1s 6.635s 9.888s" searchable=yes
  script 11 calls identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 role=owner others="6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868" first=false byzantine=false canaries=no times="1s 20.841s 21.231s 23.015s" searchable=yes
  script 5 calls identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 role=member others="731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d" first=false byzantine=false canaries=no times="1s 5.292s 7.767s 14.338s 16.123s" searchable=yes
  script 6 calls identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 role=member others="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801" first=false byzantine=false canaries=no times="1s 4.286s 5.956s 9.966s 10.64s" searchable=yes
  script 2 apps identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=owner others="de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128" first=true agents=true byzantine=false canaries=no times="6.013s 6.163s 9.337s 12.56s 13.791s 16.179s 18.886s 20.742s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 11 apps identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=owner others="6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868" first=false agents=true byzantine=false canaries=no times="2.547s 10.658s 12.151s 12.246s 16.438s 18.869s 18.969s 21.286s 22.961s 23.491s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 5 apps identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=member others="731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d" first=false agents=true byzantine=false canaries=no times="9.089s 9.482s 10.295s 12.491s 12.689s 21.783s 21.959s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 6 apps identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=member others="6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801" first=false agents=true byzantine=false canaries=no times="6.099s 7.324s 8.652s 11.421s 11.843s 15.991s 18.376s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 3 apps identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=member others="24083369d110b9d768e994fdcbb456a9556a33b62045ce18499148694ea3d128 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35" first=false agents=true byzantine=false canaries=no times="5.867s 6.644s 6.758s 7.535s 9.413s 12.176s 15.223s 17.706s 18.267s 18.702s 21.072s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 1 apps identity=e4f1a0e377a21067a3c680b777c89509e1d1d7b890fc1e5c202dccfcf4af7445 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=hub role=member others="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6733f19a0a67b4888111591501393b81a04cf1f4dfdc14db4f65b547ef318801 731a0b7a852d7d2a4b36771c742d05ca4b3a6b19e5c52d55ade0baeac50afb35 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55" first=false agents=false byzantine=true canaries=no times="4.965s 6.535s 14.322s 18.34s 19.51s" final=0.5 trash=0.28 erases=0.09 tokens=yes searchable=yes
  script 2 upgrade identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 times="12.922s 13.922s 14.922s 15.922s 16.922s 17.922s 18.922s 19.922s 20.922s 21.922s 22.922s 23.922s" retention_ms=600000 searchable=yes
  script 11 upgrade identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 times="12.922s 13.922s 14.922s 15.922s 16.922s 17.922s 18.922s 19.922s 20.922s 21.922s 22.922s 23.922s" retention_ms=600000 searchable=yes
  script 2 races identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 release=6 within=179ms spare=19.2s peers="11 5 6 3" devices="" times="6.213s 14.467s 22.734s 23.683s" searchable=yes
  script 2 races identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 release=6 within=179ms spare=19.2s peers="11 5 6 3" devices="" times="6.213s 14.467s 22.734s 23.683s" searchable=yes
  script 11 races identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 release=6 within=179ms spare=19.2s peers="5 6 3 2" devices="" times="5.19s 5.256s 5.358s 5.607s 6.641s 9.454s 20.815s" searchable=yes
  script 11 races identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 release=6 within=179ms spare=19.2s peers="5 6 3 2" devices="" times="5.19s 5.256s 5.358s 5.607s 6.641s 9.454s 20.815s" searchable=yes
  script 5 races identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 release=6 within=179ms spare=19.2s peers="6 3 2 11" devices="" times="2.283s 2.587s 5.51s 6.738s 14.067s 18.424s 20.559s 22.927s" searchable=yes
  script 5 races identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 release=6 within=179ms spare=19.2s peers="6 3 2 11" devices="" times="2.283s 2.587s 5.51s 6.738s 14.067s 18.424s 20.559s 22.927s" searchable=yes
  script 6 races identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 release=6 within=179ms spare=19.2s peers="3 2 11 5" devices="" times="4.278s 5.517s 9.701s 9.8s 13.709s 19.151s" searchable=yes
  script 6 races identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 release=6 within=179ms spare=19.2s peers="3 2 11 5" devices="" times="4.278s 5.517s 9.701s 9.8s 13.709s 19.151s" searchable=yes
  script 3 races identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 release=6 within=179ms spare=19.2s peers="2 11 5 6" devices="" times="2.254s 2.68s 3.455s 8.417s 10.378s 12.846s 17.173s" searchable=yes
  script 3 races identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 release=6 within=179ms spare=19.2s peers="2 11 5 6" devices="" times="2.254s 2.68s 3.455s 8.417s 10.378s 12.846s 17.173s" searchable=yes
  script 5 broadcasts identity=5f0a33fbdd2b573b2f4c1fb0efc8ffb6b2e1d5709df3324b57dc7c380ec24608 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 times="17.373s 17.712s 17.825s 18.051s 18.164s 18.277s 18.729s 18.955s 19.068s 19.633s 19.746s 19.859s 19.972s 20.085s 20.198s 20.537s 20.65s 20.763s 20.989s 21.328s 21.441s 21.667s 21.893s 22.345s 22.571s 22.684s 22.797s 23.023s 23.136s 23.249s 23.588s" bytes=1964 searchable=yes
  script 6 broadcasts identity=e304dee6738f7ab2bc70f5e94ee1ecc03d005f8c2ef73a63916f9300892963fc space=722d1e4f7578d31956002556d9acf55ee3cfee3bf4cf610eae1df7863a2aaa63 times="17.486s 17.599s 17.938s 18.39s 18.503s 18.616s 18.842s 19.181s 19.294s 19.407s 19.52s 20.311s 20.424s 20.876s 21.102s 21.215s 21.554s 21.78s 22.006s 22.119s 22.232s 22.458s 22.91s 23.362s 23.475s 23.701s" bytes=1964 searchable=yes
  script 2 apps identity=15627ceb3ce0feee6649e243b55f084b6059e700a6dbb15582d4085738ba3008 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=chat role=owner others="de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d 6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55" first=true agents=false byzantine=false canaries=no times="2.802s 3.341s 5.037s 11.099s 16.595s 18.871s 20.999s" final=0.1 trash=0.34 erases=0.13 photos=0.5 tokens=yes searchable=yes
  script 11 apps identity=6039e61edac6f5cb8591a616ecb6f914943972d11a8a0b7276539f5ed7c74bab space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=chat role=owner others="6211c28ddd9deae7ad73d7a62fee21ffbd0aea686b32e3e8d934562dcf9cca55 4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868" first=false agents=false byzantine=false canaries=no times="9.677s 15.121s 20.46s" final=0.1 trash=0.34 erases=0.13 photos=0.5 tokens=yes searchable=yes
  script 3 apps identity=71dab6e8ce4be6943a43ca0858d92563aecd257ec728a8e42782cadd6011bef5 space=9b6226ba85dea80d8c2316b14e6f4e72ef8ed3abc0be6d1ef1ca9f5a68741539 apps=chat role=member others="4cfa4f5323f22c218e6fa885f0cb07574f0a573358298d8bbdb049c8b2462868 de09d55fe7e0c4b01be60d4ae54fde1cda94469daaaae778b7d6874a6911f18d" first=false agents=false byzantine=false canaries=no times="2.918s 7.738s 20.284s 23.843s" final=0.1 trash=0.34 erases=0.13 photos=0.5 tokens=yes searchable=yes
  script 7 step name=number-1 times=6.462s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 4 step name=number-2 times=7.352s space=project do=demote with="{\"role\":\"admin\",\"who\":\"operator\"}" reply=any
  script 7 step name=number-3 times=10.442s space=project do=begin_epoch with="{\"epoch\":1}" reply=any
  script 7 step name=number-4 times=10.832s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault slow 5.02s 14.204s hosts=4-5,9,12 factor=4 extra=225ms bandwidth=256000
  fault tab-crash 12.177254731s 12.6899439s hosts=1
  fault tab-crash 10.933352789s 12.478560547s hosts=2
  fault tab-crash 10.899258674s 12.541351355s hosts=4
  fault tab-crash 11.090063513s 13.228991634s hosts=5
  fault tab-crash 12.740925446s 13.995651626s hosts=8
  fault tab-crash 12.161206113s 12.415005673s hosts=10
  fault tab-crash 13.568673294s 16.101848327s hosts=12
  fault tab-crash 11.735428617s 12.771404356s hosts=14
  fault power-loss 21.739470316s 21.819569543s hosts=8,10,12-14
  fault power-loss 20.049552167s 20.104410174s hosts=8,10,12-14
  fault offline 17.373s 23.857s from=3 to=1-14
  fault partition 6.462s 16.021s from=7,9 to=1-6,8,10-14
