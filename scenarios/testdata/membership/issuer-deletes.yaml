# A user can delete a message that they wrote on their linked phone.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
  - {name: phone, count: 1}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: phone, role: member}}
  - {at: 5s, by: phone, do: send_message, with: {channel: $hall, text: sent from my pocket}, as: oops}
  - {at: 8s, by: bob, do: delete_message, with: {message: $oops}}
assert:
  - {query: 'Message | count', equals: 0}
