about: A node ignores the operations of kinds that its release does not know.
file: node/receive.go
find: "\t\tfor _, e := range n.journal.ReceiveFor(log, peer, b, n.out) {"
replace: "\t\tif o, err := n.cfg.Store.Open(b); err == nil && !n.cfg.Kernel.Known(o) {\n\t\t\tcontinue\n\t\t}\n\t\tfor _, e := range n.journal.ReceiveFor(log, peer, b, n.out) {"
scenario: old-relays
opens_to: later-release
caught_by: compatibility
property: compatibility/unknown-kept
says: this build drops later.poll operations
silent: [no-framing, agreement]
