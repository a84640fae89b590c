#!/usr/bin/env bash
# Fails if a Go line that is new since LINE_LENGTH_BASE has more than 120 columns, with a tab counting as four.
# golangci-lint has one base and one limit for each run, and a second run would load all packages again.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

base=${LINE_LENGTH_BASE:-50abe332}

cd "$root"
git cat-file -e "$base^{commit}" 2>/dev/null || die "commit $base is not in this clone; run: git fetch --unshallow"

# A temporary index adds the untracked files to the diff, so that a renamed file keeps its old lines.
work=$(mktemp -d)
at_exit "rm -rf '$work'"
cp --preserve=timestamps "$(git rev-parse --git-path index)" "$work/index"
export GIT_INDEX_FILE=$work/index
git add --intent-to-add -- '*.go'

# awk counts bytes in this locale, whichever implementation it is.
git diff-index --patch --unified=0 --find-renames --no-prefix "$base" -- '*.go' | LC_ALL=C awk -v limit=120 '
  # The diff has no context, so this reads from the file whether it is generated, and which lines are imports.
  function read_header(  line, n, block) {
    generated = 0
    split("", imports)
    while ((getline line <file) > 0 && line !~ /^(const|func|type|var) /) {
      n++
      if (line ~ /^\/\/ Code generated .* DO NOT EDIT\.$/) generated = 1
      if (line ~ /^import \($/) block = 1
      if (line ~ /^\)/) block = 0
      if (line ~ /^import / || (block && line ~ /^\t([^ \/]+ )?"/)) imports[n] = 1
    }
    close(file)
  }
  /^diff / { header = 1 }
  header && /^\+\+\+ / { file = substr($0, 5); sub(/\t$/, "", file); read_header() }
  /^@@ / { header = 0; number = int($3) - 1 }
  !header && /^\+/ {
    number++
    line = substr($0, 2)
    if (generated || (number in imports) || (file ~ /^api\// && line ~ /^[ \t]*\/\/ \+/)) next
    gsub(/\t/, "    ", line)
    gsub(/[\200-\277]/, "", line) # These bytes continue a UTF-8 character.
    if (length(line) > limit) {
      printf "%s:%d: the line has %d columns, and new lines may have %d\n", file, number, length(line), limit
      failed = 1
    }
  }
  END { exit failed }
'
