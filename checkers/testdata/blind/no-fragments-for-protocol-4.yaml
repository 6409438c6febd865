about: "A frame above 64 KiB, such as one with a large operation, crosses a link on which the agreed protocol is 4. The receiver drops it each time, so the operation and all that follows it never cross that link."
file: node/overlay/fragmentation.go
find: "wire.MaxMessage && l.Version >= wire.V4"
replace: "wire.MaxMessage && l.Version > wire.V4"
