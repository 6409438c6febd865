# Without a model, Russian thanks and greetings are not flagged as questions, tasks or problems; no label is fine.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: send_message, with: {channel: $hall, text: Очень признательна за рецепт}}
  - {by: cat, do: send_message, with: {channel: $hall, text: "Салют честной компании"}}
  - {by: dan, do: send_message, with: {channel: $hall, text: Рад вас снова видеть}}
  - {by: ann, do: run_agent, with: {agent: triage, args: {channel: $hall}}}
assert:
  - {groups: [ann], view: view_channel, with: {channel: $hall}, field: messages.hints, lacks_match: ^(question|task|problem)$}
