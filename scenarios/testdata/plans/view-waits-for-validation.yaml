# A host catches up on 80 operations, and the scenario charges 14 ms for each. The timer of its views waits for the CPU for over a second,
# which the checker counted against it (convergence/app-role-freshness).
lgos-sim-plan: 1
seed: 656139284780738
nodes: 5
hosts: 1-5
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 15.593s
  sample: 7.7965s
  network:
    kind: regions
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: chat
    - name: people-2
      count: 1
      all: true
      role: admin
      device: phone
    - name: people-3
      count: 1
      all: true
      role: member
      device: phone
  node:
    kernel: 6
    validation: 14ms
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
    - checker: steps
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 13.5s
  end 1m30.97s
  script 3 focus identity=817c71317abfc00ac1ced7482002972158855faa690a7a38c8162e05ece72815 space=b76138a5d124ea8aa30329f644b874dce137905c92024278de8eff7a200fe05f subjects=chat users="5677380673a8365ee30d0e2ca2e3db7f7b5518b310266d0910b70f8e4589c426 4617dc79685704b6ef69cc524f229ea124a9b8b168ced90c0b2ab21c317f42b1 296c7ca1e0488f55ca90f35c8ca4e92510f7c1bd5883024dc1f1f525b2778831 d734b3ed561f179aef54d1d565b5385280ae5a472c8f5aad9fcb2530fdd269f1 ec5c66edd4d83eb9e74bae6d1b0ff814fcef8d44bf05cb4f547b0626e1b2958e" taste=13385634438010022819 role=owner release=6 first=yes device=yes views=6.486s times=9.637s searchable=yes
  script 2 focus identity=deb28ffdc62b43833a6142a53fc190053113f00b0911923ab2238593da27abbb space=b76138a5d124ea8aa30329f644b874dce137905c92024278de8eff7a200fe05f subjects=chat users="5677380673a8365ee30d0e2ca2e3db7f7b5518b310266d0910b70f8e4589c426 4617dc79685704b6ef69cc524f229ea124a9b8b168ced90c0b2ab21c317f42b1 296c7ca1e0488f55ca90f35c8ca4e92510f7c1bd5883024dc1f1f525b2778831 d734b3ed561f179aef54d1d565b5385280ae5a472c8f5aad9fcb2530fdd269f1 ec5c66edd4d83eb9e74bae6d1b0ff814fcef8d44bf05cb4f547b0626e1b2958e" taste=13385634438010022819 role=member release=6 device=yes views=8.462s times=5.321s searchable=yes
  script 3 step name=number-1 times=5.233s space=project do=revoke with="{\"who\":\"people\"}" reply=any
  fault partition 6.355s 12.849s from=2 to=1,3-5
  fault partition 4.597s 6.464s from=2,4-5 to=1,3
