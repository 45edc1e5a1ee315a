#!/usr/bin/env bash
# ./test.sh [--quick | --long] [PROJECT [RUNNER ARGUMENTS...]]
#
# Builds the solution and runs every test project, or those whose name has PROJECT in it (./test.sh Domain);
# arguments after it go to the test runner as they are (./test.sh Grains -class '*Door*').
#   --quick   only what needs neither a host nor a browser, for every save
#   --long    random and kill tests with their full rounds, real outages, and pictures of all pages in artifacts/pages
# Needs the .NET SDK. Chromium, PostgreSQL, LibreOffice, pdftotext and the font of PDF files come from Debian's packages: installed when run as root, else asked for.
# PostgreSQL tests get a cluster of their own in a temporary folder, gone at the end.
# The last line is "N passed, N failed" (", N skipped" may follow); reports and logs lie in artifacts/tests/.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit 2

configuration=Release   # what ships is what is tested
quick=false
case ${1:-} in
  --quick) quick=true; shift ;;
  --long) export COLLAB_TEST_LONG=1; shift ;;
  -*) echo 'Use: ./test.sh [--quick | --long] [PROJECT [RUNNER ARGUMENTS...]]' >&2; exit 2 ;;
esac
word=${1:-}
[ $# -gt 0 ] && shift
project_limit=3000      # seconds: a runner that hangs fails instead of eating the machine's time
slow=5                  # seconds: a test that takes longer is shown at the end

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTINGPLATFORM_TELEMETRY_OPTOUT=1
export DOTNET_TieredPGO=0   # hosts of a few seconds gain nothing from counting which code is hot, and pay a third more for each call
# For programs that live some seconds, several at a time: no second mapping of compiled code, no threads that spin while others
# have work, fewer collections, and only very hot methods compiled a second time.
short_lived=(DOTNET_EnableWriteXorExecute=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
  DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=4000000 DOTNET_TC_CallCountThreshold=800)

say() { printf '\n== %s\n' "$*"; }

# What stops the run before a test could run still ends in a line that counts.
give_up() { printf '%s\n\n0 passed, 1 failed\n' "$*"; exit 1; }

postgres_bin() { ls -d /usr/lib/postgresql/*/bin 2>/dev/null | sort -V | tail -1; }
chromium_bin() { command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || command -v google-chrome; }

command -v dotnet >/dev/null || give_up 'The .NET SDK is missing: dotnet is not on the PATH. Install version 10 of the SDK.'

missing=()
[ -n "$(chromium_bin)" ] || missing+=(chromium-headless-shell fonts-liberation)
[ -n "$(postgres_bin)" ] || missing+=(postgresql)
[ -f /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf ] || missing+=(fonts-dejavu-core)
[ -f /usr/share/fonts/truetype/noto/NotoSansArabic-Regular.ttf ] || missing+=(fonts-noto-core)
[ -f /usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc ] || missing+=(fonts-noto-cjk)
command -v soffice >/dev/null || missing+=(libreoffice-writer-nogui)   # letters are opened with what their readers have
command -v pdftotext >/dev/null || missing+=(poppler-utils)
if [ -n "${COLLAB_TEST_LONG:-}" ]; then
  for program in nginx caddy haproxy faketime; do PATH=$PATH:/usr/sbin command -v $program >/dev/null || missing+=("$program"); done
fi

# Debian starts what it installs, and a web server would listen to the world; this file tells it not to.
install() (
  rule=/usr/sbin/policy-rc.d
  if [ ! -e $rule ]; then
    trap 'rm -f $rule' EXIT
    printf '#!/bin/sh\nexit 101\n' >$rule && chmod +x $rule
  fi
  apt-get update -q && apt-get install -q -y --no-install-recommends "$@" || exit 1
  for server in "$@"; do
    case $server in nginx | caddy | haproxy) systemctl disable "$server" 2>/dev/null ;; esac
  done
  exit 0
)

if ! $quick && [ ${#missing[@]} -gt 0 ]; then
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    say "Installing ${missing[*]}"
    DEBIAN_FRONTEND=noninteractive install "${missing[@]}" >/dev/null </dev/null ||
      give_up "Debian's packages could not be installed: ${missing[*]}. Install them by hand and start again."
  else
    give_up "The tests need these packages of Debian: ${missing[*]}. Install them (apt-get install ${missing[*]}) and start again."
  fi
fi

# Databases lie in memory where 4 GB are free there: a killed process loses the same as on a disk, and nothing waits for one.
room=$(df --output=avail -k /dev/shm 2>/dev/null | tail -1)
place=/tmp
[ "${room:-0}" -lt 4000000 ] || place=/dev/shm
scratch=$(mktemp -d "${TMPDIR:-$place}/collab-test.XXXXXX") || give_up 'No temporary folder can be made.'

# It is thrown away with the run, so nothing waits for the disk. initdb refuses root: the cluster belongs to an unprivileged user, and lies in a folder that user can reach.
as_owner() { if [ "$(id -u)" = 0 ]; then runuser -u postgres -- "$@"; else "$@"; fi; }

stop_postgres() {
  [ -f "$scratch/pg/data/postmaster.pid" ] && (cd / && as_owner "$(postgres_bin)/pg_ctl" -D "$scratch/pg/data" -m immediate stop >/dev/null 2>&1)
  rm -rf "$scratch"
}
trap stop_postgres EXIT
trap 'kill $(jobs -p) 2>/dev/null; exit 130' INT TERM

thrown_away='-c fsync=off -c full_page_writes=off -c jit=off -c max_connections=300'
thrown_away+=' -c wal_level=minimal -c max_wal_senders=0 -c shared_buffers=64MB'

start_postgres() {
  mkdir "$scratch/pg" && chmod 755 "$scratch" && chmod 700 "$scratch/pg" || return 1
  [ "$(id -u)" != 0 ] || chown postgres "$scratch/pg" || return 1
  local bin attempt port
  bin=$(postgres_bin)
  (cd / && as_owner "$bin/initdb" -D "$scratch/pg/data" -U postgres -A trust -E UTF8 --locale=C >"$scratch/initdb.log" 2>&1) || { cat "$scratch/initdb.log"; return 1; }
  for attempt in 1 2 3 4 5 6 7 8; do
    port=$((20000 + RANDOM % 10000))   # below the range that outgoing connections take
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null && continue
    if (cd / && as_owner "$bin/pg_ctl" -D "$scratch/pg/data" -w -l "$scratch/pg/log" \
        -o "-p $port $thrown_away -c listen_addresses=127.0.0.1 -k $scratch/pg" start >/dev/null 2>&1 </dev/null); then
      export COLLAB_TEST_POSTGRES="Host=127.0.0.1;Port=$port;Username=postgres;Database=postgres"
      return 0
    fi
  done
  tail -5 "$scratch/pg/log"
  return 1
}

if ! $quick; then
  say 'Starting PostgreSQL'
  start_postgres || give_up 'A PostgreSQL cluster for the tests did not start.'
  echo "$("$(postgres_bin)/postgres" --version), $COLLAB_TEST_POSTGRES"
fi

say 'Building'
started=$SECONDS
dotnet build CalCities.Collab.sln -nologo -v q -c "$configuration" </dev/null || give_up 'The solution does not build.'
echo "built in $((SECONDS - started)) s"

# The report's numbers are counted; the exit code must agree with them, so a runner that crashes fails even without a report.
number() { sed -n "s/.*<assembly [^>]*[ ]$2=\"\([0-9]*\)\".*/\1/p" "$1" | head -1; }

reports=$PWD/artifacts/tests
rm -rf "$reports" && mkdir -p "$reports"
mkdir "$scratch/tmp"
arguments=("$@")
passed=0 failed=0 skipped=0 ran=0

runners=() names=()

# start PROJECT [NICENESS]: its tests run in the background.
start() {
  local name=CalCities.Collab.$1.Tests only=()
  [[ $name == *"$word"* ]] || return 0
  if $quick && [ "$1" != Domain ]; then only=(-trait run=quick); fi
  [ -n "${COLLAB_TEST_LONG:-}" ] || only+=(-trait- run=long)
  env "${short_lived[@]}" TMPDIR="$scratch/tmp" nice -n "${2:-0}" timeout --kill-after=30 "$project_limit" \
    dotnet "tests/$name/bin/$configuration/net10.0/$name.dll" -noLogo -noColor -maxThreads 3 -result-xml "$reports/$name.xml" \
    -longRunning 300 "${only[@]}" "${arguments[@]}" </dev/null >"$reports/$name.log" 2>&1 &
  runners+=($!) names+=("$name")
  echo "$1 begins at $((SECONDS - started)) s"
}

count() {
  local name=$1 code=$2 report=$reports/$1.xml total=0 bad
  ran=$((ran + 1))
  grep -A 25 -E '\[(FAIL|FATAL ERROR)\]' "$reports/$name.log"
  grep ' Total: ' "$reports/$name.log" || tail -20 "$reports/$name.log"
  if [ -s "$report" ]; then
    total=$(number "$report" total)
    passed=$((passed + $(number "$report" passed)))
    skipped=$((skipped + $(number "$report" skipped)))
    bad=$(($(number "$report" failed) + $(number "$report" errors)))
  else
    bad=0
  fi
  if [ "$bad" = 0 ] && [ "$code" != 0 ]; then echo "$name: the runner ended with $code"; bad=1; fi
  if [ "${total:-0}" = 0 ] && [ "$bad" = 0 ]; then echo "$name: no test ran"; bad=1; fi
  failed=$((failed + bad))
}

started=$SECONDS
say 'Testing'
start Grains
start Web
# Time limits in a browser are a person's: its tests wait until one of the two has ended.
while [ "$(jobs -r | wc -l)" -gt 1 ] && ! $quick; do sleep 1; done
$quick || start EndToEnd
start Domain 10   # the rules wait for nothing, and take the time that the others leave
for at in "${!names[@]}"; do
  wait "${runners[at]}"
  count "${names[at]}" $?
done
echo "tested in $((SECONDS - started)) s"
[ "$ran" -gt 0 ] || give_up "No test project has '$word' in its name."

slowest=$(cat "$reports"/*.xml 2>/dev/null | perl -0777 -ne 'print "$2 $1\n" while /<test [^>]*name="([^"]*)"[^>]*? time="([0-9.]+)"/gs' | sort -rn | awk -v slow="$slow" '$1 >= slow' | head -15)
[ -z "$slowest" ] || { say "Slower than $slow s"; echo "$slowest"; }

# What failed stands at the end, where it is seen: a long run's beginning is often cut off.
failures=$(cat "$reports"/*.xml 2>/dev/null | perl -0777 -ne '
  while (/<test [^>]*name="([^"]*)"[^>]*result="Fail"[^>]*>(.*?)<\/test>/gs) {
    my ($name, $report) = ($1, $2);
    my ($message) = $report =~ /<message>(?:<!\[CDATA\[)?(.{0,600})/s;
    $message =~ s/(\]\]>)?<\/message>.*//s;
    print "$name\n  $message\n";
  }')
[ -z "$failures" ] || { say 'Failed'; echo "$failures"; }
deadlocks=$(grep -A 8 'deadlock detected' "$scratch/pg/log" 2>/dev/null | head -40)
[ -z "$deadlocks" ] || { say 'PostgreSQL had to end a deadlock'; echo "$deadlocks"; }

tail=''
[ "$skipped" = 0 ] || tail=", $skipped skipped"
printf '\n%s passed, %s failed%s\n' "$passed" "$failed" "$tail"
[ "$failed" = 0 ]
