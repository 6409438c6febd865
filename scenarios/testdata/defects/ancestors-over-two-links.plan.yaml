# A beacon of v0.7 must fetch a write's large ancestors from the writer, over two lossy links (availability/quorum-serves).
lgos-sim-plan: 1
seed: 2
luck: 10
nodes: 3
device: cpu
builds:
  v0.7: 48c2f1cde602aae238957458ff0a8f2d2028f4c7fe4fa146003503a931c4604e
scenario:
  name: ancestors-from-behind-a-cut
  about: A write's large ancestors come from an author who is cut off from the beacon, over a lossy link.
  nodes: 3
  duration: 40s
  sample: 6.666666666s
  network:
    kind: fixed
    latency: 100ms
    jitter: 0.1
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      build: v0.7
      role: owner
    - name: bob
      count: 1
      build: v0.7
      role: member
    - name: beacon
      count: 1
      build: v0.7
      beacon: true
  work:
    - kind: broadcasts
      groups:
        - ann
      operations: 12
      begin: 3s
      every: 100ms
      bytes: 24576
  faults:
    - kind: partial-partition
      groups:
        - ann
      begin: 2s
      end: 40s
      to:
        - beacon
    - kind: partial-partition
      groups:
        - ann
      begin: 2s
      end: 15s
      to:
        - bob
  node:
    kernel: 6
  steps:
    - {at: 17s, by: bob, do: graph_create, with: {type: note}, line: 14}
    - {at: 19s, by: bob, do: graph_create, with: {type: note}, line: 14}
    - {at: 21s, by: bob, do: graph_create, with: {type: note}, line: 14}
    - {at: 24s, by: bob, do: graph_create, with: {type: note}, line: 14}
  placements:
    - space: project
      "on":
        - beacon
      beacons: 1
plan: |
  calm 40s
  end 1m59.288s
  sample 6.666666666s
  sample 13.333333332s
  sample 19.999999998s
  sample 26.666666664s
  sample 33.33333333s
  sample 39.999999996s
  sample 46.666666662s
  sample 53.333333328s
  sample 59.999999994s
  sample 1m6.66666666s
  sample 1m13.333333326s
  sample 1m19.999999992s
  sample 1m26.666666658s
  sample 1m33.333333324s
  sample 1m39.99999999s
  sample 1m46.666666656s
  sample 1m53.333333322s
  script 3 broadcasts identity=9ccbb93bec816fc0faeabc4ed3782e70afdc4f958c537cb42e632733b8ca23da space=1a1762bb9cce154c54df2326023ae796273f5df5f906348629d485dc0447f53a times="3s 3.1s 3.2s 3.3s 3.4s 3.5s 3.6s 3.7s 3.8s 3.9s 4s 4.1s" bytes=24576
  script 1 step name=line-14 line=14 times=17s space=project do=graph_create with="{\"type\":\"note\"}"
  script 1 step name=number-2 line=14 times=19s space=project do=graph_create with="{\"type\":\"note\"}"
  script 1 step name=number-3 line=14 times=21s space=project do=graph_create with="{\"type\":\"note\"}"
  script 1 step name=number-4 line=14 times=24s space=project do=graph_create with="{\"type\":\"note\"}"
  fault partial-partition 2s 40s from=3 to=2
  fault partial-partition 2s 15s from=3 to=1
