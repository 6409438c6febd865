# After several outages and crashes, twelve hosts with views of three swap neighbours for the peers that they had lost. At rare
# timings two swaps cut the space in halves, which a census must find (overlay/connectivity).
lgos-sim-plan: 1
seed: 1127564759806335
nodes: 12
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with overlay/connectivity: no path through honest hosts led from host 4 to host 1 in space 3b6726730ee5 after 47.6504s without faults (want 12 hosts connected, got 6) (and 2 more)"
  nodes: 12
  duration: 26s
  sample: 6.5s
  network:
    kind: regions
    jitter: 0.15
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: fused
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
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
  node:
    kernel: 6
    fanout: 2
    gossip: 1.471s
    strategy: flood
    receipts: 1
  durable: 1e-12
  waive:
    - checker: overlay
      why: shrunk to what makes overlay fail
    - checker: intent
      why: shrunk to what makes overlay fail
    - checker: gone
      why: shrunk to what makes overlay fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 10m0s
plan: |
  calm 26s
  end 1m50.376s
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
  script 9 tasks identity=47db6898e9ee2e71a38f58277fe684c17cf83c8e0e889ddbabc26205bc484bd9 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker validator=yes times=1.348s searchable=yes
  script 1 tasks identity=6a49e1b07acfb58784fe51a25582051b404e2b9a597bb8c098314081b5d0be77 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=2.402s searchable=yes
  script 4 tasks identity=537b7835a975bf2548d7858a61b5608e4b03319393fdc09842eef4052dd5881d space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=1.941s searchable=yes
  script 10 tasks identity=06abdb89a40fe3e1e3bc8dce9b1ad93e4df48ed22be0e0643a2a42ccf6e1dc37 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=2.407s searchable=yes
  script 2 tasks identity=c92bc4e5d8ce14f95b753f54cf78c9e1150a9a1ef0a9dff7734cf7c73670a2e8 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=1.745s searchable=yes
  script 6 tasks identity=00351b8beb6a41274a9c70df1f4a9a0563a424e67e7e6fb95d20e5f4ac347c51 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=1.991s searchable=yes
  script 7 tasks identity=4e8444a67027950b99deeca999376349228e73ac4eedabd8ec4e31e731b70cfc space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=1.46s searchable=yes
  script 8 tasks identity=6ad441d68f64e0156936ca72f90a7f040075ef8dd7b518333e70a7046bd2a010 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=worker times=1.344s searchable=yes
  script 3 tasks identity=5f58e52e57651926d89a4e19e8323d7d9532872fa391308e3f17b13eca520125 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=requester seed=7026daa568b06796 kernels=pagerank.step size=48 verify="quorum bisection" steps=64 priorities="4 9 0" deadline=60000 times="17.57s 19.271s 19.644s 21.202s" searchable=yes
  script 5 tasks identity=16e8ead091897403ebb861bed7179750ffc96d753074bcef5bd9f7567d2b7756 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c role=requester seed=f02730644bc8bba9 kernels=pagerank.step size=48 verify="quorum bisection" steps=64 priorities="4 9 0" deadline=60000 times="6.307s 7.901s" searchable=yes
  script 3 collisions identity=5f58e52e57651926d89a4e19e8323d7d9532872fa391308e3f17b13eca520125 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.07s 2.919s 3.301s 3.623s 4.124s 4.908s 5.166s 7.771s 9.641s 10.758s 11.236s 11.898s 12.466s 13.925s 20.273s 21.505s 23.366s" release=6 searchable=yes
  script 5 collisions identity=16e8ead091897403ebb861bed7179750ffc96d753074bcef5bd9f7567d2b7756 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.07s 2.523s 2.707s 2.919s 4.765s 5.166s 6.654s 9.89s 10.189s 12.556s 13.962s 15.051s 15.265s 20.273s 21.337s 22.261s 23.79s" release=6 searchable=yes
  script 1 collisions identity=6a49e1b07acfb58784fe51a25582051b404e2b9a597bb8c098314081b5d0be77 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.07s 2.919s 4.332s 5.166s 6.372s 6.95s 9.865s 17.979s" release=6 searchable=yes
  script 10 collisions identity=06abdb89a40fe3e1e3bc8dce9b1ad93e4df48ed22be0e0643a2a42ccf6e1dc37 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.07s 2.919s 3.847s 5.166s 5.257s 10.467s 15.481s 17.866s 19.018s 20.273s 22.97s 23.188s 24.476s" release=6 searchable=yes
  script 11 collisions identity=593257cc6c8c890e1805b47029d27910c79bd832921b1a6a7b6ea7e7d235c731 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.07s 2.919s 4.109s 5.166s 11.267s 11.904s 12.809s 13.438s" release=6 visitors="5f58e52e57651926d89a4e19e8323d7d9532872fa391308e3f17b13eca520125 16e8ead091897403ebb861bed7179750ffc96d753074bcef5bd9f7567d2b7756 6a49e1b07acfb58784fe51a25582051b404e2b9a597bb8c098314081b5d0be77 537b7835a975bf2548d7858a61b5608e4b03319393fdc09842eef4052dd5881d 06abdb89a40fe3e1e3bc8dce9b1ad93e4df48ed22be0e0643a2a42ccf6e1dc37" searchable=yes
  script 12 collisions identity=25f7b89f9cedbf98c962252ba239c647173780847eec37d43bc860b9c3463aed space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="rights chat hub" users="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 f385186413698dae369269002035cf0a3ef4b09fecb707767bb128de9a8169fe ff9cf54f639b066dd27a19e68ffc8296496c12bfaf6615261df1b3dec6f8d592" common=755776764712280296 together="2.07s 2.919s 5.166s 20.273s" times="2.045s 2.07s 2.64s 2.919s 3.564s 3.933s 5.166s 6.116s 9.276s 11.543s 12.795s 14.232s 16.067s 16.255s 23.442s" release=6 visitors="5f58e52e57651926d89a4e19e8323d7d9532872fa391308e3f17b13eca520125 16e8ead091897403ebb861bed7179750ffc96d753074bcef5bd9f7567d2b7756 6a49e1b07acfb58784fe51a25582051b404e2b9a597bb8c098314081b5d0be77 537b7835a975bf2548d7858a61b5608e4b03319393fdc09842eef4052dd5881d 06abdb89a40fe3e1e3bc8dce9b1ad93e4df48ed22be0e0643a2a42ccf6e1dc37" searchable=yes
  script 3 apps identity=5f58e52e57651926d89a4e19e8323d7d9532872fa391308e3f17b13eca520125 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="editor goals" role=owner others="9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400" first=true agents=false byzantine=false canaries=no times="3.235s 4.738s 5.416s 5.615s 7.427s 10.619s 23.462s 24.915s 25.586s" deletes=0.21 assigns=0.15 tokens=yes searchable=yes
  script 5 apps identity=16e8ead091897403ebb861bed7179750ffc96d753074bcef5bd9f7567d2b7756 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="editor goals" role=owner others="202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1" first=false agents=false byzantine=false canaries=no times="3.104s 4.465s 5.619s 6.84s 7.582s 7.943s 10.859s 11.594s 15.776s 16.318s 18.014s 21.303s 22.42s 23.994s" deletes=0.21 assigns=0.15 tokens=yes searchable=yes
  script 1 apps identity=6a49e1b07acfb58784fe51a25582051b404e2b9a597bb8c098314081b5d0be77 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="editor goals" role=member others="910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a" first=false agents=false byzantine=false canaries=no times="2.368s 2.621s 2.764s 6.25s 9.089s 9.333s 11.448s 12.514s 13.733s 15.333s 15.536s 16.95s 19.128s 21.054s 21.413s 23.19s 25.241s 25.849s" deletes=0.21 assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=537b7835a975bf2548d7858a61b5608e4b03319393fdc09842eef4052dd5881d space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="editor goals" role=member others="ebee940f424af888f3b98991a34c84cf4e0216a44c86aa89058a336a6fd9a400 7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325" first=false agents=false byzantine=false canaries=no times="2.075s 2.952s 3.661s 6.07s 6.605s 6.632s 7.31s 7.473s 7.744s 8.622s 10.943s 11.402s 12.578s 23.821s" deletes=0.21 assigns=0.15 tokens=yes searchable=yes
  script 10 apps identity=06abdb89a40fe3e1e3bc8dce9b1ad93e4df48ed22be0e0643a2a42ccf6e1dc37 space=3b6726730ee59af3799b45c1ba6173818d39a3322316f49986f2b8ed1f4da47c apps="editor goals" role=member others="7cba392984cf051be288d27d6279443b920b15d6f7aa3f6fc52cf073cb741ed1 9fa5d37d093793f715c78d2e9ed43b5d0d7c89e57938b2c7d66e7db810ea180a 202c360737002f0821b621a4c46ecd32fcdebb53e25de97ae687c4480a6dc325 910974fc111fa4f94a8886f8c3a405a348c4aedb18549e23defe21d09936483b" first=false agents=false byzantine=false canaries=no times="2.122s 6.459s 6.694s 8.152s 9.829s 11.368s 12.273s 13.885s 15.316s 15.767s 17.458s 18.122s 18.379s" deletes=0.21 assigns=0.15 tokens=yes searchable=yes
  fault offline 5.157556837s 6.702556837s from=2,4,6-7,10 to=1-12
  fault offline 6.77445067s 8.31945067s from=3,5,8,10-11 to=1-12
  fault gpu-loss 3.972s 22s hosts=2,6-8
  fault tab-crash 6.281265675s 6.335909583s hosts=1
  fault tab-crash 13.135667411s 13.285170672s hosts=4
  fault tab-crash 9.621771821s 9.745518211s hosts=10
  fault offline 4.037s 10.985s from=1,4,10 to=1-12
