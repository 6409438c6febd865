about: "A write still lacks its receipts when the durable mark is saved, and the author restarts. The author never asks for that write's receipts again, so it may never become durable."
file: node/journal/disk.go
find: "mark = min(mark, except.record/2-1)"
replace: "mark = min(mark, except.record/2)"
