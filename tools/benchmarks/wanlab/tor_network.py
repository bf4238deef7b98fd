"""A private Tor network. The server is the only exit, so three hops cross as many lines as in the mesh."""

import time
from pathlib import Path

import web
from lines import CLIENT, HOSTS, SERVER, Lines, address, until

AUTHORITIES = (1, 3, 5)
SOCKS_PORT, CONTROL_PORT = 9050, 9051
CONSENSUS_SECONDS = 70
LAUNCHER = Path(__file__).resolve().parents[3] / "tests/overlay/private-tor"
COMMON = "ClientRejectInternalAddresses 0"
AUTHORITY = """ConsensusParams cc_alg=2
V3AuthVotingInterval 20
V3AuthVoteDelay 4
V3AuthDistDelay 4
"""
EXIT = "ExitRelay 1\nExitPolicyRejectPrivate 0\nExitPolicy accept *:*\n"


class TorNetwork:
    def __init__(self, lines: Lines) -> None:
        self.lines = lines
        relays = [host for host in HOSTS if host != CLIENT]
        for host in relays:
            role = "authority" if host in AUTHORITIES else "relay"
            lines.run(host, LAUNCHER, lines.folder, role, f"tor{host}", address(host))
        for host in relays:
            options = EXIT * (host == SERVER) + AUTHORITY * (host in AUTHORITIES)
            self.up(host, f"tor{host}", options)
        time.sleep(CONSENSUS_SECONDS)
        service = (
            f"HiddenServiceDir {lines.folder}/onion\nHiddenServicePort 80 {web.PORT}\n"
        )
        self.up(SERVER, "service", service)
        self.up(
            CLIENT, "client", f"SocksPort {SOCKS_PORT}\nControlPort {CONTROL_PORT}\n"
        )
        until("Tor", lambda: "Bootstrapped 100" in lines.log("client"))
        until("the onion service", lambda: self.onion_visitor().visit())

    def up(self, host: int, name: str, options: str) -> None:
        command = LAUNCHER, self.lines.folder, "run", name, COMMON, options
        self.lines.start(host, name, *command)

    def onion_visitor(self) -> web.Visitor:
        """NEWNYM drops the cached descriptor, and keeps circuits that were built ahead."""
        with self.lines.connect(CLIENT, CONTROL_PORT) as control:
            control.sendall(b"AUTHENTICATE\r\nSIGNAL NEWNYM\r\nQUIT\r\n")
            control.makefile().read()
        name = (self.lines.folder / "onion/hostname").read_text().strip()
        return web.over_socks(self.lines, SOCKS_PORT, name)

    def exit_visitor(self) -> web.Visitor:
        return web.over_socks(self.lines, SOCKS_PORT, address(SERVER), web.PORT)

    def workloads(self, _profile: str) -> dict:
        return {
            "three hops": lambda: self.exit_visitor().browse_and_download(),
            "hidden service": lambda: self.onion_visitor().browse_and_download(),
        }
