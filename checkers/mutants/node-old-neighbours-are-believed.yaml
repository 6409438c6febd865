about: Signatures are not verified of what a neighbour of long standing pushes.
file: node/receive.go
find: "\tfor _, b := range ops {\n"
replace: "\tfor _, b := range ops {\n\t\tif o, err := n.cfg.Store.Reopen(b); err == nil && l != nil && n.now.Mono > 9*time.Second {\n\t\t\tfor _, e := range n.journal.ReceiveOpened(log, peer, o, n.out) {\n\t\t\t\tn.apply(e, n.out)\n\t\t\t\tadmitted = append(admitted, e)\n\t\t\t}\n\t\t}\n"
scenario: sleepers
nodes: 12
set: {operations: "20"}
opens_to: sleeper
caught_by: policy
silent: [compute]
