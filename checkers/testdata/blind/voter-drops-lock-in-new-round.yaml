about: "A quorum precommits a checkpoint, but only one voter sees that and is then cut off. The others time out into the next round. They certify a second successor. The checkpoints conflict, and writes that were answered as final are not final."
file: node/internal/voting/ballot.go
find: "Round: round, Lock: b.own.Lock}"
replace: "Round: round}"
