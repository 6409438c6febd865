#!/usr/bin/env bash
# Installs the optional dependencies: Mesa's Vulkan driver, Chromium and Python (with apt, only as root: it never uses sudo), and ONNX
# Runtime, playwright-core and axe-core (with npm, into third_party/, which git ignores), and the embedding model (from Hugging Face, into
# the user's cache folder). It is quick when all are installed. macOS needs no driver, and its user installs the browser and Python.
#   scripts/setup.sh         if something cannot be installed, prints the command that would and exits 3
#   scripts/setup.sh --all   also Firefox ESR, iproute2, OpenSSL, unzip, espeak-ng and qemu-user, for the slow tests; Linux only
#   scripts/setup.sh --soft  Vulkan and ONNX Runtime only; reports what is missing and continues, so runs fall back to the CPU
#   scripts/setup.sh --onnx  ONNX Runtime only; exits 3 if it cannot be installed
#   GPU=off, BROWSER=off     skips the GPU or the browser dependencies, and says so
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/checksum.sh

soft= onnx_only= all=
case "${1:-}" in
  '') ;;
  --all) all=1 ;;
  --soft) soft=1 ;;
  --onnx) onnx_only=1 ;;
  *) echo "setup: unknown option $1; use --all, --soft or --onnx" >&2; exit 3 ;;
esac

system=$(uname -s)
if [ "$system" = Darwin ] && [ "$all" ]; then
  echo "setup: make test-all needs Linux, for qemu-user and network namespaces; on macOS, run make test" >&2
  exit 3
fi

# missing WHAT COMMAND reports what cannot be installed, and exits unless --soft was given. $switch=off would skip it.
switch=GPU
missing() {
  lacking=1
  if [ "$soft" ]; then
    echo "setup: no $1; continuing without it (to install it: $2)"
    return
  fi
  echo "setup: no $1. To install it: $2" >&2
  [ "$onnx_only" ] || [ -z "$switch" ] || echo "setup: or do without it: $switch=off make test" >&2
  exit 3
}
lacking=

has_vulkan() {
  [ -n "$(PATH=$PATH:/usr/sbin:/sbin ldconfig -p 2>/dev/null | grep 'libvulkan\.so\.1')" ] &&
    [ -n "$(find /usr/share/vulkan/icd.d /etc/vulkan/icd.d -name '*.json' 2>/dev/null)" ]
}

# apt_install WHAT PACKAGES: with apt, as root.
apt_install() {
  local what=$1 apt="apt-get install -y --no-install-recommends $2"
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    missing "$what" "apt-get update && $apt   (as root)"
    return
  fi
  echo "setup: installing $3: $apt"
  if ! (apt-get update -qq && DEBIAN_FRONTEND=noninteractive $apt) >"$temp/log" 2>&1; then
    tail -n 5 "$temp/log" >&2
    missing "$what" "$apt"
  fi
}

# Mesa's software Vulkan driver (lavapipe); any other Vulkan driver does as well.
setup_vulkan() {
  has_vulkan || apt_install "Vulkan driver" "libvulkan1 mesa-vulkan-drivers" "Mesa's Vulkan driver"
}

# ONNX Runtime is pinned by version and checksum: other builds may round floats differently. cmd/lgos-sim/devices.go repeats both.
version=1.24.3
setup_onnx() {
  local folder sum packed=libonnxruntime.so.1 library=third_party/ort/libonnxruntime.so.1
  [ "$system" != Darwin ] || packed=libonnxruntime.$version.dylib library=third_party/ort/libonnxruntime.dylib
  case "$system-$(uname -m)" in
    Linux-x86_64) folder=linux/x64 sum=92ba8e44d31b80a34f5e805076a044122c3be1fffe0d88ed790de7267b0b2682 ;;
    Linux-aarch64) folder=linux/arm64 sum=33032cb5b91c12edbf028d7c69fa40a31848d66c0095448758af237d5e0b07db ;;
    Darwin-arm64) folder=darwin/arm64 sum=76831409ce6eded92b4cb343cf422c458a60c1ea1d5f3cfa69692ab7fcc67f0f ;;
    *) missing "ONNX Runtime for $system on $(uname -m)" "use Linux on x86_64 or aarch64, or macOS on arm64"; return ;;
  esac
  has_checksum "$library" $sum && return
  if ! command -v npm >/dev/null; then
    missing "ONNX Runtime (npm is not installed)" "install npm, then scripts/setup.sh"
    return
  fi
  local pack="npm pack --ignore-scripts onnxruntime-node@$version"
  local member=package/bin/napi-v6/$folder/$packed
  echo "setup: fetching ONNX Runtime $version: $pack"
  if ! (cd "$temp" && $pack >/dev/null && tar -xzf onnxruntime-node-*.tgz "$member") 2>"$temp/log"; then
    tail -n 5 "$temp/log" >&2
    missing "ONNX Runtime" "scripts/setup.sh, with access to the npm registry"
  elif ! has_checksum "$temp/$member" $sum; then
    missing "ONNX Runtime (the download has the wrong checksum)" "scripts/setup.sh, from the public npm registry"
  else
    mkdir -p "$(dirname "$library")"
    cp "$temp/$member" "$library.new" && mv "$library.new" "$library"
  fi
}

# The model of text.embed, which a test and a scenario run. Its files and their hashes are in internal/models/modelstore.
setup_model() {
  go run ./internal/models/modelstore/fetch text.embed ||
    missing "embedding model" "scripts/setup.sh, with Go and with access to Hugging Face or to a mirror in HF_ENDPOINT"
}

# The tests start the command chromium, which a Mac's browsers do not install. scripts/test.sh finds this one. It is a script,
# because an application that is started through a symbolic link does not find its files.
wrap_mac_browser() {
  local folder name program wrapper=third_party/bin/chromium
  for folder in "${HOME:-}/Applications" /Applications; do
    for name in Chromium 'Google Chrome'; do
      program=$folder/$name.app/Contents/MacOS/$name
      [ -x "$program" ] || continue
      mkdir -p third_party/bin
      printf '#!/usr/bin/env bash\nexec %q "$@"\n' "$program" >$wrapper
      chmod +x $wrapper
      return
    done
  done
  missing "Chromium or Google Chrome" "brew install --cask google-chrome"
}

setup_chromium() {
  command -v chromium >/dev/null && return
  if [ "$system" = Darwin ]; then
    wrap_mac_browser
  else
    apt_install Chromium "chromium fonts-liberation" Chromium
  fi
}

# fetch_package VERSION unpacks a package from npm into $folder, which has its name, if its archive has the checksum $sum.
fetch_package() {
  local name=${folder##*/}
  [ -f "$folder/package.json" ] && has_checksum "$folder.tgz" "$sum" && return
  if ! command -v npm >/dev/null; then
    missing "$name (npm is not installed)" "install npm, then scripts/setup.sh"
    return
  fi
  local pack="npm pack --ignore-scripts $name@$1"
  echo "setup: fetching $name $1: $pack"
  rm -rf "$temp/package"
  if ! (cd "$temp" && $pack >/dev/null && tar -xzf "$name"-*.tgz) 2>"$temp/log"; then
    tail -n 5 "$temp/log" >&2
    missing "$name" "scripts/setup.sh, with access to the npm registry"
  elif ! has_checksum "$temp/$name"-*.tgz "$sum"; then
    missing "$name (the download has the wrong checksum)" "scripts/setup.sh, from the public npm registry"
  else
    mkdir -p third_party
    rm -rf "$folder" "$folder.new"
    cp -r "$temp/package" "$folder.new" && cp "$temp/$name"-*.tgz "$folder.tgz" && mv "$folder.new" "$folder"
  fi
}

# Chromium, and a pinned playwright-core and axe-core, for the browser tests.
# From 1.65 on, playwright-core sends a command that Debian's Firefox ESR 153 does not know.
playwright=1.64.1 axe=4.14.2
setup_browser() {
  local sum folder
  setup_chromium
  sum=3af03703c967c95037454f2283f709d53ce804a4776d4219d319f5bbcc2a0185 folder=third_party/playwright-core
  fetch_package $playwright
  sum=e371a5d1ea99627ab4c1a55c4bcea983e309887f5e86d91472c28a56c84f4d5c folder=third_party/axe-core
  fetch_package $axe
}

# Firefox makes no WebRTC connection on loopback, so its tests run in network namespaces.
setup_second_browser() {
  command -v firefox-esr >/dev/null || apt_install "Firefox ESR" firefox-esr "Firefox ESR"
  PATH=$PATH:/usr/sbin:/sbin command -v ip >/dev/null || apt_install "ip" iproute2 iproute2
  command -v openssl >/dev/null || apt_install OpenSSL openssl OpenSSL
}

setup_python() {
  command -v python3 >/dev/null && return
  if [ "$system" = Darwin ]; then
    missing Python "xcode-select --install"
  else
    apt_install Python python3 "Python, for the example of an external node"
  fi
}

# scenarios/determinism runs a build for the other of amd64 and arm64. One package has both emulators.
setup_emulator() {
  command -v qemu-aarch64 >/dev/null || apt_install qemu-user qemu-user "qemu-user, to compare digests with arm64"
}

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
if [ "$onnx_only" ]; then
  setup_onnx
  exit
fi
found=
if [ "${GPU:-}" = off ]; then
  echo "setup: GPU=off: no Vulkan driver, no ONNX Runtime and no model are installed, and the tests that need them are switched off"
else
  if [ "$system" = Darwin ]; then # WebGPU uses Metal, which is a part of the system
    found+="ONNX Runtime $version, "
  else
    setup_vulkan
    found+="a Vulkan driver and ONNX Runtime $version, "
  fi
  setup_onnx
  if [ ! "$soft" ]; then
    setup_model
    found+="the embedding model, "
    [ -z "$all" ] || command -v espeak-ng >/dev/null || apt_install espeak-ng espeak-ng "espeak-ng, which gives Piper its phonemes"
  fi
fi
if [ ! "$soft" ]; then
  switch=
  setup_python
  [ -z "$all" ] || setup_emulator
  switch=BROWSER
  if [ "${BROWSER:-}" = off ]; then
    echo "setup: BROWSER=off: no Chromium, no playwright-core and no axe-core are installed, and the tests of pages are switched off"
  else
    setup_browser
    found+="Chromium, playwright-core $playwright and axe-core $axe, "
    [ -z "$all" ] || setup_second_browser
    [ -z "$all" ] || command -v unzip >/dev/null || apt_install unzip unzip "unzip, for the test of exports"
  fi
fi
[ "$soft" ] || [ "$lacking" ] || [ -z "$found" ] || echo "setup: found ${found%, }"
