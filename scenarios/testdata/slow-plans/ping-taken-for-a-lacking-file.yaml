# After a partition, a holder answers several queued pings of a download at once. None of those answers may count as the lack of
# the file, or each one makes the download ask for its chunk again (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 1978120129694383
nodes: 13
hosts: 1-3,5,11
device: ""
builds:
  v0.1: c6f4ab3d158bdace9ab77b73c1c62594edf475701328103fbe06340740c7261b
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/bounded-repeats: host 5 asked host 11 again for chunk 0 of the file of operation 02b0fb13e1cf while their connection still carried the earlier answers (want at most 2 copies on their way, got 3)"
  nodes: 13
  duration: 14s
  sample: 3.5s
  network:
    kind: fixed
    latency: 78ms
    jitter: 0.16
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      all: true
      role: member
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: messenger
    - name: beacons
      count: 3
      kernel: 4
      all: true
      beacon: true
    - name: old
      count: 2
      build: v0.1
      later:
        - "6"
      all: true
      role: member
      device: laptop
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 6
    gossip: 1.182s
    receipts: 1
    rollback_window: 2.12s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: durability
      why: shrunk to what makes delivery fail
    - checker: linearizability
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      sealed: joined
    - space: lobby
      sealed: joined
plan: |
  calm 14s
  end 1m29.206s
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
  script 5 apps identity=af1282d438103fc29248bd59ffcdebbe4540694cb2952ca040e146bfb7e136c7 space=3c45a03c137fc355220a388ad9358a503e2c8f00b63692878581fed276a97661 apps="messenger ingest" role=owner others="787930fc058ed9fefa5a49519c7618963d438f3650f45d2ca7ab6fc6119d64a7 ce784897d02522ae8049a1a9ff0164fd783e1ca3ea0f48bba49e371a27863795 2924d3302fa274e85379e13325bc4c4f347ed774db1f2be90dc4d8da21d70178" first=true agents=true byzantine=false canaries=yes times="2.504s 2.674s 3.356s 3.46s 3.587s 3.677s 3.926s 4.03s 4.322s 4.901s 5.068s 5.581s 6.326s 6.692s 6.844s 7.123s 7.199s 7.275s 7.559s 7.946s 8.352s 9.021s 9.256s 9.661s 10.269s 10.276s 11.152s 11.67s 11.725s 11.989s 13.701s" closes=0.2 tokens=yes searchable=yes
  script 11 apps identity=43c183bd39b35562889030f532d29ff2205fe3fbea158d5fc5ec976032065c11 space=3c45a03c137fc355220a388ad9358a503e2c8f00b63692878581fed276a97661 apps="messenger ingest" role=member others="2924d3302fa274e85379e13325bc4c4f347ed774db1f2be90dc4d8da21d70178 4b1896d69d93174a64e832de6238b0d8da4e49cf8223a1c0b1a02aac0ba75cc9 787930fc058ed9fefa5a49519c7618963d438f3650f45d2ca7ab6fc6119d64a7" first=false agents=true byzantine=false canaries=yes times="2.331s 2.468s 2.645s 2.751s 3.913s 4.084s 4.116s 4.256s 4.357s 4.889s 5.019s 5.257s 5.618s 6.274s 6.407s 7.342s 7.572s 12.064s 12.26s 12.282s 12.619s 12.937s 13.05s 13.207s 13.289s 13.589s 13.814s" closes=0.2 tokens=yes searchable=yes
  script 3 apps identity=23943da02c89c782e3e3a3aa398ebd46a90c84f3e1471f0a4a8a26dddff23d77 space=3c45a03c137fc355220a388ad9358a503e2c8f00b63692878581fed276a97661 apps="messenger ingest" role=member others="4b1896d69d93174a64e832de6238b0d8da4e49cf8223a1c0b1a02aac0ba75cc9 787930fc058ed9fefa5a49519c7618963d438f3650f45d2ca7ab6fc6119d64a7 ce784897d02522ae8049a1a9ff0164fd783e1ca3ea0f48bba49e371a27863795" first=false agents=false byzantine=true canaries=yes times="2.501s 4.886s 4.898s 5.423s 5.683s 5.915s 6.055s 6.292s 6.323s 7.226s 7.252s 7.428s 7.489s 7.922s 8.008s 8.588s 9.132s 9.152s 9.604s 10.526s 10.722s 10.83s 11.032s 11.093s 11.971s 12.015s 13.699s" closes=0.2 tokens=yes searchable=yes
  fault partition 5.226s 10.148s from=2-4,9,11-13 to=1,5-8,10
  fault partition 9.9s 12.9s from=6,11,13 to=1-5,7-10,12
