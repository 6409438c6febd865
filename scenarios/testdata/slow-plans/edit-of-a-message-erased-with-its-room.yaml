# An owner edits a member's message. The member deletes the room, erases their own text in it, and restores it. The edit may quote that text,
# so it is erased too (kept/durable-text-recoverable).
lgos-sim-plan: 1
seed: 564054540080202
nodes: 14
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: An owner's edit goes with the message that it changed.
  nodes: 14
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.34
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.5
      restricted: 0.5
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: learn
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  node:
    kernel: 6
    strangers: true
    broadcast:
      timeout: 1.992s
      unbatched: true
      threshold: 1
    page: 16
    limits:
      broadcast_announcements: 1
      reconcile_wanted: 2
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes kept fail
    - checker: linearizability
      why: shrunk to what makes kept fail
    - checker: kept
      why: shrunk to what makes kept fail
    - checker: gone
      why: shrunk to what makes kept fail
    - checker: steps
      why: shrunk to what makes kept fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      sealed: joined
      retention: 10m0s
plan: |
  calm 24s
  end 2m39.98272s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  sample 2m36s
  script 2 apps identity=cd2ef1b50a84b249bb4f5d45cf515605d71026f569202acc84056f1ca5882c66 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="learn messenger hub" role=owner others="17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8" first=true agents=false byzantine=false canaries=yes times="3.573s 3.584s 3.655s 3.659s 3.864s 4.303s 4.745s 4.812s 5.417s 5.899s 5.952s 6.714s 6.818s 7.08s 7.684s 7.745s 7.849s 9.38s 10.597s 10.609s 12.178s 12.312s 14.594s 15.599s 16.077s 16.211s 16.26s 17.088s 17.312s 17.552s 19.28s 19.661s 19.844s 20.144s 20.244s 20.512s 21.403s" deletes=0.15 final=0.5 trash=0.4 erases=0.09 curates=0.15 tokens=yes searchable=yes
  script 3 apps identity=f2910466dc4275409e7b705f3beee4541ebf772826306ee421d9715d25fbb863 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="learn messenger hub" role=member others="a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef" first=false agents=false byzantine=false canaries=yes times="2.007s 2.729s 2.755s 2.937s 3.344s 4.285s 4.564s 5.076s 5.115s 6.247s 6.392s 6.564s 6.614s 6.867s 7.11s 7.34s 8.342s 9.637s 10.65s 11.573s 12.618s 12.803s 13.451s 13.576s 14.41s 15.041s 15.33s 15.534s 15.605s 16.2s 16.48s 16.642s 17.203s 17.36s 19.236s 20.094s 20.175s 20.236s 20.382s 21.633s 21.723s 22.631s 23.048s" deletes=0.15 final=0.5 trash=0.4 erases=0.09 curates=0.15 tokens=yes searchable=yes
  script 10 apps identity=b651e1f4a9481a6d21cd619d0fd7b3e15855a9215237b9df0875cb4896b26972 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="learn messenger hub" role=member others="3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf" first=false agents=false byzantine=false canaries=yes times="3.409s 3.462s 3.519s 3.862s 3.867s 3.932s 4.026s 4.473s 4.626s 4.907s 5.043s 5.05s 5.102s 5.358s 5.998s 6.255s 6.754s 6.968s 7.274s 7.427s 8.288s 8.354s 8.389s 9.796s 10.014s 10.353s 10.528s 10.599s 10.722s 11.136s 11.501s 11.902s 12.075s 13.197s 13.542s 14.16s 14.934s 15.383s 15.586s 15.75s 16.682s 16.767s 16.885s 17.162s 17.783s 18.656s 19.106s 19.626s 19.783s 21.339s 22.632s 22.767s 23.425s 23.685s" deletes=0.15 final=0.5 trash=0.4 erases=0.09 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=3f0a5947794aa8379106c9d9bc212b443f50fde6794c645a0c4a0e6742e73a49 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="learn messenger hub" role=member others="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed" first=false agents=false byzantine=true canaries=yes times="2.568s 2.736s 3.62s 3.804s 3.987s 5.325s 7.653s 8.155s 8.561s 8.599s 8.717s 9.142s 9.465s 10.64s 11.331s 11.412s 11.848s 13.323s 13.629s 13.862s 14.448s 15.361s 15.994s 16.212s 16.388s 16.409s 16.488s 17.012s 17.346s 17.377s 17.476s 18.86s 18.942s 20.93s 21.266s 21.567s 21.583s 22.793s 22.872s 23.282s" deletes=0.15 final=0.5 trash=0.4 erases=0.09 curates=0.15 tokens=yes searchable=yes
  script 2 collisions identity=cd2ef1b50a84b249bb4f5d45cf515605d71026f569202acc84056f1ca5882c66 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="2.486s 3.544s 4.154s 4.61s 5.939s 6.632s 12.886s 13.015s 13.859s 15.781s 17.254s 17.312s 17.586s 17.931s 18.215s 19.8s 20.136s 22.643s" release=6 final=0.5 searchable=yes
  script 3 collisions identity=f2910466dc4275409e7b705f3beee4541ebf772826306ee421d9715d25fbb863 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="2.14s 3.146s 4.213s 4.227s 9.327s 12.108s 12.242s 15.097s 15.595s 16.057s 16.793s 17.254s 17.931s 18.215s 22.395s 22.643s 22.664s" release=6 final=0.5 searchable=yes
  script 10 collisions identity=b651e1f4a9481a6d21cd619d0fd7b3e15855a9215237b9df0875cb4896b26972 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="3.949s 4.009s 4.379s 4.896s 5.125s 5.799s 6.494s 7.892s 8.487s 10.18s 12.858s 15.294s 17.065s 17.254s 17.3s 17.836s 17.931s 18.215s 19.073s 19.73s 21.702s 21.855s 22.643s 23.88s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=3f0a5947794aa8379106c9d9bc212b443f50fde6794c645a0c4a0e6742e73a49 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="4.096s 5.339s 8.882s 11.727s 13.275s 14.494s 14.797s 17.254s 17.931s 18.215s 20.44s 20.864s 21.751s 22.643s 23.73s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=41b1f85ac2ed4b5489d6f3802f7f19d2fda327712c6230056198335641c014af space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="2.209s 2.664s 3.453s 5.76s 7.047s 10.629s 10.888s 12.571s 13.359s 16.454s 17.254s 17.931s 18.215s 19.274s 20.759s 22.445s 22.643s 22.845s" release=6 final=0.5 visitors="cd2ef1b50a84b249bb4f5d45cf515605d71026f569202acc84056f1ca5882c66 f2910466dc4275409e7b705f3beee4541ebf772826306ee421d9715d25fbb863 b651e1f4a9481a6d21cd619d0fd7b3e15855a9215237b9df0875cb4896b26972" searchable=yes
  script 14 collisions identity=ecdf17432ba425d99fd9457feb55b642d5c03ccbdc626e478f334dfaa36a2ed6 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b apps="trash erasure hub" users="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed 3493b30fddd4e0cc387f26c695adf36168a9f1b2b1af4e90603dada548d8e3d8 2d1ff7e5962643fcc71d46049aa680495b5020dc78d9b721a303bdb61a177243 fd2677c0d57a37efff2ac2989b7fb5fe70a1bc53ce090affc34ce06eba5d13bf" common=10503933240022866161 together="17.254s 17.931s 18.215s 22.643s" times="3.966s 5.85s 6.223s 7.561s 10.972s 15.509s 15.662s 16.503s 17.254s 17.931s 18.215s 18.215s 21.567s 22.032s 22.643s 22.734s" release=6 final=0.5 visitors="cd2ef1b50a84b249bb4f5d45cf515605d71026f569202acc84056f1ca5882c66 f2910466dc4275409e7b705f3beee4541ebf772826306ee421d9715d25fbb863 b651e1f4a9481a6d21cd619d0fd7b3e15855a9215237b9df0875cb4896b26972" searchable=yes
  script 2 turnover identity=cd2ef1b50a84b249bb4f5d45cf515605d71026f569202acc84056f1ca5882c66 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b role=owner others="17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb" moving=d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb links="" device=false agents=false tokens=yes times="2.2s 2.407s 2.615s 2.805s 3.097s 3.81s 4.141s 4.265s 6.487s 7.904s 7.991s 8.047s 8.249s 8.343s 9.46s 10.178s 10.6s 10.823s 13.617s 14.119s 14.393s 16.226s 16.522s 18.344s 20.068s 20.149s 21.429s 21.459s 22.013s 22.982s 23.685s" final=0.5 leave=final searchable=yes
  script 3 turnover identity=f2910466dc4275409e7b705f3beee4541ebf772826306ee421d9715d25fbb863 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b role=member others="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb" moving=d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb links="" device=false agents=false tokens=yes times="2.749s 3.696s 5.953s 6.166s 6.229s 8.312s 8.584s 9.939s 10.121s 10.484s 11.524s 11.555s 12.364s 14.203s 15.432s 15.51s 15.877s 16.223s 16.707s 17.159s 19.149s 20.894s 21.669s 22.811s 22.849s 23.513s 23.847s" final=0.5 leave=final searchable=yes
  script 10 turnover identity=b651e1f4a9481a6d21cd619d0fd7b3e15855a9215237b9df0875cb4896b26972 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b role=member others="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb" moving=d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb links="" device=false agents=false tokens=yes times="2.111s 3.367s 3.715s 4.594s 4.746s 4.886s 5.176s 5.72s 5.985s 6.425s 6.863s 6.885s 7.746s 8.354s 9.151s 10.036s 10.391s 11.796s 12.344s 13.631s 13.659s 13.895s 14.123s 14.236s 14.863s 16.29s 19.052s 19.707s 19.724s 20.991s 21.968s 23.707s" final=0.5 leave=final searchable=yes
  script 13 turnover identity=bce75898a51403706911a3daef3540728f8a19f17a66011b20baa206c8fdfca1 space=a3c84031cadbe4b62bf4d0a26299f4afabd53206f980b7811cf0ac25af6bd83b role=member others="1305fabfa2efb8e986b68b2208db93d72a343302acdde373035945df2ef52aef 17c108273aebd2b4c8c382bfa357402832a3805166162419953a7126c942baaf a22e13c07eb02257e4a14fff4ef95b338b0063a1026ead2cdf791898715f83ed" moving=d1ad27715fe6b887b4c5d7e9f018cf7d173529782f9db741071fb8e8bdacc5eb links="" device=false agents=false tokens=yes times="2.567s 2.714s 3.233s 3.343s 4.17s 5.146s 5.209s 5.271s 6.284s 7.252s 7.355s 8.851s 8.919s 9.86s 11.286s 11.804s 12.183s 12.429s 13.185s 13.196s 14.83s 14.976s 16.321s 16.387s 17.143s 19.275s 21.219s 21.877s 22.013s 22.102s 22.422s 23.254s 23.352s 23.974s" final=0.5 leave=final searchable=yes
  script 2 session
  script 3 session
  script 4 session
  script 10 session
  script 13 session
  script 14 session
  script 6 step name=number-1 times=5.338s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault offline 10.854s 21.081s from=2 to=1-14
  fault restored-disk 14.963447022s 15.394530982s hosts=2 backup=6.677s
  fault partition 6.241s 11.372s from=13 to=1-12,14
  fault full-disk 1.328s 17.831s hosts=8
  fault stalled-disk 4.437s 8.837s hosts=6
