about: "Who watches a text is shown each burst of edits without its last one, until the next frame: in the end all is right."
file: node/views.go
find: "next < log.Count(); next++ {\n"
replace: "next < log.Count(); next++ {\n\t\t\tif len(ops) > 0 && next == log.Count()-1 {\n\t\t\t\tn.scheduler.Soon(showViews, 20*viewDelay, n.out)\n\t\t\t\tbreak\n\t\t\t}\n"
scenario: editing-sprint
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
