# Right: Bob consents again, and loses power just after the reply. He then works on the task for which he is selected.
duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member}
faults:
  - {kind: power-loss, groups: [bob], begin: 5020ms, end: 5421ms, restart: {least: 400ms, most: 400ms}}
steps:
  - {at: 2s, by: bob, do: consent, with: {on: true}}
  - {at: 3s, by: bob, do: consent, with: {on: false}}
  - {at: 4987ms, by: bob, do: consent, with: {on: true}, reply: any}
  - {at: 7s, by: ann, do: submit_task, with: {kernel: histogram.u32, quorum: 1, workers: 1, input: '020000000100000007000000'}, reply: any}
