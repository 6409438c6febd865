# This scenario has clients type where the character that anchors a mark was deleted.
# It covers VM-3, APP-EDITOR.
about: Clients delete the first or last character of a mark and type there. Bold text must grow, and links must not.
nodes: 12
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: typing, groups: [people], authors: 3, edits: 320, boundaries: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
