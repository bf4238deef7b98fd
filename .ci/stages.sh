# shellcheck shell=bash
# Defines what each stage of .ci/run does.
# shellcheck disable=SC2154 # .ci/run sets work, all and options.

default_java_home=${JAVA_HOME:-}
# The formatter parses Java 25, and the compiler is quicker inside Maven's JVM than started anew for each module.
JAVA_HOME=$(.ci/find-jdk) || exit
export JAVA_HOME
own_maven_options=${MAVEN_OPTS:--XX:+UseParallelGC -Xms1g}
export MAVEN_OPTS="@docker/access-options $own_maven_options"
# The images are built from the jars of the build.
export MESH_BUILD_IMAGE=eclipse-temurin:25-jre-noble
# The tests with snarkjs and with the example wallet fail here if those programs are missing, instead of being skipped.
export MESH_REQUIRE_SNARKJS=true MESH_REQUIRE_WALLET=true

scope=(--without-long)
[ ${#all[@]} = 0 ] || scope=()
maven=(mvn -B -ntp -Dspotless.check.skip -Dmaven.artifact.threads=16 "${options[@]}")

# These digests cover content, so a build stays valid on another machine. The second one notices a build by other means.
digest_of_sources() {
  git ls-files -z --cached --others --exclude-standard '*pom.xml' '*/src/*' '*/reader/*' .mvn 'docker/*-options' docs/reference/openapi.yaml |
    sort -z | xargs -0 cksum 2>/dev/null | sha256sum
}
digest_of_programs() { cksum {node,tools/meshctl,*-service}/target/*-exec.jar 2>/dev/null | sha256sum; }

is_built() { [ "$(cat "$work/built" 2>/dev/null)" = "$(digest_of_sources) $(digest_of_programs)" ]; }

stage_build() {
  local sources
  rm -f "$work/built"
  sources=$(digest_of_sources || true)
  # The build needs no package but npm, so the installation can use the time in which it downloads.
  command -v npm >/dev/null || .ci/install
  .ci/install &
  trap wait EXIT
  JAVA_HOME=$default_java_home MAVEN_OPTS=$own_maven_options "${maven[@]}" -q -pl libs/platform compile
  echo "Maven on the default Java finds JDK 25."
  "${maven[@]}" -DskipTests -Psbom,class-paths verify
  wait $!
  echo "$sources $(digest_of_programs)" >"$work/built"
}

stage_images() {
  local compose=(docker compose)
  ! command -v docker-compose >/dev/null || compose=(docker-compose)
  # Docker mostly copies files at first, which leaves a processor for the caches that the acceptance tests need.
  ./mesh prepare &
  trap wait EXIT
  .ci/with-docker sh -c '.ci/base-image && exec "$@"' sh "${compose[@]}" build 2>&1 | grep --line-buffered -v '^ ---> '
  wait $!
}

# with_reports STAGE COMMAND…: runs tests, moves their reports into folders of that stage, and checks them there.
with_reports() {
  local status=0 folder
  find . -regextype egrep -path ./target -prune -o -regex ".*/target/($1|surefire|failsafe)-reports" -prune -exec rm -r {} +
  "${@:2}" || status=1
  find . -regextype egrep -path ./target -prune -o -regex '.*/target/(surefire|failsafe)-reports' -prune -print |
    while read -r folder; do mv "$folder" "${folder%/*}/$1-reports"; done
  .ci/check-skipped "$1" || status=1
  .ci/check-reports "$1" "${all[@]}" || status=1
  return $status
}

# run_tests STAGE [WRAPPER…]
run_tests() { with_reports "$1" "${@:2}" ./mesh test --no-build "--tier=$1" "${scope[@]}" "${options[@]}"; }

stage_unit() {
  local status=0
  git ls-files '*/src/test/*.test.js' '*/src/test/*.test.mjs' | xargs -r node --test || status=1
  if [ ${#all[@]} = 0 ]; then
    run_tests unit || status=1
  else
    # Coverage counts what a module's own tests reach, so Maven gives each module a JVM.
    find . -ignore_readdir_race -path '*/target/*' \( -name jacoco.exec -o -name jacoco.csv \) -delete
    with_reports unit "${maven[@]}" -Pcontainers,coverage -Dmaven.main.skip -Dmaven.compiler.useIncrementalCompilation=false test jacoco:report || status=1
    .ci/coverage
  fi
  return $status
}

stage_nodes() {
  ./mesh prepare
  run_tests nodes
}

stage_networks() {
  ./mesh prepare
  run_tests networks
}

stage_containers() {
  options+=(-Dit.images-built=true)
  run_tests containers .ci/with-docker
}

stage_lint() {
  local status=0
  .ci/lint || status=1
  .ci/lint-java "${all[@]}" || status=1
  return $status
}
