# The members who are not in the call are outsiders.
# It covers APP-MESSENGER, TASK-4.
about: The real Whisper model translates a call under loss. Each speaker's own device makes the captions.
nodes: 8
duration: 24s
sample: 8s
network: {jitter: 0.8, loss: 0.03, duplicate: 0.01, reorder: 0.05}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: callers, count: 3, kernel: newest, role: member, device: laptop}
  - {name: remote, count: 1, kernel: newest, role: member, device: laptop}
work:
  - {kind: calls, groups: [callers, remote], operations: 12, translate: speech.translate, claim: true}
faults:
  - {kind: hold, groups: [remote], begin: 6s, end: 7.2s}
  - {kind: lossy, groups: [remote], begin: 10s, end: 14s, loss: 0.2}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
