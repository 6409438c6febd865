about: A view across spaces is denied if the node has to fetch more than one of them.
file: node/replica/remote_cache.go
find: "\t\tif err != nil {\n\t\t\treturn err\n\t\t}\n\t\tc.wanted = now"
replace: "\t\tif err != nil || len(x.copies) > 0 {\n\t\t\treturn ErrUninvited\n\t\t}\n\t\tc.wanted = now"
scenario: wide-graph
nodes: 60
caught_by: availability
property: availability/queries-accepted
silent: [policy, agreement, durability]
