about: "Who watches a text is shown each burst of edits without its last one, until the next frame: in the end all is right."
file: node/views.go
find: "for _, x := range fresh {\n"
replace: "for _, x := range fresh {\n\t\t\tif len(ops) > 0 && int(x.Index) == next-1 {\n\t\t\t\tnext--\n\t\t\t\tn.scheduler.Soon(showViews, 20*viewDelay, n.out)\n\t\t\t\tbreak\n\t\t\t}\n"
scenario: editing-sprint
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy]
