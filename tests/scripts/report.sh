# Part of test.sh: what it prints while the tests run and when they end, from the logs and XML reports in $reports.

passed=0 failed=0 skipped=0
announced= last_progress=0

# Shortens MSBuild's output to a line for each project, its errors and its totals.
show_build() {
  local line
  while IFS= read -r line; do
    [[ $line == '' || $line == '  Restored '* ]] || echo "${line%% -> /*}"
  done
}

# Every 15 seconds: how many tests have run, and the names of those that failed meanwhile.
show_progress() {
  local project line= name
  [ $((SECONDS - started - last_progress)) -ge 15 ] || return 0
  last_progress=$((SECONDS - started))
  for project in "${projects[@]}"; do
    line+=", $project $(grep -acF ' [FINISHED] ' "$reports/$project.log")"
    [ ! -s "$reports/$project.xml" ] || line+=' (done)'
  done
  printf '%5s s: %s\n' $last_progress "${line#, }"
  while read -r name; do
    [[ $announced == *"$name"* ]] || { echo "$name"; announced+=$name; }
  done < <(grep -ah ' \[FAIL\]$' "$reports"/*.log)
}

# number PROJECT NAME: a sum from its report.
number() { sed -n "s/.*<assembly [^>]*[ ]$2=\"\([0-9]*\)\".*/\1/p" "$reports/$1.xml" 2>/dev/null | awk '{ n += $1 } END { print n + 0 }'; }

# count PROJECT EXIT-CODE: the two must agree, so a runner that crashes fails even without a report.
count() {
  local log=$reports/$1.log bad=$(($(number "$1" failed) + $(number "$1" errors)))
  grep -a ' Total: ' "$log" || tail -20 "$log"
  if [ $bad = 0 ] && [ "$2" != 0 ]; then echo "$1: the runner ended with $2"; bad=1; fi
  if [ $bad = 0 ] && [ "$(number "$1" total)" = 0 ]; then echo "$1: no test ran"; bad=1; fi
  passed=$((passed + $(number "$1" passed))) skipped=$((skipped + $(number "$1" skipped))) failed=$((failed + bad))
}

# Each failure with its message and our own frames of its stack. The reports have them apart from what hosts printed.
failures() {
  cat "$reports"/*.xml 2>/dev/null | awk -v RS='<' '
    function first(limit, wanted,   lines, count, at) {
      count = split(substr($0, index($0, ">") + 1), lines, "\n")
      for (at = 1; at <= count && limit > 0; at++)
        if (lines[at] ~ wanted) { print "  " substr(lines[at], 1, 300); limit-- }
    }
    /^(test|error) / { name = match($0, / name="[^"]*/) ? substr($0, RSTART + 7, RLENGTH - 7) : "Outside any test" }
    /^failure[ >]/ { print "\n" name }
    /^message>/ { first(15, ".") }
    /^stack-trace>/ { first(4, "CalCities.*:line") }' |
    sed -E 's/^ +at .* in .*\/((src|tests)\/CalCities)/    at \1/; s/&lt;/</g; s/&gt;/>/g; s/\\?(&quot;|")/"/g; s/&amp;/\&/g'
}

# show TITLE TEXT: a section of the summary, unless it is empty.
show() { [ -z "$2" ] || { say "$1"; echo "$2"; }; }

report_coverage() {
  say 'Coverage'
  rm -rf artifacts/coverage
  if dotnet tool restore >/dev/null && dotnet reportgenerator "-reports:$reports/*.cobertura" -targetdir:artifacts/coverage \
      '-reporttypes:Html;TextSummary' '-filefilters:-*/obj/*' -verbosity:Error; then
    grep -E '^(CalCities|  (Line|Branch) coverage)' artifacts/coverage/Summary.txt | tr -s ' '
    echo 'Each line: artifacts/coverage/index.html'
  else
    tail -n 5 "$reports"/*.coverlet.txt
    failed=$((failed + 1))
  fi
}

# Ends with the totals, and fails if a test did.
summarize() {
  local reasons forbidden tail=
  cat "$reports"/*.xml 2>/dev/null | tr '<' '\n' | sed -n 's/^test .* name="\([^"]*\)".* time="\([0-9.]*\)".*/\2 \1/p' |
    sort -rn >"$reports/times.txt"
  show "Slower than $slow s" "$(awk -v slow=$slow '$1 >= slow && NR <= 5' "$reports/times.txt")"

  reasons=$(cat "$reports"/*.xml 2>/dev/null | grep -oE '<reason>[^<]*' | sed 's/<reason>//' | sort | uniq -c)
  show 'Skipped tests, and why' "$reasons"
  if ! $skips; then
    forbidden=$((skipped - $(awk '/\.\.\/shared/ { n += $1 } END { print n + 0 }' <<<"$reasons")))
    [ $forbidden = 0 ] || echo "$forbidden of them count as failed (--no-skips)."
    failed=$((failed + forbidden)) skipped=$((skipped - forbidden))
  fi

  # Failures come last, where they are seen: a long run's beginning is often cut off.
  show 'PostgreSQL had to end a deadlock' "$(grep -A 8 'deadlock detected' "$scratch/pg/log" 2>/dev/null | head -40)"
  show 'Failed' "$(failures)"
  [ $failed = 0 ] || printf '\nWhole messages, and what the hosts printed: %s\n' "${reports#"$PWD"/}/*.log"
  [ -z "$order_option" ] || printf '\nThe same order again: %s\n' "$order_option"

  [ $skipped = 0 ] || tail=", $skipped skipped"
  printf '\n%s passed, %s failed%s\n' $passed $failed "$tail"
  [ $failed = 0 ]
}
