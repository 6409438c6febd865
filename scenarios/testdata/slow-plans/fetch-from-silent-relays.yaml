# The only holder of a file has lost its disk. The fetch retries its relays at staggered times, so one request is always under way.
# It must give up nevertheless (convergence/file-fetch-served).
lgos-sim-plan: 1
seed: 1474918957237578
nodes: 5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/file-fetch-served: host 5 never ended request 21474836526 (fetch_file), made at 8.735s"
  nodes: 5
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 180ms
    jitter: 0.16
    loss: 0.02
    duplicate: 0.03
    reorder: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      device: phone
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: later-release
  node:
    kernel: 6
    fanout: 3
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 20s
  end 1m44.0892s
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
  script 5 turnover identity=b9bc4a0a64038985bc1cedd7bed09a8b0ab767d2239639d13113d417d8df94a7 space=47084fc2c28d9c675675332697f2c57d9d308fafcc694161aae9bdfc990e1244 role=member others="71dec14e7b2493db6e96564421ba54956b471e4d6452a625e2e7987c044449fa 36354e60661fa3752af6165a48cef529ca123caae595f7655d1c73a31e76f55a 306015d58649a609a78e9241c02565e55158f59d8bd8655e69ab335d1972afab" moving=306015d58649a609a78e9241c02565e55158f59d8bd8655e69ab335d1972afab links="" device=false agents=false tokens=yes times="2.028s 3.325s 4.315s 4.649s 4.94s 5.134s 6.141s 6.903s 6.945s 7.383s 7.601s 7.74s 8.915s 9.808s 10.196s 10.395s 11.207s 11.51s 11.586s 11.959s 14.246s 15.298s 15.622s 16.068s 16.132s 16.371s 16.403s 16.676s 17.169s 17.602s 17.642s 17.854s 18.028s 18.425s 19.342s 19.422s 19.647s" searchable=yes
  script 1 turnover identity=f38a8d19f812fb3f74ee605fdf9c95648611b39626a84e545342dcb7bd4a7c1a space=47084fc2c28d9c675675332697f2c57d9d308fafcc694161aae9bdfc990e1244 role=member others="71dec14e7b2493db6e96564421ba54956b471e4d6452a625e2e7987c044449fa 36354e60661fa3752af6165a48cef529ca123caae595f7655d1c73a31e76f55a 8f0590722a9b28eb23a3b4aaadbca14dea643410da3cda18e3805b43792ca6d6" moving=306015d58649a609a78e9241c02565e55158f59d8bd8655e69ab335d1972afab links="" device=false agents=false tokens=yes times="2.389s 2.69s 2.917s 3.147s 3.193s 4.718s 4.85s 5.593s 6.071s 6.08s 6.346s 8.083s 8.277s 9.648s 9.948s 11.093s 12.805s 13.299s 13.981s 14.092s 14.195s 15.517s 15.945s 18.583s" searchable=yes
  script 4 apps identity=fed462447dc6990a5e95ebe671c88dd6c58b5920ccd269f1149e2e13fe0e79be space=47084fc2c28d9c675675332697f2c57d9d308fafcc694161aae9bdfc990e1244 apps=messenger role=owner others="36354e60661fa3752af6165a48cef529ca123caae595f7655d1c73a31e76f55a 8f0590722a9b28eb23a3b4aaadbca14dea643410da3cda18e3805b43792ca6d6" first=true agents=false byzantine=false canaries=no times="2.133s 2.714s 3.909s 4.433s 5.714s 5.821s 6.004s 8.825s 9.203s 10.941s 11.147s 11.908s 12.699s 12.717s 15.002s 15.242s 15.33s 18.243s 18.284s 18.408s 18.412s" trash=0.26 tokens=yes searchable=yes
  script 3 apps identity=93c0c10b22ecaf0094ed067f3e2d35c5c7ae2e46f493a0610ea15038def7371a space=47084fc2c28d9c675675332697f2c57d9d308fafcc694161aae9bdfc990e1244 apps=messenger role=member others="8f0590722a9b28eb23a3b4aaadbca14dea643410da3cda18e3805b43792ca6d6 71dec14e7b2493db6e96564421ba54956b471e4d6452a625e2e7987c044449fa" first=false agents=false byzantine=false canaries=no times="2.145s 3.73s 5.123s 5.304s 5.483s 5.584s 5.934s 6.789s 7.9s 9.467s 9.494s 11.529s 12.234s 12.458s 12.474s 13.008s 13.439s 14.189s 14.525s 14.553s 14.57s 16.219s 19.301s 19.358s 19.689s" trash=0.26 tokens=yes searchable=yes
  script 5 apps identity=b9bc4a0a64038985bc1cedd7bed09a8b0ab767d2239639d13113d417d8df94a7 space=47084fc2c28d9c675675332697f2c57d9d308fafcc694161aae9bdfc990e1244 apps=messenger role=member others="71dec14e7b2493db6e96564421ba54956b471e4d6452a625e2e7987c044449fa 36354e60661fa3752af6165a48cef529ca123caae595f7655d1c73a31e76f55a" first=false agents=false byzantine=false canaries=no times="3.057s 3.879s 4.209s 5.68s 6.602s 7.531s 8.312s 8.735s 10.678s 11.216s 12.809s 13.08s 13.516s 14.322s 14.622s 14.687s 15.178s 16.837s 17.639s 18.617s 19.471s" trash=0.26 tokens=yes searchable=yes
  fault one-way-cut 3.391s 12.882s from=1,4-5 to=2-3
  fault lost-disk 7.288751858s 7.409146627s hosts=4
  fault corrupt 1.556s 9.717s hosts=3,5 corrupt=0.24
  fault closed-tab 5.456376085s 5.506876744s hosts=4
  fault closed-tab 6.501540111s 6.604007861s hosts=4
  fault closed-tab 8.52572294s 8.581238627s hosts=4
  fault closed-tab 8.617467041s 8.69581262s hosts=4
  fault closed-tab 9.064513444s 9.13673778s hosts=4
  fault closed-tab 10.133266894s 10.203975203s hosts=4
  fault closed-tab 10.208146603s 10.320884452s hosts=4
  fault closed-tab 11.093125119s 11.146914908s hosts=4
