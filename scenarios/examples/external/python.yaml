about: A set written in Python, through a partition and power losses. It has a bug, so most seeds fail.
nodes: 6
duration: 20s
groups:
  - {name: peers, command: [python3, set.py]}
work:
  - {kind: history, type: set, operations: 100}
faults:
  - {kind: offline, begin: 6s, end: 14s}
  - {kind: power-loss, share: 0.5, begin: 8s, end: 14s, times: 2}
