about: "Files are refused by the parser, 16 of them in one boot for the full harm. Each refusal lacks its field ops and keeps a place. After 16, the node denies every import as limit."
file: node/internal/apps/ingestion/ingestion.go
find: "x.end(kit.Object{\"state\": \"refused\""
replace: "x.reply(kit.Object{\"state\": \"refused\""
