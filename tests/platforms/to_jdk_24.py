"""Adapts an unpacked package, in place, to JDK 24: class versions, JVM flags, and Deflater.close.

JDK 24 lacks BodyHandlers.limiting, so the copy can use neither UPnP nor a wallet, nor check a web mirror's address.
Deflater.close is replaced only for zones, so the copy can neither make nor apply patches.
"""

import re
import sys
import zipfile
from pathlib import Path

JAVA_25 = b"\xca\xfe\xba\xbe\0\0\0\x45"
JAVA_24 = b"\xca\xfe\xba\xbe\0\0\0\x44"
NEW_FLAGS = re.compile(
    rb"(?m)^-XX:.*(AOTAdapterCaching|Tier0ProfileDelayFactor|UseCompactObjectHeaders).*$"
)


def adapted(name: str, content: bytes) -> bytes:
    if name.endswith("access-options"):
        # The JVM warns again and again that Wine has no processor groups.
        return content + b"-XX:-PrintWarnings\n"
    if name.endswith("-options"):
        return NEW_FLAGS.sub(b"", content)
    if name.endswith("/zone/Compression.class"):
        content = content.replace(b"\x01\0\x05close", b"\x01\0\x03end")
    return JAVA_24 + content[len(JAVA_25) :] if content.startswith(JAVA_25) else content


def adapt_jar(path: Path) -> None:
    with zipfile.ZipFile(path) as jar:
        if not any(name.startswith("org/nonos/") for name in jar.namelist()):
            return
        members = {name: adapted(name, jar.read(name)) for name in jar.namelist()}
    with zipfile.ZipFile(path, "w") as jar:
        for name, content in members.items():
            jar.writestr(name, content)


package = Path(sys.argv[1])
for file in package.rglob("*.jar"):
    adapt_jar(file)
for file in package.rglob("*-options"):
    file.write_bytes(adapted(file.name, file.read_bytes()))
