#!/bin/bash
# Stands in for systemctl on machine.sh's machines, which have no systemd. The hub's output goes to /var/log/collab.log.
set -e
action=$1
shift
for unit in "$@"; do
  case $action:$unit in
    *:--*) ;;
    stop:postgresql) ! pg_ctlcluster 15 main status >/dev/null || pg_ctlcluster 15 main stop ;;
    *:postgresql) pg_ctlcluster 15 main "$action" </dev/null ;;
    stop:collab) start-stop-daemon --stop --quiet --oknodo --retry 60 --pidfile /run/collab.pid --remove-pidfile ;;
    restart:collab) systemctl stop collab && systemctl start collab ;;
    start:collab | enable:collab)
      start-stop-daemon --start --quiet --oknodo --background --make-pidfile --pidfile /run/collab.pid --output /var/log/collab.log \
        --chuid collab --umask 077 --chdir /var/lib/collab --startas /usr/bin/collab -- serve ;;
    *) echo "This machine can't $action $unit." >&2; exit 1 ;;
  esac
done
