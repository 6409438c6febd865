about: Fragments use no send credit.
file: node/overlay/fragmentation.go
find: |-
  l.credit -= len(b)
replace: |-
  l.credit -= 0
scenario: slow-uplinks
nodes: 16
caught_by: conservation
property: conservation/send-credit
silent: [policy]
