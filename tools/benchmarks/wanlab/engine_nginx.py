"""Moves a file with nginx and curl over as many TLS hops as a fetch of the mesh crosses."""

import filecmp
import os
import time

from lines import Lines, address, until

PORT = 8443
SENDER, RELAYS, RECEIVER = 1, (2, 3), 5
CONFIGURATION = """
daemon off; master_process off; pid {folder}/nginx{host}.pid; error_log stderr;
events {{}}
http {{
  access_log off;
  server {{
    listen {port} ssl; ssl_protocols TLSv1.3;
    ssl_certificate {folder}/tls.crt; ssl_certificate_key {folder}/tls.key;
    location / {{ {source} }}
  }}
}}
"""
# A relay of the mesh holds bytes only in memory, so nginx may not write them to a file either.
PROXY = (
    "proxy_pass https://{}:{}; proxy_ssl_protocols TLSv1.3; proxy_max_temp_file_size 0;"
)


class NginxChain:
    """The sender serves a folder, and each relay is a reverse proxy for the host before it."""

    def __init__(self, lines: Lines) -> None:
        self.lines, folder = lines, lines.folder
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=wanlab"
        files = "-keyout", folder / "tls.key", "-out", folder / "tls.crt"
        lines.run(SENDER, "openssl", *request.split(), *files)
        source = f"root {folder};"
        for host in (SENDER, *RELAYS):
            file = folder / f"nginx{host}.conf"
            file.write_text(
                CONFIGURATION.format(folder=folder, host=host, port=PORT, source=source)
            )
            lines.start(host, f"nginx{host}", "nginx", "-c", file)
            until("nginx", (folder / f"nginx{host}.pid").exists, 30)
            source = PROXY.format(address(host), PORT)

    def publish(self, content: bytes) -> None:
        (self.lines.folder / "served").write_bytes(content)

    def fetch(self, direct: bool) -> tuple[float, float]:
        """Returns the seconds of the download, and the CPU seconds of curl, which has ended by then."""
        url = f"https://{address(SENDER if direct else RELAYS[-1])}:{PORT}/served"
        before, began = os.times(), time.monotonic()
        self.lines.run(
            RECEIVER, "curl", "-ksSf", "--noproxy", "*", url, "-o", self.copy()
        )
        after = os.times()
        cpu_seconds = sum(after[2:4]) - sum(before[2:4])
        return time.monotonic() - began, cpu_seconds

    def copy(self) -> str:
        return str(self.lines.folder / "downloaded")

    def verify(self) -> None:
        if not filecmp.cmp(self.lines.folder / "served", self.copy(), shallow=False):
            raise OSError("nginx delivered other bytes than it was given")
