about: A caption frame carries its plaintext after the ciphertext.
file: node/internal/apps/messenger/captions.go
find: 'm.host.SendDirect(to.address, c.log, captionTopic, step.Reliable, body)'
replace: 'm.host.SendDirect(to.address, c.log, captionTopic, step.Reliable, append(body, plaintext...))'
scenario: rough-call
caught_by: convergence
property: convergence/media-encrypted
silent: [policy, agreement, delivery, durability]
