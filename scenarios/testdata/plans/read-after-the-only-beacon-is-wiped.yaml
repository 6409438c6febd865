# The only beacon is wiped while the only other host with an edit is offline, so a quorum read cannot show it
# (linearizability/grow-only-set). No beacon could know better, so that read is not checked.
lgos-sim-plan: 1
seed: 1
nodes: 3
device: cpu
scenario:
  name: read-after-the-only-beacon-is-wiped
  about: ""
  nodes: 3
  duration: 30s
  sample: 5s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: ann
      count: 1
      role: owner
    - name: bob
      count: 1
      role: member
    - name: server
      count: 1
      beacon: true
  faults:
    - kind: offline
      groups:
        - bob
      begin: 4s
      end: 10s
    - kind: offline
      groups:
        - ann
      begin: 7s
      end: 29s
    - kind: lost-disk
      begin: 8s
      end: 9s
      groups:
        - server
      restart:
        least: 1s
  node:
    kernel: 6
  steps:
    - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall, line: 14}
    - {at: 2s, by: ann, do: send_message, with: {channel: $hall, text: hello}, as: hello, reply: [durable], line: 15}
    - {at: 3s, by: bob, do: view_quorum, with: {element: $hello}, line: 16}
    - {at: 5s, by: ann, do: edit_message, with: {message: $hello, text: bye}, reply: [durable], line: 17}
    - {at: 27s, by: bob, do: view_quorum, with: {element: $hello}, line: 18}
  placements:
    - space: project
      "on":
        - server
      beacons: 1
      acks: 1
plan: |
  calm 30s
  end 1m43.209s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  script 1 step name=line-14 line=14 times=1s space=project do=create_channel with="{\"name\":\"hall\"}" as=hall
  script 1 step name=line-15 line=15 times=2s space=project do=send_message with="{\"channel\":\"$hall\",\"text\":\"hello\"}" as=hello reply=durable
  script 2 step name=line-16 line=16 times=3s space=project do=view_quorum with="{\"element\":\"$hello\"}"
  script 1 step name=line-17 line=17 times=5s space=project do=edit_message with="{\"message\":\"$hello\",\"text\":\"bye\"}" reply=durable
  script 2 step name=line-18 line=18 times=27s space=project do=view_quorum with="{\"element\":\"$hello\"}"
  fault offline 4s 10s from=2 to=1-3
  fault offline 7s 29s from=1 to=1-3
  fault lost-disk 8s 9s hosts=3
