about: A chunk is requested again after a fixed timeout, although the connection still carries it.
file: node/internal/content/chunk_requests.go
find: "q.IsOverdue(chunkTimeout, now)"
replace: "now >= q.SentAt()+chunkTimeout"
also:
  - file: node/internal/content/chunk_requests.go
    find: "q.isOverdue && (q.from.relayed() || !q.from.has || !q.IsCarried())"
    replace: "q.isOverdue"
  - file: node/internal/content/chunk_requests.go
    find: "owed < maxWindow && reason == wait.None"
    replace: "owed < relayWindow"
scenario: checkers/mutants/scenarios/photos-on-a-slow-link.yaml
caught_by: delivery
property: delivery/bounded-repeats
silent: [policy]
