# conservation: a broadcast may wait for the credit that its own step used up.
lgos-sim-plan: 1
seed: 951814239147453
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 25s
  sample: 6.25s
  network:
    kind: regions
    jitter: 0.21
    loss: 0.02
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
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  work:
    - kind: edits
      groups:
        - owners
        - people
      operations: 62
    - kind: broadcasts
      groups:
        - owners
        - people
      operations: 28
      begin: 2s
      every: 379.310344ms
      bytes: 24576
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - learn
        - goals
      operations: 82
      trash: 0.11
      erases: 0.1
      curates: 0.15
      assigns: 0.15
      tokens: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
      operations: 15
      force:
        - owners
  faults:
    - kind: nat-rebinding
      share: 0.84
      begin: 3s
      end: 13s
    - kind: restored-disk
      groups:
        - beacons
      begin: 3s
      end: 5s
      backup: 2s
      restart:
        least: 200ms
    - kind: stalled-disk
      groups:
        - beacons
      begin: 6.25s
      end: 22.028s
      count: 3
      length: 3.9445s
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 25s
  end 4m25s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 37.5s
  sample 43.75s
  sample 50s
  sample 56.25s
  sample 1m2.5s
  sample 1m8.75s
  sample 1m15s
  sample 1m21.25s
  sample 1m27.5s
  sample 1m33.75s
  sample 1m40s
  sample 1m46.25s
  sample 1m52.5s
  sample 1m58.75s
  sample 2m5s
  sample 2m11.25s
  sample 2m17.5s
  sample 2m23.75s
  sample 2m30s
  sample 2m36.25s
  sample 2m42.5s
  sample 2m48.75s
  sample 2m56.55068s
  sample 3m2.80068s
  sample 3m15.30068s
  sample 3m40.30068s
  script 3 edits identity=800fbbfdc5bf18d4bc1c9ac98aed752d307d36a47be2f9d59f2eee98e3456e51 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 opens=true moderates=true times="3.271s 3.271s 4.77s 9.187s 9.187s 12.105s 12.235s 12.235s 12.235s 13.457s 14.748s 14.748s 14.932s 14.932s 15.773s 15.773s 16.634s 20.654s 20.654s 22.244s"
  script 1 edits identity=97080efa3791ad2d097bbfa1518d881a41dc12daf425d7dc674e968bbabf2978 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 opens=false moderates=false times="3.271s 3.271s 4.77s 4.77s 4.77s 9.187s 12.105s 12.105s 12.105s 12.142s 12.142s 12.142s 13.457s 13.457s 14.748s 14.932s 15.773s 16.634s 20.059s 20.654s 21.312s 22.244s 22.244s 22.338s"
  script 2 edits identity=2a860bc4237e0d92f8e09b7ee9e5a40502f91711cd245a60044d10d3d6920df1 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 opens=false moderates=false times="9.187s 12.142s 12.235s 13.457s 14.748s 14.932s 15.773s 16.634s 16.634s 20.059s 20.059s 20.059s 20.654s 21.312s 21.312s 21.312s 22.244s 22.338s"
  script 3 broadcasts identity=800fbbfdc5bf18d4bc1c9ac98aed752d307d36a47be2f9d59f2eee98e3456e51 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="3.517s 3.897s 5.414s 6.931s 8.828s 9.966s 10.724s" bytes=24576
  script 1 broadcasts identity=97080efa3791ad2d097bbfa1518d881a41dc12daf425d7dc674e968bbabf2978 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="2s 2.379s 2.759s 3.138s 4.655s 5.793s 8.448s 9.207s 9.586s 10.345s 11.483s 11.862s 12.241s" bytes=24576
  script 2 broadcasts identity=2a860bc4237e0d92f8e09b7ee9e5a40502f91711cd245a60044d10d3d6920df1 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="4.276s 5.034s 6.172s 6.552s 7.31s 7.69s 8.069s 11.103s" bytes=24576
  script 3 apps identity=800fbbfdc5bf18d4bc1c9ac98aed752d307d36a47be2f9d59f2eee98e3456e51 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 apps="learn goals" role=owner others="19723d1f50928db1e19b83193800a60f7d35e957ddee3f59144c34a5bd000a85 5e4051f6ace676c76c33a95741567f8fff5d3fd9c88171a3f07d9e07042281bf" first=true agents=false byzantine=false canaries=no times="2.756s 4.572s 5.197s 5.595s 5.646s 6.007s 6.009s 7.535s 8.682s 8.987s 9.716s 10.386s 10.745s 11.358s 11.507s 12.036s 12.052s 12.248s 12.844s 15.264s 16.245s 16.914s 18.077s 18.859s 19.193s 19.413s 21.139s 22.801s 22.895s 23.955s 24.237s" final=0.1 trash=0.11 erases=0.1 curates=0.15 assigns=0.15 tokens=yes
  script 1 apps identity=97080efa3791ad2d097bbfa1518d881a41dc12daf425d7dc674e968bbabf2978 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 apps="learn goals" role=member others="5e4051f6ace676c76c33a95741567f8fff5d3fd9c88171a3f07d9e07042281bf 6e6b7551e493057a56c51ee86bd641ca9a063a2200ee163333548ee28e5ed689" first=false agents=false byzantine=false canaries=no times="2.075s 2.3s 3.37s 4.466s 6.693s 6.771s 7.035s 10.077s 10.791s 12.07s 12.674s 14.122s 14.312s 14.348s 15.154s 15.18s 15.214s 15.319s 16.134s 16.698s 17.756s 18.286s 19.049s 20.66s 22.727s 23.415s 23.586s 24.969s" final=0.1 trash=0.11 erases=0.1 curates=0.15 assigns=0.15 tokens=yes
  script 2 apps identity=2a860bc4237e0d92f8e09b7ee9e5a40502f91711cd245a60044d10d3d6920df1 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 apps="learn goals" role=member others="6e6b7551e493057a56c51ee86bd641ca9a063a2200ee163333548ee28e5ed689 19723d1f50928db1e19b83193800a60f7d35e957ddee3f59144c34a5bd000a85" first=false agents=false byzantine=false canaries=no times="3.055s 5.043s 5.085s 6.372s 6.703s 7.63s 9.494s 9.523s 9.964s 10.093s 10.855s 11.211s 15.347s 15.721s 16.413s 18.679s 18.89s 18.988s 19.846s 20.36s 22.067s 22.706s 22.863s" final=0.1 trash=0.11 erases=0.1 curates=0.15 assigns=0.15 tokens=yes
  script 3 finality identity=800fbbfdc5bf18d4bc1c9ac98aed752d307d36a47be2f9d59f2eee98e3456e51 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="4.691s 7.078s 8.664s 10.555s 16.992s 21.025s 22.467s 23.954s"
  script 1 finality identity=97080efa3791ad2d097bbfa1518d881a41dc12daf425d7dc674e968bbabf2978 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="11.961s 20.134s"
  script 2 finality identity=2a860bc4237e0d92f8e09b7ee9e5a40502f91711cd245a60044d10d3d6920df1 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="3.587s 11.477s 20.365s 21.574s 22.68s"
  script 3 finality identity=800fbbfdc5bf18d4bc1c9ac98aed752d307d36a47be2f9d59f2eee98e3456e51 space=a65176fdb33ca518052928bf1fb5662403ab3fdf668ef4429e0fc30b1d500ce6 times="3s 5s 7s 9s 11s 13s 15s 17s 19s 21s 23s 25s" force=yes
  fault nat-rebinding 3.417250373s 8.417250373s hosts=1
  fault nat-rebinding 3.64570087s 8.64570087s hosts=3
  fault nat-rebinding 7.151712848s 12.151712848s hosts=4
  fault nat-rebinding 3.455011602s 8.455011602s hosts=5
  fault nat-rebinding 7.994328871s 12.994328871s hosts=6
  fault restored-disk 4.052768208s 4.252768208s hosts=6 backup=2s
  fault stalled-disk 6.917156337s 10.861656337s hosts=6
  fault stalled-disk 12.018464572s 15.962964572s hosts=6
  fault stalled-disk 16.938012685s 20.882512685s hosts=6
