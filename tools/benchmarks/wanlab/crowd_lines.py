"""The lines of a publisher and eight fetchers, and the best time that they allow."""

import random

from lines import HOSTS, Lines

PUBLISHER, FETCHERS = HOSTS[0], HOSTS[1:]
SETS = range(6)
# The same two fetchers are slow homes in each of these sets.
SETS_WITH_HOMES = range(3, 6)
TIMEOUT_SECONDS = 300


def draw_sets(seed: int) -> list[list[str]]:
    """Set 0 is fixed, and the others are drawn from the seed."""
    draw = random.Random(seed)
    homes = draw.sample(FETCHERS, 2)

    def line(number: int, host: int) -> str:
        if host == PUBLISHER:
            up, down = draw.randint(8, 20), 100
        elif host in homes and number in SETS_WITH_HOMES:
            up, down = draw.randint(3, 10), draw.randint(20, 50)
        else:
            up = down = draw.randint(40, 100)
        return f"{up}:{down}:{draw.randint(5, 25)}:0"

    fixed = ["10:100:15:0"] + ["100:100:15:0"] * len(FETCHERS)
    return [fixed] + [[line(number, host) for host in HOSTS] for number in SETS[1:]]


def bound_seconds(shape: list[str], size: int, relayed: bool) -> float:
    """One copy must pass the publisher's uplink and each downlink, and all uplinks together carry every hop."""
    # TCP/IP adds 3.6 % to the content. Proofs, cells and TLS raise that to 7 %.
    hops, framing = (3, 1.07) if relayed else (1, 1.036)
    ups = [float(line.split(":")[0]) for line in shape]
    downs = [float(line.split(":")[1]) for line in shape[1:]]
    mbit = min(ups[0], *downs, sum(ups) / (hops * len(downs)))
    return framing * size / (125_000 * mbit)


def refuse_incoming(lines: Lines, host: int) -> None:
    """Like a NAT without port mapping, the host then only accepts replies."""
    rule = "iptables -A INPUT -i wan -m conntrack --ctstate NEW -j DROP"
    lines.run(host, *rule.split())


def sent_bytes(lines: Lines, host: int) -> int:
    """The count includes packets that the emulated queue has dropped afterwards."""
    counters = lines.run(host, "cat", "/proc/net/dev").split("wan:")[1].split()
    return int(counters[8])
