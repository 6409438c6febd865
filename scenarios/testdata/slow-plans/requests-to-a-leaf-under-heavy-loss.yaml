# For minutes, an author's connection to a leaf stalls under heavy loss. Neither a probe of the leaf that crosses a neighbour request, nor
# a long wait, proves that a request has passed (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 3431123261253966
nodes: 4
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 8m15s
  sample: 5s
  network:
    kind: lognormal
    jitter: 0.17
    duplicate: 0.06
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
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: graph
      groups:
        - owners
        - people
      operations: 77
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 9.945s
    - kind: races
      groups:
        - owners
        - people
      operations: 25
      within: 86ms
  faults:
    - kind: lossy
      share: 0.42
      begin: 2.936s
      end: 11.321s
      loss: 0.68
    - kind: partition
      groups:
        - people
        - rival
      begin: 9.945s
      end: 12.945s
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
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 8m15s
  end 9m44.504785624s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15.008s
  sample 18.758s
  sample 26.258s
  sample 41.258s
  sample 1m11.258s
  sample 2m11.258s
  sample 4m11.258s
  sample 8m11.258s
  sample 8m15s
  sample 8m18.75s
  sample 8m22.5s
  sample 8m26.25s
  sample 8m30s
  sample 8m33.75s
  sample 8m37.5s
  sample 8m41.25s
  sample 8m45s
  sample 8m48.75s
  sample 8m52.5s
  sample 8m56.25s
  sample 9m0s
  sample 9m3.75s
  sample 9m7.5s
  sample 9m11.25s
  sample 9m15s
  sample 9m18.75s
  sample 9m22.5s
  sample 9m26.25s
  sample 9m30s
  sample 9m33.75s
  sample 9m37.5s
  sample 9m41.25s
  script 3 graph identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f times="2.867s 3.074s 4.849s 5.13s 6.393s 7.635s 8.087s 8.34s 8.535s 8.779s 9.501s 10.606s 10.882s 8m12.098s 8m12.78s 8m13.26s 8m14.937s" searchable=yes
  script 2 graph identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f times="2.524s 2.972s 3.653s 3.765s 4.458s 5.437s 5.93s 7.656s 7.791s 8.26s 9.591s 9.689s 10.357s 10.405s 8m12.594s 8m12.969s 8m12.969s 8m13.137s 8m14.458s 8m14.507s" searchable=yes
  script 4 graph identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f times="2.065s 2.26s 2.305s 2.456s 3.464s 3.466s 4.722s 5.843s 6.168s 6.712s 6.841s 6.975s 7.559s 7.775s 8.137s 8.187s 8.542s 8.645s 9.675s 10.044s 10.241s 10.67s 10.735s 10.77s 10.807s 11.131s 8m11.47s 8m11.661s 8m11.742s 8m12.109s 8m12.14s 8m12.182s 8m12.647s 8m12.788s 8m12.817s 8m12.834s 8m13.942s 8m14.333s 8m14.599s 8m14.749s" searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=setup times="3.315s 6.63s" searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=register times=10.947s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=register times=10.947s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=register times=10.947s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=register times=10.949s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=values times=11.098s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=values times=11.098s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=values times=11.097s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=values times=10.095s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=counter times=11.247s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=counter times=11.247s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=counter times=11.246s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=counter times=11.245s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=set times=8m11.396s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=set times=8m11.398s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=set times=8m11.397s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=set times=8m11.399s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=map times=8m11.547s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=map times=8m11.546s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=map times=8m11.548s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=map times=8m11.545s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=text times=8m11.698s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=text times=8m11.696s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=text times=8m11.698s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=text times=10.695s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=tree times=8m11.846s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=tree times=8m11.847s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=tree times=8m11.848s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=tree times=8m11.845s searchable=yes
  script 3 contests identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=list times=8m11.997s searchable=yes
  script 2 contests identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=list times=8m11.998s searchable=yes
  script 4 contests identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=list times=8m11.996s searchable=yes
  script 1 contests identity=d3768d6acf04cd69e5da409e8ec2870bfa1d22e233632c197af6dc9cd7d189c9 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f value=list times=8m11.995s searchable=yes
  script 3 roles identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f do=revoke whom=0cf35c4ecdc8e1cf44dc698d096084f88f2dadd8225dc720d486f248efae240b was=member times=8m12.295s searchable=yes
  script 3 races identity=a0f0a82aab93627428413cfdbc06ccc69d0ade3654e3e4a39452fab5a0b8fe89 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f release=6 within=86ms spare=8m12s peers="2 4" devices="" times="3.377s 5.018s 7.475s 8.101s 10.25s 8m13.537s" searchable=yes
  script 2 races identity=093e56e420488195f1361b5d55e01ba0843acc7c190c3e2ddfbb67668ce4ef63 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f release=6 within=86ms spare=8m12s peers="4 3" devices="" times="2.824s 3.692s 6.395s 10.224s 8m11.897s 8m14.161s" searchable=yes
  script 4 races identity=93f25bf7d7549c3999fdfc4c85778c4a2a5b4b05e96653c357f183fa0845b9a2 space=4e60659b52b730b8cf0a15a5568863182761f0240355b4516ee28c6ef09f6e4f release=6 within=86ms spare=8m12s peers="3 2" devices="" times="2.431s 3.973s 6.171s 6.443s 6.733s 8.967s 10.767s 10.771s 10.935s 8m11.566s 8m12.279s 8m12.752s 8m14.936s" searchable=yes
  fault lossy 2.936s 8m11.321s hosts=3-4 loss=0.68
  fault partition 9.945s 8m12.945s from=1-2,4 to=3
