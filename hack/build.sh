#!/usr/bin/env bash
# Builds programs into build/bin: the operator, and the third-party programs that the local cluster and the tests run. Each of
# those has a Go module of its own under hack/, or a package-lock.json there that names npm packages.
#
#   hack/build.sh MODULE[:BINARY,...]...      e.g. hack/build.sh local:helm,kubectl etcd/3.6 operator validator
#
# A Go module's binaries are its `tool` lines; all of them are built unless some are named. Optional files beside its go.mod:
#   ldflags   how they are linked
#   links     other names of a program: PROGRAM NAME..., one program a line
#   folders   folders of other modules that come with them: MODULE FOLDER NAME, one a line
# The result is cached by content (the module's files except Markdown and tests, and the Go version) outside the checkout, so that a second clone builds nothing
# again. Set ETCD_OPERATOR_CACHE to move the cache. Files in build/bin are replaced only if they change, because Go discards the cached
# result of a test when a file that it used has a new modification time.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

version=${VERSION:-$(sed -n 's/^appVersion: *//p' "$root/charts/etcd-operator/Chart.yaml")}
mkdir -p "$cache" "$bin"

# The Dockerfile says what the tag is for.
operator=(-tags grpcnotrace -ldflags "-s -w -X main.version=$version" ./cmd/...)
require_go
# The rest of this script needs bash 4 and GNU tools, which macOS lacks.
if [[ $* == operator && (${BASH_VERSINFO[0]} -lt 4 || $(uname -s) != Linux) ]]; then
  exec go build -C "$root" -o "$bin/" "${operator[@]}"
fi
require_bash

# Kubernetes is compiled without inlining: that takes a fifth less time, and its API server does the same work in the same processor time.
kubernetes=(-gcflags="k8s.io/kubernetes/...=-dwarf=false -l")

# weights has what is still to be compiled: each package, and how much work it is. left and done are sums of that.
declare -A weights=()
left=0 done=0 started=$SECONDS told=$SECONDS

# weigh FOLDER PACKAGE...: adds what has to be compiled for these packages. A package takes as long as 100 kB of code would, and its
# code comes on top.
weigh() {
  local folder=$1 files package size
  shift
  # shellcheck disable=SC2016 # A template of Go's.
  files=$(cd "$folder" && go list "${kubernetes[@]}" -deps -f \
    '{{if and .Stale (not .Standard)}}{{$package := .ImportPath}}{{$folder := .Dir}}{{range .GoFiles}}{{$package}} {{$folder}}/{{.}}{{"\n"}}{{end}}{{end}}' "$@" |
    sed '/^$/d')
  [[ -n $files ]] || return 0
  while read -r package size; do
    [[ -z ${weights[$package]:-} ]] || continue
    weights[$package]=$((size + 100000))
    left=$((left + weights[$package]))
  done < <(paste -d' ' <(cut -d' ' -f1 <<<"$files") <(cut -d' ' -f2 <<<"$files" | xargs stat -c %s) |
    awk '{ size[$1] += $2 } END { for (package in size) print package, size[package] }')
}

# go_build FOLDER ARGUMENT...: go build, with compilers that run beside each other with one thread each and collect garbage only when
# they have to, which takes a third less time than Go's defaults.
go_build() {
  local folder=$1
  shift
  (cd "$folder" && env GOMAXPROCS=1 GOGC=off GOMEMLIMIT=800MiB go build "${kubernetes[@]}" -p $(($(nproc) + 1)) "$@")
}

# compile FOLDER ARGUMENT...: the same, and says how much longer all will take.
compile() {
  local folder=$1 line status=1
  shift
  while read -r line; do
    if [[ $line == "status "* ]]; then
      status=${line#status }
    elif [[ -z ${weights[$line]:-} ]]; then
      [[ $line =~ ^[a-zA-Z0-9./_~-]+$ ]] || echo "$line" >&2 # A package that was not counted, or else a message.
    else
      done=$((done + weights[$line])) left=$((left - weights[$line]))
      unset "weights[$line]"
      # What comes first says little about the rest.
      if ((SECONDS - told >= 15 && 20 * done >= left)); then
        told=$SECONDS
        echo "    $((100 * done / (done + left))) % compiled, about $(duration $(((SECONDS - started) * (left / 1000) / (done / 1000)))) left"
      fi
    fi
  done < <(go_build "$folder" -v "$@" 2>&1 && echo "status 0")
  return "$status"
}

# tools MODULE: prints the binary and the package of each `tool` line. `go list tool` would download the modules of all of them.
tools() {
  sed -nE '/^tool \($/,/^\)$/ s/^\t//p; s/^tool ([^(]+)$/\1/p' "$root/hack/$1/go.mod" |
    sed -E 'h; s#/v[0-9]+$##; s#.*/##; s#^server$#etcd#; G; s#\n# #'
}

# build_go DIRECTORY STAGING PACKAGE...: builds the binaries into the staging directory.
build_go() {
  local dir=$1 staging=$2 ldflags="-s -w" program names name
  shift 2
  [[ -f $dir/ldflags ]] && ldflags+=" $(tr '\n' ' ' <"$dir/ldflags")"
  compile "$dir" -ldflags "$ldflags" -o "$staging/" "$@" || return 1
  # etcd's main package is called server.
  [[ -f $staging/server ]] && mv "$staging/server" "$staging/etcd"
  if [[ -f $dir/links ]]; then
    while read -r program names; do
      [[ -f $staging/$program ]] || continue
      for name in $names; do ln -s "$program" "$staging/$name"; done
    done <"$dir/links"
  fi
  if [[ -f $dir/folders ]]; then
    while read -r from folder name; do
      cp -r --no-preserve=mode "$(cd "$dir" && go mod download "$from" && go list -m -f '{{.Dir}}' "$from")/$folder" "$staging/$name" || return 1
    done <"$dir/folders"
  fi
}

build_npm() {
  local dir=$1 packages=$2/${1##*/}
  command -v npm >/dev/null || { echo "hack/build.sh: npm is not installed; install the Debian packages nodejs and npm" >&2; return 1; }
  mkdir "$packages"
  cp "$dir"/package*.json "$packages"
  # Nothing that is downloaded runs while it is installed.
  npm ci --prefix "$packages" --ignore-scripts --no-audit --no-fund --loglevel error
}

# cached MODULE: the folder in the cache that has its programs, or will have them.
cached() {
  local key
  key=$({ go version; (cd "$root/hack/$1" && find . -type f ! -name '*.md' ! -name '*_test.go' -print0 | sort -z | xargs -0 sha256sum); } | sha256sum | cut -c1-16)
  echo "$cache/${1//\//-}-$key"
}

# wanted MODULE[:BINARY,...]: prints the selected binaries, each with its Go package. An npm module is one directory.
wanted() {
  local module=${1%%:*} all name
  if [[ -f $root/hack/$module/package-lock.json ]]; then
    echo "${module##*/} npm"
    return
  fi
  [[ -f $root/hack/$module/go.mod ]] || die "hack/$module has no go.mod; see hack/README.md for the modules"
  all=$(tools "$module")
  [[ $1 == *:* ]] || { echo "$all" && return; }
  for name in $(tr , ' ' <<<"${1#*:}"); do
    grep "^$name " <<<"$all" || die "hack/$module has no binary '$name'; it has: $(cut -d' ' -f1 <<<"$all" | paste -sd' ')"
  done
}

# build_module MODULE[:BINARY,...]: builds what the cache lacks, and links the module's binaries into build/bin.
build_module() {
  local module=${1%%:*} out=${cached[$1]} staging began=$SECONDS kind=go target=$bin file packages
  read -r -a packages <<<"${missing_packages[$1]:-}"
  if [[ ${#packages[@]} != 0 ]]; then
    [[ -f $root/hack/$module/package-lock.json ]] && kind=npm
    echo "==> building $module:${missing_names[$1]}"
    staging=$(mktemp -d "$cache/.staging-XXXXXX")
    "build_$kind" "$root/hack/$module" "$staging" "${packages[@]}" || {
      rm -rf "$staging"
      die "building hack/$module failed; the message is above"
    }
    mkdir -p "$out"
    # Directories and links go first, so that a binary in the cache is complete. A concurrent build of the same content may have finished first.
    while read -r file; do
      [[ -e $out/$file || -L $out/$file ]] || mv "$staging/$file" "$out/"
    done < <(cd "$staging" && for file in *; do [[ -f $file && ! -L $file ]] || echo "$file"; done && ls)
    rm -rf "$staging"
    echo "==> built $module in $((SECONDS - began)) s"
  fi
  # Several versions of etcd are kept side by side, each in a folder of its own.
  [[ $module == etcd/* ]] && target=$bin/etcd-${module#etcd/} && mkdir -p "$target"
  for file in "$out"/*; do
    [[ $(readlink "$target/${file##*/}") == "$file" ]] || ln -sfn "$file" "$target/${file##*/}"
  done
}

# build_own NAME DIRECTORY ARGUMENT...: builds binaries that import this checkout, and so are not cached by the content of a module. Go
# touches its output even if it is up to date, so the output goes to a directory that no test reads.
build_own() {
  local name=$1 dir=$2 linked=$root/build/linked/$1 file
  shift 2
  mkdir -p "$linked"
  compile "$dir" -o "$linked/" "$@" || die "building the $name failed; the message is above"
  for file in "$linked"/*; do
    cmp -s "$file" "$bin/${file##*/}" || cp --remove-destination "$file" "$bin/"
  done
}

use_huge_pages
# These are indexed by argument.
declare -A cached=() missing_names=() missing_packages=()
for argument in "$@"; do
  [[ $argument != operator && $argument != validator ]] || continue
  binaries=$(wanted "$argument")
  cached[$argument]=$(cached "${argument%%:*}")
  while read -r name package; do
    [[ -e ${cached[$argument]}/$name ]] || missing_names[$argument]+=" $name" missing_packages[$argument]+=" $package"
  done <<<"$binaries"
done
# Every binary imports net/http, so the CPUs can compile it while modules are downloaded.
[[ ${#missing_packages[@]} == 0 ]] || go_build "$root" net/http &
for argument in "$@"; do
  dir=$root/hack/${argument%%:*}
  if [[ $argument == operator ]]; then
    weigh "$root" ./cmd/...
  elif [[ $argument == validator ]]; then
    weigh "$root/test/validator" .
  elif [[ -f $dir/go.mod && ${missing_packages[$argument]:-} ]]; then
    read -r -a packages <<<"${missing_packages[$argument]}"
    weigh "$dir" "${packages[@]}"
  fi
done
wait
started=$SECONDS
for argument in "$@"; do
  case $argument in
    operator) build_own operator "$root" "${operator[@]}" ;;
    validator) build_own validator "$root/test/validator" -ldflags "-s -w" . ;;
    *) build_module "$argument" ;;
  esac
done
