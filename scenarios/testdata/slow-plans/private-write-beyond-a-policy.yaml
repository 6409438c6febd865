# finality: a final reply reports what the readers of a private write decide by a policy.
lgos-sim-plan: 1
seed: 345662463245654
nodes: 9
hosts: 1-3,5-7,9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with finality/truthful-reply: host 3 gave request 30064771134 (send_message) another verdict on operation 993abf295a94 than the replicas have (want in effect, got invalidated) (and 1 more)"
  nodes: 9
  duration: 4m5.445s
  sample: 5s
  network:
    kind: fixed
    latency: 119ms
    jitter: 0.2
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    limits:
      journal_waiting: 8
      broadcast_announcements: 2
      broadcast_leaders: 1
      replica_debts: 1
      quorum_writes: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes finality fail
    - checker: linearizability
      why: shrunk to what makes finality fail
    - checker: finality
      why: shrunk to what makes finality fail
    - checker: gone
      why: shrunk to what makes finality fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 4m5.445s
  end 5m30.413s
  sample 5s
  sample 10.294s
  sample 15.294s
  sample 25.294s
  sample 45.294s
  sample 1m25.294s
  sample 2m45.294s
  sample 3m50.739s
  sample 3m55.445s
  sample 4m0.445s
  sample 4m5.445s
  sample 4m10.445s
  sample 4m15.445s
  sample 4m20.445s
  sample 4m25.445s
  sample 4m30.445s
  sample 4m35.445s
  sample 4m40.445s
  sample 4m45.445s
  sample 4m50.445s
  sample 4m55.445s
  sample 5m0.445s
  sample 5m5.445s
  sample 5m10.445s
  sample 5m15.445s
  sample 5m20.445s
  sample 5m25.445s
  script 5 collisions identity=7ff413fe812cf44b3b01dad667c5d58e21f1a0e8f196a5842ad35b7ff91acd06 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f apps="tasks goals" users="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 5b44b670e1cbf283a1d2c974f328d3d0574c7569d6385e605fba38c571e906ef c856f4a0c8cc072f6f0b73383ce643f1059279c8861290b489ce2d882e5b7dbc" common=4470036984999360327 together="3.747s 4.679s" times="3m58.736s 3m59.04s 3m59.767s 4m4.164s" release=6 final=1
  script 6 turnover identity=98245a7f323a48c007f23336eab82362440abdfb112a00b9b1ab944306f667c0 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role=owner others="038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links="" device=false agents=false tokens=yes times="2.142s 2.645s 4.571s 3m50.953s 3m51.472s 3m52.333s 3m54.046s 3m55.169s 3m55.192s 3m56.018s 3m57.442s 3m57.674s" final=0.5
  script 1 turnover identity=4fa97e41ca9cae26937fc14e9fae20304182c2fc22bb47c4b6ee1c3e01cbee6d space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role=member others="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links="" device=false agents=false tokens=yes times="" final=0.5
  script 5 turnover identity=7ff413fe812cf44b3b01dad667c5d58e21f1a0e8f196a5842ad35b7ff91acd06 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role=member others="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links=3681078ec216836f33cbe74e0ba94b5c457dfcb06388bf06136d8bbca13ea67e device=false agents=false tokens=yes times="3.34s 3.672s 3.898s 4.343s 4.512s 5.195s 3m51.153s 3m51.754s 3m52.471s 3m52.658s 3m53.824s 3m54.138s 3m54.419s 3m55.066s 3m55.074s 3m55.539s 3m56.819s 3m56.925s 3m57.39s 3m57.873s 3m58.314s 3m58.33s 3m59.316s 3m59.866s 4m1.148s 4m1.456s 4m3.304s 4m3.306s 4m3.364s 4m3.706s 4m4.587s 4m4.655s" final=0.5
  script 2 turnover identity=bac555fa7ffbec51dee68d9203fa4b06ddefd5ddd04f62c1f14d3d65da03d7fc space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role=member others="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links="" device=false agents=false tokens=yes times="3m57.714s 3m58.746s 3m59.564s 3m59.675s 4m0.87s 4m2.489s 4m2.634s 4m2.653s 4m4.37s 4m4.69s 4m5.193s" final=0.5
  script 9 turnover identity=a6471ff9aca7eb72d833db39016b184da7ee53a2df19bb3224c91679574624d4 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role=member others="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links="" device=false agents=false tokens=yes times="2.053s 2.396s 2.485s 2.546s 3m51.302s" final=0.5
  script 3 turnover identity=0cf52c71f2b158bcff860c97a4a096e6b9fa77a1a39235e460b410d6b84f2e82 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f role="" others="84fa3bb27a4fc2ef728a646afaa91b9f7562d32ede43e2a3fb5e3bbcfdb41f0f 038525ae54100651e3814764a90f88ff38737a061878138d6661d1c1adb192ac 6c6134c25d17dea5268c6bcedd74824eefe9b193f14312a1b2526662e62966a3 352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" moving="352f4d50d02e426a1ee076c9c653f1000338fe13536af84af66735e6a2f97325 ed526f1e0c4b6441c312e444c09d1da8beca0532e0a8352fc71e21a9685aeead" links="" device=true agents=false tokens=yes times="3m51.038s 3m51.947s 3m52.318s 3m53.532s 3m53.592s 3m55.744s 3m57.716s 3m58.605s 3m58.661s 3m58.805s 3m59.209s 3m59.921s 3m59.984s 4m1.2s 4m1.59s 4m1.722s 4m1.823s 4m2.143s 4m2.774s 4m4.106s 4m4.367s 4m4.537s 4m4.888s 4m4.931s" final=0.5
  script 6 graph identity=98245a7f323a48c007f23336eab82362440abdfb112a00b9b1ab944306f667c0 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f times="4m3.985s 4m4.538s 4m5.247s" drafts=0.3
  script 1 graph identity=4fa97e41ca9cae26937fc14e9fae20304182c2fc22bb47c4b6ee1c3e01cbee6d space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f times="4.939s 5.253s 3m51.357s 3m52.388s 3m53.429s 3m53.447s 3m53.816s 3m54.088s 3m54.269s 3m55.114s 3m55.562s 3m55.688s 3m55.761s" drafts=0.3
  script 5 graph identity=7ff413fe812cf44b3b01dad667c5d58e21f1a0e8f196a5842ad35b7ff91acd06 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f times="3.026s 4.236s 3m51.582s 3m51.698s 3m53.046s 3m53.352s 3m54.032s 3m55.408s 3m55.912s 3m56.909s 3m56.947s 3m57.599s 3m58.611s 3m58.684s 3m59.26s 3m59.536s 4m0.815s 4m1.358s 4m1.62s 4m2.017s 4m4.675s" drafts=0.3
  script 6 races identity=98245a7f323a48c007f23336eab82362440abdfb112a00b9b1ab944306f667c0 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f release=6 within=5ms spare=4m1.445s peers="1 5" devices="" times="2.494s 4.157s 4.576s"
  script 1 races identity=4fa97e41ca9cae26937fc14e9fae20304182c2fc22bb47c4b6ee1c3e01cbee6d space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f release=6 within=5ms spare=4m1.445s peers="5 6" devices="" times="4m1.607s 4m1.872s 4m1.954s 4m3.381s 4m3.491s 4m4.642s"
  script 5 races identity=7ff413fe812cf44b3b01dad667c5d58e21f1a0e8f196a5842ad35b7ff91acd06 space=2ed09a62e5913e2332736950a2cc97d8741a1e0d7ce946b6fce4e9546964827f release=6 within=5ms spare=4m1.445s peers="6 1" devices="" times="2.563s 4.222s 3m51.671s 3m52.129s 3m52.272s 3m55.213s 3m57.127s 3m59.914s 4m1.468s 4m3.168s"
  fault offline 2.264s 3m54.102s from=5-6,8 to=1-9
  fault reorder 1.03s 3m52.373s hosts=7 reorder=0.31 hold=200ms
  fault full-disk 384ms 3m56.207s hosts=7 reported=true
  fault tab-crash 3m54.087736925s 3m54.398373977s hosts=1
  fault tab-crash 4m2.010093597s 4m2.236228712s hosts=5
