# convergence: an author that is short of room drops a deleted image, which must then not be reported as durable.
lgos-sim-plan: 1
seed: 991447029333644
nodes: 7
hosts: 3-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-retained: too few beacons have the deleted content of request 4294967564 (add_image) of host 6, whose retention has not ended (want 2, got 1)"
  nodes: 7
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 40ms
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: linearizability
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      quota: 14336
      retention: 10m0s
plan: |
  calm 11s
  end 1m22.038s
  script 6 collisions identity=1dc4936a15e061676d37006d50c7b9f2f860abb8a06c12285e2e2e4e50d9555a space=58a7e52d82bc200182219defcfbd814c39324a9493998e191b868af133a4fe54 apps="compute editor" users="8dbb31d71c4ad10e30fcfe90aabeccfa36e1113d7699f1a9c926135452ce4b4b 6b5e4429a801fff61c5b9d06c509b934437c25f0911d55031d619a908f9b39b1 807ec1804e861d5d19d0aa069ffd678ad0263e951e2d0a5e5c105d47cac26f22" common=15213150849558647244 together="3.964s 4.337s 4.932s 5.619s 6.625s 10.939s 13.366s" times="2.04s 2.589s 2.645s 2.879s 3.127s 3.299s 3.328s 3.41s 3.713s 4.337s 9.949s 10.408s" release=6 final=1
  script 4 collisions identity=f6a865718f74ec332d96cdc2d1b4dca43c5a7b2f473795f7581bd61cac791c9f space=58a7e52d82bc200182219defcfbd814c39324a9493998e191b868af133a4fe54 apps="compute editor" users="8dbb31d71c4ad10e30fcfe90aabeccfa36e1113d7699f1a9c926135452ce4b4b 6b5e4429a801fff61c5b9d06c509b934437c25f0911d55031d619a908f9b39b1 807ec1804e861d5d19d0aa069ffd678ad0263e951e2d0a5e5c105d47cac26f22" common=15213150849558647244 together="3.964s 4.337s 4.932s 5.619s 6.625s 10.939s 13.366s" times="2.15s 3.19s 3.955s 3.956s" release=6 final=1
  fault full-disk 3.5s 4.112s hosts=6 reported=true
  fault full-disk 9.7455s 10.447s hosts=3,5 reported=true
