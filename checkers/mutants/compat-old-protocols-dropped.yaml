about: The newest release speaks only its own protocol.
file: node/kernel/kernel.go
find: "return Version{Min: 1, Max: protocol, Schema: uint64(protocol)}"
replace: "return Version{Min: protocol, Max: protocol, Schema: uint64(protocol)}"
scenario: calm-day
nodes: 10
against: v0.1
caught_by: compatibility
property: compatibility/common-protocol
says: and v0.1 protocols 1 to 3, so they cannot connect
silent: [no-framing, agreement]
