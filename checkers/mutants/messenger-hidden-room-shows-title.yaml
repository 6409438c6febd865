about: The view of a room that the user may not read says that it is not found, but has its title.
file: node/internal/apps/messenger/views.go
find: "hidden(s, room) {\n\t\treturn kit.Object{\"found\": false}"
replace: "hidden(s, room) {\n\t\treturn kit.Object{\"found\": false, \"title\": s.Text(room, \"title\")}"
scenario: messenger-day
caught_by: convergence
property: convergence/messenger-views
says: view_room.title
silent: [policy]
