# compute: a user whose quota is spent cannot accept a task of a shared device.
lgos-sim-plan: 1
seed: 1088198528194496
nodes: 16
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 16
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.27
    loss: 0.01
    congestion: true
    transport: webrtc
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
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: phone
      index: true
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: glutton
    - name: beacons
      count: 5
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
      index: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - outsider
      apps:
        - compute
        - messenger
      operations: 113
      shared:
        - shared
      final: 1.0
    - kind: graph
      groups:
        - owners
        - people
        - outsider
      operations: 78
      drafts: 0.47
  faults:
    - kind: clock-jump
      share: 0.57
      begin: 11.12s
      end: 16.791s
      most: 5m0s
      back: 0.5
    - kind: torn-step
      groups:
        - beacons
      begin: 6.997s
      end: 20.032s
      restart:
        least: 50ms
        most: 558ms
    - kind: partial-partition
      groups:
        - outsider
      begin: 10.319s
      end: 22s
      lasting: true
      to:
        - people
  node:
    kernel: 6
    limits:
      journal_waiting: 8
      journal_refused: 2
      broadcast_announcements: 4
      broadcast_leaders: 2
      reconcile_wanted: 2
      replica_debts: 2
      quorum_writes: 1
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
    - checker: finality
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
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
      beacons: 5
  charters:
    - space: project
      quota: 8192
      retention: 15s
plan: |
  calm 22s
  end 4m44.44048s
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
  sample 2m56s
  sample 3m1.5s
  sample 3m7s
  sample 3m12.5s
  sample 3m18s
  sample 3m23.5s
  sample 3m29s
  sample 3m34.5s
  sample 3m40s
  sample 3m45.5s
  sample 3m51s
  sample 3m56.5s
  sample 4m2s
  sample 4m7.5s
  sample 4m13s
  sample 4m18.5s
  sample 4m24s
  sample 4m29.5s
  sample 4m35s
  sample 4m40.5s
  script 2 core-probe identity=8de80b136e3ecc6a0e82776772b83fd8dc85b09d88ca60ef875c08bde0bc5e83 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af attach=true quorum=true
  script 3 core-probe identity=b6114261f0731169dae2b54bf3ea15fd82227a42fd9fe3b3fe291334171bf5c5 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af attach=true quorum=true
  script 5 core-probe identity=41edf5e0991f0eb049a97463fb103ab8a31fc024881a6d05df513e0b1f2ad395 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af attach=true quorum=true
  script 9 collisions identity=244cac6d43738a194d8988894ab2fa1cdd221df012d851e6c17e706eefea1e28 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="3.934s 4.957s 5.389s 7.124s 8.974s 9.351s 12.319s 14.604s 17.159s 18.719s 18.779s 20.066s 21.137s 21.281s" release=6 final=1
  script 10 collisions identity=639ff1061900fdfaedb989e3335b92df89e13a5ef6abe9d6b37df6a88963be5e space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="2.889s 3.685s 3.85s 3.934s 5.341s 5.389s 6.055s 6.42s 11.206s 12.319s 13.096s 14.455s 14.877s 16.197s 18.487s 19.751s" release=6 final=1
  script 2 collisions identity=8de80b136e3ecc6a0e82776772b83fd8dc85b09d88ca60ef875c08bde0bc5e83 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="3.934s 4.987s 5.389s 6.333s 11.19s 11.895s 12.319s 21.894s" release=6 final=1
  script 14 collisions identity=c2caf1f6c9b329dd212ffb820a34ad6d88b2f3c5e37c3a791259cb31113b2e2a space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="2.648s 3.934s 4.757s 5.389s 8.115s 8.5s 9.74s 11.431s 12.319s 15.035s 21.628s" release=6 final=1
  script 15 collisions identity=aadb641735c74799dfd96e5d0de3134d930b15ca258c087e7fd6f3463edbe30f space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="2.256s 3.934s 5.389s 5.895s 6.078s 8.783s 9.651s 12.319s 14.277s 17.526s 18.421s" release=6 final=1
  script 4 collisions identity=11b2219d4e8a9a2c53c1427b83e15df53093965871f8cb95251a4eed04270a48 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="3.72s 3.934s 5.389s 6.928s 10.441s 11.476s 11.873s 12.319s 13.274s 14.424s 16.156s 18.054s 18.95s 20.603s" release=6 final=1
  script 3 collisions identity=b6114261f0731169dae2b54bf3ea15fd82227a42fd9fe3b3fe291334171bf5c5 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="3.597s 3.717s 3.934s 4.999s 5.389s 7.383s 10.506s 11.109s 12.319s 13.635s 14.112s 19.996s 20.777s 21.435s 21.717s" release=6 final=1 visitors="244cac6d43738a194d8988894ab2fa1cdd221df012d851e6c17e706eefea1e28 639ff1061900fdfaedb989e3335b92df89e13a5ef6abe9d6b37df6a88963be5e 8de80b136e3ecc6a0e82776772b83fd8dc85b09d88ca60ef875c08bde0bc5e83 c2caf1f6c9b329dd212ffb820a34ad6d88b2f3c5e37c3a791259cb31113b2e2a aadb641735c74799dfd96e5d0de3134d930b15ca258c087e7fd6f3463edbe30f 11b2219d4e8a9a2c53c1427b83e15df53093965871f8cb95251a4eed04270a48"
  script 5 collisions identity=41edf5e0991f0eb049a97463fb103ab8a31fc024881a6d05df513e0b1f2ad395 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af apps="compute messenger" users="8591d0fe4bff8a8b561333a822f6624ac5c56d16930fd089b611fb3b121177bb 8fea05e766f64c6ccd806946235c192e624e559f47b9d4aa555f171fe9109f6f 21111ec1ed62cfec65062e943940949a98d000bde3698ab23eb0aadd5c931cd8 e99861c4b473fdc4045b0349a8801228b305ce5d3ca1bca51405706bbfabd28b f669ea8eabaa0fc71341e941fdd28b4fa45c00a4036329ae3f9a5cab4a14dddb 45b928ef7909845f18a27d02460e1ff72fbdf20df8df35c754aa7fb6bce114d2 42df0b97a1442d03126ed99673458d401f3e7071594d2e4c9f20c383f3104b31 5aa87ac8c4aa8a9a432983598167f3180d514869f398795b01aef8687b7d2d65" common=2004919879781005500 together="3.934s 5.389s 12.319s" times="2.787s 3.934s 4.557s 5.134s 5.233s 5.389s 5.552s 9.135s 9.236s 9.866s 10.276s 12.319s 12.553s 14.031s 14.527s 15.002s 15.24s 18.385s 20.306s 21.673s" release=6 final=1 visitors="244cac6d43738a194d8988894ab2fa1cdd221df012d851e6c17e706eefea1e28 639ff1061900fdfaedb989e3335b92df89e13a5ef6abe9d6b37df6a88963be5e 8de80b136e3ecc6a0e82776772b83fd8dc85b09d88ca60ef875c08bde0bc5e83 c2caf1f6c9b329dd212ffb820a34ad6d88b2f3c5e37c3a791259cb31113b2e2a aadb641735c74799dfd96e5d0de3134d930b15ca258c087e7fd6f3463edbe30f 11b2219d4e8a9a2c53c1427b83e15df53093965871f8cb95251a4eed04270a48"
  script 9 graph identity=244cac6d43738a194d8988894ab2fa1cdd221df012d851e6c17e706eefea1e28 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="2.26s 4.93s 6.722s 7.246s 8.19s 9.125s 14.204s 16.241s 18.499s 20.952s" drafts=0.47
  script 10 graph identity=639ff1061900fdfaedb989e3335b92df89e13a5ef6abe9d6b37df6a88963be5e space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="3.013s 6.314s 9.368s 9.871s 10.002s 12.905s 15.439s 21.001s 21.24s 21.579s 21.745s" drafts=0.47
  script 2 graph identity=8de80b136e3ecc6a0e82776772b83fd8dc85b09d88ca60ef875c08bde0bc5e83 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="5.267s 5.461s 9.216s 10.958s 12.347s 12.726s 13.85s 15.398s 16.189s 20.965s 21.246s 21.631s" drafts=0.47
  script 14 graph identity=c2caf1f6c9b329dd212ffb820a34ad6d88b2f3c5e37c3a791259cb31113b2e2a space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="2.75s 3.728s 4.385s 5.093s 6.554s 8.249s 11.214s 11.719s 11.789s 12.699s 13.352s 13.805s 16.322s 16.866s 18.161s 19.106s 21.46s" drafts=0.47
  script 15 graph identity=aadb641735c74799dfd96e5d0de3134d930b15ca258c087e7fd6f3463edbe30f space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="5.536s 7.408s 7.7s 8.118s 10.035s 10.108s 10.431s 10.924s 11.557s 11.959s 13.998s 14.139s 14.361s 16.365s 17.147s 19.326s" drafts=0.47
  script 4 graph identity=11b2219d4e8a9a2c53c1427b83e15df53093965871f8cb95251a4eed04270a48 space=ebe46d67af5c331fe91b3e5adb3fb2bf4c470a312cc3a070e5dcdb040416b3af times="2.92s 3.46s 3.986s 9.375s 11.214s 11.712s 11.819s 14.075s 14.989s 15.315s 16.809s 18.627s" drafts=0.47
  fault clock-jump 13.996934649s 13.996934649s hosts=1 jump=-47.911269468s
  fault clock-jump 14.453013383s 14.453013383s hosts=3 jump=-2m26.320806173s
  fault clock-jump 16.732852717s 16.732852717s hosts=4 jump=-4m13.037270956s
  fault clock-jump 14.84222484s 14.84222484s hosts=5 jump=-3m24.70278644s
  fault clock-jump 13.381312893s 13.381312893s hosts=7 jump=-2m45.912490491s
  fault clock-jump 16.10196055s 16.10196055s hosts=8 jump=-4m40.032477748s
  fault clock-jump 12.37114013s 12.37114013s hosts=11 jump=50.011652326s
  fault clock-jump 11.439539259s 11.439539259s hosts=14 jump=2m27.983091581s
  fault clock-jump 12.435258575s 12.435258575s hosts=15 jump=4m44.500912522s
  fault torn-step 10.352253769s 16.869753769s hosts=1 restart=544.49716ms
  fault torn-step 8.359157588s 14.876657588s hosts=8 restart=287.961824ms
  fault torn-step 10.602729625s 17.120229625s hosts=11 restart=166.891699ms
  fault torn-step 12.741830641s 19.259330641s hosts=13 restart=234.252642ms
  fault torn-step 7.666602132s 14.184102132s hosts=16 restart=158.368344ms
  fault partial-partition 10.319s 22s from=4 to=2,14-15 lasting on=4
