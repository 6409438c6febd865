about: A user allows only inference on a device, whose tab restarts. A public task of another kind then selects it.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: tab-crash, groups: [ann], begin: 5s, end: 6s, restart: {least: 500ms}}
steps:
  - {at: 2s, by: ann, do: consent, with: {on: true}}
  - {at: 3s, by: ann, do: set_terms, with: {kinds: [inference]}}
  - {at: 9s, by: ann, do: list_channels}
  - {at: 10s, by: bob, do: submit_task, with: {kernel: histogram.u32, quorum: 1, workers: 1, input: '020000000100000007000000'}, reply: any}
  - {at: 12s, by: ann, do: set_terms}
