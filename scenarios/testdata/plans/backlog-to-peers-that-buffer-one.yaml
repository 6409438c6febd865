# The peers keep only one operation that waits for its parents, and drop the rest of what comes out of order. They must pull the gap.
# Requests for one parent after another would make a backlog cross its author's slow uplink seven times (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 2224488073190070
nodes: 6
hosts: 1-3,5-6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with delivery/backlog-drains: host 5 took too long to make durable the 54378 bytes that it had written by 17.72s, over an uplink of 128 kbit/s, which carried 398918 bytes for them (want within 23.595s, got 24.932s)"
  nodes: 6
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.26
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: laptop
      index: true
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 256 kbit/s
  node:
    kernel: 6
    gone: 1
    broadcast:
      timeout: 1.134s
      unbatched: true
      threshold: 1
    limits:
      journal_waiting: 1
      replica_debts: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: kept
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 20s
  end 3m7.62088s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  script 2 graph identity=c83ab0a7078ec1ca341977f21a9657a2254147880be5a77ae7aefb175095f03b space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="" drafts=0.29 searchable=yes
  script 3 graph identity=867cbc0e7f859f58818bef205f46dddd92898f06738bfb9ecacb6ff2e8c07d3b space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="" drafts=0.29 searchable=yes
  script 1 graph identity=581e53213afa8048f06e1ebc6ad5230a72d5a272459c49028aa03efc9068c5ae space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="3.599s 3.721s 4.084s 4.098s 6.768s 9.996s 10.682s 12.365s 14.343s 19.828s" drafts=0.29 searchable=yes
  script 6 graph identity=7e822482c0c0eb43d9bf115a0d815ff4f3bd554e941e5db8bd3cd3799bd87849 space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="2.251s 2.444s 6.796s 9.717s 11.656s 12.239s 13.972s 15.904s 19.134s 19.186s 19.386s" drafts=0.29 searchable=yes
  script 5 graph identity=063061284ef59abe48d5e20959124b0e4b6005cbfeb6ff5ffbbb702a8a6dced6 space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="15.557s 17.814s 19.489s" drafts=0.29 searchable=yes
  script 2 races identity=c83ab0a7078ec1ca341977f21a9657a2254147880be5a77ae7aefb175095f03b space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 release=6 within=5ms spare=16s peers="3 1 6 4 5" devices="" times=7.099s searchable=yes
  script 1 races identity=581e53213afa8048f06e1ebc6ad5230a72d5a272459c49028aa03efc9068c5ae space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 release=6 within=5ms spare=16s peers="6 4 5 2 3" devices="" times=15.286s searchable=yes
  script 6 races identity=7e822482c0c0eb43d9bf115a0d815ff4f3bd554e941e5db8bd3cd3799bd87849 space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 release=6 within=5ms spare=16s peers="4 5 2 3 1" devices="" times="6.429s 7.347s 9.268s 9.424s 10.539s 10.806s" searchable=yes
  script 5 races identity=063061284ef59abe48d5e20959124b0e4b6005cbfeb6ff5ffbbb702a8a6dced6 space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 release=6 within=5ms spare=16s peers="2 3 1 6 4" devices="" times="" searchable=yes
  script 5 broadcasts identity=063061284ef59abe48d5e20959124b0e4b6005cbfeb6ff5ffbbb702a8a6dced6 space=422201a5a3a2b426c6e923f1c128a294f753509212d7dbc7c8c75c727c1a22b5 times="10.339s 10.541s 10.743s 11.349s 11.652s 11.854s 11.955s 12.056s 12.258s 12.46s 12.864s 13.268s 13.47s 13.773s 14.278s 14.379s 14.682s 14.884s 16.096s 16.298s 16.399s 16.601s 16.702s 17.005s 17.207s 17.51s" bytes=1777 searchable=yes
  fault sleep 7.353521151s 10.535021151s hosts=2
  fault sleep 7.126702674s 10.308202674s hosts=3
  fault lossy 4.412s 12.813s hosts=2-3 loss=0.69
  fault offline 9.531s 17.72s from=4-5 to=1-6
