"""A libtorrent session on each host of the crowd."""

import time
from collections.abc import Sequence
from functools import partial
from pathlib import Path

import libtorrent
from crowd_lines import PUBLISHER, TIMEOUT_SECONDS
from lines import Lines, address, until

PORT = 6881


class TorrentCrowd:
    """Sessions have their default settings, except that they look for no peers or routers."""

    def __init__(self, lines: Lines, super_seeding: bool) -> None:
        self.lines, self.super_seeding = lines, super_seeding
        self.torrents: dict[int, libtorrent.torrent_handle] = {}
        self.sessions = {
            host: lines.inside(host, partial(self.session, host))
            for host in lines.hosts
        }
        lines.callback(self.sessions.clear)

    @staticmethod
    def session(host: int) -> libtorrent.session:
        """Its threads inherit the network namespace of the calling thread."""
        off = {f"enable_{it}": False for it in ("dht", "lsd", "upnp", "natpmp")}
        listen = {"listen_interfaces": f"{address(host)}:{PORT}"}
        return libtorrent.session(off | listen)

    def file(self, host: int) -> Path:
        return self.lines.folder / f"torrent{host}" / self.name

    def remove(self, host: int) -> None:
        torrent = self.torrents[host]
        self.sessions[host].remove_torrent(torrent)
        until("a torrent's removal", lambda: not torrent.is_valid())

    def publish(self, name: str, content: bytes, fetchers: Sequence[int]) -> None:
        """A fetcher keeps the matching pieces of an earlier file of the same name."""
        for host in self.torrents:
            self.remove(host)
        self.name = name
        file = self.file(PUBLISHER)
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(content)
        files = libtorrent.file_storage()
        libtorrent.add_files(files, str(file))
        draft = libtorrent.create_torrent(files)
        libtorrent.set_piece_hashes(draft, str(file.parent))
        metadata = draft.generate()
        self.torrents = {
            host: self.add(host, metadata) for host in (PUBLISHER, *fetchers)
        }
        if self.super_seeding:
            self.torrents[PUBLISHER].set_flags(libtorrent.torrent_flags.super_seeding)

    def add(self, host: int, metadata: dict) -> libtorrent.torrent_handle:
        wanted = libtorrent.add_torrent_params()
        wanted.ti = libtorrent.torrent_info(metadata)
        wanted.save_path = str(self.file(host).parent)
        flags, states = libtorrent.torrent_flags, libtorrent.torrent_status
        wanted.flags &= ~(flags.paused | flags.auto_managed)
        torrent = self.sessions[host].add_torrent(wanted)
        ready = states.seeding if host == PUBLISHER else states.downloading
        until("a checked torrent", lambda: torrent.status().state == ready)
        return torrent

    def fetch(self, fetchers: Sequence[int]) -> dict[int, float]:
        """Each fetcher is told of all peers at once, as by an ideal tracker."""
        began = time.monotonic()
        for host in fetchers:
            for peer in self.torrents.keys() - {host}:
                self.torrents[host].connect_peer((address(peer), PORT))
        seconds: dict[int, float] = {}
        deadline = began + TIMEOUT_SECONDS
        while len(seconds) < len(fetchers) and time.monotonic() < deadline:
            time.sleep(0.1)
            for host in fetchers:
                if self.torrents[host].status().is_seeding:
                    seconds.setdefault(host, time.monotonic() - began)
        return seconds

    def content(self, host: int) -> bytes:
        return self.file(host).read_bytes()
