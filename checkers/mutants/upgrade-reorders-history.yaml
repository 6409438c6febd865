about: An upgrade gives the operations of the old charter times, so values and messages change their order.
file: node/internal/stamps/stamps.go
find: " || t.log.BeforeUpgrade(entry) {"
replace: " {"
scenario: rival-upgrades
caught_by: convergence
silent: [no-framing]
