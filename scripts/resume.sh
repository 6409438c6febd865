# shellcheck shell=bash
# Keeps the progress of `make test-all`, so that RESUME=1 can continue after an interruption or a failure. test.sh reads this
# file, and provides $temp. Progress counts only for the same commit, files and switches.
progress=results/runs/test-all

# tree_hash prints the hash of all files that git does not ignore, committed or not. It changes nothing in the repository.
tree_hash() (
  objects=$(cd "$(git rev-parse --git-path objects)" && pwd) || exit
  mkdir -p "$temp/objects"
  export GIT_INDEX_FILE=$temp/index GIT_OBJECT_DIRECTORY=$temp/objects GIT_ALTERNATE_OBJECT_DIRECTORIES=$objects
  git read-tree HEAD && git add --all && git write-tree
)

# switches prints the settings that decide what the tests check, and how they are compiled.
switches() {
  local name
  for name in $(compgen -e | sort); do
    case "$name" in
      BROWSER | GPU | DEBUG | JOBS | PART | PLANS | SIM | SMALL | TEST_FLAGS) ;;
      LGOS_* | SIMTEST_* | RAPID_* | HF_* | NATS_* | VK_* | WGPU_* | GO* | CGO_*) ;;
      *) continue ;;
    esac
    printf '%s=%q\n' "$name" "${!name}"
  done
  go env GOVERSION GOOS GOARCH GOAMD64 GOFLAGS GOEXPERIMENT CGO_ENABLED
}

# identity prints what a result depends on. The switches are hashed, because some hold tokens.
identity() {
  local commit tree settings
  commit=$(git rev-parse --verify --quiet HEAD) || return
  tree=$(tree_hash) || return
  settings=$(switches | git hash-object --stdin) || return
  printf 'commit %s\nfiles %s\nswitches %s\n' "$commit" "$tree" "$settings"
}

# written_files prints the files that were written since the progress began. A step may have seen an edit that is now undone.
written_files() {
  git ls-files -z --cached --others --exclude-standard |
    xargs -0 sh -c 'find "$@" -prune -cnewer "$0"' "$progress/identity" 2>/dev/null # a deleted file is part of the identity
}

# obstacle prints why the saved progress does not count for the identity in $temp, or nothing if it does.
obstacle() {
  local changed
  [ -f "$progress/identity" ] || { echo "no progress is saved"; return; }
  changed=$(grep -vxFf "$progress/identity" "$temp/identity" | cut -d ' ' -f 1 | paste -sd , -)
  [ -z "$changed" ] || { echo "the saved progress differs in its ${changed//,/ and }"; return; }
  changed=$(written_files | head -n 1)
  [ -z "$changed" ] || echo "$changed was written after the saved run began"
}

# begin_progress keeps the saved progress if RESUME asks for it and it counts, and otherwise starts anew.
begin_progress() {
  local why
  if ! identity >"$temp/identity"; then
    [ "$resume" = 0 ] || { echo "test: RESUME=1 needs a git checkout with a commit; run without it" >&2; exit 3; }
  elif [ "$resume" = 1 ]; then
    why=$(obstacle)
    [ "$why" ] || { echo "test: resuming from $progress"; return; }
    echo "test: starting from the beginning: $why"
  fi
  rm -rf "$progress"
  mkdir -p "$progress" || exit
  [ ! -s "$temp/identity" ] || cp "$temp/identity" "$progress/identity"
}

# end_progress disowns the progress if the tree changed during the run.
end_progress() { identity 2>/dev/null | cmp -s - "$progress/identity" || rm -f "$progress/identity"; }

has_passed() { [ -f "$progress/$1.passed" ]; }
mark_passed() { touch "$progress/$1.passed"; }

# passed_packages prints the packages whose tests have passed in the stage unit, from the events of go test -json.
passed_packages() {
  cat "$progress"/unit.*.json 2>/dev/null | sed -n 's/^{"Time":"[^"]*","Action":"pass","Package":"\([^"]*\)","Elapsed":.*/\1/p'
}
