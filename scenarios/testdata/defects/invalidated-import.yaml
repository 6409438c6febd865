# Bob imports a file with an image while he is being removed. Nobody keeps the image, so the import must fail.
duration: 15s
tail: 6m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, device: laptop}
  - {name: others, count: 2, role: member}
steps:
  - {at: 2s, by: bob, do: cut}
  - {at: 3s, by: ann, do: revoke, with: {who: bob}}
  - at: 4s
    by: bob
    do: ingest_file
    with: {durable: true, file: '<!doctype html><p>Logo</p><img src="data:image/gif;base64,R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=">'}
    reply: failed
  - {at: 8s, do: heal}
