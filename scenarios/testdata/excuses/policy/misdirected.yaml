# A Byzantine host resends valid operations under the id of another space. A node must refuse them there.
duration: 12s
spaces: [project, guild]
groups:
  - {name: ann, count: 1, all: true, role: owner}
  - {name: bob, count: 2, all: true, role: member}
  - {name: eve, count: 1, all: true, liar: {kind: replayer}}
steps:
  - {by: ann, do: create_channel, with: {name: hall}}
  - {by: ann, do: create_channel, with: {name: yard}, space: guild}
