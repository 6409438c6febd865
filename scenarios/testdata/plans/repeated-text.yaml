lgos-sim-plan: 1
seed: 1109606246816475
nodes: 11
device: ""
scenario:
  name: generated
  about: An offline user repeats a text that another user writes under a newer key, and sees their own copy.
  nodes: 11
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 170ms
    jitter: 0.29
    congestion: true
    transport: webrtc
  spaces:
    - project
    - lobby
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
      index: true
    - name: holders
      count: 3
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: later-release
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: passes
      by:
        - owners
      to:
        - holders
      lend: true
      rotated: 0.57
    - kind: chat
      groups:
        - owners
        - people
        - holders
        - deployed
      operations: 57
      channels: 2
      watch: true
      rename: 0.1
      refile: 0.2
      canaries: true
    - kind: races
      groups:
        - owners
        - people
        - holders
        - deployed
      operations: 15
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 14s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - owners
      begin: 12.398s
      end: 13.956s
    - kind: offline
      share: 0.3
      begin: 6.3s
      end: 12.825s
    - kind: full-disk
      groups:
        - deployed
      begin: 3.258s
      end: 13.473s
  node:
    kernel: 5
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      sealed: joined
    - space: lobby
      sealed: joined
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 7.615s
    publish:
      - at: 2.015s
        release: "5"
        percent: 100
      - at: 11.803s
        rollback: "4"
    offline_key: true
plan: |
  calm 14s
  end 1m31.8805s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  script 4 passes identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=delegate whom=52d9d3e4c4ebf1414ad283d36c646b05af3695721dec7576b55d5ea4bd438264 was="" times=3.207s
  script 4 passes identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=recall whom=52d9d3e4c4ebf1414ad283d36c646b05af3695721dec7576b55d5ea4bd438264 was="" times=7.448s
  script 4 passes identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=delegate whom=5d06f2d9594cef51d21ee4dc83fad1c641ac9d7d049e7c0c4dde384bc74ea31c was="" times=7.548s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=delegate whom=52d9d3e4c4ebf1414ad283d36c646b05af3695721dec7576b55d5ea4bd438264 was="" times=3.947s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=recall whom=52d9d3e4c4ebf1414ad283d36c646b05af3695721dec7576b55d5ea4bd438264 was="" times=8.845s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=delegate whom=9e8872f357ed883460accf0ab2b0e4e3285445b2c02dd078fe6183a4678e85cf was="" times=8.945s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=delegate whom=5d06f2d9594cef51d21ee4dc83fad1c641ac9d7d049e7c0c4dde384bc74ea31c was="" times=3.463s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=delegate whom=5d06f2d9594cef51d21ee4dc83fad1c641ac9d7d049e7c0c4dde384bc74ea31c was="" times=5.607s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=recall whom=5d06f2d9594cef51d21ee4dc83fad1c641ac9d7d049e7c0c4dde384bc74ea31c was="" times=7.666s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=delegate whom=9e8872f357ed883460accf0ab2b0e4e3285445b2c02dd078fe6183a4678e85cf was="" times=7.766s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=delegate whom=9e8872f357ed883460accf0ab2b0e4e3285445b2c02dd078fe6183a4678e85cf was="" times=3.012s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=recall whom=9e8872f357ed883460accf0ab2b0e4e3285445b2c02dd078fe6183a4678e85cf was="" times=7.724s
  script 3 passes identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 do=delegate whom=52d9d3e4c4ebf1414ad283d36c646b05af3695721dec7576b55d5ea4bd438264 was="" times=7.824s
  script 4 passes identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede do=delegate whom=9e8872f357ed883460accf0ab2b0e4e3285445b2c02dd078fe6183a4678e85cf was="" times=4.673s
  script 3 chat identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=1 reacts=true watch=yes times="2.204s 2.65s 3.426s 6.858s 8.184s 11.293s 13.016s 13.331s" rename=0.1 refile=0.2 canaries=yes
  script 4 chat identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede opens=1 reacts=true watch=yes times="2.339s 4.407s" rename=0.1 refile=0.2 canaries=yes
  script 1 chat identity=805fa3e76202928e05eceeeebdfcf0f2c8422f58827dd42655bd5389cc8e3adb space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=1 reacts=true watch=yes times="2.754s 3.144s 3.722s 6.758s 8.284s 9.708s 9.745s" rename=0.1 refile=0.2 canaries=yes
  script 6 chat identity=d443d8aa3a7ddeff4474ce75ddb8a02348a9aa9c7594a7e1ee759e1cdbfbe1a0 space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede opens=1 reacts=true watch=yes times="4.282s 6.451s 7.397s 7.893s 12.388s" rename=0.1 refile=0.2 canaries=yes
  script 5 chat identity=ffb05c058ad8bf8533c4560d2491b113f171365da220007e7d7e6fbf9597fd3d space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=0 reacts=true watch=yes times="7.631s 12.575s" rename=0.1 refile=0.2 canaries=yes
  script 7 chat identity=de2deaf98fc9faebe716fa8f2aceb49629e6514472a4b941dbece14834f01a4b space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=0 reacts=true watch=yes times="4.482s 4.527s 5.396s 6.96s 12.258s 13.069s" rename=0.1 refile=0.2 canaries=yes
  script 9 chat identity=5ed30f17a5770316316d9a8161065ec24cdbd241dae2dd30daddf0aa4f812c58 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=0 reacts=true watch=yes times="3.357s 3.429s 3.782s 5.026s 5.505s 13.214s" rename=0.1 refile=0.2 canaries=yes
  script 2 chat identity=2035118345f76c5492d98d681501af0e10986a8f22e42ad4a1a4a3c3de42a66f space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=0 reacts=true watch=yes times="2.817s 4.047s 6.209s 7.071s 9.613s 11.33s 11.696s 11.901s" rename=0.1 refile=0.2 canaries=yes
  script 8 chat identity=2a172e56b26be64f8d98545bd3862ca8afedbb55dd4f65cad1077b7096444e73 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 opens=0 reacts=true watch=yes times="3.544s 3.779s 4.275s 4.543s 8.195s 10.187s 12.182s 12.513s 13.494s" rename=0.1 refile=0.2 canaries=yes
  script 11 chat identity=b857bb360d7de74f9a48374d47c4ba023890e0d1e4b072e275477e1e374e8bed space=170b87d8aad9e7bab6b996206cd30548e032a3dcd554d2480e7c5cf0376b8ede opens=0 reacts=true watch=yes times="3.187s 9.189s 10.082s 12.124s" rename=0.1 refile=0.2 canaries=yes
  script 3 races identity=022a2e60ed7cd9e4f31e72bb42a9c518bda9b3fad6df956bc84df23748f22b24 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="4 1 6 5 7 9 2 8" devices="" times="10.333s 13.636s"
  script 4 races identity=14b897422b191f668d1b567d23c86d411360abb3eaddb5bd3f01f8ed8118e432 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="1 6 5 7 9 2 8 11" devices="" times=7.586s
  script 1 races identity=805fa3e76202928e05eceeeebdfcf0f2c8422f58827dd42655bd5389cc8e3adb space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="6 5 7 9 2 8 11 3" devices="" times="9.247s 9.519s 10.764s"
  script 6 races identity=d443d8aa3a7ddeff4474ce75ddb8a02348a9aa9c7594a7e1ee759e1cdbfbe1a0 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="5 7 9 2 8 11 3 4" devices="" times="5.618s 13.666s"
  script 5 races identity=ffb05c058ad8bf8533c4560d2491b113f171365da220007e7d7e6fbf9597fd3d space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="7 9 2 8 11 3 4 1" devices="" times=10.327s
  script 7 races identity=de2deaf98fc9faebe716fa8f2aceb49629e6514472a4b941dbece14834f01a4b space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="9 2 8 11 3 4 1 6" devices="" times=9.595s
  script 9 races identity=5ed30f17a5770316316d9a8161065ec24cdbd241dae2dd30daddf0aa4f812c58 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=5 within=5ms spare=11.2s peers="2 8 11 3 4 1 6 5" devices="" times=5.098s
  script 2 races identity=2035118345f76c5492d98d681501af0e10986a8f22e42ad4a1a4a3c3de42a66f space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=4 within=5ms spare=11.2s peers="8 11 3 4 1 6 5 7" devices="" times=4.71s
  script 8 races identity=2a172e56b26be64f8d98545bd3862ca8afedbb55dd4f65cad1077b7096444e73 space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=4 within=5ms spare=11.2s peers="11 3 4 1 6 5 7 9" devices="" times="5.679s 7.118s"
  script 11 races identity=b857bb360d7de74f9a48374d47c4ba023890e0d1e4b072e275477e1e374e8bed space=0421496ad44c6b9737a4d74c383760a271167e21f54d0eb19559ddd9c62f9e79 release=4 within=5ms spare=11.2s peers="3 4 1 6 5 7 9 2" devices="" times=10.884s
  fault tab-crash 5.569970055s 5.844966309s hosts=2
  fault tab-crash 12.649716497s 12.721911098s hosts=8
  fault tab-crash 7.040034492s 7.301476331s hosts=11
  fault partition 12.398s 13.956s from=3-4 to=1-2,5-11
  fault offline 6.3s 12.825s from=2,4,7 to=1-11
  fault full-disk 3.258s 13.473s hosts=2,8,11
