# This scenario gives each group of workers one limit. Bursts of long jobs make queues form.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-2, NODE-2.
about: Users limit their devices by share, hours, battery and kind of job. Tasks have priorities and deadlines, and some are cancelled.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: office, count: 2, role: member, device: desktop}
  - {name: phones, count: 3, role: member, device: phone}
  - {name: choosy, count: 2, role: member, device: laptop}
work:
  - kind: tasks
    workers: [workers]
    requesters: [requesters]
    tasks: 48
    burst: 12
    size: 48
    steps: 16
    priorities: [0, 4, 9]
    deadline: 1m
    cancel: 0.2
    share: 0.25
    withdraw: 0.3
    once: true
  - kind: tasks # a run starts at 8h
    workers: [office]
    requesters: [requesters]
    tasks: 30
    quorum: 1
    deadline: 4s
    devices: [desktop]
    hours: [8h0m10s, 8h0m20s]
    once: true
  - kind: tasks
    workers: [phones]
    requesters: [requesters]
    tasks: 20
    quorum: 1
    deadline: 1m
    devices: [phone]
    battery: 0.5
    once: true
  - kind: tasks
    workers: [choosy]
    requesters: [requesters]
    tasks: 12
    size: 4
    kernels: [chat.classify]
    deadline: 1m
    kinds: [inference]
    once: true
faults:
  - {kind: tab-crash, groups: [workers, office, phones, choosy], begin: 8s, end: 28s, restart: {least: 300ms, most: 1s}}
