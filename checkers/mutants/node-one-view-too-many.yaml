about: A node takes one subscription more than it says it answers.
file: node/subscriptions.go
find: if n.subscriptionCount() >= maxSubscriptions {
replace: if n.subscriptionCount() > maxSubscriptions {
scenario: clumsy
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
