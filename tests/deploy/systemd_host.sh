#!/usr/bin/env bash
# A Debian host with systemd as its first process, Caddy and curl, and no network but its own loopback. It needs root.
#
#   systemd_host.sh DIRECTORY boot         runs the host until it is powered off. DIRECTORY/share is its /share
#   systemd_host.sh DIRECTORY run CMD...   runs a command on it, such as `systemctl poweroff`
#
# The host's changes stay in DIRECTORY for the next boot. `.ci/lab-tools systemd` installs what this needs.
set -euo pipefail
base=$(dirname "$(command -v promtool)")/../debian
mkdir -p "$1"/{root,changes,work,share}
cd "$1"

if [ "$2" = run ]; then
  first=$(pgrep --exact --parent "$(cat pid)" systemd)
  exec nsenter --target "$first" --all --root --wd env -i HOME=/root PATH=/usr/sbin:/usr/bin "${@:3}"
fi

# The host's systemd manages only cgroups below these.
groups=()
while read -r _ mounted type options _; do
  [ "$type" = cgroup2 ] && name='' || name=name=systemd
  [[ $type == cgroup* && $options == *$name* ]] || continue
  groups+=("$mounted$(sed -n "s/^[0-9]*:$name://p" /proc/self/cgroup)/vestibule-host-$$")
done </proc/mounts
mkdir "${groups[@]}"
trap 'rm -f pid; find "${groups[@]}" -depth -type d -delete' EXIT
(
  for file in pid "${groups[@]/%//cgroup.procs}"; do echo "$BASHPID" >"$file"; done
  # shellcheck disable=SC2016
  exec unshare --mount sh -ec '
    mount -t tmpfs tmpfs /run
    mount -t overlay overlay -o "lowerdir=$1,upperdir=changes,workdir=work" root
    exec systemd-nspawn --quiet --boot --directory root --machine host --register no --keep-unit --private-network \
      --link-journal no --bind "$PWD/share:/share" --rlimit "NOFILE=1024:$(ulimit -Hn)" --console read-only' sh "$base"
)
