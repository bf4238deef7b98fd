#!/usr/bin/python3
"""A WebKitGTK window for WebDriver that saves downloads in a folder, where MiniBrowser would ask."""

import sys
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING

import gi

if TYPE_CHECKING:
    from gi.repository.WebKit2 import AutomationSession, Download

gi.require_versions({"Gtk": "3.0", "WebKit2": "4.1"})
Gtk = import_module("gi.repository.Gtk")
WebKit = import_module("gi.repository.WebKit2")


def automate(_context: object, session: "AutomationSession") -> None:
    session.set_application_info(WebKit.ApplicationInfo.new())
    session.connect("create-web-view", lambda _: view)


def save(download: "Download", name: str) -> bool:
    download.set_destination((Path(sys.argv[1]) / name).as_uri())
    return True


context = WebKit.WebContext.get_default()
context.set_automation_allowed(True)
context.connect("automation-started", automate)
context.connect(
    "download-started", lambda _, it: it.connect("decide-destination", save)
)
view = WebKit.WebView(web_context=context, is_controlled_by_automation=True)
window = Gtk.Window(child=view, default_width=390, default_height=780)
window.show_all()
Gtk.main()
