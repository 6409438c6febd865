# compute: a result counts for its author, whoever uses the device later.
lgos-sim-plan: 1
seed: 787017109846965
nodes: 10
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 10
  duration: 14s
  sample: 3.5s
  network:
    kind: regions
    jitter: 0.09
    bandwidth: true
    congestion: true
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
      device: phone
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - deployed
      apps:
        - remote
        - compute
      operations: 114
      shared:
        - shared
    - kind: apps
      groups:
        - owners
        - people
        - deployed
      apps:
        - learn
      operations: 52
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 14s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: partial-partition
      share: 0.35
      begin: 10.579s
      end: 12.975s
      other: 0.45
  node:
    kernel: 5
    strategy: flood
    rollback_window: 2.964s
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
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: power
      delegation: true
    - space: lobby
      resolver: power
      delegation: true
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.191s
        release: "5"
        percent: 100
      - at: 8.9s
        withdraw: "5"
plan: |
  calm 14s
  end 1m34.777s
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
  sample 1m34.5s
  script 3 collisions identity=f4e50cb7d37e4095fe0e51fc161e4649be117a5d8b019d3504789d785261ac9a space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.816s 3.454s 3.604s 5.268s 5.581s 6.971s 7.765s 8.155s 8.804s 9.248s 9.579s 9.976s 10.133s 11.196s 11.348s 12.021s 12.306s 13.202s 13.828s"
  script 8 collisions identity=c0039eb2deeeb97e2c8bf98c8941a3efc4d28d24abf617fdcd20d052345a0c64 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.566s 3.792s 4.453s 5.624s 5.694s 5.827s 7.742s 7.765s 8s 8.155s 8.292s 8.448s 8.623s 9.976s 12.306s 12.627s 12.747s"
  script 1 collisions identity=0d9844dc9ce76ab0f57bf6818447a65cd5f2f7ed50d4b838951617f76d72eba7 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.579s 4.872s 5.366s 7.222s 7.258s 7.485s 7.765s 8.01s 8.147s 8.155s 9.665s 9.976s 10.406s 10.499s 11.04s 12.077s 12.306s 12.394s 13.134s 13.677s"
  script 2 collisions identity=68a8a139c766932b41fb4e35b4be227ace555f03157c5cc6d78071cb791c2788 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.636s 3.674s 3.799s 5.054s 6.825s 6.856s 7.765s 8.001s 8.155s 8.784s 9.976s 10.297s 11.566s 11.841s 12.306s 13.793s"
  script 7 collisions identity=a392c6b424cfb1265ce81c1e33efcd4d3307bd2ffaf376e9ab9950977359fd1c space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.805s 4.358s 5.015s 6.941s 7.765s 8.155s 8.93s 9.031s 9.351s 9.36s 9.923s 9.976s 9.987s 10.161s 10.762s 10.962s 12.306s 12.479s 13.79s" visitors="f4e50cb7d37e4095fe0e51fc161e4649be117a5d8b019d3504789d785261ac9a c0039eb2deeeb97e2c8bf98c8941a3efc4d28d24abf617fdcd20d052345a0c64 0d9844dc9ce76ab0f57bf6818447a65cd5f2f7ed50d4b838951617f76d72eba7 68a8a139c766932b41fb4e35b4be227ace555f03157c5cc6d78071cb791c2788"
  script 9 collisions identity=df6408058b6375c972a6e7017e5f71c7914689aa0c683e130dc9c174463b5681 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps="remote compute" users="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 8c114a7741b52cb467235501efdbd4bb6359d93cca920bf9b9576168951483fe cd2252f31431e057785b93ed8b052a8eb2d6b97cd1a2934ded2c6404da1d083e" common=14753641182614245801 together="7.765s 8.155s 9.976s 12.306s" times="2.105s 2.192s 3.712s 3.72s 4.664s 6.969s 7.69s 7.765s 7.788s 7.835s 8.155s 9.976s 11.231s 11.759s 11.908s 12.306s 12.316s 12.47s 13.248s" visitors="f4e50cb7d37e4095fe0e51fc161e4649be117a5d8b019d3504789d785261ac9a c0039eb2deeeb97e2c8bf98c8941a3efc4d28d24abf617fdcd20d052345a0c64 0d9844dc9ce76ab0f57bf6818447a65cd5f2f7ed50d4b838951617f76d72eba7 68a8a139c766932b41fb4e35b4be227ace555f03157c5cc6d78071cb791c2788"
  script 3 apps identity=f4e50cb7d37e4095fe0e51fc161e4649be117a5d8b019d3504789d785261ac9a space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps=learn role=owner others="8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7" first=true agents=false byzantine=false canaries=no times="3.06s 3.322s 5.813s 7.028s 7.848s 8.079s 8.553s 9.856s 10s 10.15s"
  script 8 apps identity=c0039eb2deeeb97e2c8bf98c8941a3efc4d28d24abf617fdcd20d052345a0c64 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps=learn role=owner others="46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7 5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58" first=false agents=false byzantine=false canaries=no times="2.273s 2.587s 3.946s 4.888s 5.927s 7.589s 7.665s 8.061s 9.626s 9.686s 10.192s 11.993s 12.748s"
  script 1 apps identity=0d9844dc9ce76ab0f57bf6818447a65cd5f2f7ed50d4b838951617f76d72eba7 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps=learn role=member others="5cf8d4c788e30cb7edd39319043c44ab524ef275c11b0c9870b7d6bd434f85a7 63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330" first=false agents=false byzantine=false canaries=no times="2.352s 2.753s 3.233s 4.892s 6.177s 6.39s 9.009s 9.797s 11.009s 11.237s 11.621s 13.297s 13.943s"
  script 2 apps identity=68a8a139c766932b41fb4e35b4be227ace555f03157c5cc6d78071cb791c2788 space=ded4b73de3a2a6cfb749579d0edd1fe26d600796aa93b974af71f77bbe766fd0 apps=learn role=member others="63a2d518649298ed398234892c054a741c2a7c795c9ff35691599eafbf797c58 8c72373b6d1c43bd953701db9a7b19ae75fa96d32a4dcd64a83ff53b2fcb0330 46bf270962473cf9deab58f2b3f3f67f7f3fee8ea34da415cf7aa5bed7110da7" first=false agents=false byzantine=false canaries=no times="2.204s 2.242s 2.442s 3.123s 3.922s 4.006s 4.133s 6.803s 8.193s 8.34s 9.199s 9.794s 9.842s 10.753s 13.095s 13.938s"
  fault tab-crash 7.483919941s 7.83576382s hosts=4
  fault tab-crash 9.58249108s 9.648019382s hosts=4
  fault tab-crash 4.610512239s 4.926391489s hosts=6
  fault tab-crash 11.060849306s 11.180109588s hosts=6
  fault tab-crash 4.085927205s 4.322150029s hosts=10
  fault tab-crash 11.109414922s 11.327126988s hosts=10
  fault partial-partition 10.579s 12.975s from=2-3,8-9 to=1,4,7
