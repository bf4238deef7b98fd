"""Two modems with the RNode firmware, one on a pseudo terminal and one on a TCP port of loopback, and the air between them.

    rnodes.py LINK PORT LOSS

A frame takes its time on air (Semtech SX1276 data sheet, 4.1.1.7) and reaches the other modem if that is on, tuned alike,
not sending itself, and the frame is not lost. Prints a line for each frame, and UNLAWFUL where a host sends before it has
set the hourly airtime lock, or outside the band of us915.

The modem on the pseudo terminal has saved settings for another band, so it starts in TNC mode: its radio is on, and it stores
and repeats new settings, but uses them only from the next start of the radio. Both have an amplifier that gives at least 11 dBm.
"""
import math
import os
import random
import select
import socket
import sys
import time
import tty

DATA, FREQUENCY, BANDWIDTH, POWER, SPREADING, CODING, STATE, HOURLY_LOCK = 0, 1, 2, 3, 4, 5, 6, 12
SAVED = {FREQUENCY: 433_775_000, BANDWIDTH: 62_500, POWER: 22, SPREADING: 12, CODING: 8}
LEAST_POWER_DBM = 11
IDLE_SECONDS = 6.5


class Modem:
    def __init__(self, saved):
        self.unread, self.sends_until, self.tnc_mode = b"", 0.0, bool(saved)
        # The radio's own settings are empty while it is off.
        self.stored, self.radio = dict(saved), dict(saved)

    def tune(self):
        self.stored[POWER] = max(self.stored.get(POWER, 0), LEAST_POWER_DBM)
        self.radio = dict(self.stored)

    def obey(self, command, payload):
        value = int.from_bytes(payload, "big")
        if command == STATE:
            if value == 0:
                self.radio = {}
            elif value == 1 and not self.radio:
                self.tune()
            for _ in range(2 if value == 1 else 1):
                self.tell(STATE, bytes([bool(self.radio)]))
            return
        is_query = payload in (b"\xff", bytes(4))
        if not is_query:
            self.stored[command] = value
            if self.radio and not self.tnc_mode:
                self.tune()
        self.tell(command, self.stored.get(command, 0).to_bytes(len(payload), "big"))

    def may_send(self, payload):
        return self.stored.get(HOURLY_LOCK) and 902e6 < self.radio.get(FREQUENCY, 0) < 928e6 and len(payload) <= 254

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
        return [self.radio.get(key) for key in (FREQUENCY, BANDWIDTH, SPREADING)]

    def seconds_on_air(self, length):
        factor = self.radio[SPREADING]
        symbol = 2**factor / self.radio[BANDWIDTH]
        blocks = math.ceil((8 * (length + 1) - 4 * factor + 44) / (4 * (factor - 2 * (symbol > 0.016))))
        return (max(18, math.ceil(0.024 / symbol)) + 4.25 + 8 + blocks * self.radio[CODING]) * symbol


class SerialModem(Modem):
    def __init__(self, link):
        super().__init__(SAVED)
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
        super().__init__({})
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
        self.line, self.deadline, self.unread, self.radio = self.listener, math.inf, b"", {}


def main():
    remote = TcpModem(int(sys.argv[2]))
    modems, loss, dice = [SerialModem(sys.argv[1]), remote], float(sys.argv[3]), random.Random(1)
    on_air, end = [], time.monotonic() + 3600
    while time.monotonic() < end:
        readable = select.select([modem.line for modem in modems], [], [], 0.02)[0]
        for sender, other in (modems, modems[::-1]):
            for command, payload in sender.commands() if sender.line in readable else []:
                if command != DATA:
                    sender.obey(command, payload)
                elif not sender.may_send(payload):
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
            heard = dice.random() >= loss and other.radio and other.tuning() == sender.tuning() and other.sends_until < began
            print("heard" if heard else "lost", modems.index(sender), len(payload), round(1000 * (ended - began)), flush=True)
            if heard:
                other.tell(DATA, payload)


main()
