# Ann appoints Bob while her tab is saving his demotion, which forbids that.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
placements:
  - {space: project, on: [servers]}
steps:
  - {at: 3s, by: ann, do: demote, with: {who: bob, role: member, epoch: 1}}
  - {at: 3s, by: ann, do: grant, with: {who: bob, role: owner}, reply: [any]}
