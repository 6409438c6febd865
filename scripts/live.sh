#!/usr/bin/env bash
# Runs `lgos-sim live` for `make live`, with the same arguments. A new space is sealed, unless it is for the GUN gateway, which
# needs a plain one. A space that exists stays as it is.
set -euo pipefail
cd "$(dirname "$0")/.."

data= gun= previous=
for argument; do
  case "$argument" in
    --gun | --gun=true) gun=1 ;;
    --data=*) data=${argument#--data=} ;;
  esac
  [ "$previous" != --data ] || data=$argument
  previous=$argument
done

keys=${data:-lgos-data}/server.json
if [ "$gun" ] && [ -z "$data" ] && grep -qs '"sealed"' "$keys"; then
  set -- --data lgos-data-gun "$@"
elif [ -z "$gun" ] && [ ! -e "$keys" ]; then
  set -- --sealed "$@"
fi
exec bin/lgos-sim live "$@"
