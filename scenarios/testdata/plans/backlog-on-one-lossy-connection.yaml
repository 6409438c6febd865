# A backlog of 2.5 MB has one connection, which loss limits to about 34 kB a second. No node can move it within the plain deadline
# (delivery/timely-delivery), so the deadline must include the time that its bytes need.
lgos-sim-plan: 1
seed: 1
nodes: 2
device: auto
scenario:
  name: lossy-pair
  about: A backlog crosses one distant connection that loses packets.
  nodes: 2
  duration: 20s
  sample: 3.333333333s
  network:
    kind: fixed
    latency: 150ms
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      role: owner
      device: laptop
    - name: people
      count: 1
      role: member
      device: laptop
  work:
    - kind: broadcasts
      groups:
        - people
      operations: 100
      begin: 5s
      every: 100ms
      bytes: 24576
  faults:
    - kind: offline
      groups:
        - people
      begin: 4s
      end: 18s
  node:
    kernel: 6
    receipts: 1
  durable: 1e-12
  tail: 2m0s
  enforce:
    - none
plan: |
  calm 20s
  end 2m20s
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
  sample 1m43.541333333s
  sample 1m46.874666666s
  sample 1m53.541333332s
  sample 2m6.874666664s
  script 1 broadcasts identity=9332a50deb3673d1930b4ccfbb334dfd86630598310b42867767413111cbbd76 space=bbe66098ff0139e1d823d878f47c8214abb2c956639cb98fa80b68697fd4f938 times="5s 5.1s 5.2s 5.3s 5.4s 5.5s 5.6s 5.7s 5.8s 5.9s 6s 6.1s 6.2s 6.3s 6.4s 6.5s 6.6s 6.7s 6.8s 6.9s 7s 7.1s 7.2s 7.3s 7.4s 7.5s 7.6s 7.7s 7.8s 7.9s 8s 8.1s 8.2s 8.3s 8.4s 8.5s 8.6s 8.7s 8.8s 8.9s 9s 9.1s 9.2s 9.3s 9.4s 9.5s 9.6s 9.7s 9.8s 9.9s 10s 10.1s 10.2s 10.3s 10.4s 10.5s 10.6s 10.7s 10.8s 10.9s 11s 11.1s 11.2s 11.3s 11.4s 11.5s 11.6s 11.7s 11.8s 11.9s 12s 12.1s 12.2s 12.3s 12.4s 12.5s 12.6s 12.7s 12.8s 12.9s 13s 13.1s 13.2s 13.3s 13.4s 13.5s 13.6s 13.7s 13.8s 13.9s 14s 14.1s 14.2s 14.3s 14.4s 14.5s 14.6s 14.7s 14.8s 14.9s" bytes=24576
  fault offline 4s 18s from=1 to=1-2
