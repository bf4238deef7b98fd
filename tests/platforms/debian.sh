# shellcheck shell=bash

# debian_unpack ARCHITECTURE FOLDER PACKAGE…: unpacks packages of Debian 13 without their dependencies, unless FOLDER exists.
# It uses this machine's Debian mirror, and installs nothing.
debian_unpack() (
  [ ! -d "$2" ] || exit 0
  target=$(realpath -m "$2") apt=$(mktemp -d)
  trap 'rm -rf "$apt"' EXIT
  cd "$apt" || exit
  mkdir -p lists/partial root "${target%/*}"
  : >status
  # shellcheck disable=SC2016 # apt's own variable
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror:?this needs Debian, after apt-get update} trixie main" >sources.list
  options=(-qq -o "Dir::Etc::SourceList=$apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$apt/lists"
    -o "Dir::State::status=$apt/status" -o "Dir::Cache=$apt" -o "APT::Architecture=$1" -o "APT::Architectures=$1")
  apt-get "${options[@]}" update && apt-get "${options[@]}" download "${@:3}" || exit
  for package in *.deb; do dpkg-deb --extract "$package" root || exit; done
  mv root "$target"
)
