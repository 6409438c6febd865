about: The signature of a session description does not cover what stands for the fingerprint in release 3.
file: node/overlay/signed_sdp.go
find: "f.Session)), offered, body)"
replace: "f.Session)), offered[:0], body[nonceBytes:])"
scenario: middlemen
nodes: 30
set: {kernel: "3"}
opens_to: interceptor
caught_by: signaling
silent: [policy, convergence]
