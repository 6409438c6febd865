# A Byzantine requester uses one id for assignments in two spaces. The worker keeps them apart, but the checker did not
# (compute/task-requester-right).
lgos-sim-plan: 1
seed: 1314621378484965
nodes: 6
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 6
  duration: 26s
  sample: 13s
  network:
    kind: fixed
    latency: 182ms
    jitter: 0.04
    reorder: 0.03
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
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
      count: 1
      all: true
      role: member
      device: hidden
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: tamperer
        messages: private-tasks
    - name: people-2
      count: 1
      all: true
      role: member
      device: hidden
    - name: people-3
      count: 1
      all: true
      role: member
      device: hidden
    - name: people-4
      count: 1
      all: true
      role: admin
      device: hidden
  node:
    kernel: 6
    strategy: gossipsub
    limits:
      reconcile_wanted: 1
      tasks_assigned: 1
      snapshot_threshold: 4
      compaction_threshold: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 10m0s
    - space: lobby
      retention: 10m0s
plan: |
  calm 26s
  end 1m40.62072s
  sample 13s
  sample 26s
  sample 39s
  sample 52s
  sample 1m5s
  sample 1m18s
  sample 1m31s
  script 1 tasks identity=71dd910df36f27c0a53e46fb43736a2e8aa670544fae64440f097b93220b0fe6 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=worker times=2.737s searchable=yes
  script 1 tasks identity=71dd910df36f27c0a53e46fb43736a2e8aa670544fae64440f097b93220b0fe6 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=worker times=1.424s searchable=yes
  script 5 tasks identity=550283f6840f04eff73d0a8cd6c3b92181b5fab8e73b39e7d907a1b21eb73f4e space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=worker times=1.349s searchable=yes
  script 5 tasks identity=550283f6840f04eff73d0a8cd6c3b92181b5fab8e73b39e7d907a1b21eb73f4e space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=worker times=1.489s searchable=yes
  script 4 tasks identity=fb832540146d442601db1ce1af8cb5ae273b813fb263bbba4c09a950cfad91b0 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=worker times=1.352s searchable=yes
  script 4 tasks identity=fb832540146d442601db1ce1af8cb5ae273b813fb263bbba4c09a950cfad91b0 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=worker times=1.007s searchable=yes
  script 6 tasks identity=e70d049ae64250117391dac42c8210b0b7595a1f169ed2cc5337799652922adc space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=worker times=1.755s searchable=yes
  script 6 tasks identity=e70d049ae64250117391dac42c8210b0b7595a1f169ed2cc5337799652922adc space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=worker times=1.933s searchable=yes
  script 2 tasks identity=5c444902f0033b5d478562e4d7d6d76136d0a3d20175f8f06ee0ac14d9a48c07 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=worker times=1.369s searchable=yes
  script 2 tasks identity=5c444902f0033b5d478562e4d7d6d76136d0a3d20175f8f06ee0ac14d9a48c07 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=worker times=1.321s searchable=yes
  script 3 tasks identity=9ba052d07e7e0e438b6ce4305b8e272d5941d68e892131f7fd3b8cfcea2f32b7 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=requester seed=e745b85006ae1512 kernels=pagerank.step size=8 verify=bisection steps=2 priorities=4 deadline=60000 lease=5986 times="10.636s 14.36s" searchable=yes
  script 3 tasks identity=9ba052d07e7e0e438b6ce4305b8e272d5941d68e892131f7fd3b8cfcea2f32b7 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=requester seed=48c7a2f82a2cddf6 kernels=pagerank.step size=8 verify=bisection steps=2 priorities=4 deadline=60000 lease=5986 times=8.074s searchable=yes
  script 1 tasks identity=71dd910df36f27c0a53e46fb43736a2e8aa670544fae64440f097b93220b0fe6 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b role=requester seed=9b069e63a911ffa5 kernels=pagerank.step size=8 verify=bisection steps=2 priorities=4 deadline=60000 lease=5986 times="12.784s 14.39s 19.365s" searchable=yes
  script 1 tasks identity=71dd910df36f27c0a53e46fb43736a2e8aa670544fae64440f097b93220b0fe6 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 role=requester seed=a6d8b83655d23748 kernels=pagerank.step size=8 verify=bisection steps=2 priorities=4 deadline=60000 lease=5986 times="7.888s 10.816s 15.483s" searchable=yes
  script 3 focus identity=9ba052d07e7e0e438b6ce4305b8e272d5941d68e892131f7fd3b8cfcea2f32b7 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=5076320315281714428 role=owner release=6 first=yes device=yes views=11.091s times="300ms 5.511s 7.424s" searchable=yes
  script 5 focus identity=550283f6840f04eff73d0a8cd6c3b92181b5fab8e73b39e7d907a1b21eb73f4e space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=5076320315281714428 role=member release=6 device=yes views=11.993s times=8.752s searchable=yes
  script 4 focus identity=fb832540146d442601db1ce1af8cb5ae273b813fb263bbba4c09a950cfad91b0 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=5076320315281714428 role=member release=6 device=yes views=15.317s times="4.477s 8.713s 9.093s" searchable=yes
  script 6 focus identity=e70d049ae64250117391dac42c8210b0b7595a1f169ed2cc5337799652922adc space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=5076320315281714428 role=member release=6 device=yes views=13.287s times="3.165s 3.397s 3.438s 4.207s 11.454s" searchable=yes
  script 2 focus identity=5c444902f0033b5d478562e4d7d6d76136d0a3d20175f8f06ee0ac14d9a48c07 space=3cd351c4ea63bd9b0a2e86a68a517a32f0a684db7495c501c9bc367d0fe3306b subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=5076320315281714428 role=admin release=6 device=yes views=10.557s times="3.756s 5.191s 8.755s" searchable=yes
  script 3 focus identity=9ba052d07e7e0e438b6ce4305b8e272d5941d68e892131f7fd3b8cfcea2f32b7 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=8160609486869193123 role=owner release=6 first=yes device=yes views=10.796s times="300ms 4.731s 9.593s" searchable=yes
  script 5 focus identity=550283f6840f04eff73d0a8cd6c3b92181b5fab8e73b39e7d907a1b21eb73f4e space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=8160609486869193123 role=member release=6 device=yes views=11.102s times="5.618s 9.541s" searchable=yes
  script 4 focus identity=fb832540146d442601db1ce1af8cb5ae273b813fb263bbba4c09a950cfad91b0 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=8160609486869193123 role=member release=6 device=yes views=15.035s times="3.8s 9.539s 12.831s 20.26s" searchable=yes
  script 6 focus identity=e70d049ae64250117391dac42c8210b0b7595a1f169ed2cc5337799652922adc space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=8160609486869193123 role=member release=6 device=yes views=11.46s times="3.006s 3.334s 3.395s 9.769s" searchable=yes
  script 2 focus identity=5c444902f0033b5d478562e4d7d6d76136d0a3d20175f8f06ee0ac14d9a48c07 space=3b6f576704e1eb41376a88da02e4b40b08a3032c8307c9285517df84fbbffc05 subjects=register users="80910e5400169f61cc5d95d4b1364b22efc64e5a622b3ffd89ae7af43cac298d 9b1be562e51ce11ba65c96012033387831972ee731bfb446d6edcb0046f62600 85429051de80843458081d1d2406131a983f8bb9f44df29042ea5bdb558b5822 ac04fe4233e34775b868402daadb394cfc4b1238cc05aacba7217ca911e5016f 77a16b6fb4ea8093d2bc989bf67401a251552a400583cf621573664830605b95" taste=8160609486869193123 role=admin release=6 device=yes views=11.098s times="3.329s 9.096s" searchable=yes
  fault slow 10.527s 14.459s hosts=5 factor=4 extra=241ms bandwidth=2e+06
  fault tab-crash 1.898s 10.12s hosts=1 after send nth=6 on=1 for=320.633675ms
  fault tab-crash 1.898s 10.12s hosts=2 after send nth=6 on=2 for=656.357486ms
  fault tab-crash 1.898s 10.12s hosts=3 after send nth=6 on=3 for=881.80374ms
  fault tab-crash 1.898s 10.12s hosts=5 after send nth=6 on=5 for=273.656004ms
  fault partial-partition 3.274s 10.849s from=6 to=1,3-4
  fault partial-partition 4.074s 10.849s from=5 to=6
  fault lost-disk 4.160466439s 4.254188207s hosts=5
  fault offline 2.869s 12.19s from=2,4 to=1-6
  fault offline 2.869s 5.998s from=3,5-6 to=1-6
  fault power-loss 10.470723515s 10.558256086s hosts=3,5-6
