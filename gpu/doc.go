// Package gpu defines the compute kernels. Each has an input layout, a reference implementation in plain Go, WGSL
// source, and a way to compare outputs. The package uses no cgo and starts no processes. A device must not use a built-in
// kernel's Reference as its implementation, since the Reference is what checks it. A program adds its own kernels as Custom.
//
// # Adding a built-in kernel
//
//  1. Write a Kernel and its WGSL in "gpu", and list it in gpu/all.go. Set Floats, Close and guarded Variants if it uses
//     floating point.
//  2. Add its CPU code to gpu/device/cpu.go, without calling the reference. Add the check of its elements to validate.go,
//     and its inputs for the self-test to selftest_cases.go.
//  3. If it is iterable or needs a tolerance, say so in internal/jobs/runner/kernels.go.
//  4. Add a known result and invalid inputs to gpu/gpu_test.go, and edge cases to gpu/device/shapes_test.go.
//  5. Run "go test ./internal/live/jobs -run Abilities -update", so that tabs announce it.
//
// The shaders must stay within WebGPU's default limits. For GPUs that round differently, tests use a stand-in that fuses,
// and regrouped sums on lavapipe (LGOS_TEST_REGROUPING=1 go test ./gpu/device).
//
// # Close results
//
//   - The result of cosine.topk is close if each score is within 5 × 10⁻⁵ of the reference's, for its vector and for its
//     rank. Private tasks compare it with top-k and a tolerance of 10⁻⁴.
//   - That of matmul.f32 is close if each element is within k × 2⁻²² times the lengths of its row and its column. Private
//     tasks compare it byte for byte, since no absolute tolerance suits all magnitudes.
//
// # Speed on the CPU
//
// The CPU device uses AVX2 where it can, and AVX-512 for matmul.f32; -tags purego or GODEBUG=cpu.avx2=off selects portable
// Go. Large jobs use up to GOMAXPROCS cores, except prefixsum.u32, bfs.u32 and pagerank.step. "go test ./gpu/device -run -
// -bench CPU -cpu 1,2" measures both gains.
//
// # GPUs that round differently
//
// Where a GPU's result is only close, "bench gpu" still runs the kernel, and a tab runs cosine.topk on inputs above 32 KiB.
// Smaller inputs may belong to public tasks, which are compared byte for byte.
//
// A group's "rounding" applies to every task, although a real tab would use its CPU. Other nodes check evidence by the
// kernel's own comparator, which is "exact": whatever your tolerance, a Byzantine requester can have a worker that rounds
// differently convicted.
//
// # Inputs and outputs
//
// Numbers are little-endian u32 unless marked. docs/lgos/kernels.md has the products and cosine.topk. These are the others:
//
//   - prefixsum.u32 takes n and x[n], with n ≤ 2²⁰. It gives the inclusive sums modulo 2³².
//   - histogram.u32 takes bins, n and x[n], with bins ≤ 4,096 and n ≤ 2²⁰. It gives count[bins] of x mod bins.
//   - bfs.u32 takes nodes, edges, source, depth (1 to 1,024), from[edges] and to[edges]. It gives distance[nodes] along
//     directed edges, which is 2³² − 1 for a node that is not within depth.
//   - components.u32 takes nodes, edges, from[edges] and to[edges]. It gives label[nodes], the lowest node of each
//     component, ignoring directions.
//   - pagerank.u32 takes nodes, edges, rounds (1 to 64), from[edges] and to[edges]. It gives rank[nodes] in fixed point,
//     where 1 is 2³⁰, with a damping of 17/20.
//   - pagerank.step takes nodes, edges, step, rank[nodes], from[edges] and to[edges]. The ranks add up to at most 2³⁰. It
//     gives the input with step + 1 and the ranks after one round.
//   - chat.classify takes a count, and then each message's length and bytes: up to 256 messages of 4,096 bytes. It gives a
//     label and six i32 scores for each.
//
// A graph has 1 to 2¹⁷ nodes and up to 2¹⁹ edges, which may loop or repeat. pagerank.step can be iterated with "steps", and
// bisected. cosine.topk scores a zero vector 0; gpu.EncodeCosineTopK builds its input, and zeroes elements below 2⁻²⁰.
//
// Outside a task, a matrix may have 128 MiB. That counts the padding of each row of an input: to four elements in a
// product, and to eight in cosine.topk. A larger shape is refused from its header.
//
// # When a custom kernel differs
//
// bench.GPU says "equal" if the shader has the reference's bits. It says "close" if the shader is within half of the
// tolerance, and the self-test then names the kernel. If it differs by more, in the self-test or in a job, bench.GPU
// returns an error. scenarios.Run only warns, and other kernels stay on the GPU.
//
// Both return an error if the shader does not compile, which only a GPU notices. They also do if a field is missing, the
// name is taken, or a function panics or contradicts Sizes.
//
// # The jobs of models
//
// Numbers are little-endian, and counts and lengths are u32. Text that spells a special token is ordinary text.
//
//   - text.embed and text.embed.multilingual take a count (1 to 256), and then each text's length (at most 4,096 bytes) and
//     bytes. They give a unit vector of 384 f32 for each text.
//   - text.generate takes the most new tokens (1 to 256), and then the prompt (1 to 16,384 bytes of UTF-8). It gives the
//     continuation, in UTF-8.
//   - text.instruct takes the same, with a user's message as the prompt. What follows a zero byte is the start of the
//     answer. It gives the rest of the answer.
//   - speech.translate takes 0.1 to 30 s of mono i16 at 16 kHz. It gives English text, or nothing for silence.
//   - An embedding is the normalized mean over the first 256 tokens, or 128 for the multilingual model. Private tasks
//     compare it within 10⁻⁵ per component, and public tasks byte for byte.
//   - Generation is greedy and compared exactly, though rounding can decide a near tie. A prompt loses its start beyond
//     1,024 tokens (distilgpt2) or 2,048 (SmolLM2).
//
// Without a device profile that has measured times, the device "laptop" takes these virtual times, at four bytes a token:
//
//   - Fetching a model takes 10 ms per MB.
//   - text.embed takes 2 ms per token, and the multilingual model twice that.
//   - text.generate takes 2.5 ms per token of the prompt, and 15 ms per new token asked for. text.instruct takes twice
//     that.
//   - speech.translate takes 0.5 s, and 40 ms per second of speech. The larger sizes take 3 and 10 times that.
package gpu
