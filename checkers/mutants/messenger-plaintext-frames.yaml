about: Frames are authenticated but not encrypted, which their receivers cannot notice.
file: node/internal/apps/messenger/crypto.go
find: nonce[:]), nonce[:], plaintext, nil)
replace: nonce[:], plaintext), nonce[:], nil, plaintext)
also:
  - file: node/internal/apps/messenger/crypto.go
    find: plaintext, _ := aead.Open(nil, body[2*idBytes:headerBytes], body[headerBytes:], nil)
    replace: plaintext := body[headerBytes:max(headerBytes, len(body)-aead.Overhead())]
scenario: messenger-day
seeds: 1
caught_by: convergence
property: convergence/media-encrypted
silent: [policy, agreement, delivery, durability]
