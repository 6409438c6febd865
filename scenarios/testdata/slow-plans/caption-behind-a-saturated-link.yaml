# A phone at 64 kbit/s must dial the receiver of a caption while its link is saturated, and the dial times out
# (convergence/caption-delivery).
lgos-sim-plan: 1
seed: 3319485076484089
nodes: 16
device: cpu
set:
  checks: invariants
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/caption-delivery: host 13 never showed caption 5 that host 1 sent at 2m7.746003s"
  nodes: 16
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.22
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 64 kbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: outsider
      count: 1
      all: true
      role: member
      device: phone
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    gossip: 2.216s
    page: 64
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: steps
      why: shrunk to what makes convergence fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 3m40s
  end 28m17.11928s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  sample 5m30s
  sample 6m25s
  sample 7m20s
  sample 8m15s
  sample 9m10s
  sample 10m5s
  sample 11m0s
  sample 11m55s
  sample 12m50s
  sample 13m45s
  sample 14m40s
  sample 15m35s
  sample 16m30s
  sample 17m25s
  sample 18m20s
  sample 19m15s
  sample 20m10s
  sample 21m5s
  sample 22m0s
  sample 22m55s
  sample 23m50s
  sample 24m45s
  sample 25m40s
  sample 26m35s
  sample 27m30s
  script 1 core-probe identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac attach=true quorum=true
  script 3 core-probe identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac attach=true quorum=true
  script 4 core-probe identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac attach=true quorum=true
  script 9 collisions identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="41.861s 59.49s 1m3.848s 1m19.192s 1m19.868s 1m31.672s 2m9.656s 2m9.769s 2m17.452s 2m19.477s 2m43.531s 3m19.565s" release=6 final=0.1 searchable=yes
  script 3 collisions identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="41.531s 1m5.777s 1m19.868s 1m20.81s 1m25.355s 1m42.944s 2m9.656s 2m10.6s 2m17.99s 2m43.531s 2m52.004s 3m15.199s 3m17.589s" release=6 final=0.1 searchable=yes
  script 14 collisions identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="8.496s 13.821s 19.726s 52.102s 1m19.868s 1m37.38s 1m40.343s 1m42.116s 2m9.656s 2m34.458s 2m41.101s 2m43.531s 2m46.826s 2m59.553s 3m37.924s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="17.715s 1m19.868s 2m9.656s 2m34.177s 2m42.945s 2m43.531s 2m53.323s 3m5.018s" release=6 final=0.1 searchable=yes
  script 16 collisions identity=01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="55.878s 1m9.815s 1m11.063s 1m18.289s 1m19.868s 1m48.605s 2m2.317s 2m9.656s 2m21.247s 2m25.11s 2m25.828s 2m43.531s 3m16.937s 3m35.915s" release=6 final=0.1 searchable=yes
  script 13 collisions identity=cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="21.561s 27.189s 41.534s 43.067s 1m19.868s 1m28.336s 1m34.868s 1m51.755s 1m53.685s 2m3.792s 2m9.656s 2m32.909s 2m42.712s 2m43.531s 2m48.55s 3m20.526s 3m26.826s 3m28.134s 3m29.191s" release=6 final=0.1 searchable=yes
  script 7 collisions identity=768245da6e6d4a80bbe2cb30fbbe2a421b7c27c90c7b0308acf82cceea5487e0 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="56.521s 57.039s 1m7.012s 1m9.956s 1m19.868s 1m29.587s 2m1.618s 2m9.656s 2m11.32s 2m12.655s 2m43.531s 2m48.998s 3m20.569s 3m35.291s" release=6 final=0.1 visitors="a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b 81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b" searchable=yes
  script 8 collisions identity=cffc36de342e0022ec2590a1b0d171a96da18600c9e6bc6eded369b9d2a737fe space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps="files goals" users="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 8c21bd5e2fdb8b5f3e56a1c3ca715c0d413f7f93e72f0164676a9be698cee64d 94c3ab139da7106fb2a4f3b2d3c477d1c92e9da229af09aabf1641110db21953" common=10315589393170137253 together="1m19.868s 2m9.656s 2m43.531s" times="2.589s 16.175s 18.803s 30.481s 38.846s 39.789s 1m1.926s 1m19.868s 1m56.388s 2m3.781s 2m9.656s 2m40.169s 2m43.531s 2m44.831s 2m51.39s" release=6 final=0.1 visitors="a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b 81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b" searchable=yes
  script 7 visits identity=768245da6e6d4a80bbe2cb30fbbe2a421b7c27c90c7b0308acf82cceea5487e0 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac visitor=cffc36de342e0022ec2590a1b0d171a96da18600c9e6bc6eded369b9d2a737fe times="14.827s 15.354s 30.546s 1m8.459s 1m32.542s 1m45.05s 1m56.555s 1m59.688s 2m21.988s 2m47.869s 3m14.561s 3m34.601s 3m39.857s" searchable=yes
  script 8 visits identity=cffc36de342e0022ec2590a1b0d171a96da18600c9e6bc6eded369b9d2a737fe space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac visitor=768245da6e6d4a80bbe2cb30fbbe2a421b7c27c90c7b0308acf82cceea5487e0 times="18.498s 43.742s 47.311s 51.41s 55.053s 1m6.574s 1m7.181s 1m7.541s 1m9.075s 1m29.386s 1m50.607s 2m2.962s 2m7.547s 2m23.6s 2m32.287s 2m55.941s 3m15.666s 3m24.033s" searchable=yes
  script 9 apps identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=owner others="28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302" first=true agents=true byzantine=false canaries=no times="22.595s 1m5.914s 2m11.752s 2m14.418s 2m23.196s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 3 apps identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=member others="eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b" first=false agents=true byzantine=false canaries=no times="4.349s 32.059s 42.5s 48.94s 53.32s 1m27.583s 1m48.598s 1m53.593s 2m8.963s 2m24.737s 3m16.692s 3m25.264s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 14 apps identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=member others="03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632" first=false agents=true byzantine=false canaries=no times="40.607s 44.156s 57.477s 2m15.615s 3m26.252s 3m35.868s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 1 apps identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=member others="fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a" first=false agents=true byzantine=false canaries=no times="9.535s 45.826s 49.064s 49.746s 1m2.657s 1m8.93s 1m31.897s 2m7.746s 2m55.125s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 16 apps identity=01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=member others="e366781100b4adeed9895e339f195f630e9c29294835613462245326f9e1d302 9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5" first=false agents=true byzantine=false canaries=no times="2.57s 4.698s 28.232s 29.907s 46.713s 1m19.681s 2m26.173s 2m38.49s 3m13.918s 3m15.324s 3m35.112s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 13 apps identity=cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=messenger role=member others="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 28593d1a64d8bcace0dcb4713a31be5cb79541c4559c0886315c52292633a632 eaccccf34c942e24ececd1f4b9dbbf2b2c4a0cb8c4334be300fbf81ac5ddaa1a 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52" first=false agents=true byzantine=false canaries=no times="26.879s 48.281s 1m18.249s 2m8.577s 2m10.888s 2m25.367s 2m29.976s 3m33.393s" final=0.1 erases=0.23 tokens=yes searchable=yes
  script 9 finality identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times=2m54.759s searchable=yes
  script 3 finality identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="3.83s 1m51.689s" searchable=yes
  script 14 finality identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times=1m41.834s searchable=yes
  script 1 finality identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="1m34.594s 1m44.664s 2m4.402s 3m16.899s" searchable=yes
  script 16 finality identity=01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="9.29s 1m21.671s 2m7.812s 2m35.575s 3m34.296s" searchable=yes
  script 13 finality identity=cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="2m24.308s 2m26.15s" searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=setup times="1m0.769s 2m1.539s" searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=register times=3m3.31s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=register times=3m3.309s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=register times=3m3.309s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=register times=3m3.308s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=values times=3m3.46s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=values times=3m3.461s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=values times=3m3.459s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=values times=3m2.458s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=counter times=3m3.61s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=counter times=3m3.611s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=counter times=3m3.609s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=counter times=3m3.608s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=set times=3m3.759s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=set times=3m3.761s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=set times=3m3.759s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=set times=3m2.758s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=map times=3m3.909s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=map times=3m3.91s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=map times=3m3.911s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=map times=3m3.912s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=text times=3m4.06s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=text times=3m4.061s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=text times=3m4.06s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=text times=3m4.062s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=tree times=3m4.21s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=tree times=3m4.211s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=tree times=3m4.211s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=tree times=3m4.212s searchable=yes
  script 9 contests identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=list times=3m4.361s searchable=yes
  script 3 contests identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=list times=3m4.36s searchable=yes
  script 14 contests identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=list times=3m4.36s searchable=yes
  script 4 contests identity=6cdd7e506ac051ef61a878f94a518e6844fc0c31db63ec88ee716207a6f8006d space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac value=list times=3m4.358s searchable=yes
  script 9 roles identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac do=revoke whom=2c66cb3c199c2a290a5633fde03d9b4f6be2ee3b0af959f2d02f902eed1be099 was=member times=3m4.658s searchable=yes
  script 9 races identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="3 14 1 16 13" devices="" times="1m5.121s 1m13.617s 1m23.218s 1m47.696s 2m10.816s" searchable=yes
  script 3 races identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="14 1 16 13 9" devices="" times="1m1.403s 1m4.362s 2m43.547s 3m11.152s" searchable=yes
  script 14 races identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="1 16 13 9 3" devices="" times=1m46.203s searchable=yes
  script 1 races identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="16 13 9 3 14" devices="" times="1m22.878s 3m32.702s" searchable=yes
  script 16 races identity=01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="13 9 3 14 1" devices="" times="" searchable=yes
  script 13 races identity=cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac release=6 within=5ms spare=2m56s peers="9 3 14 1 16" devices="" times="1m40.37s 2m34.546s 2m44.665s 2m53.522s 3m28.838s" searchable=yes
  script 9 apps identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="7.931s 9.08s 12.317s 18.437s 20.855s 31.165s 32.92s 41.279s 1m19.753s 1m29.469s 1m47.825s 1m53.442s 2m2.432s 2m5.98s 2m9.708s 2m15.556s 2m18.82s 2m26.9s 2m35.337s 2m35.484s 2m38.052s 2m44.556s 2m50.825s 3m12.585s 3m13.562s 3m28.852s 3m34.977s" final=0.1 trash=0.2 erases=0.17 searchable=yes
  script 3 broadcasts identity=a480d45ec630bc1393ff4c98fde51d60e84ee31dcfb7e2cd65fbe04c6442f86b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="3m35.294s 3m35.46s 3m35.543s 3m35.792s 3m36.373s 3m36.954s 3m37.037s 3m37.618s 3m37.701s 3m37.95s 3m38.282s 3m39.112s 3m39.278s 3m39.527s 3m39.693s 3m39.776s" bytes=1428 searchable=yes
  script 14 broadcasts identity=81e077ee0fe5373943ab1006b41dd54f4494569f5d4ee1d8742c26ce6e12dc86 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="3m35.377s 3m35.626s 3m35.709s 3m35.875s 3m36.041s 3m36.207s 3m36.29s 3m36.456s 3m36.539s 3m36.788s 3m36.871s 3m37.203s 3m37.369s 3m37.452s 3m37.535s 3m38.199s 3m38.365s 3m38.614s 3m38.863s 3m39.195s 3m39.361s 3m39.444s" bytes=1428 searchable=yes
  script 13 broadcasts identity=cc97ed8f61a96ea8b4b7c7f3eac77852733979f196d9b28f6641af6c8815549b space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac times="3m35.211s 3m35.958s 3m36.124s 3m36.622s 3m36.705s 3m37.12s 3m37.286s 3m37.784s 3m37.867s 3m38.033s 3m38.116s 3m38.448s 3m38.531s 3m38.697s 3m38.78s 3m38.946s 3m39.029s 3m39.61s" bytes=1428 searchable=yes
  script 9 apps identity=a8f9db1f9fe6e84912e485ef3b845a87bb2868be1e180d20c1842da1d6badaa4 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=chat role=owner others="03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5 fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52" first=true agents=false byzantine=false canaries=no times="1m8.874s 1m17.685s 1m19.828s 2m16.561s 2m45.511s 3m24.473s 3m33.622s" final=0.1 erases=0.1 photos=0.5 tokens=yes searchable=yes
  script 1 apps identity=46e988db342a16b350dec86c9fad8ef9b0ac2f2940ee3049528db4511fee0cc5 space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=chat role=member others="fc396e074605a8f6771826b33bc2e05a2c643ed51b53335fa0a0a71a38192b52 9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b" first=false agents=false byzantine=false canaries=no times="2.908s 42.295s 1m59.618s 2m20.047s 2m21.483s 2m32.491s 2m49.26s 2m54.118s 3m15.879s" final=0.1 erases=0.1 photos=0.5 tokens=yes searchable=yes
  script 16 apps identity=01ea7ce15ce68f1db8b6fc484eaf329dda8781b6a2e5fc4e2ab08d57aac8dc2e space=f52d7221967f1d3141d55f7c83e51e4e59402a92bf4c521a5f686a902a9945ac apps=chat role=member others="9a3815299b6c6e7f64ddaa00ad250564ecedbfffe97e3fa18fefa375b7c4b54b 03c9b8099810a6478d96fd770af6a5b41af95d3b8b9821ebc63cac7b3897a8e5" first=false agents=false byzantine=false canaries=no times="24.228s 58.489s 1m38.331s" final=0.1 erases=0.1 photos=0.5 tokens=yes searchable=yes
  script 10 step name=number-1 times=6.77s space=project do=force_checkpoint reply=any
  script 10 step name=number-2 times=6.9s space=project do=place_space with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  script 10 step name=number-3 times=8.707s space=project do=force_checkpoint with="{\"beacons\":[\"beacons\"]}" reply=any
  fault lost-disk 18.062122124s 18.358596888s hosts=9
  fault partial-partition 12.839s 16.242s from=2,7,12 to=1,3,5-6,8,11
  fault partition 3m2.308s 3m5.308s from=3-4,14 to=1-2,5-13,15-16
# lgos-sim may replace this file unless you edit or rename it. Checksum: 134a04ea2e40
