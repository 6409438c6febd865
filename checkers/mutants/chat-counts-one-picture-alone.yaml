about: Of the subscriptions to a chat only those to one picture are counted, so that there is no end to them.
file: node/app/chat/view.go
find: "watched += len(cv.requests)"
replace: "watched = len(cv.requests)"
scenario: clumsy
caught_by: convergence
silent: [policy, compute, delivery, durability]
