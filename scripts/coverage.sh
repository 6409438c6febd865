#!/usr/bin/env bash
# Measures how much of the node the scenarios cover: coverage.sh FLOOR FLAGS runs every scenario at 60 nodes in an
# instrumented build, and lists the functions that never ran. A package under FLOOR percent fails, because checkers cannot
# verify code that does not run. It also gives the share that a sweep of generated runs reaches alone, on 2 cores in
# SWEEP_FOR (default 10m). node/step and the specifications are exempt: they have no behaviour to check.
set -euo pipefail
cd "$(dirname "$0")/.."
floor=$1
shift
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
mkdir "$dir/counts" "$dir/generated"
# The main package writes the counters at exit, so it must be instrumented too.
CGO_ENABLED=0 go build -cover -covermode=atomic -coverpkg=./node/...,./cmd/lgos-sim -o "$dir/lgos-sim" ./cmd/lgos-sim
GOCOVERDIR=$dir/counts SIM=$dir/lgos-sim scripts/each.sh run 60 --device cpu --out "$dir/runs" "$@" >"$dir/log" || { tail -n 20 "$dir/log"; exit 1; }
GOCOVERDIR=$dir/generated "$dir/lgos-sim" sweep --for "${SWEEP_FOR:-10m}" --jobs 2 --repeat 0 --out "$dir/sweep" >"$dir/log" || { tail -n 20 "$dir/log"; exit 1; }
go tool covdata textfmt -i "$dir/generated" -o "$dir/generated.profile"
awk '/lgos-sim\/node\// && !/node\/browser/ { all += $2; if ($3 > 0) reached += $2 }
  END { printf "sweep   %6.1f %%  of the %d statements of node/, by generated runs alone\n", 100 * reached / all, all }' "$dir/generated.profile"
go tool covdata textfmt -i "$dir/counts" -o "$dir/profile"
go tool cover -func "$dir/profile" | grep /node | awk '$NF == "0.0%" && $2 !~ /^(String|random.*|input|effect|class)$/ { print "never   " $1 " " $2 }' | sed 's|github.com/lifegraph-os/lgos-sim/||'
go tool covdata percent -i "$dir/counts" | grep /node | grep -vE '/step|/spec' | sed 's|github.com/lifegraph-os/lgos-sim/||' | awk -v floor="$floor" '
  { share = $3; sub("%", "", share); low = share + 0 < floor; bad += low; printf "%s %6.1f %%  %s\n", low ? "fail   " : "pass   ", share, $1 }
  END { exit bad > 0 }'
