# migration: a host may evict operations while an upgrade leaves it behind.
lgos-sim-plan: 1
seed: 13
nodes: 15
hosts: 8-9,11,13-15
device: auto
scenario:
  name: leg
  about: "Shrunk from a run that failed with migration/operations-kept: the disk of host 8 lost operation f6f220363611"
  nodes: 15
  duration: 20s
  sample: 3.333333333s
  network:
    kind: regions
    loss: 0.02
    congestion: true
    transport: webrtc
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
    - name: people
      count: 4
      role: member
    - name: old
      count: 5
      kernel: 4
      role: member
    - name: ancient
      count: 3
      kernel: 2
      role: member
    - name: updating
      count: 2
      kernel: 3
      later:
        - "6"
      role: member
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes migration fail
    - checker: durability
      why: shrunk to what makes migration fail
    - checker: kept
      why: shrunk to what makes migration fail
    - checker: gone
      why: shrunk to what makes migration fail
    - checker: migration
      why: shrunk to what makes migration fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
plan: |
  calm 20s
  end 1m50.332s
  sample 3.333333333s
  sample 6.666666666s
  sample 9.999999999s
  sample 13.333333332s
  sample 16.666666665s
  sample 19.999999998s
  sample 23.333333331s
  sample 26.666666664s
  sample 29.999999997s
  sample 33.33333333s
  sample 36.666666663s
  sample 39.999999996s
  sample 43.333333329s
  sample 46.666666662s
  sample 49.999999995s
  sample 53.333333328s
  sample 56.666666661s
  sample 59.999999994s
  sample 1m3.333333327s
  sample 1m6.66666666s
  sample 1m9.999999993s
  sample 1m13.333333326s
  sample 1m16.666666659s
  sample 1m19.999999992s
  sample 1m23.333333325s
  sample 1m26.666666658s
  sample 1m29.999999991s
  sample 1m33.333333324s
  sample 1m36.666666657s
  sample 1m39.99999999s
  sample 1m43.333333323s
  sample 1m46.666666656s
  sample 1m49.999999989s
  script 14 graph identity=a946c5efcd626fd7c99cd1b08b71c02fd84b02635a091b03ada07a4be133c750 space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="8.911s 16.349s"
  script 9 graph identity=98ab324aaca7555c40427ca6e644866208dd55f6048ccd38dff4933f45d6bcac space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="2.161s 5.727s 9.926s 10.587s 16.873s"
  script 15 graph identity=c84e1a141a78332cc25d0e1a826758ccc4571eed2d73be318e46d6263f86ec4c space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="2.735s 6.864s 8.138s 17.547s"
  script 11 graph identity=d2082f25141af06ff73bbc3f2cd4a89307babe076c355df2b085fc9041cc0e01 space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="2.202s 10.646s"
  script 13 graph identity=661688ef5174936ec3d173b4d10a3d2188214a625967cd64e2eeda53ad4ad80b space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="7.242s 9.855s 18.443s"
  script 8 graph identity=8443d81f9319216707bc116810d9547cd84f4250dca7b4d78f3136fd0497187f space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="2.871s 3.864s 4.579s 5.544s 9.21s 14.366s"
  script 14 upgrade identity=a946c5efcd626fd7c99cd1b08b71c02fd84b02635a091b03ada07a4be133c750 space=702f5d3a766e0dd88b5ac4239716ae55929b0b03377cf6ce58ecbf2a7d871892 times="4s 5s 6s 7s 8s 9s 10s 11s 12s 13s 14s 15s 16s 17s 18s 19s" retention_ms=0
  fault tab-crash 10.275694117s 11.275694117s hosts=8
  fault tab-crash 11.559094567s 12.559094567s hosts=9
  fault tab-crash 6.396114372s 7.396114372s hosts=15
  fault partition 5s 15s from=2-3,8,12-13 to=1,4-7,9-11,14-15
  fault full-disk 7s 19s hosts=6,8
