about: A read marker is a plain watermark, so a message that arrives late with an older clock counts as read.
file: node/internal/apps/chat/unread.go
find: return reason < k.logIndex && log.Before(reason, k.logIndex)
replace: return log != nil
also:
  - file: node/internal/apps/chat/unread.go
    find: if k.logIndex < st.settleFrom {
    replace: if k == nil {
scenario: inbox-day
caught_by: convergence
property: convergence/chat-unread-exact
silent: [policy, delivery, durability]
