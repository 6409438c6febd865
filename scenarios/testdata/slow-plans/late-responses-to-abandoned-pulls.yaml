# On slow links, a response to an earlier pull is no response to the latest.
lgos-sim-plan: 1
seed: 3657722916401233
nodes: 14
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/catch-up-cost: host 13 was sent 1058 old operations that it already had, after it missed 128 (355713 bytes) and requested 269188 bytes by id (want at most 2099461 bytes, got 2181401)"
  nodes: 14
  duration: 26s
  sample: 6.5s
  network:
    kind: regions
    jitter: 0.3
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: outside-beacon
      count: 1
      all: true
      beacon: true
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
  node:
    kernel: 6
    gone: 1
  durable: 1e-12
  waive:
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - outside-beacon
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
      retention: 1m0s
plan: |
  calm 26s
  end 4m26s
  sample 6.5s
  sample 13s
  sample 19.5s
  sample 26s
  sample 32.5s
  sample 39s
  sample 45.5s
  sample 52s
  sample 58.5s
  sample 1m5s
  sample 1m11.5s
  sample 1m18s
  sample 1m24.5s
  sample 1m31s
  sample 1m37.5s
  sample 1m44s
  sample 1m50.5s
  sample 1m57s
  sample 2m3.5s
  sample 2m10s
  sample 2m16.5s
  sample 2m23s
  sample 2m29.5s
  sample 2m36s
  sample 2m42.5s
  sample 2m49s
  sample 2m55.5s
  sample 3m2s
  sample 3m8.5s
  sample 3m18.514s
  sample 3m25.014s
  sample 3m38.014s
  sample 4m4.014s
  script 2 core-probe identity=13b26c96c908f4b9025cf2b7d291b203e7eef6121f1acc2ee7074d42a46bf75b space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e attach=true quorum=false
  script 3 core-probe identity=6389bf997fef5753c2d98affbc6e70bf08de5c0221431430aecb40605447b8fe space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e attach=true quorum=false
  script 4 core-probe identity=9a465ba71d524b9854bbeeaa2ffd16129e9f57c782137d9e41826185f818e8ad space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e attach=true quorum=false
  script 8 collisions identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="2.116s 6.767s 7.19s 12.883s 16.856s 18.731s 24.225s" release=6 final=1 searchable=yes
  script 6 collisions identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="2.839s 5.896s 6.767s 8.018s 20.935s" release=6 final=1 searchable=yes
  script 11 collisions identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="4.904s 6.184s 6.767s 13.997s 14.776s 16.717s 19.268s 20.984s 22.319s" release=6 final=1 searchable=yes
  script 12 collisions identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="2.462s 6.767s 14.196s 16.297s 24.501s 25.323s 25.495s" release=6 final=1 searchable=yes
  script 13 collisions identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="5.416s 6.767s 17.936s 19.49s 24.921s" release=6 final=1 searchable=yes
  script 14 collisions identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="5.79s 6.767s 21.098s 24.314s" release=6 final=1 searchable=yes
  script 2 collisions identity=13b26c96c908f4b9025cf2b7d291b203e7eef6121f1acc2ee7074d42a46bf75b space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="6.767s 14.977s 15.883s 17.919s 19.672s 22.438s" release=6 final=1 visitors="1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df 13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f 167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d 5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1" searchable=yes
  script 5 collisions identity=d25ed0fcbe8c3b04136117d41486aa020fe840723eeeb78d4f68c4c5477991c9 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="learn links" users="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 2026278d864154eb599971f970d489437c508a23567e902ab377ecec3541753d 3f35a5f88183da197638a2d448bc4df7efa1c7b3d9c87e2cfcb18181402a62fe" common=972384141318220133 together=6.767s times="6.767s 9.826s 13.179s 14.409s 16.415s 19.634s" release=6 final=1 visitors="1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df 13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f 167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d 5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1" searchable=yes
  script 8 broadcasts identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="2s 2.474s 3.579s" bytes=24576 searchable=yes
  script 6 broadcasts identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="3.105s 3.263s 5s" bytes=24576 searchable=yes
  script 11 broadcasts identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="2.316s 2.632s 2.789s" bytes=24576 searchable=yes
  script 12 broadcasts identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="3.421s 3.737s 4.211s 4.368s 4.526s" bytes=24576 searchable=yes
  script 13 broadcasts identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="2.158s 3.895s 4.842s 5.316s" bytes=24576 searchable=yes
  script 14 broadcasts identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e times="2.947s 4.053s 4.684s 5.158s 5.474s" bytes=24576 searchable=yes
  script 4 tasks identity=9a465ba71d524b9854bbeeaa2ffd16129e9f57c782137d9e41826185f818e8ad space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker validator=yes once=yes times=1.174s searchable=yes
  script 6 tasks identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker battery=63 once=yes times=2.297s searchable=yes
  script 6 tasks identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=power times="3.934s 6.539s 9.806s 13.024s 14.719s 16.956s 20.261s 24.113s" searchable=yes
  script 11 tasks identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker battery=63 once=yes times=1.295s searchable=yes
  script 11 tasks identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=power times="3.903s 7.965s 11.058s 13.654s 16.222s 17.8s 21.937s 24.915s" searchable=yes
  script 12 tasks identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker battery=63 once=yes times=2.472s searchable=yes
  script 12 tasks identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=power times="2.697s 6.135s 8.607s 12.309s 14.55s 16.868s 20.939s 23.273s" searchable=yes
  script 13 tasks identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker battery=63 once=yes times=2.132s searchable=yes
  script 13 tasks identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=power times="3.019s 5.716s 9.824s 12.017s 14.462s 16.672s 18.745s 21.152s 23.466s" searchable=yes
  script 14 tasks identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=worker battery=63 once=yes times=2.053s searchable=yes
  script 14 tasks identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=power times="4.246s 7.978s 11.593s 14.136s 16.416s 20.04s 22.747s 25.668s" searchable=yes
  script 8 tasks identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e role=requester seed=3aab157e2afd4313 kernels="analyze_components analyze_priorities" size=16 verify="spot-check quorum adaptive bisection" priorities=0 deadline=60000 linked=0.42 canaries=yes times="6.228s 6.302s 7.333s 7.935s 8.51s 10.032s 13.022s 13.752s 14.503s 14.609s 15.661s 17.035s 17.422s 18.474s 20.621s 21.594s" searchable=yes
  script 8 apps identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=owner others="4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a" first=true agents=false byzantine=false canaries=yes times="3.459s 3.529s 4.053s 4.371s 4.397s 5.596s 6s 6.619s 6.755s 7.546s 8.068s 8.197s 8.959s 10.144s 10.611s 11.378s 11.586s 11.693s 12.075s 12.405s 12.52s 12.54s 13.408s 13.729s 14.27s 14.595s 14.791s 15.408s 15.86s 16.127s 16.265s 16.403s 17.235s 17.329s 17.387s 18.421s 18.503s 19.299s 19.396s 21.958s 21.966s 23.174s 24.782s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 6 apps identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=member others="925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a" first=false agents=false byzantine=false canaries=yes times="2.358s 2.713s 3.066s 4.389s 4.666s 5.854s 6.326s 7.095s 8.442s 8.513s 8.517s 8.817s 9.562s 10.162s 12.181s 12.95s 14.303s 15.283s 15.574s 16.475s 16.751s 16.811s 16.932s 17.51s 17.719s 17.89s 18.442s 19.183s 19.354s 19.628s 19.638s 20.861s 21.284s 22.065s 23.13s 23.438s 23.895s 24.244s 24.587s 25.11s 25.751s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 11 apps identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=member others="bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad" first=false agents=false byzantine=false canaries=yes times="2.375s 3.215s 3.617s 3.628s 3.937s 4.282s 4.403s 4.503s 4.996s 5.263s 5.811s 6.623s 8.329s 11.144s 11.299s 11.731s 11.77s 11.918s 11.929s 12.597s 12.978s 12.978s 14.249s 14.343s 14.973s 15.071s 16.006s 16.463s 16.56s 16.578s 17.358s 17.478s 17.606s 18.94s 19.243s 19.696s 20.76s 21.977s 22.112s 22.423s 22.917s 23.062s 23.229s 23.278s 24.03s 24.463s 24.828s 24.837s 24.907s 25.752s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 12 apps identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=member others="e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34 ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af" first=false agents=false byzantine=false canaries=yes times="2.122s 2.477s 6.072s 6.787s 7.17s 7.206s 8.999s 9.598s 9.623s 10.066s 10.522s 10.689s 10.999s 11.086s 11.256s 12.339s 12.425s 14.389s 14.5s 15.985s 16.511s 16.666s 16.756s 16.818s 16.849s 17.103s 17.3s 18.369s 18.509s 19.171s 19.482s 20.491s 20.698s 21.003s 21.33s 21.516s 22.024s 23.31s 23.759s 24.735s 24.742s 24.922s 25.005s 25.319s 25.719s 25.732s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 13 apps identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=member others="ec3e54494ea66a18ccc25a862ca22acba5d21427b215bcbee5bca9cd396a358a 4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947" first=false agents=false byzantine=false canaries=yes times="2.157s 3.144s 3.646s 4.703s 4.773s 4.824s 4.871s 5.01s 5.698s 5.759s 6.016s 6.096s 6.498s 6.543s 6.853s 7.243s 9.451s 10.082s 10.539s 11.078s 11.509s 12.101s 12.673s 12.809s 12.835s 13.109s 13.15s 13.362s 15.07s 15.128s 15.2s 15.22s 15.525s 16.272s 16.403s 16.48s 17.329s 17.828s 18.702s 19.078s 19.598s 19.68s 21.033s 21.063s 21.554s 21.738s 21.756s 21.992s 22.249s 22.407s 22.576s 22.742s 22.878s 23.399s 23.496s 24.948s 25.108s 25.655s 25.705s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 14 apps identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e apps="goals hub learn subscription" role=member others="4d8d762ca8a3f2c30525214e998eb654962077b909d6c94a17ffc064546d8a3a 4682f61b9202fb1275cd5a19a6bd7ca9b71502660ff9a3934c9263218bc4a3ad 925e570d83891b3101d37866112504ff7b48f03f21f2c911900a79206ad8a9af bf0be876394c6303e2969ee92d74f34ea5cbf0b6d7ee73dfcc55bd2b2f27e947 e4519b1ad840fbd66dc93f7cb33f8caba6aff7e835729bac8ab17c6e2df4fc34" first=false agents=false byzantine=false canaries=yes times="2.596s 4.328s 4.358s 4.799s 4.965s 5.125s 5.714s 6.183s 6.218s 6.47s 6.684s 7.002s 8.264s 9.312s 9.619s 9.644s 12.952s 15.471s 15.694s 15.871s 15.89s 17.032s 17.522s 17.649s 17.946s 18.677s 19.872s 20.331s 20.696s 21.7s 21.724s 23.334s 23.502s 23.813s 25.257s 25.281s 25.721s" final=0.1 erases=0.24 closes=0.2 assigns=0.15 tokens=yes searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=setup times="3.348s 6.696s" searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=register times=11.047s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=register times=11.046s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=register times=11.047s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=register times=10.044s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=values times=11.197s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=values times=11.196s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=values times=11.197s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=values times=11.198s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=counter times=11.346s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=counter times=11.345s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=counter times=11.345s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=counter times=11.348s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=set times=11.495s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=set times=11.497s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=set times=11.495s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=set times=10.494s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=map times=11.645s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=map times=11.647s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=map times=11.647s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=map times=10.644s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=text times=11.797s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=text times=11.797s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=text times=11.797s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=text times=10.794s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=tree times=11.947s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=tree times=11.947s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=tree times=11.947s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=tree times=11.948s searchable=yes
  script 8 contests identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=list times=12.097s searchable=yes
  script 6 contests identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=list times=12.095s searchable=yes
  script 11 contests identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=list times=12.096s searchable=yes
  script 7 contests identity=02e0696718a242f232ceba14d8451be6e6d9696eadc1445232e38364d0cd3d36 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e value=list times=11.094s searchable=yes
  script 8 roles identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e do=revoke whom=4c1a2fd6d2eef38b2a0cb5af44e4db7c5bc97c20b6a71643438e2c7ee6b8fc2e was=member times=12.394s searchable=yes
  script 8 races identity=1347c39ea29cdfa4d9272fe947713d0264f90d1a8dd7e418a1238ce61030e2df space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="6 11 12 13 14" devices=3 times="7.445s 16.876s 18.529s 24.446s" searchable=yes
  script 6 races identity=13cec9d131d14c46da338daa4ef42c0cde5ee87f0c2d7467ff36d417aa32a646 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="11 12 13 14 8" devices=3 times="5.434s 7.764s 18.19s 19.654s 24.582s 25.51s" searchable=yes
  script 11 races identity=a812a5cb7bf6cca6ffc2adbec914b188e389a927d614bc1ed4f0d2a900e4b909 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="12 13 14 8 6" devices=3 times="4.75s 5.19s 9.684s 11.381s 14.543s 17.787s 20.871s 21.127s 25.524s" searchable=yes
  script 12 races identity=cb809b9d54a33657a1f2dc66d083bdb6cdfc3f3e15d15d70e99adfebfd6c432f space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="13 14 8 6 11" devices=3 times="16.975s 17.77s" searchable=yes
  script 13 races identity=167c152553f1b7a67e96538a074d0c9b6d8bbaa86c93dc1cc350455ebbb0436d space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="14 8 6 11 12" devices=3 times="10.352s 11.092s 24.975s 25.756s" searchable=yes
  script 14 races identity=5b286651a453185e2fd6000ccec72f6c4b6caea2f9816425e214d4b68df2b6d1 space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e release=6 within=5ms spare=20.8s peers="8 6 11 12 13" devices=3 times="6.139s 10.66s 16.974s 18.108s 18.583s 20.448s 24.431s" searchable=yes
  script 3 races identity=6389bf997fef5753c2d98affbc6e70bf08de5c0221431430aecb40605447b8fe space=47929b47a92cb3f890f7f68dc5a985ad940c39c035e74c6043f8994253e5d93e searchable=yes
  fault bad-disk 6.690684107s 6.888741391s hosts=2 records=0.42 are=torn
  fault bad-disk 7.188969447s 7.430088718s hosts=7 records=0.42 are=torn
  fault bad-disk 6.933206511s 7.216962852s hosts=10 records=0.42 are=torn
  fault bad-disk 7.892620575s 8.101331328s hosts=11 records=0.42 are=torn
  fault bad-disk 7.100917678s 7.280710433s hosts=12 records=0.42 are=torn
  fault bad-disk 7.102713754s 7.28435273s hosts=13 records=0.42 are=torn
  fault bad-disk 6.986866152s 7.24708969s hosts=14 records=0.42 are=torn
  fault full-disk 638ms 13.942s hosts=1,9 reported=true
  fault partition 10.044s 13.044s from=6-7,11-13 to=1-5,8-10,14
  fault partial-partition 19.525s 26s from=10 to=6,11-13 lasting on=10
  fault power-loss 21.501s 26s hosts=14 lasting on=14
# lgos-sim may replace this file unless you edit or rename it. Checksum: 8fce64a7df1e
