# This scenario has workers of old releases, which win the lottery and stay silent. Rounds then stay open until a timeout, so that crashes
# and withdrawals of consent fall between commitment and reveal.
# It covers SEC-3, TASK-1..3, VER-4, I23, I26.
about: Workers and requesters crash between commitment and reveal. Nodes of releases 1 and 2 forward such tasks but never run them.
nodes: 14
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 4, role: member, device: laptop}
  - {name: liars, count: 1, all: true, role: member, device: laptop, liar: {kind: lying-worker}}
  - {name: copiers, count: 1, all: true, role: member, device: laptop, liar: {kind: copier, commit_reveal: true}}
  - {name: first, count: 1, kernel: 1, role: member, device: laptop}
  - {name: second, count: 1, kernel: 2, role: member, device: laptop}
work:
  - kind: compute
    lenders: [lenders, first, second, liars, copiers]
    givers: [owners]
    tasks: 22
    workers: 5
    withdraw: 0.3
    commit_reveal: true
faults:
  - {kind: tab-crash, groups: [lenders, owners], begin: 5s, end: 19s, times: 2, restart: {least: 300ms, most: 1.5s}}
