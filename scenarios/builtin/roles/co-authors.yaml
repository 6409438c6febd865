# This scenario has clients type after text whose authors are revoked meanwhile. The revoked authors' text must go and the text after it
# must stay, in whichever order a node receives the two.
# It covers VM-3, VM-4, SEC-1, APP-EDITOR.
about: Both sides of a partition edit one text while owners revoke the authors.
nodes: 24
duration: 16s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: authors, count: 12, role: member}
work:
  - {kind: typing, groups: [owners, authors], edits: 600}
  - {kind: roles, of: [authors], changes: 16, revoke: 0.8}
faults:
  - {kind: partition, share: 0.5, begin: 3s, end: 12s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
