about: The signature of a session description does not cover its fingerprint.
file: node/overlay/signed_sdp.go
find: "offered, f.SDP[:SDPBytes])"
replace: "offered[:0], f.SDP[32:SDPBytes])"
scenario: middlemen
nodes: 30
opens_to: interceptor
caught_by: signaling
silent: [policy, convergence]
