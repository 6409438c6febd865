about: The list of rooms gains a field that names every room, also the private ones of other users.
file: node/internal/apps/messenger/views.go
find: "roomCard), \"total\": len(rooms),"
replace: "roomCard), \"total\": len(rooms), \"known\": s.All(roomType),"
scenario: messenger-day
caught_by: convergence
property: convergence/messenger-views
says: in the added field view_rooms.known
silent: [policy]
