#!/usr/bin/env bash
# Builds what a tab downloads when it first runs a job, and rebuilds only what changed. scripts/web.sh calls it.
#   scripts/web-jobs.sh OUT WORK   writes the files to the folder OUT, and keeps intermediate ones in the folder WORK
set -euo pipefail
[ $# = 2 ] || { echo "usage: scripts/web-jobs.sh OUT WORK" >&2; exit 3; }
mkdir -p "$1/agents" "$2"
out=$(cd "$1" && pwd) work=$(cd "$2" && pwd)
cd "$(dirname "$0")/.."
modules=$(scripts/web.sh install)

# publish SOURCE NAME copies a file unless it is there already. A running server never sees a part of it.
publish() { cmp -s "$1" "$out/$2" || { cp "$1" "$work/new" && mv "$work/new" "$out/$2"; }; }

# pack SOURCE NAME publishes a module with gzip.
pack() {
  local key
  key=$(cksum <"$1")
  if [ ! -f "$work/$2.key" ] || [ "$(<"$work/$2.key")" != "$key" ]; then
    rm -f "$work/$2.key"
    gzip --no-name <"$1" >"$work/$2.wasm.gz"
    echo "$key" >"$work/$2.key"
  fi
  publish "$work/$2.wasm.gz" "$2.wasm.gz"
}

GOOS=js GOARCH=wasm go build -tags tab,lean -trimpath -buildvcs=false -ldflags='-s -w' -o "$work/runner.wasm" ./internal/jobs/runner/tab
pack "$work/runner.wasm" runner
pack "$(go list -m -f '{{.Dir}}' github.com/klippa-app/go-pdfium)/internal/pdfium_wasm/pdfium.wasm" pdfium
pack "$modules/onnxruntime-web/dist/ort-wasm-simd-threaded.wasm" onnxruntime
pack "$modules/onnxruntime-web/dist/ort-wasm-simd-threaded.asyncify.wasm" onnxruntime-webgpu
publish internal/jobs/parsers/guest.wasm.gz markup.wasm.gz
for agent in internal/jobs/agents/*.wasm.gz; do
  # The extra field of the gzip header is the module's SHA-256.
  publish "$agent" "agents/$(od -An -v -tx1 -j12 -N32 "$agent" | tr -d ' \n').wasm.gz"
done

"$modules/.bin/esbuild" --bundle --minify --format=esm --target=es2023 --log-level=warning --legal-comments=eof \
  --alias:go-wasm-exec="$(go env GOROOT)/lib/wasm/wasm_exec.js" --outfile="$work/worker.js" node/browser/jobs/worker.ts
publish "$work/worker.js" worker.js
