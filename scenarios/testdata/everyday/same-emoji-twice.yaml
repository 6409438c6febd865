# A heart with and without the invisible variation selector is one reaction: it counts, repeats and is removed as one.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: we won}, as: news}
  - {by: bob, do: add_reaction, with: {message: $news, emoji: "\u2764"}}
  - {by: cat, do: add_reaction, with: {message: $news, emoji: "\u2764\uFE0F"}}
  - {by: cat, do: add_reaction, with: {message: $news, emoji: "\u2764"}, reply: denied}
  - {by: cat, do: view_channel, with: {channel: $hall}}
  - {at: 10s, by: bob, do: remove_reaction, with: {message: $news, emoji: "\u2764\uFE0F"}}
assert:
  - {at: 9s, view: view_channel, with: {channel: $hall}, field: messages.0.reactions.0.emoji, equals: "\u2764\uFE0F"}
  - {at: 9s, view: view_channel, with: {channel: $hall}, field: messages.0.reactions.0.count, equals: 2}
  - {view: view_channel, with: {channel: $hall}, field: messages.0.reactions.0.count, equals: 1}
