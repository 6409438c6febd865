#!/usr/bin/env bash
# Builds the page and the node for a browser into bin/web, which lgos-sim live serves. It installs the npm packages that
# node/browser pins, and rebuilds only what changed.
#   scripts/web.sh          builds; with JOBS=off, without what a tab needs for file import, agents and computing
#   scripts/web.sh check    runs tsc on node/browser and the external examples, and ESLint on the repository's scripts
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

# compress FILE writes FILE.gz and FILE.br. Brotli's higher levels take a minute for the node.
compress() {
  gzip -9 --no-name --stdout "$1" >"$1.gz.new"
  node -e 'const fs = require("fs"), zlib = require("zlib"), { BROTLI_PARAM_QUALITY, BROTLI_PARAM_LGWIN } = zlib.constants;
    const params = { [BROTLI_PARAM_QUALITY]: 7, [BROTLI_PARAM_LGWIN]: 24 };
    fs.writeFileSync(1, zlib.brotliCompressSync(fs.readFileSync(0), { params }));' <"$1" >"$1.br.new"
  mv "$1.gz.new" "$1.gz"
  mv "$1.br.new" "$1.br"
}

compress_if_changed() {
  [ -f "$1.gz" ] && [ -f "$1.br" ] || rm -f "$stamps/${1//\//-}"
  if_changed "${1//\//-}" "$(cksum <"$1")" compress "$1"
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
  find $out -type f \( -name '*.wasm' -o -name '*.js' -o -name '*.mjs' -o -name '*.css' \) | while read -r file; do
    compress_if_changed "$file"
  done
}

lint() {
  "$modules/.bin/tsc" --strict --project $source
  "$modules/.bin/tsc" --strict --project scenarios/examples/external --typeRoots "$modules/@types"
  "$modules/.bin/eslint" --config $source/eslint.config.js --max-warnings 0 --no-warn-ignored "$@"
}

case "${1:-build}" in
  build) install_packages; build ;;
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
  install) install_packages; echo "$modules" ;;
  *) echo "usage: scripts/web.sh [build|check|install]" >&2; exit 3 ;;
esac
