"""Downloads consecutive releases of real software with Maven and npm."""

import shutil
import subprocess
import tempfile
from pathlib import Path

STARTERS = "web", "data-jpa"


def run(folder: Path, *words: str) -> None:
    done = subprocess.run(
        words, cwd=folder, capture_output=True, text=True, check=False
    )
    if done.returncode:
        raise OSError(f"{words[0]} failed: {done.stdout}{done.stderr}")


def kafka(version: str, scratch: Path) -> Path:
    artifact = f"-Dartifact=org.apache.kafka:kafka-clients:{version}"
    run(scratch, "mvn", "-q", "dependency:copy", artifact, "-DoutputDirectory=.")
    return scratch / f"kafka-clients-{version}.jar"


def spring(version: str, scratch: Path) -> Path:
    group = "<groupId>org.springframework.boot</groupId>"
    starters = "".join(
        f"<dependency>{group}<artifactId>spring-boot-starter-{it}</artifactId></dependency>"
        for it in STARTERS
    )
    (scratch / "pom.xml").write_text(f"""<project><modelVersion>4.0.0</modelVersion>
        <parent>{group}<artifactId>spring-boot-starter-parent</artifactId><version>{version}</version></parent>
        <artifactId>application</artifactId><dependencies>{starters}</dependencies></project>""")
    # Equal names let rsync find each jar's predecessor.
    run(scratch, "mvn", "-q", "dependency:copy-dependencies", "-Dmdep.stripVersion")
    return scratch / "target/dependency"


def npm_package(name: str, version: str, scratch: Path) -> Path:
    run(scratch, "npm", "pack", "--silent", f"{name}@{version}")
    run(scratch, "tar", "-xf", next(scratch.glob("*.tgz")).name)
    return scratch / "package"


def esbuild(version: str, scratch: Path) -> Path:
    return npm_package("@esbuild/linux-x64", version, scratch) / "bin/esbuild"


def npm(version: str, scratch: Path) -> Path:
    return npm_package("npm", version, scratch)


def npm_tree(tree: Path, packages: list[str]) -> Path:
    """Unpacks each NAME@VERSION into a folder of its own."""
    tree.mkdir()
    for package in packages:
        name, version = package.split("@")
        with tempfile.TemporaryDirectory(dir=tree.parent) as scratch:
            npm_package(name, version, Path(scratch)).rename(tree / name)
    return tree


PAIRS = {
    "kafka-clients": (kafka, "4.3.1", "4.3.2"),
    "spring-boot": (spring, "4.1.2", "4.1.3"),
    "esbuild": (esbuild, "0.28.1", "0.28.2"),
    "npm": (npm, "11.6.1", "11.6.2"),
}


def download(name: str, cache: Path) -> list[Path]:
    """Returns the old and the new release. Both are files, or both are folders, and they have the same name."""
    fetch, *versions = PAIRS[name]
    releases = [cache / version / name for version in versions]
    for version, release in zip(versions, releases):
        if not release.exists():
            release.parent.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryDirectory(dir=cache) as scratch:
                shutil.move(fetch(version, Path(scratch)), release)
    return releases
