# Read and unread, attachments and projects. go doc ./node/internal/apps/chat describes the views.
about: Ann reads a channel while Bob writes behind a partition. His message has an older clock, and still arrives unread.
duration: 30s
network: {latency: 40ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 3, role: member}
faults:
  - {kind: partition, groups: [bob], begin: 5s, end: 14s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: set_channel_project, with: {channel: $hall, name: launch}}
  - {at: 6s, by: bob, do: send_message, with: {channel: $hall, text: anybody there, mentions: [$ann]}}
  - {at: 6s, by: cat, do: send_message, with: {channel: $hall, text: here is the plan}, as: plan}
  - at: 7s
    by: cat
    do: add_attachment
    with: {message: $plan, name: plan.txt, media_type: text/plain, size: 0, hash: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855}
  - {at: 8s, by: cat, do: send_message, with: {channel: $hall, text: any comments}, as: question}
  - at: 10s
    by: ann
    do: add_attachment
    with: {message: $plan, name: other.txt, media_type: text/plain, size: 0, hash: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855}
    reply: app-rule  # not her message, though she owns the space
  - {at: 12s, by: ann, do: mark_chat_read, with: {channel: $hall}}
  - {at: 13s, by: ann, do: mark_chat_read, with: {channel: $hall}, reply: no-change}
  - {at: 29s, by: ann, do: mark_chat_unread, with: {message: $question}}
assert:
  - {at: 12s, groups: [ann], view: view_inbox, field: unread, equals: 2}
  - {at: 13s, groups: [ann], view: view_inbox, field: unread, equals: 0}
  - {at: 29s, groups: [ann], view: view_inbox, field: unread_mentions, equals: 1}
  - {at: 29s, groups: [ann], view: view_channel, with: {channel: $hall}, field: messages.2, contains: {text: any comments, unread: false}}
  - {groups: [ann], view: view_channel, with: {channel: $hall}, field: messages, contains: {text: anybody there, unread: true}}
  - {groups: [ann], view: view_chat_project, with: {name: launch}, field: unread, equals: 2}
  - {groups: [ann], view: view_message, with: {message: $question, before: 1}, field: earlier, equals: 1}
  - {groups: [ann], view: view_message, with: {message: $plan, after: 2}, field: messages, contains: {text: any comments}}
  # Ann's marker is hers alone.
  - {groups: [bob], view: view_inbox, field: unread, equals: 2}
  - {groups: [bob], view: view_chat_participant, with: {who: $cat}, field: sent.0.attachments.name, equals: plan.txt}
