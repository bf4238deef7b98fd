"""Sends a file as a Blockstream receiver hands it on, to a multicast group on the interface that has ADDRESS. Every tenth datagram is lost.

    satellite.py FILE GROUP PORT ADDRESS
"""
import socket
import struct
import sys
import time

with open(sys.argv[1], "rb") as file:
    pieces = list(iter(lambda: file.read(1464), b""))
out = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
out.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(sys.argv[4]))
for number, piece in enumerate(pieces):
    if number % 10 != 0:
        head = struct.pack("!BBHI", 0x81 if number + 1 < len(pieces) else 0x01, 1, number, 7)
        out.sendto(head + piece, (sys.argv[2], int(sys.argv[3])))
    # A whole carrier's 1.09 Mbit/s.
    time.sleep(0.011)
