# Right: what a subscription showed while another user was signed in does not exist for the user who opened it.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: den}, as: den}
  - {by: ann, do: create_room, with: {title: Den, kind: private, channel: $den}}
  - {by: ann, do: send_message, with: {channel: $den, text: For members}, as: message}
  - {at: 5s, by: bob, do: view_chat, with: {channel: $den, subscribe: true}}
  - {at: 6s, by: bob, do: sign_in, with: {seed: ann}}
  - {at: 8s, by: bob, do: sign_in, with: {seed: bob}}
  - {at: 9s, by: bob, do: add_reaction, with: {message: $message, emoji: a}, reply: denied}
