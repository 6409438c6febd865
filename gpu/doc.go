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
//  3. If it is iterable or needs a tolerance, say so in sim/runner/kernels.go.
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
package gpu
