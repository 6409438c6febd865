# convergence: in a sealed space, a user need not see what the same host showed to the user before.
lgos-sim-plan: 1
seed: 3037468925604514
nodes: 12
hosts: 1,7,9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/no-spurious-denial: host 7 denied request 8589934644 (create_thread), which is well-formed and meets its preconditions: there is no such Channel"
  nodes: 12
  duration: 16s
  sample: 4s
  network:
    kind: fixed
    latency: 73ms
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: readers
      count: 1
      all: true
      role: member
      device: laptop
    - name: strangers
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 4
      all: true
      role: member
      device: laptop
  node:
    kernel: 5
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: joined
    - space: lobby
      resolver: seniority
      delegation: true
      sealed: joined
plan: |
  calm 11.5s
  end 1m25.723s
  script 9 collisions identity=6e187a83ab7cdb902349d2e4241cd57024c6a154bf4ecd70a748585ba99efac2 space=2646ebf41b9a45c2765a484ca67ea77e62f59a7ef5916421d7ac96af0228d31b apps="rights chat" users="6e515d164dd16b9cf32e4fbf733f3a121a751f65d946e79048d03f22af20f6b4 0ae6dd6f8a5915e2c5fec621c1a46e5ec867c1c6075a76a9600213333ba3cbc7 384cdb96593fa2db0a38393551464b44c62b76c2502053672f623bfaf4ae693f a6f6e270ace109ddb321383b6400fec98d9abbce8d68bd64d3f4d883317f4d8f e87868cff73c48ee1f94ae4dce4972f7bf94ac68242386cb2a419b52fa56f32c 24ad06045471dcdcd2c698aab3c640e766d1d69b9c76be88ac007dfee02cc465 5f1312c3ab1b5e5e419401ed4ed970cd6d0f003310e691b1844ac3b535e26695 62529a6987b946c5de6b6531151b5ba4ecee5b4fbbf443b83f4908b725bbb053" common=16422438285049723781 together="2.91s 6.039s" times=2.838s
  script 7 collisions identity=1df2c4ad7092d315c410e48a3f3fdbda02c1935613dd5be11e2c37cb2b99ad88 space=2646ebf41b9a45c2765a484ca67ea77e62f59a7ef5916421d7ac96af0228d31b apps="rights chat" users="6e515d164dd16b9cf32e4fbf733f3a121a751f65d946e79048d03f22af20f6b4 0ae6dd6f8a5915e2c5fec621c1a46e5ec867c1c6075a76a9600213333ba3cbc7 384cdb96593fa2db0a38393551464b44c62b76c2502053672f623bfaf4ae693f a6f6e270ace109ddb321383b6400fec98d9abbce8d68bd64d3f4d883317f4d8f e87868cff73c48ee1f94ae4dce4972f7bf94ac68242386cb2a419b52fa56f32c 24ad06045471dcdcd2c698aab3c640e766d1d69b9c76be88ac007dfee02cc465 5f1312c3ab1b5e5e419401ed4ed970cd6d0f003310e691b1844ac3b535e26695 62529a6987b946c5de6b6531151b5ba4ecee5b4fbbf443b83f4908b725bbb053" common=16422438285049723781 together="2.91s 6.039s" times="2.437s 2.513s 2.91s 3.321s 4.114s 6.039s 9.33s 10.806s" visitors="41b288926e7a05fec3a4ede0edd59938114c8a00e294456884a4db6639b5f669 ad864f4f17dae47197b8170d70a7a1ae40960d44df2de6f1993b46c5ef1a6cbe 76dd851ef06187008c5ddf2dd1d435f4f57282ff6d23eba555df273d6fdfc322 6e187a83ab7cdb902349d2e4241cd57024c6a154bf4ecd70a748585ba99efac2 7980be5a1efae99e0551f86286cb750805021bc03dcc4cb7739d6df919da6ff9 c0e4522e26ceb06775a407fa7d6d9d514e5bfaf407493230b4efd8f42dc6691d c183b76e0f2c56c4ef1690401a991deb60035a2797a14e74d9fec3b3c0f4a868"
  script 1 chat identity=ad864f4f17dae47197b8170d70a7a1ae40960d44df2de6f1993b46c5ef1a6cbe space=2646ebf41b9a45c2765a484ca67ea77e62f59a7ef5916421d7ac96af0228d31b opens=1 reacts=true watch=yes times="" rename=0.05 canaries=yes
  script 9 chat identity=6e187a83ab7cdb902349d2e4241cd57024c6a154bf4ecd70a748585ba99efac2 space=2646ebf41b9a45c2765a484ca67ea77e62f59a7ef5916421d7ac96af0228d31b opens=0 reacts=true watch=yes times=3.005s rename=0.05 canaries=yes
