# confidentiality: a former member may read a text that another member repeats after the removal.
lgos-sim-plan: 1
seed: 89481395694528
nodes: 6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with confidentiality/room-secrets: host 1 showed the text of request 94489280525 (send_message) of host 2 to 2c1f99c731d4, who is not in its room"
  nodes: 6
  duration: 25s
  sample: 6.25s
  network:
    kind: fixed
    latency: 143ms
    jitter: 0.13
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
      device: fused
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: gossipsub
  durable: 1e-12
  waive:
    - checker: confidentiality
      why: shrunk to what makes confidentiality fail
    - checker: compute
      why: shrunk to what makes confidentiality fail
    - checker: linearizability
      why: shrunk to what makes confidentiality fail
    - checker: gone
      why: shrunk to what makes confidentiality fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 2m0s
    - space: lobby
      sealed: joined
      retention: 2m0s
plan: |
  calm 25s
  end 1m38.95616s
  sample 6.25s
  sample 12.5s
  sample 18.75s
  sample 25s
  sample 31.25s
  sample 37.5s
  sample 43.75s
  sample 50s
  sample 56.25s
  sample 1m2.5s
  sample 1m8.75s
  sample 1m15s
  sample 1m21.25s
  sample 1m27.5s
  sample 1m33.75s
  script 3 collisions identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps="analyses tasks" users="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b" common=850924519474287930 together="2.67s 15.86s 22.169s 24.132s" times="2.627s 2.67s 5.111s 7.421s 8.005s 10.542s 12.662s 13.461s 13.987s 15.066s 15.86s 17.175s 24.132s 24.432s 24.721s 24.947s" release=6 final=0.5
  script 1 collisions identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps="analyses tasks" users="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b" common=850924519474287930 together="2.67s 15.86s 22.169s 24.132s" times="2.67s 3.154s 5.159s 5.327s 6.956s 7.875s 9.191s 9.757s 20.52s 20.847s 22.018s 22.169s 24.132s" release=6 final=0.5
  script 2 collisions identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps="analyses tasks" users="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b" common=850924519474287930 together="2.67s 15.86s 22.169s 24.132s" times="2.67s 2.677s 5.998s 6.215s 7.682s 8.289s 11.645s 13.415s 15.86s 21.074s 21.36s 21.645s 22.169s 23.661s 24.132s" release=6 final=0.5
  script 3 turnover identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=owner others="2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d" moving=d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d links="" device=false agents=false tokens=yes times="2.555s 2.622s 3.339s 5.139s 5.779s 7.571s 8.103s 11.146s 11.579s 12.151s 13.737s 13.778s 13.831s 14.489s 15.483s 16.36s 16.835s 17.085s 19.267s 19.917s 20.919s 20.941s 20.946s 21.182s 23.252s 23.664s 23.702s 24.53s" final=0.5
  script 1 turnover identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=member others="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d" moving=d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d links="" device=false agents=false tokens=yes times="2.544s 3.052s 3.692s 3.73s 3.797s 4.953s 5.601s 5.819s 6.45s 6.728s 6.734s 6.758s 7.485s 7.564s 8.988s 9.983s 10.512s 10.947s 10.994s 11.611s 12.148s 12.269s 12.552s 12.739s 12.887s 13.459s 13.478s 15.76s 15.842s 17.027s 17.528s 19.228s 19.714s 20.406s 20.423s 20.893s 21.673s 22.453s 22.571s 23.257s 24.555s 24.644s 24.874s 24.876s" final=0.5
  script 2 turnover identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=member others="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d" moving=d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d links="" device=false agents=false tokens=yes times="3.175s 3.753s 4.249s 4.446s 4.635s 5.081s 5.253s 5.546s 5.612s 5.629s 5.897s 6.365s 6.67s 6.78s 6.885s 7.422s 7.653s 8.025s 8.609s 11.571s 12.967s 13.684s 14.726s 15.612s 15.631s 16.234s 18.027s 18.153s 20.233s 21.943s 22.119s 23.707s 23.856s 24.119s 24.252s" final=0.5
  script 6 turnover identity=9700f22f0708afacbad21ae8fc7963c42774e683b53d3d1812484267f8d93e43 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=member others="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b" moving=d3a44bd39fa5b16d36bf43ba079c2e5469c07562cbb731e5078df5ca89b8630d links="" device=false agents=false tokens=yes times="2.662s 2.927s 3.401s 3.425s 3.608s 3.855s 3.876s 4.014s 4.953s 5.651s 5.719s 6.566s 6.891s 7.31s 7.966s 8.053s 8.369s 9.032s 9.556s 10.012s 10.702s 10.803s 11.185s 12.648s 15.177s 16.272s 16.421s 16.431s 16.471s 18.236s 19.229s 19.81s 19.895s 20.565s 21.618s 23.069s 23.429s 23.498s 24.201s 24.224s" final=0.5
  script 3 coediting identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=owner first=true byzantine=false canaries=no times="6.058s 6.226s 7.672s 7.691s 8.541s 9.038s" moves=""
  script 1 coediting identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=member first=false byzantine=false canaries=no times="" moves=""
  script 2 coediting identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd role=member first=false byzantine=false canaries=no times="7.676s 11.065s 15.11s 18.144s 20.968s 21.655s 22.583s 22.912s 24.242s 24.296s 24.738s" moves=""
  script 3 apps identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps=messenger role=owner others="2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577 5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b" first=true agents=false byzantine=false canaries=yes times="2.178s 3.056s 3.459s 3.893s 12.214s 12.967s 12.987s 13.036s 13.149s 14.486s 14.703s 15.239s 15.801s 16.059s 16.169s 16.581s 16.719s 16.997s 17.2s 17.557s 18.691s 20.893s 21.268s 21.522s 24.847s" deletes=0.26 final=1 trash=0.29 erases=0.21 curates=0.15 tokens=yes
  script 1 apps identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps=messenger role=member others="5cc369d056b62b3509c2b422471a001891a9b586b95264e51b3efa1d049ff33b 62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df" first=false agents=false byzantine=false canaries=yes times="2.009s 7.507s 7.669s 9.007s 9.456s 11.011s 13.925s 14.793s 16.556s 17.184s 17.975s 19.815s 20.082s 20.865s 20.924s 21.127s 21.952s 22.047s 22.432s 24.016s 24.796s" deletes=0.26 final=1 trash=0.29 erases=0.21 curates=0.15 tokens=yes
  script 2 apps identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd apps=messenger role=member others="62184cb90085706edd364af2966b4c0fe0890d04123b20047862e91607d7d9df 2c1f99c731d48d3920ef0ce8c387a0e23375aae28dabe82344073b0fa92c0577" first=false agents=false byzantine=false canaries=yes times="2.899s 3.889s 5.202s 9.382s 13.016s 17.16s 18.387s 20.966s 23.371s 24.426s" deletes=0.26 final=1 trash=0.29 erases=0.21 curates=0.15 tokens=yes
  script 3 finality identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd times="13.161s 13.168s 21.638s 24.546s"
  script 1 finality identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd times="12.403s 14s"
  script 2 finality identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd times="2.166s 6.557s 15.646s"
  script 3 finality identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd times="3s 5s 7s 9s 11s 13s 15s 17s 19s 21s 23s 25s" force=yes
  script 3 races identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd release=6 within=5ms spare=20s peers="1 2" devices=4 times="2.466s 9.662s 12.283s 12.329s 15.945s 17.26s 17.74s 19.269s 19.327s 22.692s"
  script 3 races identity=9326d9e2550d64f6b2b9d8066b277f5bd56ad9d837f8186fdb8bacbcab7efc9c space=34f76f82c98d7bc8e40bcfd9e33cb51cc89fe8ab2236b2f739f8e181925e4cae release=6 within=5ms spare=20s peers="1 2" devices=4 times="2.466s 9.662s 12.283s 12.329s 15.945s 17.26s 17.74s 19.269s 19.327s 22.692s"
  script 1 races identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd release=6 within=5ms spare=20s peers="2 3" devices=4 times="3.052s 4.052s 4.09s 7.536s 9.1s 10.009s 14.27s 19.427s 20.587s 22.942s 23.363s 23.805s"
  script 1 races identity=170269c1ffb498cf0ca18531f8620ada763949388a16f31888593360f3ba6e09 space=34f76f82c98d7bc8e40bcfd9e33cb51cc89fe8ab2236b2f739f8e181925e4cae release=6 within=5ms spare=20s peers="2 3" devices=4 times="3.052s 4.052s 4.09s 7.536s 9.1s 10.009s 14.27s 19.427s 20.587s 22.942s 23.363s 23.805s"
  script 2 races identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd release=6 within=5ms spare=20s peers="3 1" devices=4 times="3.735s 5.214s 9.523s 13.379s 13.863s 15.332s 19.791s 20.344s"
  script 2 races identity=5d6081ecc3fae219e66435be04554bcf8f5cdedfb391dbabda3dac9e02ed4261 space=34f76f82c98d7bc8e40bcfd9e33cb51cc89fe8ab2236b2f739f8e181925e4cae release=6 within=5ms spare=20s peers="3 1" devices=4 times="3.735s 5.214s 9.523s 13.379s 13.863s 15.332s 19.791s 20.344s"
  script 4 races identity=01cf65612c78b20b299fa2195926d2823e0bf4884efd3b5c193197a3b1cdfdd9 space=415c64087984f37d02f20c7e6c7c046b03a0c74c532133ad99f5577256b236dd
  fault one-way-cut 2.875s 6.417s from=5 to=1-4,6
  fault offline 5.846s 12.376s from=6 to=1-6
  fault restored-disk 4.229502289s 4.429502289s hosts=5 backup=2s
