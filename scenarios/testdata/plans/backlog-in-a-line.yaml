# A host in a line returns with a backlog on a slow link. It must not dial hosts outside the topology for receipts, which would
# then fetch the backlog over the same uplink (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 2904540232929012
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 20s
  sample: 10s
  network:
    kind: regions
    jitter: 0.06
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: phone
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 64 kbit/s
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
    - name: people-3
      count: 1
      all: true
      role: admin
      device: phone
    - name: people-4
      count: 1
      all: true
      role: member
      device: phone
  work:
    - kind: focus
      groups:
        - owners
        - people
        - travellers
        - people-2
        - people-3
        - people-4
      subjects:
        - set
      operations: 35
      phases:
        - begin: 13.066s
          end: 14.888s
          groups:
            - owners
            - people
            - travellers
            - people-2
            - people-3
            - people-4
          moves: 2
        - begin: 5.414s
          end: 10.317s
          groups:
            - owners
            - people
            - travellers
            - people-2
            - people-3
            - people-4
          moves: 1
    - kind: broadcasts
      groups:
        - travellers
      operations: 74
      begin: 12.422s
      every: 90ms
      bytes: 4324
  faults:
    - kind: partition
      groups:
        - people
      begin: 13.066s
      end: 14.888s
    - kind: power-loss
      groups:
        - people
      begin: 14.329s
      end: 15.329s
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - owners
        - people-3
        - people-4
      begin: 5.414s
      end: 10.317s
    - kind: offline
      groups:
        - travellers
      begin: 12.422s
      end: 19.145s
  node:
    kernel: 6
    receipts: 1
    membership:
      active: 5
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
      retention: 1m0s
  topology: line
plan: |
  calm 20s
  end 5m0.84056s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  sample 3m20s
  sample 3m30s
  sample 3m40s
  sample 3m50s
  sample 4m0s
  sample 4m10s
  sample 4m20s
  sample 4m30s
  sample 4m40s
  sample 4m50s
  sample 5m0s
  script 6 focus identity=9e5b0db28c86f5c9fdefdf9e29d52885275a3a73c88b14936cc631e3e196049e space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=owner release=6 first=yes device=yes views=10.632s times="300ms 3.048s 6.459s 13.678s 14.682s 16.07s 17.158s 18.704s" searchable=yes
  script 5 focus identity=7d50a2797be6853c42ef08ea0df594772e79a3b64fc2aeed17c904774cec90b7 space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=member release=6 device=yes views=11.775s times="2.567s 3.048s 10.083s 10.95s 11.966s 13.898s 14.676s 15.808s 19.446s" searchable=yes
  script 4 focus identity=f0985f7160ab9ee0b22fc1df60a3a19f3226b8a7f80f5cec2e804431f87ae032 space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=member release=6 device=yes views=9.604s times="6.54s 6.793s 7.415s 10.65s 10.684s 10.893s 11.444s 13.015s 13.876s 14.082s 14.514s 19.623s 19.842s" searchable=yes
  script 2 focus identity=8ad5964593402cbf716d928f55c58daabdafcfd501f17c79c3eda38fe0443e6a space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=member release=6 device=yes views=11.106s times="6.005s 8.719s 13.518s 13.708s 13.8s 16.34s 17.138s 18.07s" searchable=yes
  script 3 focus identity=faf297c03cfcf5bac4bfea98cdecef10e8ddbd650741b217bc172c186fcb40cb space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=admin release=6 device=yes views=8.924s times="5.229s 6.754s 7.286s 9.071s 11.746s 13.039s 14.349s 14.578s 14.722s 16.475s" searchable=yes
  script 1 focus identity=9200c67eb84eb9f2fa1ee923f77fb8a8fcc0c89486086fd44c9869a5344be416 space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a subjects=set users="7bf3744eab6d35cf8420456bc98a639d1891eaece09f26ab077f582bdf521507 6506f831812bd22830c69b2902dffbb30dfd99d086dead392e021e6c2aa9b842 61d93222f3e910d3d16044ed1641196650544395316353efcdd050c756eecc5e 41a51d879ac0d4b58ad6c9275ca91e129dfd9bd9a4bda415a8eb1d74f36eaab0 4e6a713530f40d840019fd8c8b16fcf8939bfdaa5382d102ef3346dc43bee79d 1f2b06e67bc06ceaf1caa506153f9b0b2139304cd84849b55cfa5fc6e7dda8f3" taste=6717383227036257182 role=member release=6 device=yes views=11.6s times="6.678s 13.37s 13.97s 14.261s 14.843s 15.372s" searchable=yes
  script 4 broadcasts identity=f0985f7160ab9ee0b22fc1df60a3a19f3226b8a7f80f5cec2e804431f87ae032 space=2cb670ae481eaa71c6cd90903506aa86ff75470c059482c366a9b55030db4d0a times="12.422s 12.512s 12.602s 12.692s 12.782s 12.872s 12.962s 13.052s 13.142s 13.232s 13.322s 13.412s 13.502s 13.592s 13.682s 13.772s 13.862s 13.952s 14.042s 14.132s 14.222s 14.312s 14.402s 14.492s 14.582s 14.672s 14.762s 14.852s 14.942s 15.032s 15.122s 15.212s 15.302s 15.392s 15.482s 15.572s 15.662s 15.752s 15.842s 15.932s 16.022s 16.112s 16.202s 16.292s 16.382s 16.472s 16.562s 16.652s 16.742s 16.832s 16.922s 17.012s 17.102s 17.192s 17.282s 17.372s 17.462s 17.552s 17.642s 17.732s 17.822s 17.912s 18.002s 18.092s 18.182s 18.272s 18.362s 18.452s 18.542s 18.632s 18.722s 18.812s 18.902s 18.992s" bytes=4324 searchable=yes
  fault partition 13.066s 14.888s from=5 to=1-4,6
  fault power-loss 14.3841695s 14.784091461s hosts=5
  fault partition 5.414s 10.317s from=1,3,6 to=2,4-5
  fault offline 12.422s 19.145s from=4 to=1-6
