about: A close names commitments of devices that the lottery did not select.
file: node/compute/round_requester.go
find: "t.winners[e.Op.Device] && "
replace: ""
scenario: commit-reveal
caught_by: compute
property: compute/valid-close
silent: [policy]
