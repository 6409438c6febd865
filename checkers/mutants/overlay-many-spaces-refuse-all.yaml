about: A node that holds six spaces or more refuses every connection that others open, so that two such nodes never meet.
file: node/overlay/overlay.go
find: 'own := min(o.cfg.Dials*len(o.cfg.Spaces), o.cfg.Degree/2)'
replace: 'own := o.cfg.Dials * len(o.cfg.Spaces)'
scenario: many-spaces
set: {kernel: 2}
caught_by: delivery
seeds: 8
silent: [policy]
