"""Holds each packet of a TUN device for as many milliseconds as a file says; not every kernel has netem."""

import collections
import fcntl
import os
import pathlib
import select
import struct
import sys
import time

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADERS = 0x1001

device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", sys.argv[1].encode(), TUN_WITHOUT_HEADERS))
setting = pathlib.Path(sys.argv[2])
held = collections.deque(maxlen=10_000)
while True:
    wait = max(0, held[0][0] - time.monotonic()) if held else None
    if select.select([device], [], [], wait)[0]:
        held.append((time.monotonic() + int(setting.read_text() or 0) / 1000, os.read(device, 65_535)))
    while held and held[0][0] <= time.monotonic():
        os.write(device, held.popleft()[1])
