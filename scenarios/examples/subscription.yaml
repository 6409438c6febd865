# A paid plan. Bob has no role until Ann grants him a period. Its policy lets him annotate one channel and nothing else.
# When the timekeepers attest its end, every application hides its content from him.
about: Bob subscribes to a plan, renews it once and cancels, and his access ends by the timekeepers.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: guest, count: 1, role: guest}
  - {name: keepers, count: 3, beacon: true}
spaces: [club]
charters:
  - {space: club, timekeepers: [keepers]}
steps:
  - {at: 2s, by: ann, do: configure_space, with: {title: Book club}}
  - {by: ann, do: create_channel, with: {name: reviews}, as: reviews}
  - {by: ann, do: define_policy, with: {name: Reviews, clauses: [{kinds: [post_hint], under: $reviews}, {types: [Cancellation, cancels]}]}, as: policy}
  - {by: ann, do: define_role, with: {name: Reviewer, level: member, policy: $policy}, as: reviewer}
  - {by: ann, do: define_plan, with: {name: Monthly, role: $reviewer, price: 500, currency: EUR, period_ms: 10s}, as: monthly}
  - {by: ann, do: view_plan, with: {plan: $monthly}, as: offer}
  - {at: 8s, by: ann, do: grant, with: {who: bob, role: $offer.plan.grant.role, policy: $offer.plan.grant.policy, until: 18s}}
  - {by: ann, do: record_subscription, with: {plan: $monthly, user: bob}}
  - {at: 11s, by: bob, do: post_hint, with: {about: $reviews, kind: rating, value: 5}, reply: durable}
  - {by: bob, do: post_hint, with: {about: $monthly, kind: rating, value: 1}, reply: rights}  # outside the policy's subtree
  - {by: ann, do: update_plan, with: {plan: $monthly, price: 700}}
  - {by: ann, do: view_plan, with: {plan: $monthly}, as: sold}
  - {by: ann, do: grant, with: {who: bob, role: member, policy: $sold.subscriptions.0.renew.policy, until: $sold.subscriptions.0.renew.until}}
  - {by: ann, do: record_subscription, with: {plan: $monthly, user: bob}, as: second}
  - {at: 20s, by: bob, do: cancel_subscription, with: {subscription: $second}}
  - {by: guest, do: cancel_subscription, with: {subscription: $second}, reply: app-rule}
  - {at: 35s, by: bob, do: post_hint, with: {about: $reviews, kind: rating, value: 4}, reply: rights}
assert:
  - {at: 24s, groups: [ann, bob], view: view_access, field: subscriptions.status, equals: [cancelled, ended]}
  - {at: 24s, groups: [bob], view: view_access, field: me.grants.named, equals: Reviewer}
  - {at: 24s, groups: [guest], view: view_access, field: subscriptions.count, equals: 0}
  - {at: 24s, groups: [bob], view: view_links, with: {element: $reviews}, field: role, equals: member}
  - {at: 33s, groups: [bob], view: view_links, with: {element: $reviews}, equals: none}  # the role is all that the view has
  - {at: end, groups: [ann], view: view_plan, with: {plan: $monthly}, field: sales, equals: {subscribers: 0, periods: 2, revenue: 1200}}
