# Two admins revoke each other, and a member seals a task under the key that one of them shares. After a restart, the excerpt must not order
# one revocation after the other, which would lose that key (kept/own-text-shown).
lgos-sim-plan: 1
seed: 1001132169382692
nodes: 8
device: ""
scenario:
  name: generated
  about: Two admins revoke each other beyond a gap.
  nodes: 8
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.36
    loss: 0.01
    bandwidth: true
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
    - name: admins
      count: 2
      all: true
      role: admin
      device: laptop
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    strategy: flood
    broadcast:
      timeout: 1.452s
      batch: 70ms
    limits:
      journal_waiting: 4
      reconcile_wanted: 2
      quorum_writes: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: linearizability
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: shared
      retention: 15s
plan: |
  calm 22s
  end 2m50.74088s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  sample 2m23s
  sample 2m28.5s
  sample 2m34s
  sample 2m39.5s
  sample 2m45s
  sample 2m50.5s
  script 3 apps identity=14f85acab9e917f4ccdf339669edbed7797b894a1006b271c0045ac0c937e53e space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b apps=goals role=owner others="1fad28f3606116176e1841c4d39e63a1eedcee993a984cd5acd307ccb17ef757 c4cb048dea489d0cb9985d23efa69a9f352f14984e699413e01b4f1ecea150bf 621a029dc49caaada22c26fc1c1e64b254fbee33f45ac998f73954e27cdb0a0e c1901da46e03dd11353b1ca9f99fbae7aee9c597fd5e63b4718879f4c0d825f2" first=true agents=false byzantine=false canaries=yes times="4.852s 5.261s 9.701s 12.425s 14.741s 15.688s 19.266s 20.449s" final=1 erases=0.08 closes=0.2 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 2 apps identity=839fe1ef2b6e93efe4b793c60916ed5e3ee6b87fb44197bf25237b88f2a28167 space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b apps=goals role=member others="c4cb048dea489d0cb9985d23efa69a9f352f14984e699413e01b4f1ecea150bf 621a029dc49caaada22c26fc1c1e64b254fbee33f45ac998f73954e27cdb0a0e c1901da46e03dd11353b1ca9f99fbae7aee9c597fd5e63b4718879f4c0d825f2 4439bcbcf601cc995b5321bf37374c82e089582df6c5fcd4599c82c720b31393" first=false agents=false byzantine=false canaries=yes times="3.341s 5.216s 6.557s 7.58s 10.195s 13.352s 14.188s 15.584s 17.968s 18.161s" final=1 erases=0.08 closes=0.2 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 8 apps identity=6167d9b3519a8eccfa35492692a6726dccbb451ae3aaa6c28cdbfc3517e5c39f space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b apps=goals role=member others="621a029dc49caaada22c26fc1c1e64b254fbee33f45ac998f73954e27cdb0a0e c1901da46e03dd11353b1ca9f99fbae7aee9c597fd5e63b4718879f4c0d825f2 4439bcbcf601cc995b5321bf37374c82e089582df6c5fcd4599c82c720b31393 1fad28f3606116176e1841c4d39e63a1eedcee993a984cd5acd307ccb17ef757" first=false agents=false byzantine=false canaries=yes times="5.949s 9.194s 9.978s 10.522s 10.943s 10.993s 11.213s 12.073s 17.527s 20.304s 20.933s 21.495s" final=1 erases=0.08 closes=0.2 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 4 apps identity=81a64e004e837bccda05c9a543f05664e38184eb79ff927344125a7ed1e2ded3 space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b apps=goals role=admin others="c1901da46e03dd11353b1ca9f99fbae7aee9c597fd5e63b4718879f4c0d825f2 4439bcbcf601cc995b5321bf37374c82e089582df6c5fcd4599c82c720b31393 1fad28f3606116176e1841c4d39e63a1eedcee993a984cd5acd307ccb17ef757 c4cb048dea489d0cb9985d23efa69a9f352f14984e699413e01b4f1ecea150bf" first=false agents=false byzantine=false canaries=yes times="2.337s 2.582s 5.496s 7.214s 8.907s 18.328s 21.566s 21.917s" final=1 erases=0.08 closes=0.2 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 7 apps identity=71591a1508776bf9e94f610d4e398b1e983f1a871760335bce8318c8d13ea3b6 space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b apps=goals role=admin others="4439bcbcf601cc995b5321bf37374c82e089582df6c5fcd4599c82c720b31393 1fad28f3606116176e1841c4d39e63a1eedcee993a984cd5acd307ccb17ef757 c4cb048dea489d0cb9985d23efa69a9f352f14984e699413e01b4f1ecea150bf 621a029dc49caaada22c26fc1c1e64b254fbee33f45ac998f73954e27cdb0a0e" first=false agents=false byzantine=false canaries=yes times="6.812s 7.192s 9.672s 12.402s 13.369s 15.795s 16.394s 19.117s 19.693s 20.569s" final=1 erases=0.08 closes=0.2 curates=0.15 assigns=0.15 tokens=yes searchable=yes
  script 4 roles identity=81a64e004e837bccda05c9a543f05664e38184eb79ff927344125a7ed1e2ded3 space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b do=revoke whom=c1901da46e03dd11353b1ca9f99fbae7aee9c597fd5e63b4718879f4c0d825f2 was=admin times=10.503s beyond=yes searchable=yes
  script 7 roles identity=71591a1508776bf9e94f610d4e398b1e983f1a871760335bce8318c8d13ea3b6 space=99961482fb402b529a99dfd94aafc8307f5b478770a21d40d2e4e88979a8154b do=revoke whom=621a029dc49caaada22c26fc1c1e64b254fbee33f45ac998f73954e27cdb0a0e was=admin times=10.503s beyond=yes searchable=yes
  fault full-disk 0s 22s hosts=2,8 room=52084 reported=true
  fault tab-crash 15.860805275s 15.960805275s hosts=8
