# A beacon gives a receipt that covers earlier writes, and a spare replaces it before their round ends (durability/genuine-receipts).
lgos-sim-plan: 1
seed: 4348109360047540
luck: 4
nodes: 10
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/genuine-receipts: host 10 counted a receipt for operation 0050802b9990 that host 1 never gave"
  nodes: 10
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.4
    reorder: 0.04
    bandwidth: true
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
      device: phone
    - name: travellers
      count: 2
      all: true
      role: member
      device: laptop
      up: 256 kbit/s
      down: 128 kbit/s
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    fanout: 3
    gone: 2
    broadcast:
      timeout: 1.007s
      unbatched: true
      threshold: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: linearizability
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 6.069s
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 30s
  end 3m22.956s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  script 7 queries identity=9d99cd36d59b1d751cf6deb049131aa51f9d0e419b9dc99bbf7cf007fa6f7c10 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="7.255s 9.715s 9.906s 10.767s 11.721s 12.886s 12.958s 13.324s 16.101s 17.186s 21.26s 25.183s 25.965s 28.26s" searchable=yes
  script 6 queries identity=1125967141e2aafab59c739f536d56892de180d249cb79d71f7e068da74c4b05 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="8.828s 9.533s 11.679s 12.485s 13.369s 14.849s 14.976s 15.148s 17.114s 17.492s 28.308s 28.45s 28.629s 29s 29.444s" searchable=yes
  script 8 queries identity=c84b960792fbc81610987fb45113a47bbec7e52a7f08e3b2dec8daaf0077e870 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="2.102s 7.055s 10.357s 13.531s 14.068s 19.914s 20.418s 21.09s 22.776s 26.538s 26.705s 29.876s" searchable=yes
  script 5 queries identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="7.566s 9.643s 10.731s 12.236s 12.504s 18.301s 19.83s 23.724s 24.99s 25.207s 25.462s 26.292s" searchable=yes
  script 10 queries identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="2.289s 3.888s 5.123s 7.108s 9.575s 9.788s 12.32s 27.597s 28.633s" searchable=yes
  script 7 graph identity=9d99cd36d59b1d751cf6deb049131aa51f9d0e419b9dc99bbf7cf007fa6f7c10 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="9.02s 11.49s 12.317s 12.384s 14.431s 15.222s 18.155s 23.136s" canaries=yes searchable=yes
  script 6 graph identity=1125967141e2aafab59c739f536d56892de180d249cb79d71f7e068da74c4b05 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="4.195s 6.358s 6.653s 10.826s 12.225s 12.496s 15.815s 21.439s 23.346s" canaries=yes searchable=yes
  script 8 graph identity=c84b960792fbc81610987fb45113a47bbec7e52a7f08e3b2dec8daaf0077e870 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="5.464s 8.141s 12.76s 14.36s 14.793s 16.316s 18.836s 24.012s" canaries=yes searchable=yes
  script 5 graph identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="2.951s 8.266s 12.705s 14.214s 18.401s 20.954s 24.524s 25.222s 27.007s 28.925s" canaries=yes searchable=yes
  script 10 graph identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="9.536s 11.674s 14.019s 15.31s 18.53s 18.931s 19.338s 21.704s 22.363s 23.097s" canaries=yes searchable=yes
  script 7 finality identity=9d99cd36d59b1d751cf6deb049131aa51f9d0e419b9dc99bbf7cf007fa6f7c10 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="8.441s 22.847s 24.349s 26s" searchable=yes
  script 6 finality identity=1125967141e2aafab59c739f536d56892de180d249cb79d71f7e068da74c4b05 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="5.739s 8.781s 21.893s 26.074s 29.336s" searchable=yes
  script 8 finality identity=c84b960792fbc81610987fb45113a47bbec7e52a7f08e3b2dec8daaf0077e870 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="6.423s 16.16s 19.935s 20.056s 27.372s" searchable=yes
  script 5 finality identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="6.278s 24.651s" searchable=yes
  script 10 finality identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="10.515s 13.03s 18.729s" searchable=yes
  script 7 races identity=9d99cd36d59b1d751cf6deb049131aa51f9d0e419b9dc99bbf7cf007fa6f7c10 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 release=6 within=5ms spare=24s peers="6 8 5 10" devices="" times="2.752s 4.073s 17.252s 24.269s" searchable=yes
  script 6 races identity=1125967141e2aafab59c739f536d56892de180d249cb79d71f7e068da74c4b05 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 release=6 within=5ms spare=24s peers="8 5 10 7" devices="" times="3.562s 23.742s" searchable=yes
  script 8 races identity=c84b960792fbc81610987fb45113a47bbec7e52a7f08e3b2dec8daaf0077e870 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 release=6 within=5ms spare=24s peers="5 10 7 6" devices="" times="6.584s 13.5s 17.551s 19.385s 23.7s 26.034s 28.015s" searchable=yes
  script 5 races identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 release=6 within=5ms spare=24s peers="10 7 6 8" devices="" times="4.027s 4.573s 6.266s 11.987s 13.042s 16.108s 18.225s 19.44s 21.651s 21.926s" searchable=yes
  script 10 races identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 release=6 within=5ms spare=24s peers="7 6 8 5" devices="" times="5.24s 6.692s 9.087s 14.669s 14.811s 15.093s 22.189s 23.198s" searchable=yes
  script 5 broadcasts identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="24.667s 24.796s 25.183s 25.312s 25.441s 25.57s 25.699s 25.828s 26.86s 26.989s 27.247s 28.021s 28.15s 28.279s 28.408s 28.537s 28.924s 29.053s 29.182s 29.311s 29.44s 29.569s" bytes=8380 searchable=yes
  script 10 broadcasts identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 times="24.538s 24.925s 25.054s 25.957s 26.086s 26.215s 26.344s 26.473s 26.602s 26.731s 27.118s 27.376s 27.505s 27.634s 27.763s 27.892s 28.666s 28.795s 29.698s 29.827s" bytes=8380 searchable=yes
  script 7 apps identity=9d99cd36d59b1d751cf6deb049131aa51f9d0e419b9dc99bbf7cf007fa6f7c10 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 apps=chat role=owner others="7c1f35f65c5ccf7316656eabe31dc1c3e53613a710b0b2f9dcfbb2c817633bf3 bd3845140eb762b56fb715366e5aaf54006b0a9abcc4cad4791db19cbbe574f3" first=true agents=false byzantine=false canaries=yes times="7.932s 12.542s 12.849s 18.221s 23.707s 24.083s 24.646s 26.431s" final=0.5 trash=0.13 erases=0.05 photos=0.5 tokens=yes searchable=yes
  script 5 apps identity=e057e1395afa4b3b183205ec1cca3890f518e4775cf55020533e57cb5135b388 space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 apps=chat role=member others="bd3845140eb762b56fb715366e5aaf54006b0a9abcc4cad4791db19cbbe574f3 86783a0f7cd4dc4d6c2ceba4ac89d3c0938a04e827264b4142ce6c9f9e48b6b9" first=false agents=false byzantine=false canaries=yes times="4.426s 14.239s 17.765s" final=0.5 trash=0.13 erases=0.05 photos=0.5 tokens=yes searchable=yes
  script 10 apps identity=114b2321fdb43ef92ddb4cbbb3e7c6bb81e1038d3cd0304b0fef6204c403399a space=b406a3caed7f4025dac95bc4bb4fbc3ffdb5ff7722dba46f9ff93176c485f993 apps=chat role=member others="86783a0f7cd4dc4d6c2ceba4ac89d3c0938a04e827264b4142ce6c9f9e48b6b9 7c1f35f65c5ccf7316656eabe31dc1c3e53613a710b0b2f9dcfbb2c817633bf3" first=false agents=false byzantine=false canaries=yes times="5.1s 5.138s 5.981s 16.23s 17.137s 18.544s 19.989s 23.87s 25.724s 28.431s" final=0.5 trash=0.13 erases=0.05 photos=0.5 tokens=yes searchable=yes
  fault power-loss 1.748s 30s hosts=1
  fault restored-disk 17.608020306s 18.213421955s hosts=1 backup=7.572s
  fault stalled-disk 7.5s 28.481s hosts=2-3,9
  fault offline 24.538s 29.962s from=5,10 to=1-10
# lgos-sim may replace this file unless you edit or rename it. Checksum: 0be83e2aa99b
