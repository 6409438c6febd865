# Small operations of one space wait for the shared window. Large ones of another space must not pass them on the same link.
lgos-sim-plan: 1
seed: 206148233297542
nodes: 18
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 18
  duration: 32s
  sample: 8s
  network:
    kind: regions
    jitter: 0.32
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      device: fused
      index: true
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 256 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: backdater
    - name: beacons
      count: 5
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: roles
      by:
        - owners
      of:
        - liars
      changes: 2
      revoke: 1.0
      watch: true
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - goals
        - chat
        - subscription
      operations: 62
      shared:
        - shared
      final: 0.1
    - kind: queries
      groups:
        - owners
        - people
        - travellers
      operations: 51
    - kind: graph
      groups:
        - owners
        - people
        - travellers
      operations: 88
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - people
      tasks: 26
      burst: 1
      kernels:
        - cosine.topk
      verify:
        - adaptive
      priorities:
        - 0
      deadline: 1m0s
      retries: 3
      battery: 0.51
      once: true
    - kind: upgrade
      groups:
        - owners
      at: 6.071s
      retention: 15s
    - kind: apps
      groups:
        - owners
        - validators
      apps:
        - invitations
      operations: 15
      erases: 0.05
      final: 1.0
    - kind: broadcasts
      groups:
        - travellers
      operations: 83
      begin: 25.164s
      every: 70ms
      bytes: 6024
    - kind: broadcasts
      groups:
        - people
      operations: 61
      begin: 25.164s
      every: 96ms
      bytes: 8196
  faults:
    - kind: partition
      groups:
        - shared
        - owners
      begin: 3.622s
      end: 11.478s
    - kind: partition
      groups:
        - liars
        - owners
      begin: 743ms
      end: 17.411s
    - kind: full-disk
      groups:
        - beacons
      begin: 7.126s
      end: 18.729s
      reported: true
    - kind: offline
      groups:
        - travellers
      begin: 25.164s
      end: 31.05s
  node:
    kernel: 6
    fanout: 6
    strangers: true
    strategy: gossipsub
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 5
  charters:
    - space: project
      resolver: power
      delegation: true
      version: 2
    - space: lobby
      resolver: power
      delegation: true
      retention: 15s
plan: |
  calm 32s
  end 5m47.93024s
  sample 8s
  sample 16s
  sample 24s
  sample 32s
  sample 40s
  sample 48s
  sample 56s
  sample 1m4s
  sample 1m12s
  sample 1m20s
  sample 1m28s
  sample 1m36s
  sample 1m44s
  sample 1m52s
  sample 2m0s
  sample 2m8s
  sample 2m16s
  sample 2m24s
  sample 2m32s
  sample 2m40s
  sample 2m48s
  sample 2m56s
  sample 3m4s
  sample 3m12s
  sample 3m20s
  sample 3m28s
  sample 3m36s
  sample 3m44s
  sample 3m52s
  sample 4m0s
  sample 4m8s
  sample 4m16s
  sample 4m24s
  sample 4m32s
  sample 4m40s
  sample 4m48s
  sample 4m56s
  sample 5m4s
  sample 5m12s
  sample 5m20s
  sample 5m28s
  sample 5m36s
  sample 5m44s
  script 1 roles identity=d3d3b386491f2b82c05abbfa6226999f258a3fe3975c684f5b077b391518375f space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 do=view_invalidated whom=16a6d0fcce954a101627e6f4a08c4ad09f7f7219d3a9545c7c5df293467f9f4b was=admin times=2s beyond=yes searchable=yes
  script 1 roles identity=d3d3b386491f2b82c05abbfa6226999f258a3fe3975c684f5b077b391518375f space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 do=view_invalidated whom=16a6d0fcce954a101627e6f4a08c4ad09f7f7219d3a9545c7c5df293467f9f4b was=admin times=2s beyond=yes searchable=yes
  script 13 roles identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 do=revoke whom=16a6d0fcce954a101627e6f4a08c4ad09f7f7219d3a9545c7c5df293467f9f4b was=admin times=17.802s searchable=yes
  script 13 roles identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 do=revoke whom=16a6d0fcce954a101627e6f4a08c4ad09f7f7219d3a9545c7c5df293467f9f4b was=admin times=22.39s searchable=yes
  script 13 collisions identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="5.138s 18.493s 19.483s 26.525s 30.883s" release=6 final=0.1 searchable=yes
  script 11 collisions identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="5.882s 15.267s 18.125s 23.861s 26.525s" release=6 final=0.1 searchable=yes
  script 14 collisions identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="10.022s 10.621s 16.277s 21.197s 26.525s 29.377s" release=6 final=0.1 searchable=yes
  script 15 collisions identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="3.252s 5.351s 11.244s 14.761s 21.059s 24.286s 26.525s" release=6 final=0.1 searchable=yes
  script 16 collisions identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="6.226s 8.885s 20.964s 26.525s 29.466s 31.592s" release=6 final=0.1 searchable=yes
  script 9 collisions identity=170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="2.819s 9.537s 15.03s 19.323s 20.689s 21.296s 21.467s 24.456s 26.108s 26.525s 26.565s" release=6 final=0.1 searchable=yes
  script 10 collisions identity=95b463c62ee1010dc724e383fff3da0aeeebdb18062d6be987a5d17f0a07b956 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="2.246s 4.157s 6.577s 9.931s 10.791s 21.051s 23.302s 26.525s" release=6 final=0.1 searchable=yes
  script 5 collisions identity=96c6005979cbc0fea357698628f9f568af6193e8395664aa1889d4bdb3e8eb3e space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="10.916s 22.007s 26.525s" release=6 final=0.1 visitors="fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d 0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed 95b463c62ee1010dc724e383fff3da0aeeebdb18062d6be987a5d17f0a07b956" searchable=yes
  script 12 collisions identity=48147ed29ac1231d3ec45df63db338e12b4cb03e19c3268588032c144ad50164 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps="goals chat subscription" users="b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b 8650298e6cf6cbad70b023f58e661c751d8b22e6fd8b7ad35a194879f97b5033 d7e88260a9aad5f4f3684cbdd8a78b06883ef1e7cea08e245bc0c1139f9746e6 dc6937ce5098c623efde3501629ecfc6893c1c922117f86d40b5364c183e1d71 dde531b4b69a3b1c2091acc3381387b2cb7bd27516e31559f94b92b114cfccb8 6db9eab80a6d283b2037ba83de6bfa4f855e55831c53bd07ace3267a460510d8 758b46b8dbb51b554ce4901eb81f6c2f8d1eed7e4bd754fbf5b19560c1706798 42ce1494007b20f528562064a63b342357d5f794f5ecf5a4e3b35faaa44cd800" common=13632693318246255518 together=26.525s times="10.828s 11.713s 14.644s 15.333s 26.525s" release=6 final=0.1 visitors="fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d 0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed 95b463c62ee1010dc724e383fff3da0aeeebdb18062d6be987a5d17f0a07b956" searchable=yes
  script 13 queries identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="4.37s 6.01s 6.69s 12.551s 18.09s 18.775s 20.811s 24.177s 25.491s 29.943s 30.436s" searchable=yes
  script 11 queries identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="4.515s 8.402s 13.246s 14.105s 16.17s 17.165s 17.541s 24.878s 25.674s 30.254s 31.007s 31.181s" searchable=yes
  script 14 queries identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="4.686s 11.868s 13.809s 16.862s 19.138s 24.067s 24.93s 27.998s" searchable=yes
  script 15 queries identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="2.455s 8.124s 9.361s 17.135s 17.745s 22.383s 25.501s 26.664s 28.294s 31.286s" searchable=yes
  script 16 queries identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="2.127s 16.183s 19.951s 26.395s 28.947s 29.38s" searchable=yes
  script 9 queries identity=170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="13.952s 14.566s 21.69s 22.951s" searchable=yes
  script 13 graph identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="2.284s 7.881s 11.383s 15.447s 17.305s 18.557s 21.134s 24.987s 27.355s" searchable=yes
  script 11 graph identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="3.465s 5.006s 13.028s 13.562s 15.636s 16.362s 16.397s 17.262s 26.206s 26.229s 29.016s 29.748s" searchable=yes
  script 14 graph identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="4.022s 8.097s 8.615s 12.406s 14.909s 15.032s 15.317s 16.81s 20.779s 21.152s 26.246s 26.891s" searchable=yes
  script 15 graph identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="3.973s 4.322s 7.336s 7.855s 8.853s 11.788s 12.344s 12.944s 13.083s 14.506s 16.598s 16.801s 20.409s 28.475s 29.23s 30.204s 30.321s 30.603s" searchable=yes
  script 16 graph identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="5.495s 6.875s 12.158s 12.692s 13.878s 18.623s 22.467s 22.824s 24.872s 26.136s 26.194s" searchable=yes
  script 9 graph identity=170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="4.288s 4.854s 5.587s 6.715s 14.487s 16.672s 16.847s 16.917s 20.418s 21.277s 21.511s 25.631s 29.929s" searchable=yes
  script 10 graph identity=95b463c62ee1010dc724e383fff3da0aeeebdb18062d6be987a5d17f0a07b956 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="3.797s 4.444s 8.676s 12.293s 12.541s 16.125s 18.215s 20.032s 20.624s 21.114s 24.494s 26.682s 28.654s" searchable=yes
  script 6 tasks identity=45322e97e75733a9b3a631efa128392cbef3227c2714452d7c712909284d1b8f space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=worker validator=yes once=yes times=2.439s searchable=yes
  script 6 tasks identity=45322e97e75733a9b3a631efa128392cbef3227c2714452d7c712909284d1b8f space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=worker validator=yes once=yes times=2.095s searchable=yes
  script 11 tasks identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=worker battery=51 once=yes times=2.715s searchable=yes
  script 11 tasks identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=worker battery=51 once=yes times=1.367s searchable=yes
  script 11 tasks identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=power times="2.856s 6.101s 10.307s 12.635s 15.191s 18.192s 20.088s 23.322s 25.141s 26.933s 30.889s" searchable=yes
  script 14 tasks identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=worker battery=51 once=yes times=2.164s searchable=yes
  script 14 tasks identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=worker battery=51 once=yes times=2.347s searchable=yes
  script 14 tasks identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=power times="2.853s 5.808s 8.338s 12.634s 14.488s 17.09s 20.261s 23.061s 25.162s 26.976s 29.18s 31.54s" searchable=yes
  script 15 tasks identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=worker battery=51 once=yes times=2.429s searchable=yes
  script 15 tasks identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=worker battery=51 once=yes times=1.617s searchable=yes
  script 15 tasks identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=power times="2.751s 6.455s 10.49s 13.745s 16.805s 20.459s 23.138s 27.623s" searchable=yes
  script 16 tasks identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=worker battery=51 once=yes times=2.723s searchable=yes
  script 16 tasks identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=worker battery=51 once=yes times=1.313s searchable=yes
  script 16 tasks identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=power times="4.416s 6.41s 8.108s 12.347s 16.377s 18.471s 21.158s 23.628s 26.836s 31.009s" searchable=yes
  script 13 tasks identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=requester seed=abe9ba97d4040598 kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="18.34s 18.613s" searchable=yes
  script 13 tasks identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=requester seed=eefad18cacfb0939 kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="13.379s 15.339s 20.926s" searchable=yes
  script 11 tasks identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=requester seed=776338b576f8e6d0 kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="10.942s 17.228s" searchable=yes
  script 11 tasks identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=requester seed=31e974194bb7720c kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="16.663s 17.794s" searchable=yes
  script 14 tasks identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=requester seed=f35d0b3ad1479f10 kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="8.173s 10.474s 14.102s 14.412s 27.761s" searchable=yes
  script 14 tasks identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=requester seed=d28a5b81affcc00d kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="9.462s 26.511s" searchable=yes
  script 15 tasks identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=requester seed=48ec93dbba5c43aa kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="6.521s 7.239s 16.72s 25.451s" searchable=yes
  script 16 tasks identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 role=requester seed=4d120ce3d2b585ab kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="10.042s 13.176s 18.757s 25.623s" searchable=yes
  script 16 tasks identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 role=requester seed=762b1fe2def8fba kernels=cosine.topk size=16 verify=adaptive priorities=0 deadline=60000 retries=3 times="15.195s 21.663s" searchable=yes
  script 13 upgrade identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="6.071s 7.071s 8.071s 9.071s 10.071s 11.071s 12.071s 13.071s 14.071s 15.071s 16.071s 17.071s 18.071s 19.071s 20.071s 21.071s 22.071s 23.071s 24.071s 25.071s 26.071s 27.071s 28.071s 29.071s 30.071s 31.071s" retention_ms=15000 searchable=yes
  script 13 apps identity=fceefbf285a6c4ed6b974d45a745844516de42d80e40cd9da9d7407c78b97e0d space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps=invitations role=owner others=630ab8b86648c4bf18778c4709eb8687ed0a4edbc261c683288e2742ae6f0847 first=true agents=false byzantine=false canaries=no times="6.063s 7.707s 11.06s 16.258s 18.126s 21.559s 24.833s 27.165s 30.847s" final=1 erases=0.05 searchable=yes
  script 6 apps identity=45322e97e75733a9b3a631efa128392cbef3227c2714452d7c712909284d1b8f space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 apps=invitations role=admin others=b31c1c862ba17de68d4a7401187c0c1589debf376b63fbe0651f86e0a2e6668b first=false agents=false byzantine=false canaries=no times="2.972s 5.331s 5.646s 7.903s 9.965s 29.84s" final=1 erases=0.05 searchable=yes
  script 9 broadcasts identity=170d062d7ae63fa91317f5d1e6482bc5a159b246e85b51569717468f0d73f3ed space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="25.164s 25.374s 25.444s 25.724s 25.864s 26.074s 26.144s 26.284s 26.564s 26.634s 26.704s 26.844s 26.914s 26.984s 27.054s 27.124s 27.334s 27.474s 27.544s 27.684s 28.034s 28.594s 28.664s 28.804s 28.874s 28.944s 29.014s 29.154s 29.294s 29.364s 29.644s 29.784s 30.134s 30.694s" bytes=6024 searchable=yes
  script 10 broadcasts identity=95b463c62ee1010dc724e383fff3da0aeeebdb18062d6be987a5d17f0a07b956 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="25.234s 25.304s 25.514s 25.584s 25.654s 25.794s 25.934s 26.004s 26.214s 26.354s 26.424s 26.494s 26.774s 27.194s 27.264s 27.404s 27.614s 27.754s 27.824s 27.894s 27.964s 28.104s 28.174s 28.244s 28.314s 28.384s 28.454s 28.524s 28.734s 29.084s 29.224s 29.434s 29.504s 29.574s 29.714s 29.854s 29.924s 29.994s 30.064s 30.204s 30.274s 30.344s 30.414s 30.484s 30.554s 30.624s 30.764s 30.834s 30.904s" bytes=6024 searchable=yes
  script 11 broadcasts identity=d034326d8c1cff50850d2e38540d6f6ae3b58b471208ab61b564040fbba68944 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="25.932s 27.372s 27.468s 28.62s 29.388s 29.58s 29.772s 30.06s 30.348s 30.828s" bytes=8196 searchable=yes
  script 14 broadcasts identity=cb27380f6aafa6e6f9cce9d65d10304cf5ba1d2f263e29b3c78401216622565d space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="25.26s 25.548s 26.316s 26.412s 26.892s 27.18s 27.276s 28.044s 28.428s 28.908s 29.1s 29.196s 29.676s 29.868s" bytes=8196 searchable=yes
  script 15 broadcasts identity=0abdf0b8a85ded957b009dfde44d6c89dc6433c67013fccfc287400015183800 space=f681206c63777555bfb7978a7f230dd049cea39006c4fa41ab4b7bf3f9882c57 times="25.164s 25.356s 25.644s 26.604s 26.7s 27.084s 27.564s 27.756s 27.948s 28.14s 28.332s 28.524s 28.716s 29.292s 29.484s 30.252s 30.444s 30.732s" bytes=8196 searchable=yes
  script 16 broadcasts identity=1205d1d58aa303407ee59e7a09124502297c42e780a7e58299f5dfa603ed8d19 space=d8ffc9132b2492cd82d4aa85f4ce89efb13edf1fa13d434e375e071e66451901 times="25.452s 25.74s 25.836s 26.028s 26.124s 26.22s 26.508s 26.796s 26.988s 27.66s 27.852s 28.236s 28.812s 29.004s 29.964s 30.156s 30.54s 30.636s 30.924s" bytes=8196 searchable=yes
  fault partition 3.622s 11.478s from=5,12-13 to=1-4,6-11,14-18
  fault partition 743ms 17.411s from=1,13 to=2-12,14-18
  fault full-disk 7.126s 18.729s hosts=3-4,7,17-18 reported=true
  fault offline 25.164s 31.05s from=9-10 to=1-18
