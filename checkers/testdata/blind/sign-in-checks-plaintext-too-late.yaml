about: "In a plain space, a user has read a private room or another private write, and then a different user signs in on the same running node. The graph is cleared and not rebuilt. All earlier content of the space is missing there until a restart."
file: node/rights/secrets/keyring.go
find: "\tk.changed = k.HoldsPlaintext()\n\tk.self = self\n\tk.identity = identity\n\tk.private = nil\n\tk.pending = nil\n\tk.late = nil\n\tk.inScopes = false\n\tk.readPrivate = false\n"
replace: "\tk.readPrivate = false\n\tk.self = self\n\tk.identity = identity\n\tk.private = nil\n\tk.pending = nil\n\tk.late = nil\n\tk.inScopes = false\n\tk.changed = k.HoldsPlaintext()\n"
