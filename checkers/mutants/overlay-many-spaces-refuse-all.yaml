about: A node with six or more spaces refuses every inbound connection, so two such nodes never connect.
file: node/overlay/overlay.go
find: 'own := min(o.cfg.Dials*len(o.cfg.Spaces), o.cfg.Degree/2)'
replace: 'own := o.cfg.Dials * len(o.cfg.Spaces)'
scenario: many-spaces
set: {kernel: 2}
caught_by: delivery
seeds: 8
silent: [policy]
