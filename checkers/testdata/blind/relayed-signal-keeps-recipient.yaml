about: "The signaling services are down or Byzantine, so that neighbours must carry offers. A carried offer names the wrong sender and is rejected. No new connection between tabs is made, and files, tasks and the repair of the overlay stall."
file: node/overlay/signaling_client.go
find: "f.Carried, f.Peer = true, from.Peer"
replace: "f.Carried, f.Peer = true, links[i].Peer"
