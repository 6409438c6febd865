# Subscriptions keep the name of a plan that is erased.
lgos-sim-plan: 1
seed: 603386872357280
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 20s
  sample: 5s
  network:
    kind: lognormal
    jitter: 0.4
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
      device: laptop
    - name: latecomers
      count: 1
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 103
      final: 1.0
    - kind: history
      groups:
        - owners
        - people
      type: text
      operations: 80
      keys: 2
    - kind: apps
      groups:
        - owners
        - people
        - latecomers
      apps:
        - subscription
      operations: 59
      canaries: true
      trash: 0.11
      erases: 0.06
      tokens: true
      final: 0.1
    - kind: races
      groups:
        - owners
        - people
        - latecomers
      operations: 16
      devices:
        - devices
  faults:
    - kind: late-tab
      groups:
        - latecomers
      begin: 7.957s
      end: 9.905s
    - kind: partition
      groups:
        - movers
      begin: 5.992s
      end: 10.354s
  node:
    kernel: 6
    fanout: 2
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
      beacons: 3
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: joined
      retention: 15s
plan: |
  calm 20s
  end 4m20s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m7.322024224s
  sample 2m12.322024224s
  sample 2m22.322024224s
  sample 2m42.322024224s
  sample 3m22.322024224s
  script 1 turnover identity=baef5722e41404dc5cade4bdd25d5e762405ec8a25bcdb45a5658a5c70501c74 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 role=owner others="757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c 29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7" moving=29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7 links="" device=false agents=false tokens=yes times="2.837s 3.42s 3.799s 5.442s 6.485s 8.188s 8.469s 8.808s 9.105s 9.522s 10.027s 10.697s 11.005s 11.239s 11.366s 11.739s 11.745s 12.307s 12.954s 14.82s 15.108s 15.295s 17.06s 17.909s" final=1
  script 7 turnover identity=fd248660da27564591757f3a125863023b285c7f8b57c7db7909f3ba29783039 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 role=member others="0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c 29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7" moving=29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7 links="" device=false agents=false tokens=yes times="3.122s 4.096s 4.244s 4.988s 5.394s 6.042s 8.487s 9.259s 12.599s 15.537s 16.516s 17.578s 17.666s 18.034s 19.3s 19.733s" final=1
  script 8 turnover identity=4c3771a67e94277b8aed1a77747a2cdacb8bd860f8b3a785acd6a05d13310bef space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 role=member others="0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7" moving=29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7 links=6d1ddc43db3eee439aa559e4f06997ad15c19816ac83f3ebe683f2b44a227568 device=false agents=false tokens=yes times="2.066s 3.505s 3.649s 4.419s 4.504s 5.051s 10.223s 10.371s 10.625s 10.63s 11.078s 11.961s 13.253s 13.489s 13.76s 14.178s 14.639s 14.998s 15.003s 16.961s 17.579s 17.967s" final=1
  script 3 turnover identity=c5c3ccefeec9d05bb1bb56e543a96948030d735698b926a1bc17cc548578f011 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 role=member others="0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c" moving=29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7 links="" device=false agents=false tokens=yes times="2.034s 2.178s 4.192s 7.926s 8.544s 11.799s 13.908s 13.911s 15.226s 16.252s 16.363s 16.615s 17.387s 17.861s 17.979s 19.295s 19.578s 19.719s" final=1
  script 6 turnover identity=e995bef5944d81bca1d1147d646b0123b65ab7ac013eeb616d061433f857f775 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 role="" others="0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c 29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7" moving=29fe4fd710023602f3563088306b2cd0b0f6263b7b290cc2a1dcfa1143a676a7 links="" device=true agents=false tokens=yes times="2.436s 2.909s 3.224s 3.618s 3.711s 4.296s 5.47s 6.197s 6.682s 7.344s 9.271s 9.649s 11.339s 11.912s 12.7s 13.192s 14.568s 16.812s 16.899s 17.245s 18.52s 19.413s 19.665s" final=1
  script 1 history identity=baef5722e41404dc5cade4bdd25d5e762405ec8a25bcdb45a5658a5c70501c74 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 type=text keys=2 reads=0.5 first=1 times="2.07s 2.555s 2.829s 2.874s 3.175s 4.174s 4.483s 5.632s 6.29s 6.713s 7.404s 7.503s 8.822s 9.121s 9.994s 11.579s 12.123s 12.255s 12.615s 13.092s 13.999s 14.995s 15.155s 15.736s 16.565s 16.583s 16.657s 17.159s 17.742s 17.868s 17.946s 18.805s" creates=yes
  script 7 history identity=fd248660da27564591757f3a125863023b285c7f8b57c7db7909f3ba29783039 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 type=text keys=2 reads=0.5 first=33 times="3.689s 4.398s 6.019s 6.048s 6.831s 7.283s 9.275s 11.297s 12.076s 12.965s 13.322s 14.124s 14.252s 15.027s 15.83s 15.833s 16.206s 16.94s 16.996s 17.213s"
  script 8 history identity=4c3771a67e94277b8aed1a77747a2cdacb8bd860f8b3a785acd6a05d13310bef space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 type=text keys=2 reads=0.5 first=53 times="2.239s 2.46s 3.281s 5.117s 6.697s 9.311s 9.98s 10.271s 11.353s 11.388s 11.937s 12.797s 13.428s 15.125s 15.343s 15.552s 16.032s 16.118s 16.399s 16.484s 16.767s 16.813s 17.168s 17.319s 17.803s 18.634s 19s 19.208s"
  script 1 apps identity=baef5722e41404dc5cade4bdd25d5e762405ec8a25bcdb45a5658a5c70501c74 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 apps=subscription role=owner others="757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c 377ba7d1c26dc1f39ccc0a3494348f9ee6d4d49364d5d1296b7b7fe9f884c750" first=true agents=false byzantine=false canaries=yes times="2.223s 3.125s 3.183s 3.591s 6.02s 6.617s 6.716s 13.48s 14.127s 14.268s 17.055s 18.636s 19.666s" final=0.1 trash=0.11 erases=0.06 tokens=yes
  script 7 apps identity=fd248660da27564591757f3a125863023b285c7f8b57c7db7909f3ba29783039 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 apps=subscription role=member others="a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c 377ba7d1c26dc1f39ccc0a3494348f9ee6d4d49364d5d1296b7b7fe9f884c750 0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8" first=false agents=false byzantine=false canaries=yes times="2.008s 3.417s 5.335s 5.498s 6.901s 9.03s 13.119s 13.139s 14.544s 14.7s 14.928s 18.275s 18.68s" final=0.1 trash=0.11 erases=0.06 tokens=yes
  script 8 apps identity=4c3771a67e94277b8aed1a77747a2cdacb8bd860f8b3a785acd6a05d13310bef space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 apps=subscription role=member others="377ba7d1c26dc1f39ccc0a3494348f9ee6d4d49364d5d1296b7b7fe9f884c750 0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118" first=false agents=false byzantine=false canaries=yes times="4.271s 6.954s 9.465s 9.777s 10.365s 11.871s 12.307s 14.752s 18.64s" final=0.1 trash=0.11 erases=0.06 tokens=yes
  script 4 apps identity=27503ceb371d94b15af5e2238afa1c73b822d793c30e8bb723e421abe3f7541c space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 apps=subscription role=member others="0c82679e93a0c3df07a00a01a2860d99f1e7982c78937e40e312e0875025e6a8 757ae1d94743d609f39a234ad128677ad81b52f95c8bb427649d85e2e8177118 a236fb285bb9535857ad70dc938c6d0798b93c1245073f902dc3b8eb094ce97c" first=false agents=false byzantine=false canaries=yes times="2.067s 2.079s 2.093s 2.155s 3.527s 4.978s 7.126s 9.796s 10.976s 11.105s 11.588s 13.025s 13.051s 13.698s 15.18s 15.226s 16.7s 18.409s 18.794s 18.817s 19.029s 19.429s 19.463s 19.64s" final=0.1 trash=0.11 erases=0.06 tokens=yes
  script 1 races identity=baef5722e41404dc5cade4bdd25d5e762405ec8a25bcdb45a5658a5c70501c74 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 release=6 within=5ms spare=16s peers="7 8 4" devices=10 times="7.04s 8.497s 10.49s"
  script 7 races identity=fd248660da27564591757f3a125863023b285c7f8b57c7db7909f3ba29783039 space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 release=6 within=5ms spare=16s peers="8 4 1" devices=10 times="2.424s 8.211s 12.029s 13.54s 15.001s"
  script 8 races identity=4c3771a67e94277b8aed1a77747a2cdacb8bd860f8b3a785acd6a05d13310bef space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 release=6 within=5ms spare=16s peers="4 1 7" devices=10 times="2.495s 5.628s 7.912s 8.149s 16.858s"
  script 4 races identity=27503ceb371d94b15af5e2238afa1c73b822d793c30e8bb723e421abe3f7541c space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835 release=6 within=5ms spare=16s peers="1 7 8" devices=10 times="3.19s 4.105s 13.65s"
  script 10 races identity=b1169a583073c34b411118511c47565f5833f8001df3edbc96e7723791a1cd6f space=065bddcbc1fd582694777cde4d7dedb6f10e735c7687c40a78195a24a631c835
  fault late-tab 1ns 9.629412006s hosts=4
  fault partition 5.992s 10.354s from=3 to=1-2,4-10
