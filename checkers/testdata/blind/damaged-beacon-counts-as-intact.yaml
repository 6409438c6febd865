about: "A beacon restarts with a damaged record whose operations have no stored descendants. It joins quorums at once without what it had acknowledged, so a quorum read misses a durable write."
file: node/replica/beacon.go
find: "case j.Damaged() > 0 || s.log.Waits():"
replace: "case j.Damaged() > 0 && s.log.Waits():"
