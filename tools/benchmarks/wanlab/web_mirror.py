"""An owner and a web mirror on the lab's server, behind an nginx that also serves the plain files."""

import os
from functools import partial
from pathlib import Path

from lines import SERVER, Lines, address, stop, until

REPOSITORY = Path(__file__).resolve().parents[3]
URL = f"https://{address(SERVER)}"


def write_noise(file: Path, mib: int) -> Path:
    with file.open("wb") as out:
        for _ in range(mib):
            out.write(os.urandom(1 << 20))
    return file


class WebMirror:
    def __init__(self, lines: Lines) -> None:
        self.lines = lines
        self.plain = lines.folder / "plain"
        # Each visitor is new to the server's TCP.
        lines.run(SERVER, "sysctl", "net.ipv4.tcp_no_metrics_save=1")
        self.up("mirror", f"web.url={URL}", "web.contact=abuse@example.org")
        self.up("owner", "link-port=40611", "admin-port=8740", "socks-port=0")
        for node in ("mirror", "owner"):
            until(node, (lines.folder / node / "gateway/admin-url").exists)
            until(node, partial(self.mesh, node, "status"))
        ticket = self.mesh("mirror", "mirror", "invite", "--quota=20G", "--web")
        until("a link", partial(self.mesh, "owner", "mirror", "use", ticket))
        self.grant = self.mesh("mirror", "mirror", "list").splitlines()[1].split()[0]
        self.configure_proxy()
        self.start_proxy()

    def up(self, node: str, *settings: str) -> None:
        words = ["up", "--realm=wanlab", "--data", self.lines.folder / node]
        words += [f"--set=mesh.gateway.{it}" for it in ("loopback=true", *settings)]
        self.lines.start(SERVER, node, REPOSITORY / "mesh", *words)

    def mesh(self, node: str, *words: object) -> str:
        return self.lines.run(
            SERVER, REPOSITORY / "mesh", *words, "--data", self.lines.folder / node
        ).strip()

    def folder(self, name: str) -> Path:
        (self.plain / name).mkdir(parents=True)
        return self.plain / name

    def share(self, folder: Path) -> str:
        return self.mesh("owner", "share", folder, "--web")

    def allow(self, traffic: str) -> None:
        self.mesh("mirror", "mirror", "web", self.grant, traffic)

    def configure_proxy(self) -> None:
        folder = self.lines.folder
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab"
        self.lines.run(
            SERVER, *request.split(), "-keyout", folder / "key", "-out", folder / "cert"
        )
        (folder / "nginx.conf").write_text(f"""
            daemon off; user root; pid nginx.pid; events {{}}
            http {{ server {{
                listen 443 ssl http2; ssl_protocols TLSv1.3; ssl_certificate cert; ssl_certificate_key key;
                access_log off; default_type application/octet-stream;
                location /plain/ {{ root {folder}; autoindex on; }}
                include {REPOSITORY}/packaging/nginx-web.conf;
            }} }}""")

    def start_proxy(self) -> None:
        words = ["-e", "stderr", "-p", self.lines.folder, "-c", "nginx.conf"]
        self.proxy = self.lines.start(SERVER, "nginx", "nginx", *words)
        until("nginx", lambda: self.lines.connect(SERVER, 443), 30).close()

    def stop_proxy(self) -> None:
        stop(self.proxy)
