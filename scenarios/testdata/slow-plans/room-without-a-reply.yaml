# secret: later members may read the title of a room whose creation got no reply.
lgos-sim-plan: 1
seed: 2992366167959028
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 28s
  sample: 7s
  network:
    kind: regions
    jitter: 0.09
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: movers
      count: 1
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
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 20
      size: 48
      verify:
        - validator
      steps: 64
      priorities:
        - 0
      deadline: 1m0s
      cancel: 0.3
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 119
      agents: true
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - goals
        - learn
      operations: 102
      closes: 0.2
      curates: 0.15
      assigns: 0.15
      tokens: true
  faults:
    - kind: hidden-tab
      share: 0.29
      begin: 7.861s
      end: 22.17s
      least: 12.8781s
    - kind: reorder
      share: 0.26
      begin: 2.409s
      end: 23.565s
      reorder: 0.52
    - kind: closed-tab
      groups:
        - people
      begin: 3.215s
      end: 18.022s
      scale: 1.850875s
      restart:
        least: 50ms
        most: 880ms
    - kind: offline
      groups:
        - movers
      begin: 9.041s
      end: 14.833s
    - kind: tab-crash
      groups:
        - owners
      begin: 21s
      end: 28s
      times: 1
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    limits:
      journal_waiting: 1
      broadcast_announcements: 2
      broadcast_leaders: 1
      tasks_kept: 1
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
      retention: 10m0s
plan: |
  calm 28s
  end 1m53.27792s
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
  script 4 tasks identity=6d1c22c79c93456f199c1f0f2460ab004bfd50cfc53c6466b58c7a1e529f704a space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=worker validator=yes times=1.405s
  script 1 tasks identity=c9963a55daeacb9e26d0f9c7ad114be837636b5b7a584aae2aa3055ab04bfd39 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=worker times=1.885s
  script 5 tasks identity=89c2e20f26c043512f1dd4754a44a27c902e001806957e130bc2be13562f3c40 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=worker times=1.012s
  script 6 tasks identity=d3b87367032146a8ea5545cf7374e1fb6249db119e5cd236fde1ef383788c338 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=worker times=2.25s
  script 2 tasks identity=59b80e9cf232ec65165cd21946a5a6ea7fe7108e753ad9cfe2764818107f2e5e space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=requester seed=f8bda54d4855900d kernels=pagerank.step size=48 verify=validator steps=64 priorities=0 deadline=60000 cancel=0.3 times="7.279s 9.582s 9.823s 12.38s 12.745s 13.596s 14.301s 16.884s 17.771s 18.912s 21.351s"
  script 7 tasks identity=f776d14b387ce70376cbcb26f29f637da04d51a38af5b7219662d1d1872ac9f9 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=requester seed=9e3f2694e602c59 kernels=pagerank.step size=48 verify=validator steps=64 priorities=0 deadline=60000 cancel=0.3 times="7.733s 7.842s 8.174s 12.48s 13.508s 14.541s 15.317s 20.115s 22.61s"
  script 2 turnover identity=59b80e9cf232ec65165cd21946a5a6ea7fe7108e753ad9cfe2764818107f2e5e space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=owner others="0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696 2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c" moving=2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c links="" device=false agents=true tokens=yes times="2.051s 2.736s 4.598s 6.292s 6.904s 7.921s 8.607s 8.783s 9.175s 9.553s 9.647s 10.231s 10.287s 10.572s 12.166s 12.729s 13.745s 13.811s 13.931s 15.879s 16.889s 17.259s 18.301s 20.223s 21.088s 21.426s 21.473s 21.79s 24.946s 25.293s 27.53s"
  script 1 turnover identity=c9963a55daeacb9e26d0f9c7ad114be837636b5b7a584aae2aa3055ab04bfd39 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=member others="22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696 2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c" moving=2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c links="" device=false agents=true tokens=yes times="3.566s 3.775s 3.937s 7.006s 8.682s 9.863s 10.178s 12.544s 13.282s 13.668s 14.427s 18.901s 19.872s 22.26s 24.064s 24.547s 25.645s 26.033s 26.435s 26.568s 27.938s"
  script 5 turnover identity=89c2e20f26c043512f1dd4754a44a27c902e001806957e130bc2be13562f3c40 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=member others="22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696 2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c" moving=2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c links="" device=false agents=true tokens=yes times="2.182s 3.146s 4.202s 5.811s 5.921s 6.21s 6.817s 10.103s 11.799s 12.718s 13.869s 22.291s 22.616s 23.515s 27.273s 27.587s"
  script 6 turnover identity=d3b87367032146a8ea5545cf7374e1fb6249db119e5cd236fde1ef383788c338 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=member others="22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c" moving=2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c links="" device=false agents=true tokens=yes times="2.513s 3.893s 4.011s 5.498s 6.758s 8.139s 9.402s 10.324s 10.926s 12.17s 12.806s 13.258s 14.961s 19.245s 20.015s 20.208s 20.31s 20.974s 21.031s 21.513s 24.778s 25.703s 26.064s 27.08s 27.669s 27.72s"
  script 3 turnover identity=18d654ef7ad7df048bf240610ec38b0920e8958b43d3d55cd7a0120f435d13f2 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 role=member others="22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696" moving=2bb85ecb674f44aeefc6bb3b5393481eb382d1b38a16fb5bf22f403cb5727a5c links="" device=false agents=true tokens=yes times="2.326s 5.47s 6.013s 6.093s 6.62s 7.482s 8.786s 9.113s 10.854s 11.587s 12.078s 12.979s 13.714s 15.216s 15.303s 17.236s 18.374s 20.582s 21.427s 21.817s 22.86s 23.697s 23.896s 27.34s 27.601s"
  script 2 apps identity=59b80e9cf232ec65165cd21946a5a6ea7fe7108e753ad9cfe2764818107f2e5e space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 apps="goals learn" role=owner others="0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696" first=true agents=false byzantine=false canaries=no times="4.093s 7.657s 8.676s 9.087s 10.61s 10.886s 10.917s 11.549s 12.997s 14.941s 15.007s 16.21s 16.882s 18.742s 19.623s 19.718s 20.002s 20.657s 23.132s 23.166s 25.208s" closes=0.2 curates=0.15 assigns=0.15 tokens=yes
  script 1 apps identity=c9963a55daeacb9e26d0f9c7ad114be837636b5b7a584aae2aa3055ab04bfd39 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 apps="goals learn" role=member others="3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced 43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696 22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729" first=false agents=false byzantine=false canaries=no times="2.378s 2.455s 3.893s 6.335s 6.433s 6.587s 6.932s 8.167s 8.344s 9.496s 9.856s 11.549s 14.523s 14.883s 15.14s 15.621s 15.714s 15.889s 16.345s 16.357s 16.632s 17.235s 18.377s 19.259s 21.296s 21.535s 23.987s 24.869s 25.201s 25.787s 26.621s" closes=0.2 curates=0.15 assigns=0.15 tokens=yes
  script 5 apps identity=89c2e20f26c043512f1dd4754a44a27c902e001806957e130bc2be13562f3c40 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 apps="goals learn" role=member others="43285fc5269c2c4c41b5dd0e2156837985f7ffa20463bf386e49b43184666696 22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae" first=false agents=false byzantine=false canaries=no times="2.227s 6.127s 6.413s 7.535s 8.684s 9.682s 9.725s 9.825s 10.971s 11.15s 12.616s 14.94s 15.194s 15.305s 15.405s 15.668s 16.105s 20.441s 20.935s 20.99s 22.419s 22.637s 24.253s 25.828s 27.029s" closes=0.2 curates=0.15 assigns=0.15 tokens=yes
  script 6 apps identity=d3b87367032146a8ea5545cf7374e1fb6249db119e5cd236fde1ef383788c338 space=8ac48d721d9d39ef9ce46c99cdc651b8201d5c7414b8a060847a1bd85cad9457 apps="goals learn" role=member others="22e4a5c34835aca6067a2983f6add7695f7e7412185c04cef0190e4a10536729 0498f661cc4b4e35b7a3ce7b9ed31ba5045469568032f6cdd696487a8404bdae 3c5f0fe1f29a34293d0b042844cbbdf3ca01aeccc0e7f8cd439a2ee9fd663ced" first=false agents=false byzantine=false canaries=no times="2.017s 5.159s 6.42s 7.879s 11.088s 12.397s 12.733s 16.352s 17.156s 17.446s 17.902s 18.961s 19.114s 19.617s 20.687s 20.755s 21.99s 22.08s 22.319s 23.792s 24.235s 24.948s 25.436s 25.494s 25.587s" closes=0.2 curates=0.15 assigns=0.15 tokens=yes
  fault hidden-tab 8.425006776s 21.303106776s hosts=2
  fault hidden-tab 8.755334891s 21.633434891s hosts=3
  fault reorder 2.409s 23.565s hosts=3,6 reorder=0.52 hold=200ms
  fault closed-tab 7.406871014s 8.123071081s hosts=1
  fault closed-tab 12.536184255s 13.108434084s hosts=1
  fault closed-tab 3.485958437s 3.904117253s hosts=5
  fault closed-tab 7.65668525s 7.892129903s hosts=5
  fault closed-tab 10.164017452s 10.918426244s hosts=5
  fault closed-tab 11.627911261s 12.445711747s hosts=5
  fault closed-tab 13.257831092s 13.378572559s hosts=5
  fault closed-tab 13.471454304s 14.066243755s hosts=5
  fault closed-tab 15.777090346s 16.012122081s hosts=5
  fault closed-tab 16.693463119s 17.003353159s hosts=5
  fault closed-tab 3.863352135s 4.738555517s hosts=6
  fault closed-tab 4.845604891s 5.295491706s hosts=6
  fault closed-tab 5.400223026s 5.495471322s hosts=6
  fault closed-tab 12.2009377s 13.067758405s hosts=6
  fault closed-tab 13.301878167s 14.038280608s hosts=6
  fault closed-tab 14.92684148s 15.26716435s hosts=6
  fault offline 9.041s 14.833s from=3 to=1-7
  fault tab-crash 22.68155546s 22.962815006s hosts=2
