# gone: a deletion that a room has invalidated erases nothing.
lgos-sim-plan: 1
seed: 3095918833880957
nodes: 11
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 11
  duration: 28s
  sample: 7s
  network:
    kind: regions
    jitter: 0.3
    congestion: true
    transport: webrtc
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
      index: true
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
    - name: leavers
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
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: tasks
      workers:
        - people
      validators:
        - validators
      requesters:
        - owners
        - liars
      tasks: 16
      size: 5000
      kernels:
        - prefixsum.u32
      verify:
        - validator
      quorum: 3
      priorities:
        - 0
      deadline: 1m0s
    - kind: collisions
      groups:
        - owners
        - people
        - leavers
      apps:
        - messenger
        - goals
      operations: 73
      final: 1.0
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 116
      final: 0.5
    - kind: apps
      groups:
        - owners
        - people
        - leavers
      apps:
        - messenger
        - ingest
      operations: 134
      agents: true
      trash: 0.16
      erases: 0.22
      closes: 0.2
      tokens: true
      final: 0.1
    - kind: membership
      leavers:
        - leavers
    - kind: races
      groups:
        - owners
        - people
        - leavers
      operations: 34
  faults:
    - kind: offline
      share: 0.56
      begin: 15.032s
      end: 17.157s
    - kind: offline
      groups:
        - movers
      begin: 7.873s
      end: 11.37s
    - kind: full-disk
      groups:
        - beacons
      begin: 4.583s
      end: 25.983s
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
      beacons: 3
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      retention: 15s
    - space: lobby
      resolver: strong-removal
      delegation: true
      retention: 15s
plan: |
  calm 28s
  end 4m28s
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
  sample 1m56.953s
  sample 2m3.953s
  sample 2m17.953s
  sample 2m45.953s
  sample 3m41.953s
  script 8 tasks identity=5738b50dc7036d93423f7c0e839a2369d22f7b4acae74926900b884b4af90530 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=worker validator=yes times=2.269s
  script 8 tasks identity=5738b50dc7036d93423f7c0e839a2369d22f7b4acae74926900b884b4af90530 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=worker validator=yes times=1.108s
  script 3 tasks identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=worker times=2.638s
  script 3 tasks identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=worker times=1.032s
  script 4 tasks identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=worker times=1.225s
  script 4 tasks identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=worker times=1.636s
  script 10 tasks identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=worker times=1.96s
  script 10 tasks identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=worker times=1.195s
  script 6 tasks identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=requester seed=57c331ce7616fe3a kernels=prefixsum.u32 size=5000 verify=validator quorum=3 priorities=0 deadline=60000 times="7.482s 9.445s 10.672s 14.939s 16.921s 19.794s 21.266s 21.417s"
  script 6 tasks identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=requester seed=f0e59f557ee4254a kernels=prefixsum.u32 size=5000 verify=validator quorum=3 priorities=0 deadline=60000 times="6.418s 13.147s 16.43s 17.642s"
  script 11 tasks identity=6b2c206c87b6fe6303a056cbee86d5fac0f70b550c6d6a621d7b9e655160523b space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=requester seed=e0fa4d060b9dd3ed kernels=prefixsum.u32 size=5000 verify=validator quorum=3 priorities=0 deadline=60000 times="13.457s 17.334s 21.043s"
  script 11 tasks identity=6b2c206c87b6fe6303a056cbee86d5fac0f70b550c6d6a621d7b9e655160523b space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 role=requester seed=3cb3fe5cba781373 kernels=prefixsum.u32 size=5000 verify=validator quorum=3 priorities=0 deadline=60000 times=23.083s
  script 6 collisions identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger goals" users="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" common=15039527164702547949 together="12.873s 13.352s 21.337s" times="3.363s 4.688s 11.52s 11.714s 12.873s 12.877s 13.351s 13.352s 15.563s 16.835s 17.244s 17.801s 18.555s 21.337s 22.525s 23.116s 24.411s 27.971s" release=6 final=1
  script 3 collisions identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger goals" users="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" common=15039527164702547949 together="12.873s 13.352s 21.337s" times="6.217s 9.087s 9.801s 12.873s 12.909s 13.352s 14.382s 14.942s 15.935s 16.818s 16.969s 18.345s 19.861s 19.916s 21.276s 21.337s 23.349s" release=6 final=1
  script 4 collisions identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger goals" users="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" common=15039527164702547949 together="12.873s 13.352s 21.337s" times="9.744s 12.873s 13.352s 17.614s 19.076s 21.337s 22.389s 25.229s 26.554s 27.109s" release=6 final=1
  script 10 collisions identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger goals" users="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" common=15039527164702547949 together="12.873s 13.352s 21.337s" times="4.173s 5.734s 12.873s 13.352s 21.337s 21.474s 21.778s 22.496s 25.285s 25.77s 26.437s 26.961s" release=6 final=1
  script 2 collisions identity=b333a1e77b4c377ce4fd8e43e3ff04d0f0ae5b8493760c6d1a9dd715bb21a6bd space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger goals" users="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" common=15039527164702547949 together="12.873s 13.352s 21.337s" times="3.1s 6.362s 12.873s 13.352s 16.784s 18.55s 21.337s 21.385s 22.927s 24.966s 25.907s 25.956s 27.011s" release=6 final=1
  script 6 turnover identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=owner others="42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd" moving=97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd links="" device=false agents=false tokens=yes times="2.351s 3.054s 5.693s 5.866s 6.208s 7.641s 7.768s 7.87s 9.056s 10.529s 11.351s 13.466s 14.637s 14.755s 15.578s 17.409s 17.468s 19.04s 19.995s 20.596s 21.245s 23.159s 24.163s 26.47s" final=0.5
  script 3 turnover identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=member others="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd" moving=97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd links="" device=false agents=false tokens=yes times="2.289s 2.397s 3.151s 3.648s 5.075s 5.787s 5.824s 6.231s 7.172s 8.557s 8.751s 10.296s 10.4s 13.051s 14.11s 18.852s 19.266s 21.292s 22.94s 22.986s 23.704s 23.98s 25.894s 27.226s 27.34s 27.673s" final=0.5
  script 4 turnover identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=member others="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd" moving=97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd links="" device=false agents=false tokens=yes times="2.335s 3.32s 3.871s 6.624s 10.071s 10.202s 10.84s 13.074s 13.097s 14.322s 14.672s 17.225s 18.461s 19.792s 20.115s 23.392s 26.095s 26.401s" final=0.5
  script 10 turnover identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=member others="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd" moving=97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd links="" device=false agents=false tokens=yes times="2.121s 3.941s 4.384s 5.241s 5.577s 8.417s 8.971s 10.466s 13.533s 13.887s 14.602s 14.613s 16.353s 18.248s 19.96s 20.212s 20.417s 21.591s 22.599s 22.669s 24.478s 27.232s" final=0.5
  script 5 turnover identity=6a373c020806fe553adbfb6e7ee0b7955d6056acc636ed5bc63da58ef0f28b33 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 role=member others="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c" moving=97be8baab7bc0af8bfcddf3cc763ff850121c04a521b478f032aace4c97301cd links="" device=false agents=false tokens=yes times="4.174s 4.775s 4.899s 5.279s 9.596s 10.122s 13.581s 13.768s 14.054s 14.359s 16.513s 16.64s 17.455s 17.597s 18.212s 18.906s 21.435s 23.673s 23.755s 24.187s 24.464s 24.547s 24.8s 25.885s 27.183s 27.539s" final=0.5
  script 6 apps identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger ingest" role=owner others="42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a" first=true agents=true byzantine=false canaries=no times="3.02s 6.508s 7.267s 7.293s 7.453s 7.751s 7.925s 8.746s 9.097s 10.365s 12.246s 12.36s 12.529s 16.649s 19.421s 20.533s 21.994s 22.683s 23.455s 24.107s 24.313s 24.691s 25.464s" final=0.1 trash=0.16 erases=0.22 closes=0.2 tokens=yes
  script 3 apps identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger ingest" role=member others="6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a 98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5" first=false agents=true byzantine=false canaries=no times="3.12s 3.894s 5.555s 5.814s 5.92s 6.482s 6.708s 8.802s 12.545s 14.395s 15.134s 15.635s 17.537s 17.869s 18.539s 20.26s 20.281s 23.049s 23.242s 25.005s 25.812s 26.636s" final=0.1 trash=0.16 erases=0.22 closes=0.2 tokens=yes
  script 4 apps identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger ingest" role=member others="f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c 1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a 98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7" first=false agents=true byzantine=false canaries=no times="2.387s 2.675s 3.166s 3.361s 4.208s 4.741s 4.824s 5.907s 6.008s 6.384s 6.694s 7.7s 7.765s 10.791s 11.057s 11.237s 11.346s 12.079s 12.685s 13.148s 13.476s 14.158s 14.353s 14.67s 15.051s 15.387s 15.971s 16.086s 16.817s 17.045s 20.963s 20.968s 21.162s 22.809s 23.244s 24.345s 24.967s 25.671s" final=0.1 trash=0.16 erases=0.22 closes=0.2 tokens=yes
  script 10 apps identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger ingest" role=member others="1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a 98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7" first=false agents=true byzantine=false canaries=no times="3.638s 5.551s 7.331s 7.937s 8.414s 10.21s 11.605s 12.704s 13.093s 14.563s 14.72s 15.964s 16.267s 16.486s 18.021s 19.759s 19.827s 21.706s 22.555s 23.713s 24.033s 26.625s 27.778s" final=0.1 trash=0.16 erases=0.22 closes=0.2 tokens=yes
  script 2 apps identity=b333a1e77b4c377ce4fd8e43e3ff04d0f0ae5b8493760c6d1a9dd715bb21a6bd space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 apps="messenger ingest" role=member others="98f07c0b0fc1aafdef3a19a2914022c86b3a4607ec0497291f3baebd58e80fc5 42e3a099e922da2474d03780673833e1150656f108cc77a3b1497a7a3523f5e7 6d529a058cd8d7fb907fd9c60447b156ee415760c931e9eb8e7e8c3bc8e857f7 f0fe54fc36ec48309de48b7727791ff97d7950f779d9b6020bcb3fad952da14c" first=false agents=true byzantine=false canaries=no times="2.598s 2.734s 2.875s 4.683s 5.782s 6.863s 6.98s 8.264s 8.473s 8.923s 10.011s 10.912s 11.248s 11.856s 12.212s 12.246s 12.432s 12.858s 13.088s 13.542s 16.686s 19.009s 19.878s 20.009s 20.573s 21.814s 26.132s 27.479s" final=0.1 trash=0.16 erases=0.22 closes=0.2 tokens=yes
  script 2 membership identity=b333a1e77b4c377ce4fd8e43e3ff04d0f0ae5b8493760c6d1a9dd715bb21a6bd space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 do=leave whom=1be3c24ffbb0cdb5b2532134bc512d91fd6523adbaf8764454b76e750d808d0a times="16.97s 17.67s 18.37s 19.07s 19.77s 20.47s"
  script 6 races identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 release=6 within=5ms spare=22.4s peers="3 4 10 2" devices="" times="3.285s 15.991s 18.113s 19.001s 26.833s"
  script 6 races identity=220f70d7c3c1d1a13b6161d39a9a2ff6aae48c6640d5ff47d8fb267967dfd282 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 release=6 within=5ms spare=22.4s peers="3 4 10 2" devices="" times="3.285s 15.991s 18.113s 19.001s 26.833s"
  script 3 races identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 release=6 within=5ms spare=22.4s peers="4 10 2 6" devices="" times="8.862s 12.533s 12.549s 13.288s 17.791s 17.813s 19.615s 20.733s 26.425s"
  script 3 races identity=8fea548e96c5b924a1a66e94d89c067f93629023e9923f32942345390149c62f space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 release=6 within=5ms spare=22.4s peers="4 10 2 6" devices="" times="8.862s 12.533s 12.549s 13.288s 17.791s 17.813s 19.615s 20.733s 26.425s"
  script 4 races identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 release=6 within=5ms spare=22.4s peers="10 2 6 3" devices="" times="6.804s 11.355s 20.392s 20.505s 22.556s 24.451s"
  script 4 races identity=2f9b9bdc38b9ef194e6979a25ea79e3179e986890185b9f62bbd58a6fb99e331 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 release=6 within=5ms spare=22.4s peers="10 2 6 3" devices="" times="6.804s 11.355s 20.392s 20.505s 22.556s 24.451s"
  script 10 races identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 release=6 within=5ms spare=22.4s peers="2 6 3 4" devices="" times="4.631s 7.905s 8.729s 11.009s 11.687s 14.099s 22.843s 23.72s"
  script 10 races identity=3e912636fb65bec0efe44113d5803f8b584de4650788f799d7c87551b0ca4129 space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 release=6 within=5ms spare=22.4s peers="2 6 3 4" devices="" times="4.631s 7.905s 8.729s 11.009s 11.687s 14.099s 22.843s 23.72s"
  script 2 races identity=b333a1e77b4c377ce4fd8e43e3ff04d0f0ae5b8493760c6d1a9dd715bb21a6bd space=901a1dfa6abe8d50c2b441d3ff4e787404a85e5f15e8f9c05581318a7ea50546 release=6 within=5ms spare=22.4s peers="6 3 4 10" devices="" times="3.596s 9.765s 14.621s 19.976s 24.018s 25.004s"
  script 2 races identity=b333a1e77b4c377ce4fd8e43e3ff04d0f0ae5b8493760c6d1a9dd715bb21a6bd space=28350f2871a375a35de3162130c2c3b667337c084b153967ffa3d9a3924fe949 release=6 within=5ms spare=22.4s peers="6 3 4 10" devices="" times="3.596s 9.765s 14.621s 19.976s 24.018s 25.004s"
  fault offline 15.032s 17.157s from=1,3-7 to=1-11
  fault offline 7.873s 11.37s from=5 to=1-11
  fault full-disk 4.583s 25.983s hosts=1,7,9
