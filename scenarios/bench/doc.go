// Package bench implements the benchmarks of the engine, gossip, CRDTs and compute kernels, and repeats them to compare
// builds. Results for other simulators come from sim/bench and are shown as ratios.
//
// # The search for a limit
//
// Short runs start at 1 broadcast a second, double or halve, and then bisect to within 5 % or to adjacent rates. They are
// checked on the mean over their seeds, and the mean delay may grow by 20 ms a second. The longer runs lower the rate to
// within 12 %. Each of them is checked alone, and its delay may grow by 1 ms a second. Growth counts with 99.5 % confidence.
// The files gossip_growth.go and gossip_standing.go give the reasons.
//
// # Parallel runs and load
//
// Parallel runs change no result, but each takes its own memory, and its CPU time is left out. The rounds of a comparison
// are never parallel.
//
// The benchmarks of the engine, CRDTs and compute kernels measure wall time. They warn if the load average at their start
// exceeds 0.75 for each core. Windows reports no load.
//
// # Baselines
//
// A machine is identified by its CPU model (on ARM Linux, its part numbers), cores and memory. A baseline is refused if its
// scenario has been edited since it was saved. It records lower bounds only for its first round.
//
// # Extrapolation
//
// Each curve of Scale is a least-squares line through the sizes of one seed. Its form comes from theory and not from the
// fit: hops grow with log n, and members and writes with n. A margin is the line's 95 % confidence interval, and holds only
// if the form does. Bytes are those of frames, without DTLS and SCTP.
//
// The fits of the time to durable and of the 99th percentile say little, since both jump from size to size. The fit of a
// node's traffic leaves out that 64 parents add 2 kB to each write.
//
// # How bench gpu measures
//
//   - Jobs. Each kernel has a small and a large random input. The matrix products also run at 1,024³, and cosine.topk on
//     4,096 vectors of 384 elements. --size and --shape choose others.
//   - Time. A row is the median of at least three runs and 300 ms, or of 1,000 runs, after one to warm up. A job that takes
//     over a second runs once. The time includes decoding, validation and transfers.
//   - Phases. Further runs of each WebGPU job give its phases. A peak is the best of four runs of a shader that grows until
//     its compute phase takes 30 ms.
//   - Per core. Rows that end in -1core are limited to one thread and hold CPU time. The others hold wall time on all
//     cores.
//   - Rates. A multiply-add counts as two operations, and a visit to a node or an edge as one. GB/s counts the input and
//     the output.
//   - Ratios. A ratio is the library's time in the same run divided by the row's. The library gets its matrices, graphs and
//     sessions built beforehand, and its result must be close to the reference's. The graph kernels' ratios mostly reflect
//     gonum's maps.
//
// The libraries do the same work with these functions:
//
//   - matmul.f32: gonum's Sgemm, and ONNX Runtime's MatMul, which fuses multiply-adds and so differs in bits.
//   - matmul.i8: ONNX Runtime's MatMulInteger on signed bytes.
//   - cosine.topk: gonum's Sgemv, with Sdot for the lengths; and ONNX Runtime's Gemm and TopK, with ReduceSum for the
//     lengths.
//   - chat.classify: the device "onnx", with decoding.
//   - bfs.u32 and components.u32: gonum's traverse.BreadthFirst and topo.ConnectedComponents.
//   - pagerank.u32: gonum's network.PageRankSparse in float64, until a round changes the ranks as little as the kernel's
//     last.
//
// # The degrees and deliveries of bench gossip
//
// A command's strategies share one degree, the active view's size. It is 12 with GossipSub, and 5 without it or with
// --paper. Plumtree also runs at its own, unless you give --degree. --compare uses the other side's transport, and matches
// only rows of equal degree and network model; for a baseline that names neither, use "--degree 0 --set bandwidth=off". A
// delivery still open 15 s after the workload counts as made then, and ≥ marks the percentiles affected. Bytes count until
// the last copy arrives.
//
// # The comparison with go-libp2p-pubsub
//
// BenchmarkBesideLibp2p repeats each run with go-libp2p-pubsub over QUIC on simnet, with the same links, senders, times and
// sizes of Ed25519-signed messages. It fails if the copies differ by over 15 % at equal parameters. libp2p's runs are not
// deterministic, and the two sides differ in their work:
//
//   - Our nodes verify no signature that an honest node of the run has made, unless store=private. Each libp2p host
//     verifies every message.
//   - Ours also authorize, store and apply operations, and run membership, receipts, anti-entropy, whose copies count, and
//     all checkers. Their steps add to the delay, while libp2p's take no virtual time.
//   - We model the transport, while libp2p runs real, encrypted QUIC, without resource or connection managers. It omits
//     links with a latency over 2.49 s, on which its handshake times out.
//   - Both get one thread and GOGC=400. The rate without set-up includes our final checks, but not libp2p's shutdown or the
//     20 virtual seconds of set-up.
//
// # The sources of published figures
//
//   - Maelstrom's figures are from doc/03-broadcast/02-performance.md of jepsen-io/maelstrom. Its medians are lower because
//     it infers them from reads, about 500 ms apart on each node. No true median can be that low: half the senders need at
//     least 6 hops in the grid, and 18 in the line.
//   - Waku's are from rln-delay-simulations/raw/latency_10kb.txt of waku-org/research, less 150 ms of proving. They include
//     the receiver's 12 ms of validation, and ours do not.
//   - HyParView's is read from the paper's plot. For other shares, use "bench gossip --paper --fail".
//
// # Plumtree's threshold
//
// In the paper, the optimisation "threshold" shortens the tree. Here it lengthens it if there are many senders, and so does
// a model of the paper's rule on a bare random graph (TestThresholdModel).
//
// Each swap suits one sender, so many senders lead to about the same depth from any tree. Our first broadcast leaves a tree
// of shortest paths, which is shallower than that, and the paper's tree was deeper. Why it was deeper is unknown, as is why
// it reports 3.9 control messages for each node, against our 3.1. The optimisation is off by default.
//
// # The gate
//
// A sample is a round, or the mean over its seeds with --repeat. The gate covers CPU and wall times, virtual delays, bytes,
// the share of operations delivered, whether an overlay heals, and the executions per task. It leaves out memory. A
// baseline saved by v0.5 or earlier has one seed, so it can pass or be undecided, but never fail.
//
// # The settings of bench gossip
//
//   - --set varies a setting of the scenario, which is steady-gossip by default. bandwidth=off also turns off congestion
//     control.
//   - "--set validation=12ms" adds CPU time for each received operation. It delays forwarding, but a delivery counts from
//     the start of the receiver's step.
//
// # What a limit means
//
// --limit searches the rates from 0.25 to 1,000 a second with short runs. Runs ten times as long must then confirm the rate
// at four further seeds, or it is lowered. A rate is sustained if the bounds hold, the authors reach the offered load, and
// no backlog grows or stands at any host. The bounds must also hold over the 95 % prediction interval of one more run.
//
// The reported rate has a margin, which is widest on lossy links. The search names the uplink, downlink, disk or CPU that
// ran out, which means that it was busy for 80 % of the time. It does not measure congestion windows or limits between
// pairs of hosts. Without a scenario's own broadcasts, operations have 16 kB.
//
// # The scenario of bench tasks
//
// A --scenario must have one workload "tasks". Each case replaces its strategy, and moves the share --byzantine of its
// workers into a clique. Faults that name a group of workers spare that share, and the scenario's assertions are dropped.
// Without a scenario, --kernel and --shape use workers of the device "laptop".
//
// # Comparing builds
//
// --compare takes a git revision, a release, a binary or a baseline that --save wrote. It measures two builds in
// alternating rounds (A B B A …), each in a new process.
//
//   - Times and memory are compared with Wilcoxon's exact signed-rank test, with 95 % confidence for all rows together. A
//     verdict needs at least 6 rounds for one row, and 10 for 25 rows. Counts are compared exactly.
//   - Any change to a node's random choices moves its virtual delays. So each round has its own seed, and delays and bytes
//     get the same test. Against v0.6 or earlier, delays count from saving, as they did there.
//   - "--fail-slower 10%" puts times, delays and bytes through the gate that "ci" has. It exits 1 if one of them grows by
//     more, with confidence. If only the estimate does, or the sum over the rounds, it adds rounds, and at last exits 2.
//   - Against a baseline, the gate covers only delays and bytes, and has no more rounds than were saved. Times are shown
//     for information, and on another machine they are left out.
//   - If --save and --compare name one file, the baseline is replaced only when the command exits 0. To accept slower
//     figures, give --save alone.
//
// # The options of bench gpu
//
//   - --device: "webgpu" is the adapter that --adapter names, or else the first. Without the flag, the reference and other
//     libraries are timed too.
//   - "--device onnx-webgpu": ONNX Runtime's WebGPU provider, which runs the models, and whose MatMul is a peer of
//     matmul.f32, timed from host memory to host memory in a session made beforehand. On a hardware adapter, both are timed
//     without the flag, and the models also with "webgpu". Alone, it is timed beside "cpu".
//   - --size: Up to 64 sizes, in numbers of an input or messages for chat.classify. Each is lowered to a kernel's limit, at
//     most 2,097,152. Matrices are square, and vectors have up to 384 elements.
//   - --shape: Products of m×k by k×n, as in 32x768x3072, within a device's limits. If --kernel names cosine.topk, the
//     numbers are its n, dim and k. Without --size, there are no other jobs.
//   - --browser: Uses Chromium or Chrome from PATH or LGOS_CHROMIUM, with its software adapter if it offers no GPU.
//   - --save-profile: Saves the first --device, or else the browser. The default sizes are the powers of eight.
//
// A job with an operand has a second row, such as webgpu-kept, in which the GPU already holds the operand. Every output is
// compared with the reference's. A product of over 2³⁰ multiply-adds is compared with the CPU device's, and up to 48 rows
// by 48 columns of it with the reference's. If an output differs, the command writes its table and exits 1.
//
// The browser times the upload, the passes and reading the result. Lowering the job and the "cpu" are timed natively. A tab
// does both in WebAssembly, so a browser's profile is optimistic. It has no times for models.
//
// Without timestamps, each phase of a WebGPU job is submitted alone and waited for. A browser does that for the upload and
// the readback. The GPU's timestamps are calibrated against the host's clock.
//
// # The conformance of texts
//
// "bench crdt --conformance FILE" checks that concurrent histories end in their recorded text, or exits 1. It orders
// insertions at one place by "agent" (numbers, then names), then seqStart.
package bench
