# The author hears nothing after an outage, and so keeps its copies back. Conservation fails here without the skip for links that have just stalled.
lgos-sim-plan: 1
seed: 3723996579068599
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.26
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
      device: phone
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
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
        - graph
        - storage
        - editor
      operations: 69
      shared:
        - shared
    - kind: graph
      groups:
        - owners
        - people
      operations: 88
      drafts: 0.32
    - kind: races
      groups:
        - owners
        - people
      operations: 19
      devices:
        - devices
  faults:
    - kind: offline
      share: 0.5
      begin: 10.736s
      end: 14.197s
      count: 2
      length: 1.705s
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
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 16s
  end 1m55.437341972s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  script 1 collisions identity=b4ba2d775a3cf60cb070f44fd7d5e946c75d21cc4282646585f6dbc7c120cf6a space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 apps="graph storage editor" users="0818db8593877c16ec2f5af12ba952ed9f45aece6a93393e9e443712639b4813 0e3350621612a5f17634a451f8e81c34cbf2e0bc3e10f333f12034477eb3f235 3d710537699f9ee940391b2f45ca658cd3acc3acb35364141a05f03c58c0ed17 ae333af1aaf4f2ea1e46238d6a00e7e54dcb5f29c8b9e2ac49b953b8e9dd1360 e7e697fb71bd5c6b1617e3b502857cce1b88c6f2a274ce8d0b425ccebc42ad66" common=15660841952257779283 together="5.366s 7.072s 10.329s" times="3.276s 4.21s 5.164s 5.366s 7.072s 10.177s 10.329s 11.579s 11.961s 12.013s 12.793s 13.718s 14.663s 14.976s" release=6 searchable=yes
  script 2 collisions identity=de385d2343921bee5a57a687de76c065248c61a0a1a1a3411d20f580b93871eb space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 apps="graph storage editor" users="0818db8593877c16ec2f5af12ba952ed9f45aece6a93393e9e443712639b4813 0e3350621612a5f17634a451f8e81c34cbf2e0bc3e10f333f12034477eb3f235 3d710537699f9ee940391b2f45ca658cd3acc3acb35364141a05f03c58c0ed17 ae333af1aaf4f2ea1e46238d6a00e7e54dcb5f29c8b9e2ac49b953b8e9dd1360 e7e697fb71bd5c6b1617e3b502857cce1b88c6f2a274ce8d0b425ccebc42ad66" common=15660841952257779283 together="5.366s 7.072s 10.329s" times="5.366s 6.68s 6.862s 7.072s 10.164s 10.329s 11.345s 11.455s 12.369s 14.918s 14.953s" release=6 searchable=yes
  script 3 collisions identity=f96a269ae234f5c0620e911920a7184287b56af79176db2e2daa80108e310dbc space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 apps="graph storage editor" users="0818db8593877c16ec2f5af12ba952ed9f45aece6a93393e9e443712639b4813 0e3350621612a5f17634a451f8e81c34cbf2e0bc3e10f333f12034477eb3f235 3d710537699f9ee940391b2f45ca658cd3acc3acb35364141a05f03c58c0ed17 ae333af1aaf4f2ea1e46238d6a00e7e54dcb5f29c8b9e2ac49b953b8e9dd1360 e7e697fb71bd5c6b1617e3b502857cce1b88c6f2a274ce8d0b425ccebc42ad66" common=15660841952257779283 together="5.366s 7.072s 10.329s" times="5.212s 5.366s 6.38s 7.072s 7.793s 8.784s 9.383s 10.232s 10.329s 10.475s 10.923s 12.063s 14.193s 14.462s 14.741s 15.255s" release=6 searchable=yes
  script 5 collisions identity=e6e1e6a360397e3fe10e9dd0fec38368608af8c5df089f4da874ac2b99e7cf01 space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 apps="graph storage editor" users="0818db8593877c16ec2f5af12ba952ed9f45aece6a93393e9e443712639b4813 0e3350621612a5f17634a451f8e81c34cbf2e0bc3e10f333f12034477eb3f235 3d710537699f9ee940391b2f45ca658cd3acc3acb35364141a05f03c58c0ed17 ae333af1aaf4f2ea1e46238d6a00e7e54dcb5f29c8b9e2ac49b953b8e9dd1360 e7e697fb71bd5c6b1617e3b502857cce1b88c6f2a274ce8d0b425ccebc42ad66" common=15660841952257779283 together="5.366s 7.072s 10.329s" times="5.366s 6.377s 6.38s 6.543s 7.072s 9.752s 10.329s 10.912s 11.227s 11.531s 11.901s 14.189s 15.105s 15.957s" release=6 visitors="b4ba2d775a3cf60cb070f44fd7d5e946c75d21cc4282646585f6dbc7c120cf6a de385d2343921bee5a57a687de76c065248c61a0a1a1a3411d20f580b93871eb f96a269ae234f5c0620e911920a7184287b56af79176db2e2daa80108e310dbc" searchable=yes
  script 6 collisions identity=389a5808d38c9215c8bed90d3c7e92665739272f74de2444623776622db8b2e3 space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 apps="graph storage editor" users="0818db8593877c16ec2f5af12ba952ed9f45aece6a93393e9e443712639b4813 0e3350621612a5f17634a451f8e81c34cbf2e0bc3e10f333f12034477eb3f235 3d710537699f9ee940391b2f45ca658cd3acc3acb35364141a05f03c58c0ed17 ae333af1aaf4f2ea1e46238d6a00e7e54dcb5f29c8b9e2ac49b953b8e9dd1360 e7e697fb71bd5c6b1617e3b502857cce1b88c6f2a274ce8d0b425ccebc42ad66" common=15660841952257779283 together="5.366s 7.072s 10.329s" times="2.892s 4.849s 5.366s 6.922s 7.072s 8.102s 9.144s 9.65s 10.329s 11.434s 15.42s 15.636s" release=6 visitors="b4ba2d775a3cf60cb070f44fd7d5e946c75d21cc4282646585f6dbc7c120cf6a de385d2343921bee5a57a687de76c065248c61a0a1a1a3411d20f580b93871eb f96a269ae234f5c0620e911920a7184287b56af79176db2e2daa80108e310dbc" searchable=yes
  script 1 graph identity=b4ba2d775a3cf60cb070f44fd7d5e946c75d21cc4282646585f6dbc7c120cf6a space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 times="5.496s 5.778s 5.843s 5.943s 6.383s 6.405s 6.54s 6.628s 6.713s 7.586s 7.883s 9.982s 10.01s 10.634s 10.818s 11.228s 11.656s 11.938s 12.048s 12.059s 12.079s 12.298s 12.381s 12.847s 13.757s 14.998s 15.115s 15.215s 15.511s" drafts=0.32 searchable=yes
  script 2 graph identity=de385d2343921bee5a57a687de76c065248c61a0a1a1a3411d20f580b93871eb space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 times="3.922s 4.212s 4.32s 5.464s 5.86s 6.453s 6.462s 7.058s 7.073s 7.136s 7.611s 7.615s 8.631s 8.806s 9.168s 9.301s 10.251s 10.258s 10.929s 12.304s 12.441s 12.498s 12.516s 12.908s 13.649s 15.07s 15.278s 15.526s" drafts=0.32 searchable=yes
  script 3 graph identity=f96a269ae234f5c0620e911920a7184287b56af79176db2e2daa80108e310dbc space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 times="2.234s 2.571s 2.751s 2.774s 2.857s 3.436s 4.304s 4.683s 5.782s 5.784s 6.206s 6.544s 6.937s 7.407s 7.425s 8.137s 8.218s 9.186s 9.882s 10.051s 10.184s 10.722s 11.389s 12.141s 12.462s 12.752s 13.103s 14.058s 14.205s 14.735s 15.951s" drafts=0.32 searchable=yes
  script 1 races identity=b4ba2d775a3cf60cb070f44fd7d5e946c75d21cc4282646585f6dbc7c120cf6a space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 release=6 within=5ms spare=12.8s peers="2 3" devices=4 times="5.202s 6.383s 8.721s 12.734s 13.494s" searchable=yes
  script 2 races identity=de385d2343921bee5a57a687de76c065248c61a0a1a1a3411d20f580b93871eb space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 release=6 within=5ms spare=12.8s peers="3 1" devices=4 times="2.216s 6.425s 8.41s 8.494s 8.916s 10.992s 11.138s 12.191s 12.209s 14.647s" searchable=yes
  script 3 races identity=f96a269ae234f5c0620e911920a7184287b56af79176db2e2daa80108e310dbc space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 release=6 within=5ms spare=12.8s peers="1 2" devices=4 times="2.909s 6.369s 12.544s 13.509s" searchable=yes
  script 4 races identity=1a6de3ac1b3220dadd66883f27ce163e6321d45b521315d645f18a3048bf6597 space=6088109ccd7e4a0eaf293f98fe29b0c23c17d6dbba24693dff391f2823998da0 searchable=yes
  fault offline 10.740456369s 12.445456369s from=1-3 to=1-6
  fault offline 12.468686556s 14.173686556s from=1,4,6 to=1-6
