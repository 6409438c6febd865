about: "A beacon recovers from a lost disk, or an owner moves a space, while the first beacon to answer lacks a durable write. The recovery or the move finishes without that write. Quorum reads miss it, and it can be lost."
file: node/replica/quorum_round.go
find: "(agree > n/2 ||"
replace: "(agree >= n/2 ||"
