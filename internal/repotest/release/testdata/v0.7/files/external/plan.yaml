lgos-sim-plan: 1
seed: 1
nodes: 3
device: auto
scenario:
  name: stored-external
  about: A set written in Python, through a crash.
  nodes: 3
  duration: 6s
  sample: 1s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: peers
      command:
        - python3
        - -S
        - set.py
      later_commands:
        - - python3
          - -S
          - set.py
          - restarted
  work:
    - kind: history
      groups:
        - peers
      type: set
      operations: 20
  faults:
    - kind: tab-crash
      hosts: "1"
      begin: 2s
      end: 3s
      restart:
        least: 1s
  node:
    kernel: 6
  data_folder: /tmp/wa/TestSnapshotRelease135043885/002
plan: |
  calm 6s
  end 1m22.209s
  sample 1s
  sample 2s
  sample 3s
  sample 4s
  sample 5s
  sample 6s
  sample 7s
  sample 8s
  sample 9s
  sample 10s
  sample 11s
  sample 12s
  sample 13s
  sample 14s
  sample 15s
  sample 16s
  sample 17s
  sample 18s
  sample 19s
  sample 20s
  sample 21s
  sample 22s
  sample 23s
  sample 24s
  sample 25s
  sample 26s
  sample 27s
  sample 28s
  sample 29s
  sample 30s
  sample 31s
  sample 32s
  sample 33s
  sample 34s
  sample 35s
  sample 36s
  sample 37s
  sample 38s
  sample 39s
  sample 40s
  sample 41s
  sample 42s
  sample 43s
  sample 44s
  sample 45s
  sample 46s
  sample 47s
  sample 48s
  sample 49s
  sample 50s
  sample 51s
  sample 52s
  sample 53s
  sample 54s
  sample 55s
  sample 56s
  sample 57s
  sample 58s
  sample 59s
  sample 1m0s
  sample 1m1s
  sample 1m2s
  sample 1m3s
  sample 1m4s
  sample 1m5s
  sample 1m6s
  sample 1m7s
  sample 1m8s
  sample 1m9s
  sample 1m10s
  sample 1m11s
  sample 1m12s
  sample 1m13s
  sample 1m14s
  sample 1m15s
  sample 1m16s
  sample 1m17s
  sample 1m18s
  sample 1m19s
  sample 1m20s
  sample 1m21s
  sample 1m22s
  script 1 history type=set keys=1 reads=0.5 first=1 times="2.12s 2.423s 2.615s 3.327s 3.532s 3.987s 5.514s 5.572s 5.592s 5.637s"
  script 2 history type=set keys=1 reads=0.5 first=11 times="2.064s 2.474s 3.023s 3.133s 4.416s"
  script 3 history type=set keys=1 reads=0.5 first=16 times="2.04s 2.42s 4.301s 5.471s 5.872s"
  fault tab-crash 2s 3s hosts=1
