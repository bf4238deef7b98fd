"""A private Tor network. The server is the only exit, so three hops cross as many lines as in the mesh."""

import re
import subprocess
import time

import web
from lines import CLIENT, HOSTS, SERVER, Lines, address, until

AUTHORITIES = (1, 3, 5)
SOCKS_PORT, CONTROL_PORT = 9050, 9051
CONSENSUS_SECONDS = 70
COMMON = """TestingTorNetwork 1
AssumeReachable 1
AddressDisableIPv6 1
ClientRejectInternalAddresses 0
Log notice stdout
"""
AUTHORITY = """DirPort 7000
AuthoritativeDirectory 1
V3AuthoritativeDirectory 1
ContactInfo bench
ConsensusParams cc_alg=2
TestingV3AuthInitialVotingInterval 20
TestingV3AuthInitialVoteDelay 4
TestingV3AuthInitialDistDelay 4
V3AuthVotingInterval 20
V3AuthVoteDelay 4
V3AuthDistDelay 4
TestingDirAuthVoteGuard *
TestingDirAuthVoteHSDir *
"""
EXIT = "ExitRelay 1\nExitPolicyRejectPrivate 0\nExitPolicy accept *:*\n"


class TorNetwork:
    def __init__(self, lines: Lines) -> None:
        self.lines = lines
        self.common = COMMON + "".join(map(self.make_authority, AUTHORITIES))
        for host in HOSTS:
            if host != CLIENT:
                relay = f"SocksPort 0\nORPort 5000\nAddress {address(host)}\n"
                relay += EXIT if host == SERVER else "ExitRelay 0\n"
                self.up(host, f"tor{host}", relay + AUTHORITY * (host in AUTHORITIES))
        time.sleep(CONSENSUS_SECONDS)
        service = (
            f"HiddenServiceDir {lines.folder}/onion\nHiddenServicePort 80 {web.PORT}\n"
        )
        self.up(SERVER, "service", f"SocksPort 0\n{service}")
        self.up(
            CLIENT, "client", f"SocksPort {SOCKS_PORT}\nControlPort {CONTROL_PORT}\n"
        )
        until("Tor", lambda: "Bootstrapped 100" in lines.log("client"))
        until("the onion service", lambda: self.onion_visitor().visit())

    def make_authority(self, host: int) -> str:
        home = self.lines.folder / f"tor{host}"
        keys, at = home / "keys", f"{address(host)}:7000"
        home.mkdir(0o700)
        keys.mkdir(0o700)
        make = f"tor-gencert --create-identity-key -a {at} --passphrase-fd 0".split()
        subprocess.run(make, cwd=keys, input=b"lab\n", check=True, capture_output=True)
        certificate = (keys / "authority_certificate").read_text()
        identity = re.search(r"fingerprint (\w+)", certificate)[1]
        options = ["--ORPort", 5000, "--DirAuthority", f"x 127.0.0.1:1 {'f' * 40}"]
        self.lines.run(
            host, "tor", "--list-fingerprint", "--DataDirectory", home, *options
        )
        fingerprint = (home / "fingerprint").read_text().split()[1]
        return f"DirAuthority a{host} orport=5000 no-v2 v3ident={identity} {at} {fingerprint}\n"

    def up(self, host: int, name: str, options: str) -> None:
        home = self.lines.folder / name
        torrc = home.with_suffix(".rc")
        torrc.write_text(f"{self.common}DataDirectory {home}\n{options}")
        self.lines.start(host, name, "tor", "-f", torrc)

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
