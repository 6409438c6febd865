about: What comes before its causes is refused for good, so that the verdict depends on the order of arrival.
file: node/journal/journal.go
find: "\tif refused {"
replace: "\tif refused || len(j.missing) > 0 {"
scenario: shufflers
nodes: 30
opens_to: shuffler
caught_by: agreement
silent: [no-framing, compute]
