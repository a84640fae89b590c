# shellcheck shell=bash
# What the scripts in hack/ share. It is sourced, never run.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=$root/build/bin
results=$root/build/results
# shellcheck disable=SC2034 # Used by the scripts that build or install binaries.
cache=${ETCD_OPERATOR_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcd-k8s-operator}
# sudo resets PATH, so Go's default location is added.
export PATH=$bin:$PATH:/usr/local/go/bin

# All builds and tests compile in the same way, so that they share what is compiled. Without what only debuggers read, compilers need
# an eighth of the time less.
export CGO_ENABLED=${CGO_ENABLED:-0}
[[ ${GOFLAGS:-} == *-trimpath* ]] || export GOFLAGS="-trimpath -gcflags=all=-dwarf=false ${GOFLAGS:-}"

say() { printf '\n==> %s\n' "$*"; }

die() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# timed WHAT COMMAND...: says what is being done, does it, and says how long it took.
timed() {
  local what=$1 started=$SECONDS
  shift
  say "$what"
  "$@"
  parts+=("$(printf '%5d s  %s' $((SECONDS - started)) "$what")")
  echo "    done in $((SECONDS - started)) s: $what"
}

# parts has what `timed` measured, a line each.
parts=()

# duration SECONDS: in words.
duration() {
  if (($1 < 90)); then echo "$1 s"; else echo "$((($1 + 30) / 60)) min"; fi
}

# use_huge_pages has Linux give memory to programs in pages of 2 MB until the script ends, if root runs it. Compilers, and the many
# processes of the tests, need up to half of the time less with them. Debian has this on by default, some distributions do not.
use_huge_pages() {
  local setting=/sys/kernel/mm/transparent_hugepage/enabled before
  [[ -w $setting ]] || return 0
  before=$(sed -E 's/.*\[(.*)\].*/\1/' $setting)
  [[ $before != always ]] || return 0
  echo always >$setting
  at_exit "echo $before >$setting"
}

# use_batch_scheduling lets each process that this script starts finish its time slice when another one wakes up. The tests run dozens of
# servers on a few CPUs, and this halves their context switches. Benchmarks do not use it, because it adds latency.
use_batch_scheduling() {
  chrt --batch --pid 0 $$ 2>/dev/null || true
}

# at_exit COMMAND: runs a command when the script ends, after those that were given before. $status is what the script ends with.
at_exit() {
  at_exit+=("$1")
  # shellcheck disable=SC2154 # Both are set in the trap itself.
  trap 'status=$?; for command in "${at_exit[@]}"; do eval "$command"; done; exit $status' EXIT
}
at_exit=()

# In another user's clone, Git refuses to tell root the revision, and that user could not write to root's files in build/.
# Files with several links belong to root's package cache.
if [[ $EUID == 0 && ! -O $root ]]; then
  [[ $GOFLAGS == *-buildvcs=* ]] || GOFLAGS+=" -buildvcs=false"
  # shellcheck disable=SC2016 # It is expanded at the exit.
  at_exit 'find "$root/build" -user 0 \( -type d -o -links 1 \) -exec chown --no-dereference --reference="$root" {} + 2>/dev/null || true'
fi

# as_root COMMAND...: runs a command as root, and prints it first if that needs sudo.
as_root() {
  if [[ $EUID == 0 ]]; then
    "$@"
  else
    echo "    sudo $*" >&2
    sudo "$@"
  fi
}

require_bash() {
  ((BASH_VERSINFO[0] >= 4)) || die "this target needs bash 4 or newer, but PATH has $BASH_VERSION; on macOS, run: brew install bash coreutils"
}

require_go() {
  command -v go >/dev/null || die "Go is not installed or not in PATH; install Go 1.26 or newer"
  local version
  version=$(cd "$root" && go env GOVERSION)
  [[ $(printf '%s\n' go1.26 "$version" | sort -V | sed -n 1p) == go1.26 ]] ||
    die "Go is $version at $(command -v go); install Go 1.26 or newer"
}

# packages_with_tests MODULE: prints the directory of each package of a Go module that has tests without a build tag.
packages_with_tests() {
  go list -C "$1" -find -f '{{if or .TestGoFiles .XTestGoFiles}}.{{slice .Dir (len .Module.Dir)}}{{end}}' ./...
}

# quiet_downloads COMMAND...: runs a command, and replaces Go's line for each downloaded module with a single line. All other output is kept.
quiet_downloads() {
  local line told=
  {
    "$@" 2>&1 >&3 3>&- | while IFS= read -r line || [[ $line ]]; do
      if [[ $line != "go: downloading "* ]]; then
        printf '%s\n' "$line"
      elif [[ -z $told ]]; then
        echo "    downloading Go modules"
        told=yes
      fi
    done >&2
  } 3>&1
}

# choose_seed exports the seed of this run, unless it is set, and prints it once. It is random in the sweeps. Otherwise it is the
# default of test/fixture/seed, so that a failure repeats and Go can reuse the results of unchanged packages.
choose_seed() {
  [[ -z ${SWEEP:-} ]] || TEST_SEED=${TEST_SEED:-$((RANDOM * 32768 + RANDOM))}
  export TEST_SEED=${TEST_SEED:-1}
  [[ $TEST_SEED =~ ^(0|[1-9][0-9]{0,8}|[1-3][0-9]{9})$ ]] || die "TEST_SEED is '$TEST_SEED'; set it to a number below 4000000000, or unset it"
  [[ ${SEED_PRINTED:-} ]] || say "TEST_SEED=$TEST_SEED reproduces the random choices of this run"
  export SEED_PRINTED=1
}

# require_commands COMMAND=HINT...: names everything that is missing at once.
require_commands() {
  local pair missing=0
  for pair in "$@"; do
    command -v "${pair%%=*}" >/dev/null && continue
    printf 'error: %s is not installed or not in PATH; %s\n' "${pair%%=*}" "${pair#*=}" >&2
    missing=1
  done
  [[ $missing == 0 ]] || exit 1
}

# result NAME VALUE UNIT [FLOOR RATIO]: one figure, as the files in build/results have them.
result() {
  printf '{"name":"%s","value":%s,"unit":"%s"' "$1" "$2" "$3"
  [[ -n ${4:-} ]] && printf ',"floor":%s' "$4"
  [[ -n ${5:-} ]] && printf ',"ratio":%s' "$5"
  printf '}\n'
}

# write_results NAME: makes build/results/NAME.json of the figures read from stdin, one a line.
write_results() {
  mkdir -p "$results"
  { echo '['; sed '$!s/$/,/; s/^/  /'; echo ']'; } >"$results/$1.json"
}

# install_from_conda_forge NAME PACKAGE...: installs the packages into build/NAME once. Without micromamba, their tests are skipped.
install_from_conda_forge() {
  [[ ! -e $root/build/$1/complete ]] && command -v micromamba >/dev/null || return 0
  rm -rf "$root/build/$1"
  micromamba create --yes --quiet --prefix "$root/build/$1" --override-channels --channel conda-forge "${@:2}" && touch "$root/build/$1/complete"
}
