# Part of test.sh: a throwaway PostgreSQL server in $scratch/pg, run with the programs in $postgres.

# The folder of a PostgreSQL server's programs, version 15 or later: on the PATH, or where Debian and Red Hat keep them.
postgres_bin() {
  local program
  for program in "$(command -v postgres)" /usr/lib/postgresql/*/bin/postgres /usr/pgsql-*/bin/postgres; do
    [[ $("$program" --version 2>/dev/null) =~ \ ([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge 15 ] && dirname "$program" && return
  done
}

# PostgreSQL refuses to run as root. Its folder then belongs to another user, who must be able to reach it.
owner=nobody
as_owner() (cd / && if is_root; then runuser -u $owner -- "$@"; else "$@"; fi)

# The server is thrown away with the run, so nothing waits for the disk.
thrown_away='-c fsync=off -c full_page_writes=off -c jit=off -c max_connections=300'
thrown_away+=' -c wal_level=minimal -c max_wal_senders=0 -c shared_buffers=64MB'

start_postgres() {
  local data=$scratch/pg/data port
  mkdir "$scratch/pg" && chmod 755 "$scratch" && chmod 700 "$scratch/pg" || return 1
  ! is_root || chown $owner "$scratch/pg" || return 1
  as_owner "$postgres/initdb" -D "$data" -U postgres -A trust -E UTF8 --locale=C --no-sync >/dev/null || return 1
  for _ in 1 2 3 4 5 6 7 8; do
    port=$((20000 + RANDOM % 10000))   # below the range that outgoing connections take
    if as_owner "$postgres/pg_ctl" -D "$data" -w -l "$scratch/pg/log" \
        -o "-p $port $thrown_away -c listen_addresses=127.0.0.1 -c unix_socket_directories=" start >/dev/null 2>&1 </dev/null; then
      export COLLAB_TEST_POSTGRES="Host=127.0.0.1;Port=$port;Username=postgres;Database=postgres"
      return 0
    fi
  done
  tail -5 "$scratch/pg/log"
  return 1
}

stop_postgres() {
  [ ! -f "$scratch/pg/data/postmaster.pid" ] || as_owner "$postgres/pg_ctl" -D "$scratch/pg/data" -m immediate stop >/dev/null 2>&1
}
