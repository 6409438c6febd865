about: "A user with an expiring grant has a delegate that writes concurrently with the grant's end and its renewal. Some node learns of the end first. That node does not restore the delegate's writes, while others keep them. Replicas diverge."
file: node/rights/continuity.go
find: "range s.withDelegates(s.rightsOps[k].targets) {"
replace: "range s.rightsOps[k].targets {"
