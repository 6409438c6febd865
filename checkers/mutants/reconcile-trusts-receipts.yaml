about: A node pulls only from its active view, which may consist entirely of censors.
file: node/gossip/reconcile_schedule.go
find: "p.pull == nil && s.now >= p.backoffUntil"
replace: "p.pull == nil && p.link.First(s.log.ID) && s.now >= p.backoffUntil"
scenario: censors
seeds: 6
opens_to: censor
caught_by: delivery
silent: [policy, no-framing]
