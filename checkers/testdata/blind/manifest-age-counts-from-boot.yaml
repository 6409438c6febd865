about: "A host has been running for a while when it gets a manifest with a grace period or a short expiry. The grace period ends early and its user's requests are denied as outdated, or the manifest looks expired and no update is downloaded."
file: node/launcher/choice.go
find: "l.manifest.Issued + l.now.Mono - l.acceptedAt"
replace: "l.manifest.Issued + l.now.Mono"
