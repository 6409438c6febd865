# A host gets the withheld text of a message 2 ms before a sample. Its views follow within the refresh delay, as they do for a new operation
# (convergence/chat-views).
lgos-sim-plan: 1
seed: 4139275613601821
nodes: 12
hosts: 1-3,5-12
device: cpu
scenario:
  name: false-erasers
  about: A withheld payload arrives just before a sample.
  nodes: 12
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.2
    loss: 0.005
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
    - name: first
      count: 1
      all: true
      site: EU
      beacon: true
    - name: second
      count: 1
      all: true
      site: NA
      beacon: true
    - name: third
      count: 1
      all: true
      site: AP
      beacon: true
    - name: liars
      count: 3
      all: true
      role: member
      liar:
        kind: withholder
        payloads: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - first
        - second
        - third
  charters:
    - space: project
      retention: 15s
plan: |
  calm 6.5s
  end 1m34.774s
  sample 10s
  script 2 apps identity=4ab22a696b9fb0f097ce61ccc55e53a7f27b86012b4dc5bc4ffe061364be19d0 space=fdbbd14c099638d415c21e5340a8499175337f4441f827c574a0ae64a5f602c9 apps="chat editor" role=owner others="36506b02a1c75df96bf9cad1b56504fc8d873f1a37372cb3d08ded6d5ee71ee4 709200aff23eddd695f40dba01ff90181e0864f23935abd692f2c79b327c8f98 7fc14e3fd0e536867d415ddf816824e32ffb86663d785010fcbe85411e3f7a5d" first=true agents=false byzantine=false canaries=no times="2.01s 3.4s 4.172s" trash=0.2 erases=0.2 tokens=yes
  script 5 apps identity=72f6f20a06f7135cd9432aa4d6cfba0cf3ec25bf2956f7ba3b05b32ff7b26d8b space=fdbbd14c099638d415c21e5340a8499175337f4441f827c574a0ae64a5f602c9 apps="chat editor" role=owner others="709200aff23eddd695f40dba01ff90181e0864f23935abd692f2c79b327c8f98 7fc14e3fd0e536867d415ddf816824e32ffb86663d785010fcbe85411e3f7a5d 0894553cdf961275dae225968745124e0220d283fe024ce917b5e39f0a6a9f17" first=false agents=false byzantine=false canaries=no times=4.009s trash=0.2 erases=0.2 tokens=yes
  script 8 apps identity=d7d8dc42b0ba6bf4ebb447988c15f9972b5fbfa6500a8324285bc0df18985ab7 space=fdbbd14c099638d415c21e5340a8499175337f4441f827c574a0ae64a5f602c9 apps="chat editor" role=member others="7fc14e3fd0e536867d415ddf816824e32ffb86663d785010fcbe85411e3f7a5d 0894553cdf961275dae225968745124e0220d283fe024ce917b5e39f0a6a9f17 36506b02a1c75df96bf9cad1b56504fc8d873f1a37372cb3d08ded6d5ee71ee4" first=false agents=false byzantine=false canaries=no times="" trash=0.2 erases=0.2 tokens=yes
  script 9 apps identity=62fa4684a53d05f7ddf22219be972893c0eaa4985edfb68a3acbf78f495a4d48 space=fdbbd14c099638d415c21e5340a8499175337f4441f827c574a0ae64a5f602c9 apps="chat editor" role=member others="0894553cdf961275dae225968745124e0220d283fe024ce917b5e39f0a6a9f17 36506b02a1c75df96bf9cad1b56504fc8d873f1a37372cb3d08ded6d5ee71ee4 709200aff23eddd695f40dba01ff90181e0864f23935abd692f2c79b327c8f98" first=false agents=false byzantine=false canaries=no times="3.049s 4.595s 5.734s" trash=0.2 erases=0.2 tokens=yes
