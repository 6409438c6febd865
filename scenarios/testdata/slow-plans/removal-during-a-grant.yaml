# confidentiality: a pending grant gives no key to a user whose removal has arrived meanwhile.
lgos-sim-plan: 1
seed: 2717493132766832
nodes: 9
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 15s
  sample: 3.75s
  network:
    kind: lognormal
    jitter: 0.09
    loss: 0.02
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
    - name: temps
      count: 1
      all: true
      role: guest
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: hoarder
        orphans: 284
        refused: 200
    - name: old
      count: 1
      build: v0.3
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - temps
        - old
      apps:
        - compute
        - carets
        - editor
      operations: 66
      shared:
        - shared
    - kind: edits
      groups:
        - owners
        - people
      operations: 79
    - kind: roles
      by:
        - owners
      of:
        - temps
      changes: 70
      revoke: 0.61
      watch: true
      return: 0.39
    - kind: graph
      groups:
        - owners
        - people
        - temps
        - old
      operations: 58
      drafts: 0.54
      canaries: true
    - kind: races
      groups:
        - owners
        - people
        - temps
        - old
      operations: 23
  faults:
    - kind: offline
      share: 0.23
      begin: 7.713s
      end: 10.858s
    - kind: full-disk
      groups:
        - old
      begin: 4.029s
      end: 12.029s
      reclaim: 2.421s
  node:
    kernel: 6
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
  charters:
    - space: project
      sealed: joined
plan: |
  calm 15s
  end 5m0.552180911s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15s
  sample 18.75s
  sample 22.5s
  sample 26.25s
  sample 30s
  sample 33.75s
  sample 37.5s
  sample 41.25s
  sample 45s
  sample 48.75s
  sample 52.5s
  sample 56.25s
  sample 1m0s
  sample 1m3.75s
  sample 1m7.5s
  sample 1m11.25s
  sample 1m15s
  sample 1m18.75s
  sample 1m22.5s
  sample 1m26.25s
  sample 1m30s
  sample 1m33.75s
  sample 1m37.5s
  sample 1m41.25s
  sample 1m45s
  sample 1m48.75s
  sample 1m52.5s
  sample 1m56.25s
  sample 2m0s
  sample 2m3.75s
  sample 2m7.5s
  sample 2m11.25s
  sample 2m15s
  sample 2m18.75s
  sample 2m22.5s
  sample 2m26.25s
  sample 2m30s
  sample 2m33.75s
  sample 2m37.5s
  sample 2m41.25s
  sample 2m45s
  sample 2m48.75s
  sample 2m52.5s
  sample 2m56.25s
  sample 3m0s
  sample 3m3.75s
  sample 3m7.5s
  sample 3m11.25s
  sample 3m15s
  sample 3m18.75s
  sample 3m22.5s
  sample 3m26.25s
  sample 3m30s
  sample 3m33.75s
  sample 3m37.5s
  sample 3m41.25s
  sample 3m45s
  sample 3m48.75s
  sample 3m52.5s
  sample 3m56.25s
  sample 4m0s
  sample 4m3.75s
  sample 4m7.5s
  sample 4m11.25s
  sample 4m15s
  sample 4m18.75s
  sample 4m22.5s
  sample 4m26.25s
  sample 4m30s
  sample 4m33.75s
  sample 4m37.5s
  sample 4m41.25s
  sample 4m45s
  sample 4m48.75s
  sample 4m52.5s
  sample 4m56.25s
  sample 5m0s
  script 1 collisions identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="4.211s 8.576s 10.988s 12.207s 12.43s 13.07s 13.789s" release=6
  script 6 collisions identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="2.994s 3.599s 4.194s 4.86s 5.15s 5.478s 7.832s 8.403s 8.576s 9.196s 12.686s 13.463s 13.789s 14.667s" release=6
  script 8 collisions identity=32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="3.299s 3.908s 5.583s 8.576s 13.789s 14.25s" release=6
  script 9 collisions identity=d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="2.447s 4.158s 8.576s 8.851s 9.223s 10.404s 13.789s 14.78s" release=6
  script 4 collisions identity=1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="6.169s 6.656s 8.576s 10.51s 10.539s 10.575s 10.792s 13.393s 13.789s" release=6
  script 2 collisions identity=c5021959ca0c65cb806c74e304be046b173533d9aa77478e574500e841ed5964 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="2.42s 4.472s 7.882s 8.425s 8.44s 8.576s 8.599s 9.311s 11.033s 11.288s 13.656s 13.789s"
  script 5 collisions identity=506ad6cdabe270c1db746850943c2f39d9dbb29cbf5b257932a2379938de0dfd space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="8.576s 11.959s 13.789s" release=6 visitors="6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f c5021959ca0c65cb806c74e304be046b173533d9aa77478e574500e841ed5964"
  script 7 collisions identity=e09844b370297741efa3934a6598e430b3cff707084dc9eb668bbff31e9ed9eb space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b apps="compute carets editor" users="0af7fc893680dc633379bc2ff6c72bbda5f5786a9edb5a2c028a70a112dd6619 c0338eccb457a1b7927b1840319a2774693306b380e1e0b5e9f288be172a81b3 d0bbed2b973c2675154bef6fd9397e21dbeef1c5c104a99ae1207b2fbf088f8f fdac838533f441f67d7da7dc12041e49173903a507271bdd5929cb2470843199 a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 0e090802983f9270a02aa457d5ac301d45234374d93818cfe84bf71fb6007fa7 b511eab21aaca183fd1d1276cbd9395da5d8f706b543416dedf421495f7e3ac8 c332819e728751dc9838ba574fe43d79c9ac31dd8213a78dd43c96310edaf3e5" common=7568974165186426744 together="8.576s 13.789s" times="5.757s 8.576s 11.027s 11.135s 11.714s 13.789s 14.342s" release=6 visitors="6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f c5021959ca0c65cb806c74e304be046b173533d9aa77478e574500e841ed5964"
  script 1 edits identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b opens=true moderates=true times="4.796s 4.796s 5.153s 5.944s 6.499s 6.499s 6.574s 6.574s 6.757s 7.549s 7.896s 7.896s 9.424s 9.558s 12.178s 12.907s 13.64s 13.64s"
  script 6 edits identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b opens=false moderates=true times="3.515s 5.153s 5.889s 5.889s 5.889s 5.944s 5.944s 5.944s 6.245s 6.499s 6.499s 6.574s 6.574s 6.757s 6.757s 6.875s 7.549s 7.549s 7.896s 8.325s 9.424s 9.558s 9.558s 9.558s 12.178s 12.907s 12.907s 13.351s"
  script 8 edits identity=32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b opens=false moderates=false times="3.515s 3.515s 4.796s 5.889s 6.245s 6.245s 6.875s 7.549s 7.644s 7.644s 8.325s 9.424s 9.424s 12.178s 13.351s 13.351s 13.64s"
  script 9 edits identity=d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b opens=false moderates=false times="3.515s 4.796s 5.153s 5.153s 6.245s 6.757s 6.875s 6.875s 7.644s 7.644s 7.896s 8.325s 8.325s 12.178s 12.907s 13.351s"
  script 4 roles identity=1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=view_invalidated whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=2s beyond=yes
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.265s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.216s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.741s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=10.899s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.943s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.094s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.856s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=3.133s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.296s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=3.521s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.526s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.11s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.398s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.989s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.332s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.484s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=12.18s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=12.717s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.454s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.498s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.543s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.059s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.28s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.383s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.45s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.723s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=9.222s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.219s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.689s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.562s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.334s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.159s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=2.431s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.173s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.284s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.053s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.907s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.75s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.085s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.779s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=3.631s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.413s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.015s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.474s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.287s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.159s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.234s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.128s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.06s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.973s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.083s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.254s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.021s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=4.713s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.374s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.533s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=12.536s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=12.35s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.089s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=10.363s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.056s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.568s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.72s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=9.727s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=12.578s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=13.175s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=3.27s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=2.897s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.715s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=8.497s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=6.876s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=9.416s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.467s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.868s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.877s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.362s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.061s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=3.781s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.504s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=14.637s back=1
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=7.799s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.489s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=2.124s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=2.287s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=5.082s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.451s
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=11.704s back=1
  script 6 roles identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=10.843s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=revoke whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=9.272s
  script 1 roles identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b do=grant whom=a02a331c52c0db9dc520f47ef2d4d8fcc36849217f10ab7ea023e954e2db49f8 was=guest times=10.112s back=1
  script 1 graph identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="5.998s 7.312s 9.41s 9.757s 10.904s 11.899s 13.941s 14.63s 14.895s" drafts=0.54 canaries=yes
  script 6 graph identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="2.204s 2.938s 3.794s 8.418s 10.461s 11.563s 13.511s 14.318s" drafts=0.54 canaries=yes
  script 8 graph identity=32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="2.44s 2.776s 3.216s 3.23s 3.247s 4.403s 6.313s 8.708s 9.073s 9.76s 11.364s 11.41s 11.576s 13.008s 14.335s" drafts=0.54 canaries=yes
  script 9 graph identity=d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="3.049s 3.524s 3.758s 4.155s 5.399s 8.499s 8.54s 10.043s 11.599s 12.057s" drafts=0.54 canaries=yes
  script 4 graph identity=1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="3.869s 4.166s 6.93s 10.804s 11.249s 12.663s" drafts=0.54 canaries=yes
  script 2 graph identity=c5021959ca0c65cb806c74e304be046b173533d9aa77478e574500e841ed5964 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b times="4.303s 5.218s 5.252s 6.628s 9.473s 10.4s 10.526s 12.462s 12.636s 13.842s" drafts=0.54 canaries=yes
  script 1 races identity=6bdf08ba727c89292ca2df21b539fda7819d5f6bde9cbd191f7760a2485b6549 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=6 within=5ms spare=12s peers="6 8 9 4 2" devices="" times="2.172s 3.925s 5.791s 13.073s"
  script 6 races identity=9f73a66c02cd52b85c3bbb31f71d7375230e252ee6e268ef7b8783b7dc6dea58 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=6 within=5ms spare=12s peers="8 9 4 2 1" devices="" times="3.082s 9.209s 10.543s 11.441s"
  script 8 races identity=32344b200aeb09bc0a18ce1422cf3ba0dea33294b128f425cc0cc3f19fa179c4 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=6 within=5ms spare=12s peers="9 4 2 1 6" devices="" times=14.657s
  script 9 races identity=d7f74db0c4ad7e0d447865921975cf4a8104cdb9b0d6fc08ff461c913d212833 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=6 within=5ms spare=12s peers="4 2 1 6 8" devices="" times="3.285s 3.442s 5.011s 8.913s 11.539s 14.969s"
  script 4 races identity=1ee0f279898a2d357b82ffe29f78380541a2ac40497c3ce8b0f7aa761c82857f space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=6 within=5ms spare=12s peers="2 1 6 8 9" devices="" times=4.792s
  script 2 races identity=c5021959ca0c65cb806c74e304be046b173533d9aa77478e574500e841ed5964 space=7ec38b694664d469046e63e60f41b443658c1c6f5284c4a1ff3075ddc8d69f7b release=5 within=5ms spare=12s peers="1 6 8 9 4" devices="" times="3.598s 4.237s 5.659s 6.02s 11.042s 12.272s 12.914s"
  fault offline 7.713s 10.858s from=3,7 to=1-9
  fault full-disk 4.029s 12.029s hosts=2 reclaim=2.421s
