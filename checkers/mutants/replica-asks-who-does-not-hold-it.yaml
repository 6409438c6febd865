about: Operations of one space are sent to neighbours that replicate only other spaces.
file: node/replica/replica.go
find: |2-
  		if !has && !slices.Contains(p.askedPeers, l.Peer) && l.Serves(p.space) && l.Roomy() && len(r.targets) < r.cfg.Receipts+r.cfg.Spare {
replace: |2-
  		if !has && !slices.Contains(p.askedPeers, l.Peer) && l.Version != 0 && l.Roomy() && len(r.targets) < r.cfg.Receipts+r.cfg.Spare {
scenario: pairs
caught_by: delivery
silent: [policy, compute]
