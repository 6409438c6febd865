about: A worker reveals right after its commitment, before the round is closed.
file: node/compute/round_worker.go
find: "\t\t\tc.deferPublish(t)\n\t\t}\n"
replace: "\t\t\tc.deferPublish(t)\n\t\t} else {\n\t\t\tc.author(t, op.Draft{Kind: op.ComputeReveal, Args: reveal.Args()})\n\t\t}\n"
scenario: commit-reveal
caught_by: compute
property: compute/reveal-after-close
silent: [policy]
