# shellcheck shell=bash
# Checks for the programs that tests/kubernetes/cluster needs, and puts those from conda-forge on the PATH.

missing() { echo "error: the cluster needs $1; see tests/kubernetes/README.md" >&2 && exit 69; }

[ "$(id -u)" = 0 ] || missing root
for program in catatonit containerd ctr curl ip iptables jq nft openssl ps runc /usr/lib/cni/bridge; do
  command -v $program >/dev/null || missing $program
done
docker info >/dev/null 2>&1 || missing "a running Docker engine, which builds the images"
tools=$PWD/target/kubernetes/tools
if [ ! -x "$tools/bin/kubelet" ]; then
  command -v micromamba >/dev/null || missing micromamba
  micromamba create -q -y -p "$tools" -c conda-forge kubernetes-{server,node,client}=1.34 kubernetes-helm=4.2 etcd coredns
fi
PATH=$tools/bin:$PATH
