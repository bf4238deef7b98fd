# shellcheck shell=sh
# This is "./mesh test". The launcher reads this file with the command's arguments, after it has found the JDK.
# shellcheck disable=SC2154 # The launcher sets root, jdk and node_jar.

builds=yes
for argument; do
    shift
    case $argument in
        -h | --help)
            cat <<'TEXT'
Usage: ./mesh test [OPTION...] [NAME...]
Builds everything, and runs the quick tests. Each class prints its time when it ends.

  NAME             run only this class, source file or module (its unit tests): CellTest, ShareIT, libs/onion.
                   Its tests run whatever their tags, unless you give a tier. Maven's -Dtest=NAME means the same.
  --tier=TIER      quick (the default), slow (all tests on loopback), everything (which needs root and Docker),
                   or the tests of one stage of CI: unit, nodes, networks, containers
  --without-long   leave out the tests that are tagged "long"
  --no-build       use the classes of the last "./mesh test" or ".ci/run build"
  -DNAME=VALUE     give the tests this system property

What the tests print goes into target/test-logs. Options for Maven go into the variable MAVEN_ARGS.
The status is 1 if a test fails or none runs, 64 for a mistaken argument, and 70 if the build fails.
TEXT
            exit 0
            ;;
        --no-build) builds=no ;;
        *) set -- "$@" "$argument" ;;
    esac
done

if [ $builds = yes ]; then
    # Only the tests of the images need Maven to generate bean definitions, which takes a minute.
    case "$*" in
        *containers* | *everything* | *ComposeIT* | *TwoClustersIT*) beans=-Pservice-jars ;;
        *) beans=-Dmesh.prepare-beans.skip=true ;;
    esac
    require_maven
    alone
    echo "building all modules and their tests. The first build takes two or three minutes." >&2
    log=$(mktemp)
    # Maven itself reads MAVEN_ARGS only from version 3.9 on.
    maven_arguments=${MAVEN_ARGS:-}
    unset MAVEN_ARGS
    # shellcheck disable=SC2086 # Each option is one word.
    with_progress maven -B -Pclass-paths $beans $maven_arguments package || fail_build
    rm -f "$log"
    others_may
elif [ ! -f "$root/tests/target/class-path" ]; then
    echo "error: the tests have not been built yet; run this command without --no-build" >&2
    exit 66
fi
export JAVA_HOME="$jdk"
exec_ctl "-Dmesh.node-jar=$node_jar" "-Drepository=$root" -cp "$root/tests/target/classes:$(cat "$root/tests/target/class-path")" \
    org.nonos.mesh.tests.runner.TestRunner "$@"
