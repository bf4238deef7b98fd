#!/usr/bin/python3
"""Paints landscapes, and stores them as a camera does: 12 megapixels in 4 MB, with an Exif preview. Needs python3-pil."""

import argparse
import io
import math
import random
import struct
from pathlib import Path

from PIL import Image, ImageChops, ImageDraw, ImageOps

SENSOR = (4000, 3000)
FILE_BYTES = 4_000_000
# A phone writes few notes before its preview, and a system camera many.
MAKER_NOTE_BYTES = (2_000, 30_000)
# The colours of the sky, the horizon and the nearest hill.
PALETTES = [
    ("#2f7fd0", "#d9efff", "#1c5233"),
    ("#40306e", "#ffa45e", "#2a1533"),
    ("#1b9bb8", "#fff2cf", "#a4501f"),
    ("#0b1738", "#5a7fbf", "#060b1c"),
    ("#e86f7a", "#ffe0b0", "#4d2a55"),
    ("#6fb1d6", "#f5fbff", "#16425f"),
    ("#e9a23b", "#fff4c9", "#3f5a22"),
]
SHORT, LONG, UNDEFINED = 3, 4, 7


def paint(seed: int, width: int, height: int) -> Image.Image:
    draw = random.Random(seed)
    sky, horizon, ground = PALETTES[seed % len(PALETTES)]
    gradient = Image.linear_gradient("L").resize((width, height))
    scene = ImageOps.colorize(gradient, sky, horizon, whitepoint=150)
    pen = ImageDraw.Draw(scene, "RGBA")
    left, top = draw.uniform(0.2, 0.7) * width, draw.uniform(0.18, 0.4) * height
    pen.ellipse((left, top, left + width / 9, top + width / 9), "#fffbe8")
    for hill, opacity in enumerate(("40", "55", "80", "dd")):
        waves = [(draw.uniform(4, 8) * 2**i, draw.uniform(0, 7)) for i in range(5)]
        ridge = [(0, height)]
        for x in range(width + 1):
            rise = sum(math.sin(f * x / width + phase) / f for f, phase in waves)
            ridge.append((x, height * (0.5 + 0.11 * hill + 0.27 * rise)))
        pen.polygon([*ridge, (width, height)], ground + opacity)
    return scene


def jpeg(picture: Image.Image, **options: object) -> bytes:
    out = io.BytesIO()
    picture.save(out, "JPEG", **options)
    return out.getvalue()


def directory(fields: list[tuple[int, int, int, int]], following: int = 0) -> bytes:
    rows = b"".join(struct.pack("<HHII", *field) for field in fields)
    return struct.pack("<H", len(fields)) + rows + struct.pack("<I", following)


def exif(orientation: int, note: bytes, preview: bytes) -> bytes:
    details_at, note_at = 38, 80
    second_at = note_at + len(note)
    main = [(0x112, SHORT, 1, orientation), (0x8769, LONG, 1, details_at)]
    details = [
        (0x927C, UNDEFINED, len(note), note_at),
        (0xA002, LONG, 1, SENSOR[0]),
        (0xA003, LONG, 1, SENSOR[1]),
    ]
    second = [(0x201, LONG, 1, second_at + 30), (0x202, LONG, 1, len(preview))]
    parts = [directory(main, second_at), directory(details), note, directory(second)]
    return b"Exif\0\0II*\0\x08\0\0\0" + b"".join(parts) + preview


def photo(seed: int, grain: Image.Image) -> bytes:
    """Every fourth photo is taken upright, and so is stored on its side."""
    draw, upright = random.Random(seed), seed % 4 == 1
    scene = (
        paint(seed, 750, 1000).rotate(90, expand=True)
        if upright
        else paint(seed, 1000, 750)
    )
    # Notes compress well, so they land in compressed blocks, which cost the reader more chunks.
    note = bytes(draw.choices(range(8), k=MAKER_NOTE_BYTES[seed % 2]))
    metadata = exif(
        6 if upright else 1, note, jpeg(scene.resize((160, 120)), quality=100)
    )
    exposed = ImageChops.add(scene.resize(SENSOR, Image.BILINEAR), grain, offset=-128)
    stored = jpeg(exposed, quality=92, exif=metadata)
    return stored + draw.randbytes(max(0, FILE_BYTES - len(stored)))


def write_photos(folder: Path, count: int, scenes: int = 20) -> None:
    """The scenes repeat as hard links. A zone stores each of them again."""
    grain = Image.effect_noise(SENSOR, 6).convert("RGB")
    files = [folder / f"IMG_{4101 + i}.jpg" for i in range(count)]
    for i, file in enumerate(files):
        if i < scenes:
            file.write_bytes(photo(i, grain))
        else:
            file.hardlink_to(files[i % scenes])


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("count", type=int)
    arguments = parser.parse_args()
    write_photos(arguments.folder, arguments.count)
