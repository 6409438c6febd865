# A durable write can never be applied again (convergence/acknowledged-writes). Its holders had its ancestors on their disks
# when they gave their receipts, but evict those when their quotas fall, and restart. The other copies are cut off for good.
# That is the known defect evicts-promised-ancestors.
lgos-sim-plan: 1
seed: 1
nodes: 12
device: cpu
scenario:
  name: ancestors-evicted-after-a-receipt
  about: ""
  nodes: 12
  duration: 1m0s
  sample: 10s
  network:
    kind: fixed
    latency: 20ms
  spaces:
    - project
  groups:
    - name: ann
      build: v0.6
      count: 1
      role: owner
    - name: team
      build: v0.6
      count: 2
      role: member
    - name: lost
      build: v0.6
      count: 9
      role: member
  work:
    - kind: broadcasts
      groups:
        - lost
      operations: 40
      begin: 3s
      every: 100ms
      bytes: 1000
  faults:
    - kind: full-disk
      groups:
        - ann
        - team
      begin: 0s
      end: 1m0s
      room: 400000
      reported: true
    - kind: offline
      groups:
        - lost
      begin: 10s
      end: 1m0s
      lasting: true
    - kind: full-disk
      groups:
        - ann
        - team
      begin: 52s
      end: 1m0s
      room: 1000
      reported: true
    - kind: tab-crash
      groups:
        - ann
        - team
      begin: 57s
      end: 58s
      restart:
        least: 900ms
  node:
    kernel: 6
  steps:
    - {at: 45s, by: ann, do: graph_create, with: {type: note}, reply: [durable], line: 15}
plan: |
  calm 1m0s
  end 3m16.49s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  script 1 core-probe identity=be071e96e93342bc706d56e1c97aec0eede7c90908dbe8cb6d22c15a76ae07c1 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 attach=true quorum=false
  script 3 core-probe identity=32ffd56b1a508e1b8c7b2e5b535e1083bf2e61436b24847897b4850c62df9643 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 attach=true quorum=false
  script 7 core-probe identity=d328929aad50d8ef7e9d5736c8a652cfcf742faf20b70086b393fc66ca0feb1a space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 attach=true quorum=false
  script 2 broadcasts identity=bd5b405c6e3b5bdc1cd79902cbfc4108e4d83b50ccaefe28616acd9d7c19917b space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.8s 4.5s 4.9s 5.1s 6.1s 6.3s" bytes=1000
  script 4 broadcasts identity=3b4c477f7986f8ab92f73c1387f80b650227a67352e79332a50deb3673d1930b space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.2s 3.7s 4.2s 4.6s 5.6s 5.7s" bytes=1000
  script 5 broadcasts identity=66ef2aad034a707ecafab7f422424e424d9605a5c1d2665cb8e75bbd731833ae space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.1s 4.4s 5.4s 5.8s 5.9s 6s 6.6s 6.9s" bytes=1000
  script 6 broadcasts identity=d2d656528b692e5986b146b74236e78f58c1d181fa837d0cc6e5720e96046475 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times=6.7s bytes=1000
  script 8 broadcasts identity=fe3d0536c20f39ad85d328e9a3dd6a5fd0de60fb60e1b69ed9b0ccb3f54c04ab space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.4s 3.6s 4.7s 6.8s" bytes=1000
  script 9 broadcasts identity=fae3ea2af0cc90a095153c638d72aa57f63ae314b1e7e05fea82a39537227a02 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3s 3.5s 5s 5.3s" bytes=1000
  script 11 broadcasts identity=4ccfbb334dfd86630598310b42867767413111cbbd76e6c38884e7a7ea1ac286 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.9s 4s 4.8s 5.2s 6.2s 6.5s" bytes=1000
  script 12 broadcasts identity=29d902afb9dab7f8e6ecc7cb75c68ead7e78a31322d08690ee9d2f5051e4d859 space=ed226bb832be5b1fceedc75b690c6f67b19e133abfde2e1381b4a7cbf632b140 times="3.3s 4.1s 4.3s 5.5s 6.4s" bytes=1000
  script 7 step name=line-15 line=15 times=45s space=project do=graph_create with="{\"type\":\"note\"}" reply=durable
  fault full-disk 0s 1m0s hosts=1,3,7 room=400000 reported=true
  fault offline 10s 1m0s from=2,4-6,8-12 to=1-12 lasting on=2,4-6,8-12
  fault full-disk 52s 1m0s hosts=1,3,7 room=1000 reported=true
  fault tab-crash 57.075185537s 57.975185537s hosts=1
  fault tab-crash 57.063445728s 57.963445728s hosts=3
  fault tab-crash 57.011782399s 57.911782399s hosts=7
