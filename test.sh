#!/usr/bin/env bash
# ./test.sh [--quick | --system | --all | --long] [OPTIONS...] [PROJECT [RUNNER ARGUMENTS...]]
#
# Builds and tests the rules, the log on both databases, each area's main path on a real host, and a few journeys in a browser.
#   --quick           only what needs neither a host nor a browser, for every save
#   --system          the rest of the gate: the other host and browser tests, and the rules with more random rounds
#   --all             the everyday tests and the system tests in one run, as in the gate
#   --long            those and more, shuffled: real outages, proxies and full rounds; pictures of all pages go to artifacts/pages
#   --area AREA       only the tests in that area's folders, such as Debate, system tests included
#   --shuffle [SEED]  in another order than by name; it prints its seed, a number
#   --reverse         in reverse order
#   --coverage        also writes which lines ran to artifacts/coverage
#   --no-build        tests what was built last
#   --no-skips        fails where a test is skipped, unless all that it lacks is ../shared
#   PROJECT           builds and tests only the projects with this word in their name. Arguments after it go to the xUnit runner,
#                     and choose among system tests too: ./test.sh Grains -class '*Dispatcher*'
# Only the .NET SDK is required. Other programs are installed where that takes no password; otherwise their tests are skipped.
# The last line is "N passed, N failed" (", N skipped" may follow). Reports and logs are in artifacts/tests.
set -o pipefail
# This script and those that it loads must run under bash 3.2, which is the version that macOS has.
cd "$(dirname "${BASH_SOURCE[0]}")" || exit 2

usage() { sed -n '2,/^set /s/^# \{0,1\}//p' test.sh >&2; exit 2; }

suite=default area= order= coverage=false build=true skips=true
while [[ $1 == -* ]]; do
  case $1 in
    --quick | --system | --all | --long) [ $suite = default ] || usage; suite=${1#--} ;;
    --area) area=$2; shift ;;
    --shuffle) order=$RANDOM; [[ ! $2 =~ ^[0-9]+$ ]] || { order=$2; shift; } ;;
    --reverse) order=reverse ;;
    --coverage) coverage=true ;;
    --no-build) build=false ;;
    --no-skips) skips=false ;;
    *) usage ;;
  esac
  shift
done
word=$1
arguments=("${@:2}")
project_limit=4500      # seconds: a runner that hangs fails instead of eating the machine's time
slow=5                  # seconds: a test that takes longer is shown at the end

case $suite in
  default | quick) configuration=Debug effort=everyday ;;   # "dotnet run" has built most of it
  system | all) configuration=Release effort=gate ;;        # what ships
  long) configuration=Release effort=long order=${order:-$RANDOM} project_limit=$((3 * project_limit)) ;;
esac
order_option=${order:+--shuffle $order}
[ "$order" != reverse ] || order_option=--reverse
export COLLAB_TEST_EFFORT=$effort COLLAB_TEST_ORDER=$order
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTINGPLATFORM_TELEMETRY_OPTOUT=1
export DOTNET_TieredPGO=0   # hosts of a few seconds gain nothing from counting which code is hot, and pay a third more for each call
# For programs that live some seconds, several at a time: no second mapping of compiled code, no threads that spin while others
# have work, fewer collections, and only very hot methods compiled a second time.
short_lived=(DOTNET_EnableWriteXorExecute=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
  DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=4000000 DOTNET_TC_CallCountThreshold=800)

say() { printf '\n== %s\n' "$*"; }
has() { PATH=$PATH:/usr/sbin command -v "$1" >/dev/null; }
is_root() { [ "$(id -u)" = 0 ]; }

# What stops the run before a test could run still ends in a line that counts.
give_up() { printf '%s\n\n0 passed, 1 failed\n' "$*"; exit 1; }

source tests/scripts/packages.sh
source tests/scripts/postgres.sh
source tests/scripts/report.sh

# classes PROJECT: the runner's arguments that choose the area's test classes.
classes() {
  local tests=tests/CalCities.Collab.$1.Tests
  local folders=("$tests/$area")
  case $area in   # only the Web tests have these as two folders
    Governance | Meetings) folders=("$tests/Governance" "$tests/Meetings") ;;
    App) folders+=("$tests/Demo") ;;
  esac
  grep -rhoE '^(\[\w+\] )?public [a-z ]*class \w+' "${folders[@]}" 2>/dev/null | sed 's/.* /-class *./' | sort -u
}

chosen=()
for project in Domain Grains Web EndToEnd; do
  [[ CalCities.Collab.$project.Tests == *"$word"* && $suite:$project != quick:EndToEnd ]] || continue
  [ -z "$area" ] || [ -n "$(classes $project)" ] || continue
  chosen+=($project)
done
[ ${#chosen[@]} -gt 0 ] || give_up "No tests match. Projects: Domain, Grains, Web, EndToEnd. Areas: $(cd tests/*.Web.Tests && echo [A-Z]*/ | tr -d /)."
# The rules need no program but .NET.
needs_programs=true
[[ $suite != quick && ${chosen[*]} != Domain ]] || needs_programs=false

has dotnet || give_up 'The .NET SDK is missing: dotnet is not on the PATH. Install version 11 of the SDK.'
! $needs_programs || install_missing

# Databases lie in memory where 4 GB are free there: a killed process loses the same as on a disk, and nothing waits for one.
room=$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 { print $4 }')
place=/tmp
[ "${room:-0}" -lt 4000000 ] || place=/dev/shm
scratch=$(mktemp -d "${TMPDIR:-$place}/collab-test.XXXXXX") || give_up 'No temporary folder can be made.'

postgres=$(postgres_bin)
trap 'stop_postgres; rm -rf "$scratch"' EXIT
trap 'kill $(jobs -p) 2>/dev/null; exit 130' INT TERM

if $needs_programs && [ -z "$COLLAB_TEST_POSTGRES" ] && [ -n "$postgres" ]; then
  say "Starting $("$postgres/postgres" --version)"
  start_postgres || { $skips && echo 'It did not start, so its tests will be skipped.'; } || give_up 'PostgreSQL did not start.'
fi

if $build; then
  say "Building ($configuration)"
  started=$SECONDS
  target=CalCities.Collab.sln
  [ ${#chosen[@]} -gt 1 ] || target=tests/CalCities.Collab.${chosen[0]}.Tests
  dotnet build "$target" -nologo -v m -c $configuration </dev/null | show_build || give_up 'The build failed.'
  echo "built in $((SECONDS - started)) s"
fi

reports=$PWD/artifacts/tests/$suite
rm -rf "$reports" && mkdir -p "$reports" "$scratch/tmp"
runners=() codes=() projects=() limit=()
! has timeout || limit=(timeout -k 30 $project_limit)

# filter PROJECT: the runner's arguments that choose this suite's tests. The rules run in every suite, with its number of random rounds.
filter() {
  [ -z "$area" ] || classes "$1"
  [ $suite != long ] || return 0
  echo -trait- run=long
  case $suite:$1:$area${#arguments[@]} in
    *:Domain:*) ;;
    quick:*) echo -trait run=quick ;;
    default:*:0) echo -trait run=quick -trait run=everyday ;;
    system:*) echo -trait- run=quick -trait- run=everyday ;;
  esac
}

# start PROJECT [NICENESS]: its tests run in the background.
start() {
  local name=CalCities.Collab.$1.Tests script=$scratch/$1.sh
  [[ " ${chosen[*]} " == *" $1 "* ]] || return 0
  set -f   # the filter's stars are the runner's
  # A script, because Coverlet has to start the runner itself.
  printf '%q ' exec env "${short_lived[@]}" TMPDIR="$scratch/tmp" nice -n "${2:-0}" "${limit[@]}" \
    dotnet "$PWD/tests/$name/bin/$configuration/net11.0/$name.dll" -noLogo -noColor -noAutoReporters -reporter verbose \
    -result-xml "$reports/$1.xml" -maxThreads 3 -longRunning 300 -preEnumerateTheories $(filter "$1") "${arguments[@]}" >"$script"
  set +f
  printf '</dev/null >%q 2>&1\n' "$reports/$1.log" >>"$script"
  : >"$reports/$1.log"
  if $coverage; then
    dotnet msbuild "tests/$name" -nologo -t:Cover -p:Configuration=$configuration -p:CoveredScript="$script" \
      -p:CoverletOutput="$reports/$1.cobertura" </dev/null >"$reports/$1.coverlet.txt" 2>&1 &
  else
    bash "$script" &
  fi
  runners[${#projects[@]}]=$!
  projects+=("$1")
}

# wait_until_running COUNT: until no more than this many projects run.
# An exit code is read at once, because bash forgets it when another process gets the same id.
wait_until_running() {
  local at
  while [ ${#runners[@]} -gt "$1" ]; do
    sleep 1
    show_progress
    for at in "${!runners[@]}"; do
      ! kill -0 "${runners[at]}" 2>/dev/null || continue
      wait "${runners[at]}"
      codes[at]=$?
      unset 'runners[at]'
    done
  done
}

started=$SECONDS
say "Testing${order_option:+ with $order_option}"
start EndToEnd
start Web
wait_until_running 1   # time limits in a browser are a person's, so only one other project runs beside it
start Grains
start Domain 19   # the rules wait for nothing, and take the time that the others leave
wait_until_running 0
for at in "${!projects[@]}"; do
  count "${projects[at]}" "${codes[at]}"
done
echo "tested in $((SECONDS - started)) s"

! $coverage || report_coverage
summarize
