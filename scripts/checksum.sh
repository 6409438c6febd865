# shellcheck shell=bash
# Verifies pinned downloads. setup.sh and gun.sh read this file.

# has_checksum FILE SUM reports whether a file has the given SHA-256. It compares the text itself, because macOS has either
# no sha256sum, or one whose --check differs from GNU's.
has_checksum() {
  local printed
  [ -f "$1" ] || return 1
  if command -v sha256sum >/dev/null; then
    printed=$(sha256sum <"$1")
  elif command -v shasum >/dev/null; then
    printed=$(shasum -a 256 <"$1")
  else
    echo "$0: cannot verify a download: install sha256sum or shasum" >&2
    exit 3
  fi
  [ "${printed%% *}" = "$2" ]
}
