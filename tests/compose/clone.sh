# shellcheck shell=bash
# Runs Compose on this machine's Docker engine, in a new clone of the last commit.
# With IMAGE_TAG set, images of that tag are used if they exist, and are kept. Otherwise they are built and removed.
source tests/compose/node.sh
eventually_seconds=600
unset "${!COMPOSE_@}"
export MESH_VERSION=${IMAGE_TAG:-clone-$$} COMPOSE_PROJECT_NAME=mesh-clone-$$

# enter_clone FOLDER: the clone has the umask of a hardened server, and the line ends that Git for Windows chooses.
enter_clone() {
  tests/compose/stand-in maven:3-eclipse-temurin-25-noble
  .ci/base-image
  clone=$(mktemp -d)
  umask 027
  git clone --quiet --no-hardlinks --config core.autocrlf=true . "$clone/mesh"
  cd "$clone/mesh/$1" || exit
  trap remove_clone EXIT
}

remove_clone() {
  local status=$?
  set +e
  [ $status = 0 ] || docker compose logs --no-color --tail 20
  docker compose down --volumes
  [ -n "${IMAGE_TAG:-}" ] || docker images --format '{{.Repository}}:{{.Tag}}' "sovereign-mesh/*:$MESH_VERSION" |
    while read -r image; do docker rmi --no-prune "$image"; done
  rm -rf "$clone"
}
