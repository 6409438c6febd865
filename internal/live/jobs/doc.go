// Package jobs is the server's side of the jobs that a tab runs, and holds their tests in Chromium.
//
// A tab fetches a job's code from its own server at first use; JOBS=off scripts/web.sh leaves those files out. It checks
// the SHA-256 of a model's files at every load, and caches a file if that takes at most a quarter of the free quota, which
// the node's store shares. A model runs on WebGPU if the adapter is not emulated; Settings can force either device. It
// falls back to the CPU after a failure.
//
// In TestTab of internal/jobs/runner, imports and agents give the same bytes and fuel as on a native node. Embeddings are within 4 ×
// 10⁻⁷, and generated texts are the same. Of the models, that test runs only embeddings on WebGPU, unless given "-args
// -generate-on-webgpu".
package jobs
