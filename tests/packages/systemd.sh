# shellcheck shell=bash

# start_systemd FOLDER [NETWORK]: prints the id of a container whose first process is systemd, with that folder as /packages and no
# Java. It ends by itself after 20 minutes. The first run fetches systemd with apt.
start_systemd() {
  local image
  image=$(docker build -q --network host -t sovereign-mesh/test-systemd - <<'IMAGE'
FROM eclipse-temurin:25-jre-noble
RUN apt-get update -q && apt-get install -y -q --no-install-recommends systemd dbus libpam-systemd procps sudo curl nodejs polkitd
IMAGE
  ) || return

  # A unit's restrictions are mounts, for which systemd needs SYS_ADMIN. It gets the container's own control groups, and by default no network.
  docker run -d --rm --stop-signal SIGRTMIN+3 --network "${2:-none}" --cgroupns private --cap-add SYS_ADMIN --security-opt apparmor=unconfined \
    --hostname localhost --tmpfs /run --tmpfs /opt/java -e container=docker -v "$1:/packages:ro" "$image" sh -c '
      groups=/sys/fs/cgroup
      [ -f $groups/cgroup.controllers ] || groups=$groups/systemd
      mount -o remount,bind,rw $groups || exit
      (sleep 1200; systemctl exit) &
      exec /lib/systemd/systemd --unit=basic.target'
}
