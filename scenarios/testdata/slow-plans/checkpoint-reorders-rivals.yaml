# convergence: a subscription must follow a checkpoint that lets another rival merge count.
lgos-sim-plan: 1
seed: 3707807519969589
nodes: 19
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/editor-views: host 13 showed view_documents.documents[0].words for request 94489280514, which does not follow from its 202 operations (want 23, got 24) (and 1 more)"
  nodes: 19
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.2
    loss: 0.01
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
      device: laptop
      index: true
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    rollback_window: 2.66s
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
    - checker: upgrade
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: shared
    - space: lobby
      sealed: shared
  rollout:
    groups:
      - deployed
    check: 1s
    publish:
      - at: 2.253s
        release: "6"
        percent: 100
      - at: 11.641s
        rollback: "3"
plan: |
  calm 16s
  end 4m35.313822172s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  sample 1m56s
  sample 2m0s
  sample 2m4s
  sample 2m8s
  sample 2m12s
  sample 2m16s
  sample 2m20s
  sample 2m24s
  sample 2m28s
  sample 2m32s
  sample 2m36s
  sample 2m40s
  sample 2m44s
  sample 2m48s
  sample 2m52s
  sample 2m56s
  sample 3m0s
  sample 3m4s
  sample 3m8s
  sample 3m12s
  sample 3m16s
  sample 3m20s
  sample 3m24s
  sample 3m28s
  sample 3m32s
  sample 3m36s
  sample 3m40s
  sample 3m44s
  sample 3m48s
  sample 3m52s
  sample 3m56s
  sample 4m0s
  sample 4m4s
  sample 4m8s
  sample 4m12s
  sample 4m16s
  sample 4m20s
  sample 4m24s
  sample 4m28s
  sample 4m32s
  script 1 collisions identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="6.956s 9.035s 12.554s 14.978s" release=6
  script 17 collisions identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="3.204s 6.956s 12.5s" release=6
  script 3 collisions identity=17fc1ac6a3f605d682659962cca189a550a2f2038634c4c2677c5dd2e4968f0c space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="4.428s 6.956s" release=6
  script 4 collisions identity=55a10e861c49dca4800e37578f3c4f6fe14ebd9920fe9538ed707acb6d6e240d space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="6.956s 6.969s 13.795s" release=6
  script 5 collisions identity=0c6ea0960ee1544ad598aec2afeee79a6b8eb8d8cc2e7e0f7a4318876cdd7fc3 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="3.798s 5.513s 6.956s 8.585s 10.005s 10.704s 10.889s" release=6
  script 8 collisions identity=e5472b06639683b89058e001c8d8688a4cb891cd76b00c5c4e36c13d7cc0b2df space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="6.605s 6.878s 6.956s 10.427s 11.306s 12.621s 13.682s" release=6
  script 9 collisions identity=9dcfcf34dc0c447e62f3659e7fcf9b02bb3a43025c9926d72d68bcc6131795ce space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="3.378s 4.992s 6.956s" release=6
  script 12 collisions identity=064f403b359e613550af60f728d92b040f714195421a2c597644a763090195fe space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="6.956s 15.449s" release=6
  script 13 collisions identity=be55ad11e49d563c9a7ac31a2f7ee8d32419c117760c3dc9e5d34c1550f5834e space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="6.956s 9.964s 14.167s" release=6
  script 15 collisions identity=c14a59b48da11bee6a7917222aa9c57e7ca0a4231de8f34fbf9a6077386f7ffe space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="2.349s 6.956s 10.374s 13.479s 15.374s" release=6
  script 16 collisions identity=d599f943d828a1e8bc4c70df13e10d49922db8f26303ed879c244bd5ddb78fbd space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="4.031s 6.956s 10.913s 11.457s 13.319s 13.784s" release=6
  script 18 collisions identity=f51135b3545fe72dd3a233e1b6e396be3096e945adaa31960582626881ca7630 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps="graph goals chat" users="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" common=8292402294505087711 together=6.956s times="4.486s 5.297s 6.956s" release=6
  script 1 coediting identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=owner first=true byzantine=false canaries=no times="2.816s 5.474s 8.881s 12.279s 13.835s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 17 coediting identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=owner first=false byzantine=false canaries=no times="8.407s 8.993s 10.952s 12.58s 15.304s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 3 coediting identity=17fc1ac6a3f605d682659962cca189a550a2f2038634c4c2677c5dd2e4968f0c space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="6.354s 6.836s 10.766s 13.834s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 4 coediting identity=55a10e861c49dca4800e37578f3c4f6fe14ebd9920fe9538ed707acb6d6e240d space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="4.131s 4.487s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 5 coediting identity=0c6ea0960ee1544ad598aec2afeee79a6b8eb8d8cc2e7e0f7a4318876cdd7fc3 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="2.341s 2.633s 3.769s 3.935s 6.207s 6.523s 7.14s 8.305s 11.835s 12.439s 15.2s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 8 coediting identity=e5472b06639683b89058e001c8d8688a4cb891cd76b00c5c4e36c13d7cc0b2df space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="3.452s 5.513s 6.374s 6.637s 7.534s 9.534s 12.011s 12.842s 13.131s 13.279s 14.924s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 9 coediting identity=9dcfcf34dc0c447e62f3659e7fcf9b02bb3a43025c9926d72d68bcc6131795ce space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="2.556s 4.065s 4.317s 8.903s 11.175s 13.112s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 11 coediting identity=4a051f2939b6d14d1345d1e6a175c666d56f37987e303aafec6408d9088651dd space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="5.304s 8.288s 9.336s 11.114s 15.592s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 12 coediting identity=064f403b359e613550af60f728d92b040f714195421a2c597644a763090195fe space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="2.077s 5.009s 8.075s 9.583s 10.879s 11.719s 12.722s 13.367s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 13 coediting identity=be55ad11e49d563c9a7ac31a2f7ee8d32419c117760c3dc9e5d34c1550f5834e space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="4.785s 7.159s 8.413s 13.165s 13.786s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 15 coediting identity=c14a59b48da11bee6a7917222aa9c57e7ca0a4231de8f34fbf9a6077386f7ffe space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="6.058s 10.22s 11.013s 11.219s 12.89s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 16 coediting identity=d599f943d828a1e8bc4c70df13e10d49922db8f26303ed879c244bd5ddb78fbd space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="2.53s 4.426s 11.386s 12.733s 13.042s 13.763s 15.08s 15.122s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 18 coediting identity=f51135b3545fe72dd3a233e1b6e396be3096e945adaa31960582626881ca7630 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 role=member first=false byzantine=false canaries=no times="4.631s 7.82s 9.15s 10.052s 12.071s 12.861s" moves="accept branch column delete delete-column indent insert merge move replace restore retype row same split suggest type undo wrap rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches rival-branches"
  script 1 apps identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=owner others="f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5" first=true agents=false byzantine=false canaries=yes times="4.929s 10.352s 11.55s" tokens=yes
  script 17 apps identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=owner others="21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320" first=false agents=false byzantine=false canaries=yes times="14.842s 15.31s" tokens=yes
  script 3 apps identity=17fc1ac6a3f605d682659962cca189a550a2f2038634c4c2677c5dd2e4968f0c space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320 bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210" first=false agents=false byzantine=false canaries=yes times=12.103s tokens=yes
  script 4 apps identity=55a10e861c49dca4800e37578f3c4f6fe14ebd9920fe9538ed707acb6d6e240d space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320 bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210 bc3986fb257de98a3d5e97f807041a3c34a9c2688f8311a023726ca81076d849" first=false agents=false byzantine=false canaries=yes times="6.398s 9.469s 11.002s 15.186s" tokens=yes
  script 5 apps identity=0c6ea0960ee1544ad598aec2afeee79a6b8eb8d8cc2e7e0f7a4318876cdd7fc3 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320 bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210 bc3986fb257de98a3d5e97f807041a3c34a9c2688f8311a023726ca81076d849 f7a2b44385bfafa4f7b4885d874969b26550e13c1bb0cbe0e7847bd0bfb20be4" first=false agents=false byzantine=false canaries=yes times="2.515s 4.913s 6.935s 7.207s 15.334s" tokens=yes
  script 8 apps identity=e5472b06639683b89058e001c8d8688a4cb891cd76b00c5c4e36c13d7cc0b2df space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320 bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210 bc3986fb257de98a3d5e97f807041a3c34a9c2688f8311a023726ca81076d849 f7a2b44385bfafa4f7b4885d874969b26550e13c1bb0cbe0e7847bd0bfb20be4 1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f" first=false agents=false byzantine=false canaries=yes times="6.168s 6.182s" tokens=yes
  script 9 apps identity=9dcfcf34dc0c447e62f3659e7fcf9b02bb3a43025c9926d72d68bcc6131795ce space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f 9b68c6259adc3e7cefce32ce32ef4acd989b28a8775f782d6270d75175346cc5 a2dc299feaf0d203a790201153340a5fa8f17265409bddc683fe1d374349b320 bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210 bc3986fb257de98a3d5e97f807041a3c34a9c2688f8311a023726ca81076d849 f7a2b44385bfafa4f7b4885d874969b26550e13c1bb0cbe0e7847bd0bfb20be4 1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76" first=false agents=false byzantine=false canaries=yes times="7.612s 7.978s 12.989s 15.295s" tokens=yes
  script 13 apps identity=be55ad11e49d563c9a7ac31a2f7ee8d32419c117760c3dc9e5d34c1550f5834e space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="bac996bcf45d42bb17f2fceba9f5a92904ed578346d345ea0ba9a348f790d210 bc3986fb257de98a3d5e97f807041a3c34a9c2688f8311a023726ca81076d849 f7a2b44385bfafa4f7b4885d874969b26550e13c1bb0cbe0e7847bd0bfb20be4 1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa" first=false agents=false byzantine=false canaries=yes times="5.171s 6.144s 10.542s 12.665s" tokens=yes
  script 18 apps identity=f51135b3545fe72dd3a233e1b6e396be3096e945adaa31960582626881ca7630 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 apps=chat role=member others="1852bc50f0fc289b26f5ac72f7de164e43806adfd0fee5a5f8f63c2f7246660f f4e7fe8c9906ea97dcb0859a1c21225c8cec5bb2e6a974dbacb4a9b358b7dc76 21c2cce2dcfa505363c9ac430f0172426c88c033b32a755cc12b5ee31125e37a 2795c4b7778cf20a25d19181a05b8ab7e401d64f5c30cca3df165f192992d95b 434d8ee5894bbe9a13cff8c9acc1eed278fbc8706942b9ca503124812705a4aa 61303317981a042dcdf1f2107d6cb3343085d3bb3a782f700344b0721fab9d05 75a9274ca22b35ae6416f7b4ee94997981ae3db540c65c36ff5ba2b7d6c4c03e 96be33b9217d655d64b697e2ba19b392b13af55d779284c8463116e319f76b5f" first=false agents=false byzantine=false canaries=yes times="12.986s 15.028s" tokens=yes
  script 1 upgrade identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 times="8.123s 9.123s 10.123s 11.123s 12.123s 13.123s 14.123s 15.123s" retention_ms=0
  script 17 upgrade identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 times="8.123s 9.123s 10.123s 11.123s 12.123s 13.123s 14.123s 15.123s" retention_ms=0
  script 1 races identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="17 3 4 5 8 9 11 12" devices="" times="4.336s 5.914s 7.637s 8.71s 9.939s"
  script 1 races identity=b80efea8d17998d9b9dea308a7ba152c449ba35aa6caa16d9c540e49064b8900 space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="17 3 4 5 8 9 11 12" devices="" times="4.336s 5.914s 7.637s 8.71s 9.939s"
  script 17 races identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="3 4 5 8 9 11 12 13" devices="" times=10.043s
  script 17 races identity=629c6244aee6f5670654a3c455c7f40af3382062f3937947409af7a0843d37e4 space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="3 4 5 8 9 11 12 13" devices="" times=10.043s
  script 4 races identity=55a10e861c49dca4800e37578f3c4f6fe14ebd9920fe9538ed707acb6d6e240d space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="5 8 9 11 12 13 15 16" devices="" times=4.372s
  script 4 races identity=55a10e861c49dca4800e37578f3c4f6fe14ebd9920fe9538ed707acb6d6e240d space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="5 8 9 11 12 13 15 16" devices="" times=4.372s
  script 5 races identity=0c6ea0960ee1544ad598aec2afeee79a6b8eb8d8cc2e7e0f7a4318876cdd7fc3 space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="8 9 11 12 13 15 16 18" devices="" times=2.285s
  script 5 races identity=0c6ea0960ee1544ad598aec2afeee79a6b8eb8d8cc2e7e0f7a4318876cdd7fc3 space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="8 9 11 12 13 15 16 18" devices="" times=2.285s
  script 8 races identity=e5472b06639683b89058e001c8d8688a4cb891cd76b00c5c4e36c13d7cc0b2df space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="9 11 12 13 15 16 18 6" devices="" times=""
  script 8 races identity=e5472b06639683b89058e001c8d8688a4cb891cd76b00c5c4e36c13d7cc0b2df space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="9 11 12 13 15 16 18 6" devices="" times=""
  script 9 races identity=9dcfcf34dc0c447e62f3659e7fcf9b02bb3a43025c9926d72d68bcc6131795ce space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="11 12 13 15 16 18 6 7" devices="" times="3.59s 9.765s"
  script 9 races identity=9dcfcf34dc0c447e62f3659e7fcf9b02bb3a43025c9926d72d68bcc6131795ce space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="11 12 13 15 16 18 6 7" devices="" times="3.59s 9.765s"
  script 12 races identity=064f403b359e613550af60f728d92b040f714195421a2c597644a763090195fe space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="13 15 16 18 6 7 19 1" devices="" times=2.383s
  script 12 races identity=064f403b359e613550af60f728d92b040f714195421a2c597644a763090195fe space=caa0b3318c8cfd3a0c4d0b10c8dd714dbd706d14d2e6a0dcb2c537c41e047261 release=6 within=5ms spare=12.8s peers="13 15 16 18 6 7 19 1" devices="" times=2.383s
  script 13 races identity=be55ad11e49d563c9a7ac31a2f7ee8d32419c117760c3dc9e5d34c1550f5834e space=18c442c7de88bd106411d700e48f9374ee8bc89762abae03dd0907905c118278 release=6 within=5ms spare=12.8s peers="15 16 18 6 7 19 1 17" devices="" times=9.921s
  fault tab-crash 7.003339124s 7.298369477s hosts=6
  fault tab-crash 14.59850028s 14.985942484s hosts=6
  fault tab-crash 7.134623455s 7.32763542s hosts=7
  fault tab-crash 10.207994264s 10.591893021s hosts=7
  fault tab-crash 6.235135222s 6.406178541s hosts=19
  fault tab-crash 14.584800968s 14.665133077s hosts=19
  fault offline 8.644s 15.794s from=2,4,7-9,13,15-19 to=1-19
  fault full-disk 4.387s 15.707s hosts=6-7,19 reclaim=1.09s reported=true
