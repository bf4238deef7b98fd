"""Two modems with the RNode firmware, one on a pseudo terminal and one on a TCP port of loopback, and the air between them.

    rnodes.py LINK PORT LOSS

A frame takes its time on air (Semtech SX1276 data sheet, 4.1.1.7) and reaches the other modem if that is on, tuned alike,
not sending itself, and the frame is not lost. Prints a line for each frame, and UNLAWFUL where a host sends before it has
set the hourly airtime lock.
"""
import math
import os
import random
import select
import socket
import sys
import time
import tty

DATA, FREQUENCY, BANDWIDTH, SPREADING, CODING, STATE, HOURLY_LOCK = 0, 1, 2, 4, 5, 6, 12
IDLE_SECONDS = 6.5


class Modem:
    def __init__(self):
        self.unread, self.settings, self.sends_until = b"", {}, 0.0

    def tell(self, command, payload):
        escaped = payload.replace(b"\xdb", b"\xdb\xdd").replace(b"\xc0", b"\xdb\xdc")
        try:
            self.write(bytes([0xC0, command]) + escaped + b"\xc0")
        except OSError:
            pass  # Its host is away.

    def commands(self):
        *frames, self.unread = (self.unread + self.read()).split(b"\xc0")
        return [(f[0], f[1:].replace(b"\xdb\xdc", b"\xc0").replace(b"\xdb\xdd", b"\xdb")) for f in frames if f]

    def tuning(self):
        return [self.settings.get(key) for key in (FREQUENCY, BANDWIDTH, SPREADING, STATE)]

    def seconds_on_air(self, length):
        factor = self.settings[SPREADING]
        symbol = 2**factor / self.settings[BANDWIDTH]
        blocks = math.ceil((8 * (length + 1) - 4 * factor + 44) / (4 * (factor - 2 * (symbol > 0.016))))
        return (max(18, math.ceil(0.024 / symbol)) + 4.25 + 8 + blocks * self.settings[CODING]) * symbol


class SerialModem(Modem):
    def __init__(self, link):
        super().__init__()
        self.line, self.host_end = os.openpty()
        tty.setraw(self.host_end)
        os.set_blocking(self.line, False)
        os.symlink(os.ttyname(self.host_end), link)

    def read(self):
        return os.read(self.line, 4096)

    def write(self, data):
        os.write(self.line, data)


class TcpModem(Modem):
    """Serves one host. If that is silent or gone, it hangs up and stops its radio."""

    def __init__(self, port):
        super().__init__()
        self.line = self.listener = socket.create_server(("127.0.0.1", port))
        self.deadline = math.inf

    def read(self):
        self.deadline = time.monotonic() + IDLE_SECONDS
        if self.line is self.listener:
            self.line = self.listener.accept()[0]
            return b""
        try:
            data = self.line.recv(4096)
        except ConnectionError:
            data = b""
        if not data:
            self.hang_up()
        return data

    def write(self, data):
        self.line.sendall(data)

    def hang_up(self):
        self.line.close()
        self.line, self.deadline, self.unread, self.settings[STATE] = self.listener, math.inf, b"", 0


def main():
    remote = TcpModem(int(sys.argv[2]))
    modems, loss, dice = [SerialModem(sys.argv[1]), remote], float(sys.argv[3]), random.Random(1)
    on_air, end = [], time.monotonic() + 3600
    while time.monotonic() < end:
        readable = select.select([modem.line for modem in modems], [], [], 0.02)[0]
        for sender, other in (modems, modems[::-1]):
            for command, payload in sender.commands() if sender.line in readable else []:
                if (command, payload) == (STATE, b"\xff"):
                    sender.tell(STATE, bytes([sender.settings.get(STATE, 0)]))
                elif command != DATA:
                    sender.settings[command] = int.from_bytes(payload, "big")
                    sender.tell(command, payload)
                elif not sender.settings.get(HOURLY_LOCK) or not sender.settings.get(STATE) or len(payload) > 254:
                    print("UNLAWFUL", flush=True)
                else:
                    began = max(time.monotonic(), sender.sends_until)
                    sender.sends_until = began + sender.seconds_on_air(len(payload))
                    on_air.append((began, sender.sends_until, sender, other, payload))
        if time.monotonic() > remote.deadline:
            print("idle timeout", flush=True)
            remote.hang_up()
        for frame in [frame for frame in on_air if frame[1] <= time.monotonic()]:
            on_air.remove(frame)
            began, ended, sender, other, payload = frame
            heard = dice.random() >= loss and other.tuning() == sender.tuning() and other.sends_until < began
            print("heard" if heard else "lost", modems.index(sender), len(payload), round(1000 * (ended - began)), flush=True)
            if heard:
                other.tell(DATA, payload)


main()
