# A worker restarts with encrypted operations of its own whose parents are not on its disk. One of them may be its answer to a task, so it
# starts the task only when it can read them. That is no late start (compute/prompt-start).
lgos-sim-plan: 1
seed: 216282532446728
nodes: 6
device: ""
scenario:
  name: generated
  about: A restarted worker cannot read its own operation yet.
  nodes: 6
  duration: 15s
  sample: 3.75s
  network:
    kind: lognormal
    jitter: 0.37
    loss: 0.02
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
      index: true
    - name: others
      count: 1
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
    limits:
      snapshot_threshold: 4
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: shared
      retention: 10m0s
plan: |
  calm 15s
  end 2m18.058986976s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15s
  sample 18.75s
  sample 22.5s
  sample 26.25s
  sample 30s
  sample 33.75s
  sample 37.5s
  sample 41.25s
  sample 45s
  sample 48.75s
  sample 52.5s
  sample 56.25s
  sample 1m0s
  sample 1m3.75s
  sample 1m7.5s
  sample 1m11.25s
  sample 1m15s
  sample 1m18.75s
  sample 1m22.5s
  sample 1m26.25s
  sample 1m30s
  sample 1m33.75s
  sample 1m37.5s
  sample 1m41.25s
  sample 1m45s
  sample 1m48.75s
  sample 1m52.5s
  sample 1m56.25s
  sample 2m0s
  sample 2m3.75s
  sample 2m7.5s
  sample 2m11.25s
  sample 2m15s
  script 5 compute identity=fa8fb5ae979bdb76483ec7c392f990ae8ad8d557f57f3bf4bc9c7e700ac763af space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c most=1 times=1.521s searchable=yes
  script 6 compute identity=c59042f629dd465d008085a673d8cdd2a37d4be7d5a84b0ef4e54519af719478 space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c most=0 times=2.433s searchable=yes
  script 3 compute identity=d249f7f55c1d82d10f6ae7a94936c3acc20bf9ddefe3531a946f406183a5425d space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c kernel=matmul.i8 input=0100000002000000030000002f2112c9a64e2176 quorum=2 workers=4 times=7.359s commit_reveal=yes canaries=yes searchable=yes
  script 3 compute identity=d249f7f55c1d82d10f6ae7a94936c3acc20bf9ddefe3531a946f406183a5425d space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c kernel=components.u32 input=080000000800000000000000050000000100000001000000040000000000000006000000050000000300000003000000030000000300000001000000000000000000000000000000 quorum=2 workers=4 times=7.359s commit_reveal=yes canaries=yes searchable=yes
  script 4 collisions identity=bf6f6561dd9e2cd4a3a7efbb8869f2c9601196a9750d975089d80bdf818a9c69 space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c apps="chat compute goals" users="64498ee5781fc3000b29d3fdd7c02421811936900fce6d6d07319164dc32761d bcafa9327aa0fd44f55762bd06d20ccb0449947a06e9cb691b4dfda26c425826 1db24d1f6636a322b2b18cae10153b730709cfee9e51bb7d4f0aa8a9df4684d3 c22afc527a1ae382ae1133c1935afaeb7a8b48461c37adcde5dba48f81e7d857 ef06ce07190f7a011f135b1eaf37e31f0c77227b6c944a12f7fdc19a743059f3" common=13391744415761106559 together="2.716s 5.568s 9.524s 12.185s" times="2.716s 5.319s 5.568s 5.891s 7.213s 8.072s 8.548s 9.524s 9.968s 10.329s 10.527s 12.185s 13.008s 13.47s" release=6 searchable=yes
  script 1 collisions identity=479aeaa39cdab12f07b3f4e7a2ccf70cbe9e8b835aabf0d4cefca8b21235b3a2 space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c apps="chat compute goals" users="64498ee5781fc3000b29d3fdd7c02421811936900fce6d6d07319164dc32761d bcafa9327aa0fd44f55762bd06d20ccb0449947a06e9cb691b4dfda26c425826 1db24d1f6636a322b2b18cae10153b730709cfee9e51bb7d4f0aa8a9df4684d3 c22afc527a1ae382ae1133c1935afaeb7a8b48461c37adcde5dba48f81e7d857 ef06ce07190f7a011f135b1eaf37e31f0c77227b6c944a12f7fdc19a743059f3" common=13391744415761106559 together="2.716s 5.568s 9.524s 12.185s" times="2.665s 2.716s 2.876s 3.224s 3.229s 3.964s 5.404s 5.568s 5.911s 5.985s 6.477s 8.533s 9.524s 9.578s 10.116s 10.246s 11.528s 11.918s 11.957s 12.185s 13.006s" release=6 searchable=yes
  script 5 collisions identity=fa8fb5ae979bdb76483ec7c392f990ae8ad8d557f57f3bf4bc9c7e700ac763af space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c apps="chat compute goals" users="64498ee5781fc3000b29d3fdd7c02421811936900fce6d6d07319164dc32761d bcafa9327aa0fd44f55762bd06d20ccb0449947a06e9cb691b4dfda26c425826 1db24d1f6636a322b2b18cae10153b730709cfee9e51bb7d4f0aa8a9df4684d3 c22afc527a1ae382ae1133c1935afaeb7a8b48461c37adcde5dba48f81e7d857 ef06ce07190f7a011f135b1eaf37e31f0c77227b6c944a12f7fdc19a743059f3" common=13391744415761106559 together="2.716s 5.568s 9.524s 12.185s" times="2.716s 3.289s 5.568s 7.09s 8.279s 8.751s 9.221s 9.467s 9.524s 11.464s 12.185s 12.912s 13.858s 14.893s" release=6 searchable=yes
  script 6 collisions identity=c59042f629dd465d008085a673d8cdd2a37d4be7d5a84b0ef4e54519af719478 space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c apps="chat compute goals" users="64498ee5781fc3000b29d3fdd7c02421811936900fce6d6d07319164dc32761d bcafa9327aa0fd44f55762bd06d20ccb0449947a06e9cb691b4dfda26c425826 1db24d1f6636a322b2b18cae10153b730709cfee9e51bb7d4f0aa8a9df4684d3 c22afc527a1ae382ae1133c1935afaeb7a8b48461c37adcde5dba48f81e7d857 ef06ce07190f7a011f135b1eaf37e31f0c77227b6c944a12f7fdc19a743059f3" common=13391744415761106559 together="2.716s 5.568s 9.524s 12.185s" times="2.365s 2.716s 3.258s 5.568s 5.969s 6.225s 7.164s 7.37s 9.524s 9.8s 10.854s 10.988s 11.351s 11.771s 12.011s 12.185s 12.359s 13.202s" release=6 searchable=yes
  script 3 apps identity=d249f7f55c1d82d10f6ae7a94936c3acc20bf9ddefe3531a946f406183a5425d space=5ca92841cd27048dfc7092a0535a601146df71300e4d27cad832a75f9d2d4f1c apps=learn role=owner others="bcafa9327aa0fd44f55762bd06d20ccb0449947a06e9cb691b4dfda26c425826 1db24d1f6636a322b2b18cae10153b730709cfee9e51bb7d4f0aa8a9df4684d3 c22afc527a1ae382ae1133c1935afaeb7a8b48461c37adcde5dba48f81e7d857 ef06ce07190f7a011f135b1eaf37e31f0c77227b6c944a12f7fdc19a743059f3" first=true agents=false byzantine=false canaries=yes times="2.111s 2.44s 2.779s 2.896s 3.306s 3.545s 7.788s 9.528s 10.235s 10.848s 11.478s 11.881s 13.053s 13.902s 14.703s 14.734s" curates=0.15 tokens=yes searchable=yes
  fault full-disk 3.75s 13.87s hosts=1,5-6
  fault tab-crash 13.587118301s 13.867259266s hosts=5
  fault tab-crash 13.70831543s 14.038812889s hosts=6
  fault tab-crash 9.907226428s 10.110770354s hosts=1
  fault tab-crash 11.100300109s 11.49693823s hosts=1
  fault tab-crash 9.52857456s 9.781444161s hosts=5
  fault tab-crash 12.007969564s 12.108704866s hosts=5
  fault tab-crash 6.702924285s 6.787700023s hosts=6
  fault tab-crash 12.501009981s 12.841091747s hosts=6
