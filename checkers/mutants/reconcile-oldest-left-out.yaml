about: The walk back from the asker's heads ends one operation early.
file: node/journal/missing.go
find: "> count;"
replace: "> count+1;"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
