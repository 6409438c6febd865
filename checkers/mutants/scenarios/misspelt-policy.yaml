about: An owner misspells the key that limits a grant. The node must deny the grant, not give unrestricted membership.
duration: 6s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: grant, with: {who: bob, role: member, polcy: [{types: [note]}]}, unchecked: true, reply: invalid}
  - {by: ann, do: grant, with: {who: bob, role: member, policy: [{typs: [note]}]}, unchecked: true, reply: invalid}
  - {by: ann, do: graph_create, with: {type: note, colour: red}, unchecked: true}  # no right depends on this key
  - {at: 3s, by: bob, do: graph_create, with: {type: secret}, reply: rights}
