about: "Who watches a text is shown each burst of edits without its last one, until the next frame: in the end all is right."
file: node/subscriptions.go
find: "\t\tfor _, e := range unseen {"
replace: |2-
  		for _, e := range unseen {
  			if len(matched) > 0 && int(e.Index) == next-1 {
  				next--
  				n.scheduler.Soon(refreshViews, 20*viewDelay, n.out)
  				break
  			}
scenario: editing-sprint
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
