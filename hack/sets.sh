# shellcheck shell=bash
# Selects the tests of TEST_SET by test/rest.txt: "rest" is the tests that it lists, and "gate" is all others. "short" is the gate with
# go test -short. Without TEST_SET, all tests run. This file is sourced after lib.sh.

case ${TEST_SET:-} in
  "" | short | gate | rest) ;;
  *) die "TEST_SET is '$TEST_SET'; set it to gate, rest or short, or unset it" ;;
esac

# rest_of SUITE: prints the patterns of a suite, one on each line.
rest_of() {
  # shellcheck disable=SC2154 # lib.sh sets root.
  sed -n "s/^$1 //p" "$root/test/rest.txt"
}

# set_flag SUITE: prints the flag that selects the set for go test, or for ginkgo if the suite is e2e. It may print nothing.
set_flag() {
  local pattern only=-run
  [[ -n ${TEST_SET:-} ]] || return 0
  if [[ $1 == e2e ]]; then
    pattern=$(rest_of e2e | paste -sd'|') only=-focus
  else
    pattern=$(rest_of "$1" | sed 's#/#)$/^(#g; s/.*/^(&)$/' | paste -sd'|')
  fi
  if [[ $TEST_SET == rest ]]; then
    echo "$only=${pattern:-^$}"
  elif [[ -n $pattern ]]; then
    echo "-skip=$pattern"
  fi
}

# check_rest SUITE: after a run of the rest, fails if a line has selected no test, because that test is gone or has moved to the gate.
check_rest() {
  local pattern name unused=0 events=("$root/build/test/$1"*.jsonl)
  [[ ${TEST_SET:-} == rest ]] || return 0
  [[ $1 != validation || -e ${events[0]} ]] || return 0 # Without micromamba, that suite is skipped.
  while read -r pattern; do
    name="${pattern}[/\"]"
    [[ $1 != e2e ]] || name=".*$pattern"
    grep -Eq "\"Test\":\"$name" "${events[@]}" && continue
    echo "error: no test matches '$1 $pattern'; correct or remove that line of test/rest.txt" >&2
    unused=1
  done < <(rest_of "$1")
  return $unused
}
