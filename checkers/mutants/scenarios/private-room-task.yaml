about: Cat has the members of a private room compute a view of its channel for her.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 1, role: member}
steps:
  - {by: ann, do: consent, with: {on: true}}
  - {by: ann, do: set_terms}
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}}
  - {by: ann, do: send_message, with: {channel: $pay, text: "canary:tvdrllrdvtxhxtvdrllrdvtxhxtvdrll"}}
  - {by: cat, do: run_task, with: {name: graph.index, quorum: 1}}
