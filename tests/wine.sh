# shellcheck shell=bash
# The package for Windows under Debian 13's Wine 10; Wine 8 cannot open a selector. conda-forge has no JDK 25 for Windows, so a copy
# is adapted to JDK 24. Needs root, micromamba and python3, and is read from the repository's root.
source tests/platforms/debian.sh
# Runs each command of Wine, for example in a network namespace.
wine_wrapper=()

# wine_install CACHE: the only step that uses the network, and only while CACHE is incomplete.
wine_install() {
  wine_cache=$(realpath -m "$1")
  debian_unpack amd64 "$wine_cache/wine" wine wine64 libwine libz-mingw-w64 libunwind8 liblzma5 libc6 libgcc-s1 libstdc++6 zlib1g
  [ -d "$wine_cache/windows-jdk" ] ||
    micromamba create -qy -p "$wine_cache/windows-jdk" --platform win-64 -c conda-forge --no-deps --always-copy openjdk=24.0.2
  sed -i 's/^JAVA_VERSION="24/JAVA_VERSION="25/' "$wine_cache/windows-jdk/Library/lib/jvm/release"
  # As libwine's postinst does: the signature marks the DLL as Wine's own.
  local zlib=$wine_cache/wine/usr/lib/x86_64-linux-gnu/wine/x86_64-windows/zlib1.dll
  cp "$wine_cache/wine/usr/x86_64-w64-mingw32/lib/zlib1.dll" "$zlib"
  printf 'Wine builtin DLL' | dd of="$zlib" bs=32 seek=2 conv=notrunc,sync status=none
}

# wine_adapt UNPACKED_PACKAGE
wine_adapt() {
  wine_package=$(realpath "$1")
  python3 tests/platforms/to_jdk_24.py "$wine_package"
}

windows_path() { echo "Z:${1//\//\\}"; }

# with_wine COMMAND…: with Wine laid over /usr, for that command alone.
with_wine() {
  # shellcheck disable=SC2016 # for the inner shell
  WINEPREFIX=$wine_prefix WINEDEBUG=-all WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe= LC_ALL=C.UTF-8 \
    JAVA_HOME=$(windows_path "$wine_cache/windows-jdk/Library/lib/jvm") \
    "${wine_wrapper[@]}" unshare --mount sh -c 'mount -t overlay overlay -o "lowerdir=$0/wine/usr:/usr" /usr && exec "$@"' "$wine_cache" env -u TMPDIR "$@"
}

# wine_start WORK: all sockets of Windows programs will lie in the caller's network namespace.
wine_start() {
  wine_prefix=$1/wine
  mkdir -p "$wine_prefix"
  { with_wine wineserver-stable -p600 && windows wineboot --init; } </dev/null >"$1/wine.log" 2>&1
}

windows() { with_wine wine-stable "$@"; }

# Prints lines as Unix ends them.
windows_mesh() (
  set -o pipefail
  windows cmd /d /c "$(windows_path "$wine_package/mesh.cmd")" "$@" | sed -u 's/\r$//'
)

# Ends all programs of this prefix.
wine_stop() { [ -z "${wine_prefix:-}" ] || with_wine wineserver-stable -k || true; }
