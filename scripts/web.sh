#!/usr/bin/env bash
# Builds the page and the node for a browser into bin/web, which lgos-sim live serves. It installs the npm packages that
# node/browser pins, and rebuilds only what changed.
#   scripts/web.sh          builds; with JOBS=off, without what a tab needs for file import, agents and computing
#   scripts/web.sh pack DIR compresses a copy of bin/web again, at the levels of Brotli that take minutes
#   scripts/web.sh check    runs tsc on node/browser, the viewer and the external examples, and ESLint on the repository's scripts
#   scripts/web.sh viewer   builds scenarios/view/page/panels.js, which is committed
#   scripts/web.sh install  only installs the packages, and prints their folder
set -euo pipefail
cd "$(dirname "$0")/.."
source=node/browser out=bin/web stamps=bin/.web-stamps

# install_packages sets $modules. Like Node.js it looks in parent folders too, so several worktrees can share one copy.
install_packages() {
  local folder=$PWD/$source
  for tool in node npm; do
    command -v $tool >/dev/null || { echo "web: $tool is not installed; install it, then scripts/web.sh" >&2; exit 3; }
  done
  while [ "$folder" ] && [ ! -d "$folder/node_modules" ]; do folder=${folder%/*}; done
  modules=$folder/node_modules
  cmp -s $source/package-lock.json "$modules/.lock" && return
  modules=$PWD/$source/node_modules
  echo "web: npm ci in $source" >&2
  (cd $source && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null) || exit
  echo 'module node_modules' >"$modules/go.mod" # some packages hold Go files, which ./... must not match
  cp $source/package-lock.json "$modules/.lock"
}

# if_changed NAME KEY COMMAND... runs the command unless it last succeeded with the same key.
if_changed() {
  local stamp=$stamps/$1 key=$2
  shift 2
  [ -f "$stamp" ] && [ "$(<"$stamp")" = "$key" ] && return
  rm -f "$stamp"
  "$@"
  echo "$key" >"$stamp"
}

# checksum PATH... covers the names and contents of all files below the paths.
checksum() { find "$@" -name node_modules -prune -o -type f -exec cksum {} + | sort | cksum; }

bundle() {
  "$modules/.bin/esbuild" --bundle --minify --format=esm --target=es2023 --log-level=warning --legal-comments=linked "$@"
}

build_page() {
  bundle --alias:go-wasm-exec="$go_runtime" --define:LGOS_COMMIT="\"$commit\"" --define:LGOS_NODE="$(<$out/node.json)" --outdir=$out \
    app=$source/page/main.ts node=$source/src/worker/main.ts microphone=$source/page/call/worklet.ts
  cp $source/page/index.html $out/
  bundle --define:LGOS_PAGE="\"$(checksum $out/{index.html,app.js,app.css,node.js,microphone.js,node.json} | tr ' ' -)\"" --outfile=$out/offline.js $source/src/offline.ts
}

describe_node() { go run -trimpath ./$source/internal/describe $out/node.wasm.gz >$out/node.json; }

# brotli FILE QUALITY writes FILE.br at that level.
brotli() {
  node -e 'const fs = require("fs"), zlib = require("zlib"), { BROTLI_PARAM_QUALITY, BROTLI_PARAM_LGWIN } = zlib.constants;
    const params = { [BROTLI_PARAM_QUALITY]: Number(process.argv[1]), [BROTLI_PARAM_LGWIN]: 24 };
    fs.writeFileSync(1, zlib.brotliCompressSync(fs.readFileSync(0), { params }));' "$2" <"$1" >"$1.br.new"
  mv "$1.br.new" "$1.br"
}

# compress FILE writes FILE.gz, and FILE.br at a level that takes a second for the node.
compress() {
  gzip -9 --no-name --stdout "$1" >"$1.gz.new"
  mv "$1.gz.new" "$1.gz"
  brotli "$1" 5
}

compress_if_changed() {
  [ -f "$1.gz" ] && [ -f "$1.br" ] || rm -f "$stamps/${1//\//-}"
  if_changed "${1//\//-}" "$(cksum <"$1")" compress "$1"
}

# compressible FOLDER prints the files that the server sends in compressed form.
compressible() { find "$1" -type f \( -name '*.wasm' -o -name '*.js' -o -name '*.mjs' -o -name '*.css' \); }

# pack FOLDER gives the higher levels to what every first visit downloads. The highest would take too long for the node.
pack() {
  local file
  [ -f "$1/index.html" ] || { echo "web: '$1' has no index.html; give pack a copy of $out" >&2; exit 3; }
  compressible "$1" | while read -r file; do
    case "$file" in
      "$1"/jobs/*) brotli "$file" 7 ;;
      "$1"/node.wasm) brotli "$file" 10 ;;
      *) brotli "$file" 11 ;;
    esac
  done
}

build() {
  local go_runtime commit sources file
  [ -d $out ] || rm -rf $stamps
  mkdir -p $out $stamps
  go_runtime=$(go env GOROOT)/lib/wasm/wasm_exec.js
  commit=$(git rev-parse --verify --quiet HEAD 2>/dev/null) || commit=
  [ -z "$commit" ] || [ -z "$(git status --porcelain)" ] || commit+=-dirty
  sources=$(checksum $source scripts/web.sh "$go_runtime")
  GOOS=js GOARCH=wasm go build -trimpath -buildvcs=false -ldflags='-s -w' -o $out/node.wasm ./$source/wasm
  compress_if_changed $out/node.wasm
  [ -s $out/node.json ] || rm -f $stamps/node
  if_changed node "$(cksum <$out/node.wasm.gz)" describe_node
  if_changed page "$commit $sources $(<$out/node.json)" build_page
  [ "${JOBS:-}" = off ] || scripts/web-jobs.sh $out/jobs $stamps/jobs
  compressible $out | while read -r file; do
    compress_if_changed "$file"
  done
}

viewer_script=scenarios/view/page/panels.js

# bundle_viewer prints what the viewer's TypeScript compiles to.
bundle_viewer() {
  "$modules/.bin/esbuild" --bundle --format=esm --target=es2023 --log-level=warning '--external:*/dom.js' \
    --banner:js='// Code generated by scripts/web.sh viewer from scenarios/view/src. DO NOT EDIT.' scenarios/view/src/panels.ts
}

lint() {
  bundle_viewer | cmp -s - $viewer_script || { echo "web: $viewer_script is out of date; run go generate ./scenarios/view" >&2; exit 1; }
  "$modules/.bin/tsc" --strict --project scenarios/view/src
  "$modules/.bin/tsc" --strict --project $source
  "$modules/.bin/tsc" --strict --project scenarios/examples/external --typeRoots "$modules/@types"
  "$modules/.bin/eslint" --config $source/eslint.config.js --max-warnings 0 --no-warn-ignored "$@"
}

case "${1:-build}" in
  build) install_packages; build ;;
  pack) pack "${2:-}" ;;
  check)
    install_packages
    scripts/peers.sh # for the types of yjs
    mkdir -p $stamps
    set --
    while IFS= read -r file; do
      set -- "$@" "$file"
    done < <(git ls-files --cached --others --exclude-standard '*.ts' '*.tsx' '*.js' '*.mjs' '*.cjs')
    if_changed check "$(checksum $source scripts/web.sh "$@")" lint "$@"
    ;;
  viewer) install_packages; bundle_viewer >$viewer_script ;;
  install) install_packages; echo "$modules" ;;
  *) echo "usage: scripts/web.sh [build|pack DIR|check|viewer|install]" >&2; exit 3 ;;
esac
