about: The first page of a feed is not rendered again when a digest arrives.
file: node/internal/apps/hub/listings.go
find: "l.digestChanges == x.digestChanges &&"
replace: ""
scenario: hub-day
caught_by: convergence
property: convergence/hub-views
silent: [policy, delivery, durability]
