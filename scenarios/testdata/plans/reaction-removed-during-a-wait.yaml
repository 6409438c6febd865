# A reaction's removal waits for a stalled disk, while its user removes the reaction on another host.
lgos-sim-plan: 1
seed: 3213809611381480
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.23
    loss: 0.02
    bandwidth: true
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
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - agents
        - storage
        - messenger
      operations: 54
      shared:
        - shared
      final: 0.5
    - kind: chat
      groups:
        - owners
        - people
      operations: 62
      channels: 2
      canaries: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
      operations: 12
    - kind: membership
      owners:
        - owners
      heirs:
        - people
      resign: true
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 15.703s
    - kind: races
      groups:
        - owners
        - people
      operations: 34
      devices:
        - devices
  faults:
    - kind: tab-crash
      share: 0.31
      begin: 3.755s
      end: 7.132s
      times: 1
      restart:
        least: 50ms
        most: 889ms
    - kind: slow
      share: 0.44
      begin: 20.362s
      end: 21.887s
      factor: 1.0
      extra: 143ms
    - kind: stalled-disk
      groups:
        - rival
        - owners
      begin: 5.717s
      end: 21.37s
      count: 2
      length: 5.217666666s
    - kind: torn-step
      groups:
        - beacons
      begin: 4.025s
      end: 21.403s
      restart:
        least: 50ms
        most: 312ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 15.703s
      end: 18.703s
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 22s
  end 2m48.18968s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  sample 2m39.5s
  sample 2m45s
  script 6 collisions identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 apps="agents storage messenger" users="66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b 3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a 96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed 3288fa4cf5bbc8d4edc4a8e45a6a33158250791d83a20e938da4db854f34e672 99068dbfb822bd83392c68bed4a80fbec92179a9ee3b451f3d38f7e5114e4d4b" common=2432607871800949385 together="3.117s 19.162s" times="2.566s 3.117s 7.511s 7.98s 8.396s 12.857s 15.682s 19.162s 21.58s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 apps="agents storage messenger" users="66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b 3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a 96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed 3288fa4cf5bbc8d4edc4a8e45a6a33158250791d83a20e938da4db854f34e672 99068dbfb822bd83392c68bed4a80fbec92179a9ee3b451f3d38f7e5114e4d4b" common=2432607871800949385 together="3.117s 19.162s" times="3.117s 4.293s 5.056s 10.197s 11.722s 15.204s 15.65s 15.734s 19.162s 21.386s 21.461s 21.759s" release=6 final=0.5 searchable=yes
  script 8 collisions identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 apps="agents storage messenger" users="66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b 3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a 96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed 3288fa4cf5bbc8d4edc4a8e45a6a33158250791d83a20e938da4db854f34e672 99068dbfb822bd83392c68bed4a80fbec92179a9ee3b451f3d38f7e5114e4d4b" common=2432607871800949385 together="3.117s 19.162s" times="2.189s 2.915s 3.117s 4.648s 6.533s 9.305s 19.162s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=02615b53497cdb1894882c5019c044c88ba9293134be79c8cd5e9a9f9679b428 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 apps="agents storage messenger" users="66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b 3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a 96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed 3288fa4cf5bbc8d4edc4a8e45a6a33158250791d83a20e938da4db854f34e672 99068dbfb822bd83392c68bed4a80fbec92179a9ee3b451f3d38f7e5114e4d4b" common=2432607871800949385 together="3.117s 19.162s" times="2.003s 3.117s 7.941s 8.475s 11.247s 11.461s 12.325s 16.651s 19.162s 20.813s 21.123s" release=6 final=0.5 visitors="e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e 03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5" searchable=yes
  script 9 collisions identity=b9ae97b9c661e21e343f3ca26e2a5b3c78169ba3601403f2916451a6cf80822d space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 apps="agents storage messenger" users="66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b 3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a 96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed 3288fa4cf5bbc8d4edc4a8e45a6a33158250791d83a20e938da4db854f34e672 99068dbfb822bd83392c68bed4a80fbec92179a9ee3b451f3d38f7e5114e4d4b" common=2432607871800949385 together="3.117s 19.162s" times="3.117s 4.155s 5.519s 5.903s 10.194s 10.956s 10.995s 13.399s 13.966s 14.117s 19.162s 21.202s" release=6 final=0.5 visitors="e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e 03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5" searchable=yes
  script 6 chat identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 opens=1 reacts=true watch=no times="2.741s 4.263s 4.521s 4.763s 5.264s 8.66s 8.747s 9.883s 9.885s 9.94s 10.954s 11.225s 12.312s 13.135s 14.616s 14.864s 15.031s 15.19s 16.384s 17.863s 18.273s 19.182s 19.33s 19.334s 19.416s 19.508s" canaries=yes final=0.1 searchable=yes
  script 4 chat identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 opens=1 reacts=true watch=no times="4.019s 4.312s 6.39s 7.113s 7.216s 8.525s 10.443s 12.328s 14.369s 14.544s 15.18s 15.491s 16.531s 18.654s 19.918s 21.352s" canaries=yes final=0.1 searchable=yes
  script 8 chat identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 opens=0 reacts=true watch=no times="2.308s 4.658s 5.754s 8.089s 8.546s 9.256s 10.255s 10.507s 10.686s 11.293s 11.956s 14.382s 15.325s 16.306s 18.081s 18.221s 19.067s 19.399s 20.666s 21.156s" canaries=yes final=0.1 searchable=yes
  script 6 finality identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 times="4.353s 6.469s 11.761s 19.653s" searchable=yes
  script 4 finality identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 times="2.376s 9.649s 10.941s 15.836s 16.235s" searchable=yes
  script 8 finality identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 times="14.848s 16.745s 21.404s" searchable=yes
  script 6 membership identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=appoint whom=3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a times="2.25s 2.95s 3.65s 4.35s 5.05s 5.75s" searchable=yes
  script 6 membership identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=appoint whom=96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed times="2.749s 3.449s 4.149s 4.849s 5.549s 6.249s" searchable=yes
  script 6 membership identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=resign whom=66d864a000a0c314f1464d0566da4649e6e8d4dc573bdca99a8f970a5e14970b times="16.503s 17.203s 17.903s 18.603s 19.303s 20.003s" searchable=yes
  script 4 membership identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=resign whom=3cffd27cad1dbb2c4fdee71e41fecd3b71cf6293f4c440490697a8511f00223a times="16.503s 17.203s 17.903s 18.603s 19.303s 20.003s" searchable=yes
  script 8 membership identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=resign whom=96518e8e3acb07e9b5de274ad09774f76a72d3da72d183fc59c1038a093f6fed times="16.503s 17.203s 17.903s 18.603s 19.303s 20.003s" searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=setup times="5.234s 10.469s" searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=register times=16.706s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=register times=16.706s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=register times=16.705s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=register times=16.707s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=values times=16.854s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=values times=16.854s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=values times=16.854s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=values times=16.853s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=counter times=17.004s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=counter times=17.004s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=counter times=17.006s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=counter times=17.003s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=set times=17.155s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=set times=17.156s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=set times=17.156s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=set times=16.153s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=map times=17.305s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=map times=17.306s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=map times=17.305s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=map times=17.307s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=text times=17.455s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=text times=17.454s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=text times=17.454s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=text times=17.453s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=tree times=17.604s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=tree times=17.606s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=tree times=17.606s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=tree times=17.607s searchable=yes
  script 6 contests identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=list times=17.754s searchable=yes
  script 4 contests identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=list times=17.755s searchable=yes
  script 8 contests identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=list times=17.754s searchable=yes
  script 5 contests identity=bf5e4bab52741ee904708d0d25817cfee801d2492a21cf77ef61be0abc8c7acc space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 value=list times=17.753s searchable=yes
  script 6 roles identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 do=revoke whom=3e1577daa60aa364c080fb79ed535786845ff2fe247feccaf6852f0c36176f2f was=member times=18.053s searchable=yes
  script 6 races identity=e4569397921343b4c1f9ac704a2fb7cc55a3c49cf8cd2f556d3b97b51a90138e space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 release=6 within=5ms spare=17.6s peers="4 8" devices=1 times="3.608s 4.97s 5.108s 6.159s 11.743s 12.507s 12.847s 13.149s 14.117s 14.147s 16.687s 19.487s 20.62s" searchable=yes
  script 4 races identity=03b4e2e63af706a625e5a88aba52f454ed782b6747e399df0c7275a9f32d1ee1 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 release=6 within=5ms spare=17.6s peers="8 6" devices=1 times="2.89s 5.343s 10.427s 11.05s 11.286s 11.469s 12.43s 12.689s 14.214s 21.014s" searchable=yes
  script 8 races identity=f145d98a745463832491faab154f2381feff68e48b641e7798d143ec72cc4bd5 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 release=6 within=5ms spare=17.6s peers="6 4" devices=1 times="3.426s 3.753s 5.544s 7.159s 7.3s 7.679s 9.136s 11.698s 11.822s 14.011s 18.978s" searchable=yes
  script 1 races identity=feb3bedfa79669296c481540953a46f209c26c77f0033c301e601e5bdaa03330 space=f882de7a3529684c7d5186f375a7e4b86d9dde68f1cf79f00f12337aedb5d4a6 searchable=yes
  fault tab-crash 5.352215962s 5.894350677s hosts=1
  fault tab-crash 5.206423021s 5.424004891s hosts=8
  fault tab-crash 6.212697069s 6.772616722s hosts=10
  fault slow 20.362s 21.887s hosts=1,3,6,10 factor=1 extra=143ms bandwidth=0
  fault stalled-disk 7.688593095s 12.906259761s hosts=5-6
  fault stalled-disk 13.543759328s 18.761425994s hosts=5-6
  fault torn-step 4.214587298s 12.903587298s hosts=10 restart=110.768169ms
  fault partition 15.703s 18.703s from=4-5,8 to=1-3,6-7,9-10
