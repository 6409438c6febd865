# A requester closes a connection that still delivers its assignment later. The task has ended by then, and no cancellation could follow
# it, but the checker looked only at the worker's end (compute/task-no-work-after-end).
lgos-sim-plan: 1
seed: 1198884795857317
nodes: 4
hosts: 1-3
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 4
  duration: 16s
  sample: 8s
  network:
    kind: fixed
    latency: 186ms
    jitter: 0.18
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
  spaces:
    - project
    - lobby
    - idle-1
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
      device: laptop
      index: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
      index: true
    - name: people-3
      count: 1
      all: true
      role: admin
      device: laptop
      index: true
  node:
    kernel: 6
    strategy: flood
    limits:
      tasks_busy_workers: 2
    contacts: owners
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
    - space: idle-1
      retention: 1m0s
plan: |
  calm 16s
  end 1m40.34552s
  script 3 tasks identity=1400f0b3a91008977d97a907afdc128fc38d49c0736ac505a008acb2307c3fd0 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 role=worker times=1.665s searchable=yes
  script 3 tasks identity=1400f0b3a91008977d97a907afdc128fc38d49c0736ac505a008acb2307c3fd0 space=1d4ee785c6b446d45a517b86001433b895da882482a9ceb54b9900ea30574c24 role=worker times=1.895s searchable=yes
  script 1 tasks identity=77852c5b40c4e9d103b6425d1a584500f84c83a05d185436530b9c83e91fac40 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 role=worker times=1.331s searchable=yes
  script 2 tasks identity=1528ef96665444635ca9e7f972ab805ae36ebf35c428e52e8237bfec4d9705d9 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 role=requester seed=b28a1967ece480f0 kernels="graph.query graph.index graph.view" size=16 verify="quorum adaptive" priorities=9 deadline=7397 times=9.281s searchable=yes
  script 2 tasks identity=1528ef96665444635ca9e7f972ab805ae36ebf35c428e52e8237bfec4d9705d9 space=1d4ee785c6b446d45a517b86001433b895da882482a9ceb54b9900ea30574c24 role=requester seed=58ad9dba29c8d65d kernels="graph.query graph.index graph.view" size=16 verify="quorum adaptive" priorities=9 deadline=7397 times=10.654s searchable=yes
  script 2 focus identity=1528ef96665444635ca9e7f972ab805ae36ebf35c428e52e8237bfec4d9705d9 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=18404105756961055288 role=owner release=6 first=yes device=yes views=7.302s times="300ms 9.025s" searchable=yes
  script 3 focus identity=1400f0b3a91008977d97a907afdc128fc38d49c0736ac505a008acb2307c3fd0 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=18404105756961055288 role=member release=6 device=yes views=9.502s times="2.533s 8.203s 8.662s" searchable=yes
  script 1 focus identity=77852c5b40c4e9d103b6425d1a584500f84c83a05d185436530b9c83e91fac40 space=5671778b8348a145079639b994fa7ed92752841e8315eea2d12955bf1beb5c75 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=18404105756961055288 role=admin release=6 device=yes views=7.272s times=5.83s searchable=yes
  script 2 focus identity=1528ef96665444635ca9e7f972ab805ae36ebf35c428e52e8237bfec4d9705d9 space=7de42f2979aea62dba57166da4edb56ebdf125d2ae1343c2738caad726191126 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=17708910506101656598 role=owner release=6 first=yes device=yes views=9.254s times="300ms 3.121s" searchable=yes
  script 3 focus identity=1400f0b3a91008977d97a907afdc128fc38d49c0736ac505a008acb2307c3fd0 space=7de42f2979aea62dba57166da4edb56ebdf125d2ae1343c2738caad726191126 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=17708910506101656598 role=member release=6 device=yes views=9.074s times=9.906s searchable=yes
  script 1 focus identity=77852c5b40c4e9d103b6425d1a584500f84c83a05d185436530b9c83e91fac40 space=7de42f2979aea62dba57166da4edb56ebdf125d2ae1343c2738caad726191126 subjects="register tasks tasks messages messages" users="9703475bbfbb9e058ed7eac6e88fcc084a87b25e985a35e37f51dd4c331cbbfd ee0c5b06fa937ae49a1de4c31d40609890658c0705af0c73898efa1ce670d028 f7f6e68b98f0d23aaeb8a64c06c22cf6a0a8dfbd0129ce886235c80abd88b50e 39706974958e272f2a0d93d313f5f5bd8e4c6d62190e4b6b9c7133a010f5c943" taste=17708910506101656598 role=admin release=6 device=yes views=9.146s times=6.034s searchable=yes
  fault offline 6.794s 16s from=1-2 to=1-3
