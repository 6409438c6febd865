# durability: a write becomes durable although its beacon gives no receipt for another write of its batch.
lgos-sim-plan: 1
seed: 169953448853397
nodes: 11
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/eventual-durability: operation fcf288af4346 (register_device), which host 11 saved at 6.70508753s, never became durable; the deadline was 3m36.098775476s, after all faults (and 68 more; also violated: liveness property durability/durable-share)"
  nodes: 11
  duration: 1m39.928s
  sample: 6.25s
  network:
    kind: regions
    jitter: 0.27
    reorder: 0.02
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
      device: phone
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: admins
      count: 3
      all: true
      role: admin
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
  node:
    kernel: 6
    fanout: 3
    page: 16
  disk:
    strict: 15ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 15s
    - space: lobby
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 15s
plan: |
  calm 1m39.928s
  end 3m37.83116s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 43.75s
  sample 1m8.75s
  sample 1m33.678s
  sample 1m39.928s
  sample 1m46.178s
  sample 1m52.428s
  sample 1m58.678s
  sample 2m4.928s
  sample 2m11.178s
  sample 2m17.428s
  sample 2m23.678s
  sample 2m29.928s
  sample 2m36.178s
  sample 2m42.428s
  sample 2m48.678s
  sample 2m54.928s
  sample 3m1.178s
  sample 3m7.428s
  sample 3m13.678s
  sample 3m19.928s
  sample 3m26.178s
  sample 3m32.428s
  script 3 turnover identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d role=owner others="946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb" moving=19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb links="" device=false agents=false tokens=yes times="2.348s 2.49s 2.522s 2.562s 2.764s 4.057s 4.625s 7.122s 7.294s 9.955s 10.634s 10.756s 11.393s 11.526s 12.159s 12.616s 13.651s 14.078s 14.446s 16.526s 16.865s 18.122s 1m34.408s 1m34.733s 1m35.39s 1m39.194s 1m39.426s 1m39.874s" final=1 leave=final searchable=yes
  script 8 turnover identity=da608da66e163f47fef0be69af9a1c4211f3ee34bdf75e279ee301d5fb80c958 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d role=member others="2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb" moving=19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb links="" device=false agents=false tokens=yes times="2.137s 2.428s 3.095s 3.721s 3.772s 4.279s 4.346s 4.554s 5.327s 5.382s 6.487s 6.715s 7.375s 7.774s 8.528s 8.953s 9.153s 10.022s 10.659s 11.954s 12.163s 12.196s 12.84s 13.778s 14.066s 14.727s 15.432s 15.505s 15.769s 16.024s 16.336s 16.424s 17.381s 18.025s 18.143s 18.157s 18.623s 1m33.687s 1m34.039s 1m34.084s 1m34.37s 1m34.715s 1m34.751s 1m34.777s 1m34.805s 1m35.406s 1m36.519s 1m37.37s 1m37.57s 1m37.586s 1m37.766s 1m37.918s" final=1 leave=final searchable=yes
  script 11 turnover identity=2f17061fc99329e6151068a0d2ae5e12c255b07e41ed040489cf98bd5abda3cc space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d role=member others="2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb" moving=19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb links="" device=false agents=false tokens=yes times="2.176s 2.483s 3.058s 3.365s 3.4s 4.113s 4.172s 4.83s 4.87s 5.582s 5.995s 6.065s 6.374s 6.704s 7.163s 7.494s 9.304s 10.03s 10.744s 11.334s 11.94s 12.15s 12.38s 12.407s 13.025s 13.528s 14.122s 15.07s 15.541s 16.045s 16.122s 16.476s 17.597s 17.789s 18.13s 18.178s 18.216s 18.714s 1m33.891s 1m34.69s 1m35.525s 1m35.79s 1m35.823s 1m37.87s 1m38.444s 1m38.675s 1m38.84s 1m39.609s" final=1 leave=final searchable=yes
  script 1 turnover identity=470af0d669a413710597091edf99e6771219ed31a37a83c56e79e5ea10a5114f space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d role=member others="2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb" moving=19876f13dbd0535bf8a11319d3a0c8a692d175c9bc9cc2141d0d03af02bb4ebb links="" device=false agents=false tokens=yes times="2.117s 4.46s 5.015s 5.993s 7.164s 7.272s 7.71s 8.397s 8.463s 8.466s 9.95s 11.419s 11.481s 11.708s 12s 12.256s 12.282s 13.12s 13.536s 14.546s 14.962s 16.872s 17.656s 17.823s 18.123s 18.672s 18.7s 1m35.671s 1m36.077s 1m36.303s 1m36.776s 1m37.301s 1m37.805s 1m38.66s 1m39.204s 1m39.441s 1m39.605s 1m39.71s 1m39.814s" final=1 leave=final searchable=yes
  script 7 roles identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d do=revoke whom=5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 was=admin times=10.388s beyond=yes searchable=yes
  script 7 roles identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 do=revoke whom=5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 was=admin times=10.388s beyond=yes searchable=yes
  script 5 roles identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d do=revoke whom=835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 was=admin times=10.388s beyond=yes searchable=yes
  script 5 roles identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 do=revoke whom=835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 was=admin times=10.388s beyond=yes searchable=yes
  script 3 apps identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=owner others="946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0" first=true agents=false byzantine=false canaries=yes times="2.501s 3.748s 4.35s 5.804s 8.49s 9.572s 12.012s 13.737s 14.019s 14.102s 16.315s 16.94s 18.267s 18.577s 1m37.253s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 8 apps identity=da608da66e163f47fef0be69af9a1c4211f3ee34bdf75e279ee301d5fb80c958 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=member others="ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3" first=false agents=false byzantine=false canaries=yes times="2.455s 3.852s 4.593s 5.417s 5.72s 6.297s 6.794s 7.063s 8.522s 9.281s 9.898s 10.212s 13.746s 14.016s 14.617s 15.429s 15.476s 16.3s 16.867s 1m34.205s 1m34.306s 1m34.625s 1m36.851s 1m37.074s 1m39.342s 1m39.364s 1m39.839s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 11 apps identity=2f17061fc99329e6151068a0d2ae5e12c255b07e41ed040489cf98bd5abda3cc space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=member others="1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4" first=false agents=false byzantine=false canaries=yes times="2.312s 4.076s 6.69s 7.716s 9.943s 11.163s 12.806s 14.279s 14.645s 16.643s 1m35.422s 1m35.571s 1m35.937s 1m36.105s 1m37.232s 1m37.383s 1m39.475s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 2 apps identity=bcf677f4148960f038e29139c6d490d33e89819e28f67fceda71cb0b654eb7a6 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=admin others="5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb" first=false agents=false byzantine=false canaries=yes times="2.671s 3.143s 3.191s 3.888s 4.743s 6.704s 8.256s 8.707s 8.819s 11.092s 11.748s 12.185s 15.584s 16.479s 17.562s 1m36.489s 1m37.405s 1m37.789s 1m38.563s 1m38.642s 1m39.474s 1m39.855s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 5 apps identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=admin others="835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7" first=false agents=false byzantine=false canaries=yes times="3.314s 3.548s 5.498s 5.975s 6.257s 8.805s 11.521s 12.74s 15.408s 15.974s 16.842s 1m36.653s 1m37.499s 1m37.542s 1m38.773s 1m39.433s 1m39.468s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 7 apps identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps="editor messenger" role=admin others="2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 946f9640aaf2aff5766b223aed37d6ef0a2bfe893eb02089e761be1511c3afe4 ea1a88d7bc2a9a8f7326d94500ca7d491401f3cf656581a79054adf94b9511bb 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575" first=false agents=false byzantine=false canaries=yes times="5.816s 8.908s 10.146s 13.739s 15.538s 16.552s 18.224s 18.675s 1m34.097s 1m35.692s 1m37.197s 1m37.703s" final=0.5 trash=0.26 erases=0.22 tokens=yes searchable=yes
  script 3 finality identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d times="5.825s 7.553s 1m39.621s" searchable=yes
  script 8 finality identity=da608da66e163f47fef0be69af9a1c4211f3ee34bdf75e279ee301d5fb80c958 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d times="8.137s 12.173s 12.935s 1m35.378s" searchable=yes
  script 11 finality identity=2f17061fc99329e6151068a0d2ae5e12c255b07e41ed040489cf98bd5abda3cc space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d times="12.578s 15.401s" searchable=yes
  script 2 finality identity=bcf677f4148960f038e29139c6d490d33e89819e28f67fceda71cb0b654eb7a6 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d times="3.513s 6.222s 1m39.584s" searchable=yes
  script 3 finality identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d times="3s 5s 7s 9s 11s 13s 15s 17s 1m33.928s 1m35.928s 1m37.928s 1m39.928s" force=yes searchable=yes
  script 3 races identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="8 11 2 5 7" devices=4 times="8.299s 11.299s 12.073s 12.641s 1m36.841s" searchable=yes
  script 3 races identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="8 11 2 5 7" devices=4 times="8.299s 11.299s 12.073s 12.641s 1m36.841s" searchable=yes
  script 8 races identity=da608da66e163f47fef0be69af9a1c4211f3ee34bdf75e279ee301d5fb80c958 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="11 2 5 7 3" devices=4 times=5.337s searchable=yes
  script 8 races identity=da608da66e163f47fef0be69af9a1c4211f3ee34bdf75e279ee301d5fb80c958 space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="11 2 5 7 3" devices=4 times=5.337s searchable=yes
  script 11 races identity=2f17061fc99329e6151068a0d2ae5e12c255b07e41ed040489cf98bd5abda3cc space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="2 5 7 3 8" devices=4 times="5.992s 1m36.899s" searchable=yes
  script 11 races identity=2f17061fc99329e6151068a0d2ae5e12c255b07e41ed040489cf98bd5abda3cc space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="2 5 7 3 8" devices=4 times="5.992s 1m36.899s" searchable=yes
  script 2 races identity=bcf677f4148960f038e29139c6d490d33e89819e28f67fceda71cb0b654eb7a6 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="5 7 3 8 11" devices=4 times="15.509s 1m38.634s" searchable=yes
  script 2 races identity=bcf677f4148960f038e29139c6d490d33e89819e28f67fceda71cb0b654eb7a6 space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="5 7 3 8 11" devices=4 times="15.509s 1m38.634s" searchable=yes
  script 5 races identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="7 3 8 11 2" devices=4 times=2.683s searchable=yes
  script 5 races identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="7 3 8 11 2" devices=4 times=2.683s searchable=yes
  script 7 races identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d release=6 within=5ms spare=1m34.928s peers="3 8 11 2 5" devices=4 times="6.911s 8.95s 15.27s 18.376s 1m36.097s 1m38.187s" searchable=yes
  script 7 races identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=8e6e19bb40e23caa69a5d22e3d5de08395fa762956e16e7d6f6f828892ae48f8 release=6 within=5ms spare=1m34.928s peers="3 8 11 2 5" devices=4 times="6.911s 8.95s 15.27s 18.376s 1m36.097s 1m38.187s" searchable=yes
  script 4 races identity=54136c0ccecba04031497922e9a3496e2f7bc418e21c84f0b6227d51066da368 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d searchable=yes
  script 3 apps identity=e1b6cb8937dcb64bd4d818460780a182ea39202b82bb96f1966407ba2c273a78 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps=invitations role=owner others="1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0" first=true agents=false byzantine=false canaries=no times="2.621s 9.142s 9.586s 17.41s 1m36.452s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  script 2 apps identity=bcf677f4148960f038e29139c6d490d33e89819e28f67fceda71cb0b654eb7a6 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps=invitations role=admin others="5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575 835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3" first=false agents=false byzantine=false canaries=no times="5.479s 11.823s 13.33s 15.221s 15.3s 16.8s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  script 5 apps identity=af7aa86cdad733f72b74aed7947ebd44caeb2889d7e9683d4576a75a8c7a279d space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps=invitations role=admin others="835ba95471916842edad6a581dc82aa2200d8f329bb541fb8e50cc9fba4e8ed0 2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7" first=false agents=false byzantine=false canaries=no times="15.765s 17.884s 1m39.445s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  script 7 apps identity=639a3ad70db03db25fdaa35233c37e35762ea8a4b5c159e3fd80423e1317ec48 space=4aed32ee818568221112cf29247d6aa295f4b00050572f66d9ccc78d910f952d apps=invitations role=admin others="2bde623de43881b722b70728195d3b6137c92179266b7256ab518a834e75e4c3 1f8b63ebe9670f221c68f5d26c6dcd7dd3930392e0561d3cc81dd90e814fced7 5ca9a684a2ba3308b242c1ceea08996e95d26ef58475bf37f606c429b0cb0575" first=false agents=false byzantine=false canaries=no times="4.782s 7.499s 9.664s 11.074s 11.386s 12.757s 14.189s 14.466s 17.002s 1m35.894s 1m37.659s" final=0.1 trash=0.16 erases=0.21 searchable=yes
  fault slow 6.159s 14.705s hosts=6,10-11 factor=1 extra=314ms bandwidth=0
  fault partition 6.354s 10.113s from=1 to=2-11
  fault restored-disk 8.172464704s 8.372464704s hosts=9 backup=2.667s
  fault bad-disk 1m36.702773662s 1m38.195615476s hosts=9 records=0.27 are=vanished
  fault partition 6.866s 1m34.678s from=2,5,9 to=1,3-4,6-8,10-11
