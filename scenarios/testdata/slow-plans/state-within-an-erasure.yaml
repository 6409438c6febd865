# convergence: a sample between the step that erases text and its notes sees the state without that text.
lgos-sim-plan: 1
seed: 3614729414934601
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.06
    loss: 0.01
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
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 156
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - chat
        - hub
      operations: 114
      trash: 0.16
      erases: 0.13
      closes: 0.2
      tokens: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
      operations: 12
    - kind: races
      groups:
        - owners
        - people
      operations: 33
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 1.759s
      end: 30s
      restart:
        least: 28.241s
    - kind: partition
      groups:
        - movers
      begin: 9.513s
      end: 16.018s
    - kind: full-disk
      groups:
        - beacons
      begin: 2.197s
      end: 23.928s
      reclaim: 1.856s
      reported: true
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.533s
  charters:
    - space: project
      retention: 15s
plan: |
  calm 30s
  end 4m30s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m3.1785s
  sample 2m10.6785s
  sample 2m25.6785s
  sample 2m55.6785s
  sample 3m55.6785s
  script 6 turnover identity=c09a6f8aedd82b6c25f6d4719568472e07f782a62cf57c646f29631069d0e556 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 role=owner others="354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5 8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df 4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" moving="4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" links="" device=false agents=false tokens=yes times="2.529s 2.861s 4.382s 4.563s 4.703s 5.139s 8.803s 11.496s 12.53s 13.384s 13.501s 13.82s 14.391s 16.117s 16.193s 16.558s 17.249s 17.292s 17.424s 17.798s 18.639s 19.798s 20.115s 21.028s 21.585s 26.089s 26.894s 26.895s 28.727s 29.385s" final=1
  script 2 turnover identity=87c3f6692d2fd06f2a42e983029180ff35522853f463a78c2ff25f6690218a63 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 role=member others="8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589 8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df 4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" moving="4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" links="" device=false agents=false tokens=yes times="2.809s 6.186s 6.786s 6.836s 7.059s 8.351s 8.706s 10.098s 12.259s 12.371s 13.04s 13.153s 15.377s 15.466s 16.195s 16.234s 16.709s 16.868s 18.342s 18.488s 18.77s 18.819s 19.996s 20.159s 20.362s 24.234s 24.286s 24.558s 25.154s 26.26s 26.403s 26.808s 26.992s 27.542s 28.574s 29.476s" final=1
  script 7 turnover identity=30fb29e63747fa5d06c725351aa7b9bbc6722bd7033b996efdf7725bf40ff20f space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 role=member others="8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589 354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5 4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" moving="4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" links="" device=false agents=false tokens=yes times="2.18s 2.745s 3.988s 4.419s 5.304s 8.067s 8.858s 9.902s 10.897s 14.029s 14.144s 14.176s 14.835s 15.755s 16.063s 16.383s 19.559s 23.797s 24.237s 24.317s 25.079s 26.108s 26.834s 27.848s 28.969s 29.499s" final=1
  script 4 turnover identity=62ae4c6952cc19876bca01927b8691c3c2ed20d00eaa1b91f186a824636dd54c space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 role=member others="8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589 354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5 8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" moving="4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" links="" device=false agents=false tokens=yes times="3.258s 3.683s 5.352s 6.065s 7.41s 7.625s 8.051s 8.328s 9.657s 12.739s 13.057s 13.615s 14.031s 14.264s 15.116s 16.052s 16.974s 17.908s 20.944s 22.234s 24.263s 24.304s 24.577s 24.625s 25.125s 27.574s 28.295s" final=1
  script 10 turnover identity=7b1ac4efbdbf4aaf5197feb25525a274d1571a9cdc37a647ac634fbe94dab536 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 role=member others="8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589 354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5 8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df 4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda" moving="4926be825a170a3c2dfa2cda84e1138d3dbb4e31697127e258ebf686b1375dda e97a7b45ef9c62c1cc3c02f2fa2067113a4897669c1a86eb7a9362c9b4099c42" links="" device=false agents=false tokens=yes times="2.396s 3.738s 3.804s 4.441s 6.77s 7.164s 7.281s 8.124s 8.277s 8.281s 9.943s 10.2s 10.308s 10.363s 11.585s 11.885s 12.313s 13.263s 13.803s 13.954s 14.188s 14.375s 16.867s 16.934s 17.642s 18.619s 19.653s 20.928s 21.096s 22.562s 22.568s 22.69s 23.916s 26.863s 27.347s 27.946s 28.689s" final=1
  script 6 apps identity=c09a6f8aedd82b6c25f6d4719568472e07f782a62cf57c646f29631069d0e556 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 apps="chat hub" role=owner others="354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5 8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df" first=true agents=false byzantine=false canaries=no times="2.18s 2.315s 2.365s 2.509s 3.105s 3.196s 3.94s 4.969s 6.141s 6.255s 9.818s 10.382s 12.913s 14.357s 17.443s 18.158s 19.712s 21.473s 21.989s 22.095s 22.3s 22.666s 24.443s 25.054s 25.367s 26.13s 27.096s 27.242s 28.461s 28.8s 29.109s 29.136s 29.574s" final=0.1 trash=0.16 erases=0.13 closes=0.2 tokens=yes
  script 2 apps identity=87c3f6692d2fd06f2a42e983029180ff35522853f463a78c2ff25f6690218a63 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 apps="chat hub" role=member others="8c47fd67ea3503abe2d4bf540f4cfc3fc1362221d6a25f84d795bb819b3c87df 8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589" first=false agents=false byzantine=false canaries=no times="2.752s 3.103s 3.185s 4.956s 5.282s 5.284s 6.243s 9.549s 10.491s 11.519s 14.059s 15.342s 15.428s 15.65s 17.418s 17.437s 18.589s 19.473s 20.538s 20.678s 20.759s 23.877s 24.09s 24.81s 25.315s 25.838s 26.052s 27.561s 27.9s 28.587s 29.265s" final=0.1 trash=0.16 erases=0.13 closes=0.2 tokens=yes
  script 7 apps identity=30fb29e63747fa5d06c725351aa7b9bbc6722bd7033b996efdf7725bf40ff20f space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 apps="chat hub" role=member others="8a17e0f6c023afb3979f1879bf05c0b1666e852bcc749697a17eac46af8ec589 354d51acdeee5670e70e327621bcaa031bd997dfb27112255e200845e58519e5" first=false agents=false byzantine=false canaries=no times="2.288s 2.519s 2.719s 3.396s 3.664s 3.727s 4.102s 4.415s 4.491s 4.606s 4.926s 5.452s 6.184s 6.316s 7.378s 9.251s 10.439s 11.961s 12.616s 12.673s 13.003s 14.204s 14.734s 16.136s 16.639s 17.441s 17.66s 17.846s 19.147s 19.201s 19.667s 19.772s 20.384s 20.44s 21.332s 21.415s 21.507s 21.908s 21.913s 24.12s 24.74s 24.967s 25.349s 25.488s 27.566s 27.772s 27.845s 28.683s 29.892s 29.924s" final=0.1 trash=0.16 erases=0.13 closes=0.2 tokens=yes
  script 6 finality identity=c09a6f8aedd82b6c25f6d4719568472e07f782a62cf57c646f29631069d0e556 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 times="2.311s 4.387s 9.357s 20.064s 20.141s 26.699s"
  script 2 finality identity=87c3f6692d2fd06f2a42e983029180ff35522853f463a78c2ff25f6690218a63 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 times="16.247s 16.451s"
  script 7 finality identity=30fb29e63747fa5d06c725351aa7b9bbc6722bd7033b996efdf7725bf40ff20f space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 times="15.879s 20.683s 21.129s 27.31s"
  script 6 races identity=c09a6f8aedd82b6c25f6d4719568472e07f782a62cf57c646f29631069d0e556 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 release=6 within=5ms spare=24s peers="2 7" devices="" times="3.233s 5.102s 6.857s 9.167s 11.934s 14.855s 17.629s 19.789s 20.527s 24.446s"
  script 2 races identity=87c3f6692d2fd06f2a42e983029180ff35522853f463a78c2ff25f6690218a63 space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 release=6 within=5ms spare=24s peers="7 6" devices="" times="4.956s 7.096s 7.363s 10.147s 10.893s 11.026s 12.64s 12.989s 16.02s 22.441s 24.288s"
  script 7 races identity=30fb29e63747fa5d06c725351aa7b9bbc6722bd7033b996efdf7725bf40ff20f space=eacd60b5b06b2c1c170bd41cf9c2287e064085c0dc335b0fc023cd1951d69458 release=6 within=5ms spare=24s peers="6 2" devices="" times="2.551s 7.998s 9.578s 14.32s 15.106s 15.747s 20.472s 23.868s 24.498s 27.167s 29.35s 29.724s"
  fault power-loss 1.759s 30s hosts=5
  fault partition 9.513s 16.018s from=4,10 to=1-3,5-9
  fault full-disk 2.197s 23.928s hosts=1,3,8 reclaim=1.856s reported=true
