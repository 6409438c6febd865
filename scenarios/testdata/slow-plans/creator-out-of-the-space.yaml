# A private room gets a message while its creator is removed from the space, under charter version 1.
lgos-sim-plan: 1
seed: 364451751511147
luck: 3259549770227803
nodes: 13
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 13
  duration: 28s
  sample: 7s
  network:
    kind: regions
    jitter: 0.16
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: false-accuser
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 28
      size: 48
      verify:
        - validator
      steps: 64
      priorities:
        - 0
        - 4
      deadline: 1m0s
      lease: 3s
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 147
      agents: true
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 64
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 28s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: closed-tab
      groups:
        - signaling
        - owners
      begin: 7.043s
      end: 26.989s
      scale: 2.49325s
      restart:
        least: 50ms
        most: 253ms
    - kind: tab-crash
      share: 0.48
      begin: 3.139s
      end: 27.957s
      trigger:
        after: committed
        nth: 5
      times: 1
      restart:
        least: 50ms
        most: 468ms
    - kind: nat-rebinding
      share: 0.79
      begin: 3s
      end: 28s
    - kind: tab-crash
      share: 0.51
      begin: 9.96s
      end: 22.659s
      times: 2
      restart:
        least: 50ms
        most: 177ms
    - kind: partition
      share: 0.4
      begin: 8.149s
      end: 14.092s
    - kind: full-disk
      groups:
        - deployed
      begin: 5.078s
      end: 21.196s
  node:
    kernel: 6
    strategy: gossipsub
    limits:
      replica_debts: 1
      tasks_assigned: 1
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
      quota: 24576
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 2.903s
        release: "6"
        percent: 50
      - at: 20.789s
        halt: true
    offline_key: true
plan: |
  calm 28s
  end 2m49.32488s
  sample 7s
  sample 14s
  sample 21s
  sample 28s
  sample 35s
  sample 42s
  sample 49s
  sample 56s
  sample 1m3s
  sample 1m10s
  sample 1m17s
  sample 1m24s
  sample 1m31s
  sample 1m38s
  sample 1m45s
  sample 1m52s
  sample 1m59s
  sample 2m6s
  sample 2m13s
  sample 2m20s
  sample 2m27s
  sample 2m34s
  sample 2m41s
  sample 2m48s
  script 4 tasks identity=78c18c9c22e7dfd3ccfb261dca4d46b7d05c29e60bc68d94b86cbcae4ac11867 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=worker validator=yes times=2.296s
  script 1 tasks identity=20347f6398e89c59f58136fe8c15f68b030e19826932976da6bfaf5889f4ce72 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=worker times=1.082s
  script 3 tasks identity=cb49a0b21d7a5a8bc41a7b634e68625c4c8c76c006fd45bfa25cb35bda837baf space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=worker times=2.369s
  script 11 tasks identity=340442922f2f0ebbe0a60c52554ff286a979d3b1b3d1b4efa1d4e1fc1236170c space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=worker times=1.846s
  script 5 tasks identity=a06a8bf6b3dfd3a813fb563d6da92b571517d6d42806c539be7e7f9da10de256 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=requester seed=7fc82047eab737e1 kernels=pagerank.step size=48 verify=validator steps=64 priorities="0 4" deadline=60000 lease=3000 times="7.007s 10.34s 11.595s 12.819s 14.968s 15.03s 15.249s 16.485s 16.712s 17.723s 18.726s 19.533s 19.61s 23.163s 23.495s"
  script 13 tasks identity=bb6fbdaa88e533b304b50527871b9e54ad0f4f8a85fbb13592bd46319fe4eaf8 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=requester seed=2601368fdf3be093 kernels=pagerank.step size=48 verify=validator steps=64 priorities="0 4" deadline=60000 lease=3000 times="6.16s 6.782s 6.805s 9.659s 11.341s 11.668s 13.376s 15.486s 16.956s 20.618s 20.679s 20.755s 22.32s"
  script 5 turnover identity=a06a8bf6b3dfd3a813fb563d6da92b571517d6d42806c539be7e7f9da10de256 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=owner others="049a74e1a21a0da77590eedf9411865af3d7a3b310df60319cdbffb31618c283 2e00ab6b9fe77ffff06f71bd2f96ebf96466798eb995b29cc4284bebc2280033 cd7cd72089ac3f83f64ef13ce7f3c33028b7f887fc9477ce90cf7ab2f6778182 1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="2.606s 5.678s 5.793s 6.36s 6.488s 8.908s 9.08s 9.784s 10.32s 11.935s 12.587s 13.302s 15.197s 15.909s 15.958s 19.188s 21.43s 21.666s 24.799s 26.05s 26.594s 27.196s 27.851s"
  script 1 turnover identity=20347f6398e89c59f58136fe8c15f68b030e19826932976da6bfaf5889f4ce72 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=member others="58d7b8232ea3ca43ffc58d72b4b32fdeae8361ac8540c9ca1941dd4d4248db7a 2e00ab6b9fe77ffff06f71bd2f96ebf96466798eb995b29cc4284bebc2280033 cd7cd72089ac3f83f64ef13ce7f3c33028b7f887fc9477ce90cf7ab2f6778182 1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="2.128s 3.959s 6.347s 7.114s 8.04s 8.375s 13.38s 14.009s 14.136s 16.976s 17.785s 19.439s 20.788s 20.888s 21.041s 23.573s 25.788s 27.006s 27.609s"
  script 3 turnover identity=cb49a0b21d7a5a8bc41a7b634e68625c4c8c76c006fd45bfa25cb35bda837baf space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=member others="58d7b8232ea3ca43ffc58d72b4b32fdeae8361ac8540c9ca1941dd4d4248db7a 049a74e1a21a0da77590eedf9411865af3d7a3b310df60319cdbffb31618c283 cd7cd72089ac3f83f64ef13ce7f3c33028b7f887fc9477ce90cf7ab2f6778182 1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="2.783s 3.328s 4.955s 7.801s 9.026s 9.714s 16.653s 17.264s 18.475s 19.138s 20.971s 23.938s 26.389s 26.933s 27.435s 27.772s"
  script 11 turnover identity=340442922f2f0ebbe0a60c52554ff286a979d3b1b3d1b4efa1d4e1fc1236170c space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=member others="58d7b8232ea3ca43ffc58d72b4b32fdeae8361ac8540c9ca1941dd4d4248db7a 049a74e1a21a0da77590eedf9411865af3d7a3b310df60319cdbffb31618c283 2e00ab6b9fe77ffff06f71bd2f96ebf96466798eb995b29cc4284bebc2280033 1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="2.304s 5.661s 5.727s 9.69s 10.305s 11.883s 12.132s 14.177s 14.245s 15.016s 15.228s 15.245s 16.351s 16.469s 19.192s 20.043s 20.553s 20.85s 21.476s 21.621s 22.407s 23.801s 25.553s 26.444s 27.801s"
  script 2 turnover identity=d9a48e8caca5f9a688f05ed0898c4e281cf057096be03328b53b50e4d0474f3c space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=member others="58d7b8232ea3ca43ffc58d72b4b32fdeae8361ac8540c9ca1941dd4d4248db7a 049a74e1a21a0da77590eedf9411865af3d7a3b310df60319cdbffb31618c283 2e00ab6b9fe77ffff06f71bd2f96ebf96466798eb995b29cc4284bebc2280033 cd7cd72089ac3f83f64ef13ce7f3c33028b7f887fc9477ce90cf7ab2f6778182 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="3.016s 4.16s 4.932s 5.181s 5.643s 6.846s 8.903s 10.314s 11.101s 13.578s 13.633s 14.055s 14.669s 15.415s 15.559s 17.734s 18.19s 19.679s 19.737s 20.614s 23.602s 23.822s 24.016s 24.073s 24.903s 25.6s 25.643s 26.248s 27.044s"
  script 7 turnover identity=05c22a803c6c42174b113ac0e11e8eddc4262c836482cc5a8c762d50991d9799 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 role=member others="58d7b8232ea3ca43ffc58d72b4b32fdeae8361ac8540c9ca1941dd4d4248db7a 049a74e1a21a0da77590eedf9411865af3d7a3b310df60319cdbffb31618c283 2e00ab6b9fe77ffff06f71bd2f96ebf96466798eb995b29cc4284bebc2280033 cd7cd72089ac3f83f64ef13ce7f3c33028b7f887fc9477ce90cf7ab2f6778182 1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d" moving="1af3b2a66fabb75d94c7441fa6027ba97ac8dd2928d4c3a4443b392548cd3a5d 7ba44b1a4f3f6ea14ee58e9da6c7bdb9dfa6a8be9b8501e495492372d276ce00" links="" device=false agents=true tokens=yes times="2.617s 4.49s 6.122s 6.383s 6.425s 8.955s 8.995s 9.608s 9.654s 9.74s 10.603s 11.304s 11.537s 13.12s 13.732s 13.862s 14.125s 14.568s 14.733s 16.553s 17.418s 19.699s 19.918s 20.302s 20.867s 22.412s 23.792s 23.879s 23.996s 24.159s 24.204s 24.608s 25.152s 25.244s 25.766s"
  script 5 graph identity=a06a8bf6b3dfd3a813fb563d6da92b571517d6d42806c539be7e7f9da10de256 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="2.079s 3.232s 3.363s 3.384s 7.185s 9.984s 11.446s 13.138s 14.452s 15.279s 16.472s 17.754s 18.099s 18.885s 27.782s 27.941s"
  script 1 graph identity=20347f6398e89c59f58136fe8c15f68b030e19826932976da6bfaf5889f4ce72 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="5.005s 16.667s 22.11s 23.682s 25.026s 27.875s"
  script 3 graph identity=cb49a0b21d7a5a8bc41a7b634e68625c4c8c76c006fd45bfa25cb35bda837baf space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="9.396s 10.368s 14.277s 18.804s 19.709s 25.99s"
  script 11 graph identity=340442922f2f0ebbe0a60c52554ff286a979d3b1b3d1b4efa1d4e1fc1236170c space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="8.627s 9.719s 12.653s 13.263s 13.523s 25.321s"
  script 8 graph identity=03dcde6cdcb1f99a1dc3a4666d5db4aa0aba74c1546b98de18b7f38c65b5c899 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="2.622s 5.042s 5.141s 9.191s 17.075s 19.542s 20.672s 21.508s"
  script 9 graph identity=fa80b0b6a7aebbce2cede6c03f395ff24d86c80162ab81d9e8d88aae1fdceae3 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="3.304s 3.773s 9.159s 9.207s 9.692s 9.924s 11.307s 14.525s 18.444s 19.602s 24.531s 25.931s 26.754s"
  script 10 graph identity=ae617838bd65407cd149f57a7117ea4b7ce3f44f2562e87ffe259843e3911b47 space=021feebe06c251878d8a39f131f010d7966d71c346c475f3ed29ff2c0aa2f155 times="2.537s 4.379s 5.456s 5.929s 8.946s 11.304s 17.887s 21.224s 25.828s"
  fault tab-crash 8.024123401s 8.349026322s hosts=8
  fault tab-crash 17.043031556s 17.167501986s hosts=8
  fault tab-crash 10.723356497s 11.021359267s hosts=9
  fault tab-crash 17.099416549s 17.202632919s hosts=9
  fault tab-crash 10.81219191s 11.193536158s hosts=10
  fault tab-crash 23.792424917s 24.177600923s hosts=10
  fault closed-tab 8.596570107s 8.819732037s hosts=5
  fault closed-tab 10.447927958s 10.527376413s hosts=5
  fault closed-tab 17.325210636s 17.464621028s hosts=5
  fault closed-tab 17.52042678s 17.676662482s hosts=5
  fault closed-tab 18.020279898s 18.118978636s hosts=5
  fault closed-tab 18.176687409s 18.414085422s hosts=5
  fault closed-tab 23.60812251s 23.71071088s hosts=5
  fault closed-tab 7.057535835s 7.236318602s hosts=6
  fault closed-tab 8.230608935s 8.473861558s hosts=6
  fault closed-tab 8.634429741s 8.718094729s hosts=6
  fault closed-tab 8.71818496s 8.812425586s hosts=6
  fault tab-crash 3.139s 27.957s hosts=1 after committed nth=5 on=1 for=391.843783ms
  fault tab-crash 3.139s 27.957s hosts=4 after committed nth=5 on=4 for=146.053216ms
  fault tab-crash 3.139s 27.957s hosts=6 after committed nth=5 on=6 for=439.237687ms
  fault tab-crash 3.139s 27.957s hosts=10 after committed nth=5 on=10 for=358.69098ms
  fault tab-crash 3.139s 27.957s hosts=11 after committed nth=5 on=11 for=73.488845ms
  fault tab-crash 3.139s 27.957s hosts=12 after committed nth=5 on=12 for=382.650754ms
  fault nat-rebinding 22.545024281s 27.545024281s hosts=1
  fault nat-rebinding 21.541037035s 26.541037035s hosts=2
  fault nat-rebinding 17.601831453s 22.601831453s hosts=4
  fault nat-rebinding 9.50566033s 14.50566033s hosts=6
  fault nat-rebinding 20.51077301s 25.51077301s hosts=7
  fault nat-rebinding 8.680721276s 13.680721276s hosts=8
  fault nat-rebinding 18.898960882s 23.898960882s hosts=9
  fault nat-rebinding 12.192151763s 17.192151763s hosts=10
  fault nat-rebinding 13.670688113s 18.670688113s hosts=12
  fault nat-rebinding 6.334470874s 11.334470874s hosts=13
  fault tab-crash 10.184012958s 10.330424285s hosts=1
  fault tab-crash 19.831761999s 19.889588865s hosts=1
  fault tab-crash 14.461364591s 14.632106684s hosts=4
  fault tab-crash 16.546171086s 16.635593504s hosts=4
  fault tab-crash 14.684691707s 14.743045018s hosts=5
  fault tab-crash 16.943052244s 17.058639977s hosts=5
  fault tab-crash 10.173689553s 10.23642531s hosts=6
  fault tab-crash 17.239795965s 17.320150271s hosts=6
  fault tab-crash 11.290544505s 11.370993685s hosts=7
  fault tab-crash 18.055482527s 18.146040674s hosts=7
  fault tab-crash 12.324795751s 12.441653539s hosts=8
  fault tab-crash 20.871746704s 20.946779972s hosts=8
  fault tab-crash 11.122992535s 11.197145942s hosts=11
  fault tab-crash 20.343590043s 20.464683031s hosts=11
  fault partition 8.149s 14.092s from=2,4,6,8,10 to=1,3,5,7,9,11-13
  fault full-disk 5.078s 21.196s hosts=8-10
