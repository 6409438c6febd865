# A phone changes the neighbour that gets its backlog first, and the new one asks it for the ancestors one by one. Its uplink
# carries over five copies (delivery/backlog-drains).
lgos-sim-plan: 1
seed: 2499547224205394
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 9
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.05
    loss: 0.02
    reorder: 0.1
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 1 Mbit/s
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - hub
        - goals
      operations: 92
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 131
      leave_final: true
    - kind: graph
      groups:
        - owners
        - people
        - travellers
      operations: 56
      drafts: 0.53
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 14.843s
    - kind: broadcasts
      groups:
        - travellers
      operations: 51
      begin: 14.737s
      every: 97ms
      bytes: 3764
  faults:
    - kind: clock-skew
      groups:
        - people
      begin: 17.95s
      end: 19.652s
      most: 24h0m0s
    - kind: newer-disk
      groups:
        - shared
        - owners
      begin: 11.053s
      end: 14.473s
    - kind: partition
      groups:
        - movers
      begin: 6.396s
      end: 11.009s
    - kind: partition
      groups:
        - people
        - rival
      begin: 14.843s
      end: 17.843s
    - kind: offline
      groups:
        - travellers
      begin: 14.737s
      end: 19.721s
    - kind: tab-crash
      groups:
        - people
      begin: 9.401s
      end: 20s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 3
    broadcast:
      timeout: 1.451s
      batch: 24ms
      threshold: 3
    limits:
      journal_waiting: 1
      broadcast_leaders: 1
      snapshot_threshold: 1
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 20s
  end 3m27.1025s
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
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  script 4 collisions identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="2.505s 3.195s 4.104s 4.536s 4.608s 6.217s 6.239s 7.576s 8.334s 8.59s 8.753s 9.607s 9.92s 10.348s 10.934s 10.978s 11.108s 16.174s 19.392s" release=6 searchable=yes
  script 5 collisions identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="3.454s 4.183s 4.536s 6.239s 9.377s 10.978s 12.197s 16.266s 17.108s 17.509s" release=6 searchable=yes
  script 8 collisions identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="4.536s 4.716s 5.154s 5.808s 6.177s 6.239s 10.978s 13.726s 15.369s 15.608s 16.431s 17.671s" release=6 searchable=yes
  script 6 collisions identity=810b7675cb10aed0530ddc52ca77e9dbb040a460707a9ee6acfe88bdab656568 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="2.548s 4.536s 5.774s 6.239s 6.349s 7.74s 8.463s 8.748s 10.643s 10.978s 16.123s 16.55s 17.84s 17.871s 18.146s 19.278s" release=6 searchable=yes
  script 7 collisions identity=0e4fc733f6de17eff87e3de66331892ea86dcf99ecb9337ccb79c961d5bb851a space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="4.536s 4.978s 6.066s 6.239s 8.722s 10.978s 11.595s 13.476s 14.142s 15.801s 17.131s 18.941s 19.728s" release=6 searchable=yes
  script 3 collisions identity=0cdafb869f36210d7c196036ef888ec9d204d86a8d286e1560e8fa6ce0398db3 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="2.315s 3.179s 4.105s 4.536s 6.171s 6.239s 7.107s 9.655s 10.978s 13.506s" release=6 visitors="a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 810b7675cb10aed0530ddc52ca77e9dbb040a460707a9ee6acfe88bdab656568 0e4fc733f6de17eff87e3de66331892ea86dcf99ecb9337ccb79c961d5bb851a" searchable=yes
  script 9 collisions identity=f931d3455bdee95e1a8a53eba18b0d8adc57bde910fae559a63d5e70637e644f space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e apps="hub goals" users="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd a7dc75c7621daffe11ba89052686195948532108a240bb6e68b4a2fd5d9fc21e b2b01a259abb6b974e3210c55b3f083a2989bebdd5434027a7112f3bc1dffaad 27a1295925122509dd518ee1af8db1a8012f87c762e11821ab97b53732fefc13 f9b503528d355576dce0b9b57554486f63e3f82cc3790a8d67269b5845616667" common=11367150663483643713 together="4.536s 6.239s 10.978s" times="2.212s 3.609s 4.536s 5.368s 6.239s 7.048s 10.752s 10.978s 11.521s 14.764s" release=6 visitors="a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 810b7675cb10aed0530ddc52ca77e9dbb040a460707a9ee6acfe88bdab656568 0e4fc733f6de17eff87e3de66331892ea86dcf99ecb9337ccb79c961d5bb851a" searchable=yes
  script 4 turnover identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e role=owner others="88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd 0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377" moving=0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377 links="" device=false agents=false tokens=yes times="3.759s 4.565s 4.594s 4.633s 5.147s 6.398s 6.405s 8.201s 8.319s 8.787s 9.653s 9.917s 10.692s 11.091s 11.589s 12.133s 14.647s 14.83s 15.719s 16.524s 16.549s 19.314s" searchable=yes
  script 5 turnover identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e role=member others="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd 0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377" moving=0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377 links="" device=false agents=false tokens=yes times="2.588s 2.634s 3.981s 4.045s 4.28s 4.482s 4.53s 4.71s 5.45s 5.723s 6.09s 6.384s 6.834s 8.19s 8.377s 9.067s 9.156s 9.243s 9.755s 10.363s 10.938s 10.969s 11.258s 11.269s 11.271s 11.578s 14.368s 14.561s 14.614s 14.636s 14.855s 14.924s 15.979s 16.009s 16.408s 16.834s 17.14s 17.775s 19.03s" searchable=yes
  script 8 turnover identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e role=member others="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377" moving=0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377 links="" device=false agents=false tokens=yes times="3.54s 3.548s 3.811s 4.445s 4.514s 4.719s 4.974s 5.669s 5.936s 6.075s 6.453s 7.555s 7.571s 7.991s 8.156s 8.54s 8.571s 8.844s 10.53s 10.922s 11.174s 11.374s 11.462s 11.528s 12.256s 12.586s 13.1s 13.838s 13.894s 14.177s 14.952s 15.05s 15.403s 15.643s 15.67s 16.399s 17.149s 17.594s 19.705s" searchable=yes
  script 2 turnover identity=95dc2a26bf2d0077c4f642fb5dd225aa9764bce6a227f3ded98135e863b2cb7f space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e role=member others="353407efadeff7c03398bf4d2d367b25bef6b749ae5debb37fabb447286231a1 88b766c809c094bdbaf8e2511a3f5d78b27e747f8cf4003021ba3f285eeae352 e908893dd50ce1c19f8f8f89c0539f30c101b3c42b213e71fa22eae664059dfd" moving=0a9803b35d40c183cae85ccf8b1384501896a0380715c77464afcb40cd6ca377 links="" device=false agents=false tokens=yes times="3.879s 3.895s 4.552s 4.811s 4.834s 5.025s 5.129s 5.188s 6.18s 6.321s 7.066s 7.932s 8.318s 9.214s 10.576s 11.317s 11.366s 11.921s 12.653s 13.374s 13.442s 15.15s 16.106s 16.425s 16.505s 17.057s 17.382s 17.556s 17.655s 19.264s 19.461s" searchable=yes
  script 4 graph identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="10.689s 10.874s 12.399s 13.186s 15.151s 16.505s 18.793s" drafts=0.53 searchable=yes
  script 5 graph identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="4.038s 4.965s 5.133s 5.666s 6.572s 7.292s 7.865s 9.241s 10.593s 10.746s 11.678s 14.227s 14.427s 14.708s 14.866s 16.304s 18.091s 19.474s" drafts=0.53 searchable=yes
  script 8 graph identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="3.125s 3.24s 3.341s 4.289s 6.296s 7.521s 10.796s 11.236s 15.12s 18.746s 18.779s 18.89s" drafts=0.53 searchable=yes
  script 6 graph identity=810b7675cb10aed0530ddc52ca77e9dbb040a460707a9ee6acfe88bdab656568 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="2.205s 5.397s 6.897s 9.068s 10.481s 12.018s 14.543s 17.613s 17.639s" drafts=0.53 searchable=yes
  script 7 graph identity=0e4fc733f6de17eff87e3de66331892ea86dcf99ecb9337ccb79c961d5bb851a space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="4.273s 4.701s 9.059s 10.749s 11.758s 13.166s 14.624s 15.836s 17.507s 18.269s" drafts=0.53 searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=setup times="4.948s 9.895s" searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=register times=15.845s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=register times=15.845s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=register times=15.844s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=register times=14.843s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=values times=15.996s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=values times=15.995s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=values times=15.995s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=values times=15.997s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=counter times=16.144s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=counter times=16.146s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=counter times=16.144s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=counter times=16.147s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=set times=16.295s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=set times=16.296s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=set times=16.296s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=set times=15.293s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=map times=16.446s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=map times=16.445s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=map times=16.444s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=map times=15.443s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=text times=16.595s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=text times=16.595s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=text times=16.595s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=text times=16.593s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=tree times=16.744s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=tree times=16.746s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=tree times=16.746s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=tree times=15.743s searchable=yes
  script 4 contests identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=list times=16.896s searchable=yes
  script 5 contests identity=cb021a6ab8052d331cb429daddce9581e51ba9d43571457b9e51d6960c22c148 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=list times=16.896s searchable=yes
  script 8 contests identity=17dfb3ccdcabd7e7b0093d082d23942df9d7cf15700a40213b27cb2f46bc2401 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=list times=16.894s searchable=yes
  script 1 contests identity=6d8e4f7aaea4ae1ca15d9e3446e38296f5bd728bb8d616d23f3b5f4dc623a891 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e value=list times=16.897s searchable=yes
  script 4 roles identity=a9a03c636f45acba99d68dc78cf832647bb9cc7f552304950591307152301646 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e do=revoke whom=038c671fd13b68fed4884538ca92391a8dc4a5347235583009cf83b0af029d30 was=member times=17.193s searchable=yes
  script 6 broadcasts identity=810b7675cb10aed0530ddc52ca77e9dbb040a460707a9ee6acfe88bdab656568 space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="14.834s 14.931s 15.222s 15.416s 15.513s 15.998s 16.192s 16.289s 16.58s 16.774s 16.968s 17.162s 17.259s 17.453s 17.744s 17.841s 17.938s 18.035s 18.132s 18.326s 18.423s 18.52s 18.617s 18.714s 18.908s 19.005s 19.102s 19.199s" bytes=3764 searchable=yes
  script 7 broadcasts identity=0e4fc733f6de17eff87e3de66331892ea86dcf99ecb9337ccb79c961d5bb851a space=6c406d431d7147570ff0a02f6dfbb5e0dc9edc58e0edebe408d093bf09f1216e times="14.737s 15.028s 15.125s 15.319s 15.61s 15.707s 15.804s 15.901s 16.095s 16.386s 16.483s 16.677s 16.871s 17.065s 17.356s 17.55s 17.647s 18.229s 18.811s 19.296s 19.393s 19.49s 19.587s" bytes=3764 searchable=yes
  fault clock-skew 17.95s 19.652s hosts=5 skew=9h9m44.837353799s
  fault clock-skew 17.95s 19.652s hosts=8 skew=23h43m59.293282478s
  fault newer-disk 11.053s 14.473s hosts=3-4,9
  fault partition 6.396s 11.009s from=2 to=1,3-9
  fault partition 14.843s 17.843s from=1,5,8 to=2-4,6-7,9
  fault offline 14.737s 19.721s from=6-7 to=1-9
  fault tab-crash 11.868657863s 12.194366361s hosts=5
  fault tab-crash 15.187657636s 15.461689021s hosts=5
  fault tab-crash 9.94234045s 10.033231514s hosts=8
  fault tab-crash 19.482353971s 19.619318572s hosts=8
