about: "A register has at least four writes, some of which arrived out of order, and the winning one is invalidated. An older value than the runner-up comes back. Which one depends on the order of arrival, so replicas diverge."
file: node/crdt/register.go
find: "if (*r.losers)[i].compare(l) < 0 {"
replace: "if (*r.losers)[0].compare(l) < 0 {"
