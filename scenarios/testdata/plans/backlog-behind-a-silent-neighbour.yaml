# One neighbour drops the request for the oldest write of a backlog, and another stays silent. That write must be retried, or the
# others wait behind it although the windows have room (durability/durable-latency).
lgos-sim-plan: 1
seed: 967643905667445
nodes: 5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 25769803795 (graph_set), which host 1 accepted at 16.77703483s, did not become durable in time (want within 22.06s, got 22.51s)"
  nodes: 5
  duration: 16.841s
  sample: 8.4205s
  network:
    kind: regions
    jitter: 0.34
    reorder: 0.02
    bandwidth: true
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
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
      device: phone
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: hoarder
        orphans: 90
        bytes: 61440
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
    - name: people-3
      count: 1
      all: true
      role: admin
      device: phone
  node:
    kernel: 6
    limits:
      journal_refused: 2
      broadcast_announcements: 1
      broadcast_leaders: 1
      replica_debts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: kept
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: in so small a run, one restart of an author can cost most of the replies
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 16.841s
  end 1m42.34092s
  sample 8.4205s
  sample 16.841s
  sample 25.2615s
  sample 33.682s
  sample 42.1025s
  sample 50.523s
  sample 58.9435s
  sample 1m7.364s
  sample 1m15.7845s
  sample 1m24.205s
  sample 1m32.6255s
  sample 1m41.046s
  script 5 history identity=3ee783d0058f03e3570d1dc80e768173c6c4e7424d0da34e49ecd6c63d62d0f8 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 type=register keys=1 reads=0.63 first=1 times=5.531s creates=yes searchable=yes
  script 4 history identity=d5f4462dfe5c19acce2510fc8604327c291df33bdcadcf61479e03cc8df71b46 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 type=register keys=1 reads=0.63 first=3 times="3.516s 8.165s" searchable=yes
  script 5 focus identity=3ee783d0058f03e3570d1dc80e768173c6c4e7424d0da34e49ecd6c63d62d0f8 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 subjects=register users="f9ced60bc246fca56fd1260387b1c0fa8bddace5193f38c565ea6e2d4ac2b330 e0b40e276fc025a48871f760e02bc321677c01d239e66a0563f0da2059ccaeb2 f565d90ac83a1c5683e169830ed374e4a23045dbe11dc17caf579aedadba6b02 635d11973b83690d0dec96e723244b2d0e2ff019e632fbcb9f87bd184009884d" taste=18030037265327178919 role=owner release=6 first=yes device=yes views=7.31s times="300ms 5.112s 11.982s 11.984s 13.201s 16.265s 16.77s" searchable=yes
  script 3 focus identity=5a5847db2135842ab970cced4d377501b4920ed667275c46103ce2de895f0486 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 subjects=register users="f9ced60bc246fca56fd1260387b1c0fa8bddace5193f38c565ea6e2d4ac2b330 e0b40e276fc025a48871f760e02bc321677c01d239e66a0563f0da2059ccaeb2 f565d90ac83a1c5683e169830ed374e4a23045dbe11dc17caf579aedadba6b02 635d11973b83690d0dec96e723244b2d0e2ff019e632fbcb9f87bd184009884d" taste=18030037265327178919 role=member release=6 device=yes views=9.693s times="3.729s 7.155s 7.781s 8.799s 11.982s 11.983s 12.685s 14.864s 16.768s" searchable=yes
  script 4 focus identity=d5f4462dfe5c19acce2510fc8604327c291df33bdcadcf61479e03cc8df71b46 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 subjects=register users="f9ced60bc246fca56fd1260387b1c0fa8bddace5193f38c565ea6e2d4ac2b330 e0b40e276fc025a48871f760e02bc321677c01d239e66a0563f0da2059ccaeb2 f565d90ac83a1c5683e169830ed374e4a23045dbe11dc17caf579aedadba6b02 635d11973b83690d0dec96e723244b2d0e2ff019e632fbcb9f87bd184009884d" taste=18030037265327178919 role=member release=6 device=yes views=8.356s times="2.011s 6.199s 7.212s 8.201s 10.021s 11.984s 12.658s 14.968s" searchable=yes
  script 1 focus identity=b6347873cc84b0c81c2974740e08713d82577ddb8550c13feb0ded217e75a858 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 subjects=register users="f9ced60bc246fca56fd1260387b1c0fa8bddace5193f38c565ea6e2d4ac2b330 e0b40e276fc025a48871f760e02bc321677c01d239e66a0563f0da2059ccaeb2 f565d90ac83a1c5683e169830ed374e4a23045dbe11dc17caf579aedadba6b02 635d11973b83690d0dec96e723244b2d0e2ff019e632fbcb9f87bd184009884d" taste=18030037265327178919 role=admin release=6 device=yes views=7.295s times="7.852s 11.982s 11.983s 12.362s 13.614s 13.729s 14.929s 16.769s" searchable=yes
  script 5 races identity=3ee783d0058f03e3570d1dc80e768173c6c4e7424d0da34e49ecd6c63d62d0f8 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 release=6 within=5ms spare=13.4728s peers="3 4 1" devices="" times="4.997s 5.443s" same=yes searchable=yes
  script 3 races identity=5a5847db2135842ab970cced4d377501b4920ed667275c46103ce2de895f0486 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 release=6 within=5ms spare=13.4728s peers="4 1 5" devices="" times=6.732s same=yes searchable=yes
  script 4 races identity=d5f4462dfe5c19acce2510fc8604327c291df33bdcadcf61479e03cc8df71b46 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 release=6 within=5ms spare=13.4728s peers="1 5 3" devices="" times="2.473s 5.773s 9.822s 13.882s" same=yes searchable=yes
  script 1 races identity=b6347873cc84b0c81c2974740e08713d82577ddb8550c13feb0ded217e75a858 space=afac6126f1df132309e7692a5981146e8a7a57ddf2e7fc70839a35ad8a9a5312 release=6 within=5ms spare=13.4728s peers="5 3 4" devices="" times="3.697s 7.703s 9.158s 13.571s" same=yes searchable=yes
  fault offline 4.362s 8.351s from=3-4 to=1-5
  fault partition 8.351s 12.34s from=1 to=2-5
  fault partition 12.34s 16.329s from=4-5 to=1-3
