# shellcheck shell=bash
# The ARM64 package under qemu's user-mode emulation of a Raspberry Pi 4's processor. Nothing is registered with the kernel.
source tests/platforms/debian.sh
arm_root=$PWD/target/platforms/arm64 qemu_root=$PWD/target/platforms/qemu

qemu_install() {
  debian_unpack amd64 "$qemu_root" qemu-user
  debian_unpack arm64 "$arm_root" openjdk-25-{jre,jdk}-headless libatomic1 libc6 libgcc-s1 libstdc++6 zlib1g
  ln -sfn usr/lib "$arm_root/lib"
}

arm_jmods() { echo "$arm_root/usr/lib/jvm/java-25-openjdk-arm64/jmods"; }

# qemu_adapt UNPACKED_PACKAGE: puts the emulator before its Java. An emulated C2 compiler costs more than it saves.
qemu_adapt() {
  mv "$1"/java/bin/java{,.arm64}
  printf '#!/bin/bash\nexec %q -cpu cortex-a72 -L %q %q -XX:TieredStopAtLevel=1 "$@"\n' \
    "$qemu_root/usr/bin/qemu-aarch64" "$arm_root" "$1/java/bin/java.arm64" >"$1/java/bin/java"
  chmod +x "$1/java/bin/java"
}
