about: Tasks run in a sealed space while a newcomer joins, a worker is removed, and a stranger signs in on members' devices.
duration: 60s
spaces: [main]
charters: [{space: main, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: cat, count: 1, role: member, device: laptop}
  - {name: newcomer, count: 1, device: laptop}
  - {name: eve, count: 1}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: "hello canary:beforethenewcomerjoinedthisspace"}, as: hello}
  - {by: bob, do: consent, with: {on: true}}
  - {by: bob, do: set_terms}
  - {by: ann, do: grant, with: {who: [newcomer], role: member}}
  # The newcomer's index lacks the message, although Bob can read it.
  - {at: 9s, by: newcomer, do: run_task, with: {name: graph.index, quorum: 1}, as: partial}
  - {at: 12s, by: newcomer, do: search_index, with: {index: $partial.output, words: hello}, as: nothing}
  # Ann's index has it, so the newcomer cannot be the second worker.
  - {at: 13s, by: newcomer, do: consent, with: {on: true}}
  - {by: newcomer, do: set_terms}
  - {at: 16s, by: ann, do: run_task, with: {name: graph.index, quorum: 2, deadline: 3s}, reply: deadline}
  - {at: 20s, by: ann, do: run_task, with: {name: graph.index, quorum: 1}, as: whole}
  - {at: 26s, by: ann, do: search_index, with: {index: $whole.output, words: hello}, as: found}
  # Cat is drawn while her tab is down, and is removed before it is back. Ann restarts, so that she has no stale link.
  - {at: 27s, by: cat, do: consent, with: {on: true}}
  - {by: cat, do: set_terms}
  - {at: 30s, by: cat, do: crash}
  - {at: 30s, by: ann, do: crash}
  - {at: 30.2s, by: ann, do: restart}
  - {at: 31s, by: ann, do: run_task, with: {name: chat.classify, input: ["canary:catwasremovedbeforeshegotthisjob"], quorum: 3, deadline: 9s}, reply: deadline}
  - {at: 32s, by: ann, do: revoke, with: {who: [cat]}}
  - {at: 33s, by: cat, do: restart}
  # Nothing is computed under Eve's name. The tasks survive Ann's restart, and end when Bob is back.
  - {at: 41s, by: bob, do: sign_in, with: {seed: eve}}
  - {at: 42s, by: ann, do: run_task, with: {name: chat.classify, input: ["canary:evemustnotseetheinputofthistaskk"], quorum: 2}, as: private, reply: accepted}
  - {at: 43s, by: ann, do: crash}
  - {at: 44s, by: ann, do: restart}
  - {at: 46s, by: ann, do: task_status, with: {task: $private.task}}
  - {at: 47s, by: ann, do: submit_task, with: {kernel: chat.classify, input: ["canary:norshouldsheseethatofapublictask"], quorum: 2, workers: 3}}
  - {at: 52s, by: bob, do: sign_in, with: {seed: bob}}
assert:
  - {step: nothing, field: elements, equals: []}
  - {step: found, field: elements, equals: [$hello]}
  - {metric: private tasks settled, equals: 3}
  - {metric: public tasks settled, equals: 1}
