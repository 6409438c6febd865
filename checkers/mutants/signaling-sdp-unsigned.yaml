about: The signature of a session description does not cover its SDP, so a relay can replace the DTLS fingerprint.
file: node/overlay/signed_sdp.go
find: "f.Session)), offered, body)"
replace: "f.Session)), offered, body[:headerBytes])"
scenario: middlemen
nodes: 30
opens_to: interceptor
caught_by: signaling
property: signaling/authentic-descriptions
silent: [policy]
