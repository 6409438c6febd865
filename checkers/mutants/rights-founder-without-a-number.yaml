about: A founding admin that has only read so far may not delete what others wrote.
file: node/rights/roster.go
find: |-
  return r.index.founderRole(identity)
replace: |-
  return None
scenario: chat-day
caught_by: convergence
silent: [policy, compute]
