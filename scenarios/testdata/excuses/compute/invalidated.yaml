# A revocation invalidates an offer that the lottery had counted, so hosts may disagree on who is selected.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
steps:
  - {at: 1s, by: cat, do: consent, with: {on: true}}
  - {at: 2s, by: bob, do: cut}
  - {at: 3s, by: bob, do: consent, with: {on: true}}
  - {at: 3s, by: ann, do: revoke, with: {who: [bob]}}
  - {at: 6s, do: heal}
  - {at: 12s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 2, workers: 2}, reply: any}
