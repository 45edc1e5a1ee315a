#!/bin/bash
# machine.sh PROGRAM-FOLDER SHARED-FOLDER
# A throwaway copy of this Debian machine, with the hub installed as its package does it, and SHARED-FOLDER at /mnt/copies.
# It has its own processes, and writes to memory. It prints a process id; enter it with: nsenter -t ID -m -p -i -r -w COMMAND
# When its standard input closes, its processes are killed and its files are gone. It needs root.
set -euo pipefail
[ $$ = 1 ] || exec unshare --mount --ipc --pid --fork --kill-child bash "$0" "$@"
project=$(realpath "$(dirname "$0")/../..") root=/run/root
read -r outer_id _ </proc/self/stat

mount -t tmpfs tmpfs /run
mkdir /run/changes /run/work $root
mount -t overlay overlay -o lowerdir=/,upperdir=/run/changes,workdir=/run/work $root
# Nothing of this machine's own databases or hub shows in it.
for folder in run tmp mnt etc/collab var/lib/collab usr/lib/collab etc/postgresql var/lib/postgresql; do
  mkdir -p $root/$folder
  mount -t tmpfs -o mode=755 tmpfs $root/$folder
done
mkdir -p "$root$project" $root/mnt/copies $root/run/sshd
mount --bind -o ro "$project" "$root$project"
mount --bind "$2" $root/mnt/copies
mount --rbind /dev $root/dev
mount -t tmpfs tmpfs $root/dev/shm
mount -t proc proc $root/proc

install -m 755 -t $root/usr/bin "$project"/packaging/debian/{collab,collab-copy,collab-restic}
install -m 640 "$project/packaging/debian/collab.ini" $root/etc/collab
install -m 755 "$project/tests/scripts/systemctl.sh" $root/usr/bin/systemctl
printf '#!/bin/bash\nexec %q %q "$@"\n' "$(command -v dotnet)" "$1/CalCities.Collab.Web.dll" >$root/usr/lib/collab/collab
# Nothing is downloaded: a package that is asked for must be installed already.
printf '#!/bin/sh\nshift; [ $# = 0 ] || dpkg --status "$@" >/dev/null\n' >$root/usr/bin/apt-get
chmod 755 $root/usr/lib/collab/collab $root/root
chmod 1777 $root/tmp $root/mnt/copies
unset TMPDIR
chroot $root sh "$project/packaging/debian/postinst" configure >&2
chroot $root pg_createcluster 15 main --port 5432 -o "listen_addresses=" -- --no-sync >&2
# The shell stays, to collect processes that end.
exec chroot $root bash -c "echo $outer_id; cat >/dev/null; true"
