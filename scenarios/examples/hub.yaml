# A beacon without a client aggregates activity. It may sign digests and nothing else. When a revocation invalidates
# a message that a digest has counted, the message leaves the feed and that digest stops counting.
about: A beacon signs digests of activity, and a revocation takes one event back.
duration: 24s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member}
  - {name: server, count: 1, beacon: true, service: true}
faults:
  - {kind: partition, groups: [ann], begin: 10s, end: 16s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: grant, with: {who: server, role: member, policy: [{types: [Digest]}]}}
  - {by: bob, do: create_feed, with: {name: mine, scope: personal, digest_seconds: 1}, as: feed}
  - {by: bob, do: follow_element, with: {feed: $feed, element: $hall}}
  - {by: ann, do: follow_element, with: {feed: $feed, element: $feed}, reply: app-rule}
  - {at: 7s, by: ann, do: send_message, with: {channel: $hall, text: welcome, mentions: [bob]}}
  - {at: 9s, by: bob, do: mark_notifications_read}
  - {at: 11s, by: ann, do: revoke, with: {who: eve}}
  - {at: 12s, by: eve, do: send_message, with: {channel: $hall, text: concurrent}, reply: accepted}
assert:
  - {at: 8s, groups: [bob], view: view_hub, field: notifications.reason, equals: [mention, followed]}
  - {at: 15s, groups: [bob], view: view_hub, field: unread, equals: 1}
  - {at: 15s, groups: [bob], view: view_feed, with: {feed: $feed}, field: digests.total, equals: [3, 2, 1]}
  - {at: end, groups: [bob], view: view_hub, field: unread, equals: 0}
  - {at: end, groups: [bob], view: view_feed, with: {feed: $feed}, field: items.subject.title, equals: [welcome, hall]}
  - {at: end, groups: [bob], view: view_feed, with: {feed: $feed}, field: digests.exact, equals: [false, true, true]}
  - {at: end, groups: [ann], view: view_feed, with: {feed: $feed}, field: visible, equals: false}
