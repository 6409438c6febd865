about: "A node pulls more than 16 times from a neighbour that stays connected, as on a lossy network or a fixed topology. That neighbour refuses all further pulls. A node with no other supplier stays behind."
file: node/gossip/reconcile_peer.go
find: "a.windowEnd, a.pullsServed, a.opsServed = now+syncTimeout, 0, 0"
replace: "a.windowEnd, a.opsServed = now+syncTimeout, 0"
