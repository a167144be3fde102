#!/bin/bash
# The first process of User-mode Linux, whose root is the sandbox's, read-only.
# Usage: uml-init.sh FOLDER COMMAND...  Makes FOLDER writable, runs the command, and powers off.
trap 'busybox poweroff -f' EXIT
set -eu
export PATH=/usr/sbin:/usr/bin

mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs -o size=90% tmpfs /run
mount -t hostfs -o "$1" hostfs "$1"

modprobe --all overlay bridge br_netfilter veth vxlan dummy iptable_{nat,filter,mangle,raw} nf_conntrack_netlink \
  ip_vs ip_vs_rr xt_ipvs
# New namespaces inherit this, and those of the routing mesh need it.
echo 1 > /proc/sys/net/ipv4/ip_forward

"${@:2}"
