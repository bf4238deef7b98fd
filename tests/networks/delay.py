"""Holds each packet of a TUN device for as many milliseconds as a file says; not every kernel has netem.

The file may go on with an IPv4 address, and the milliseconds for the packets from or to that address.
"""

import fcntl
import heapq
import os
import pathlib
import select
import socket
import struct
import sys
import time

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADERS = 0x1001
MAX_HELD = 10_000


def delay_millis(packet: bytes, words: list[str]) -> int:
    if len(words) == 3 and socket.inet_aton(words[1]) in (packet[12:16], packet[16:20]):
        return int(words[2])
    return int(words[0]) if words else 0


device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", sys.argv[1].encode(), TUN_WITHOUT_HEADERS))
setting = pathlib.Path(sys.argv[2])
held: list[tuple[float, bytes]] = []
while True:
    wait = max(0, held[0][0] - time.monotonic()) if held else None
    if select.select([device], [], [], wait)[0]:
        arrived = os.read(device, 65_535)
        if len(held) < MAX_HELD:
            heapq.heappush(held, (time.monotonic() + delay_millis(arrived, setting.read_text().split()) / 1000, arrived))
    while held and held[0][0] <= time.monotonic():
        os.write(device, heapq.heappop(held)[1])
