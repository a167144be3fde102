#!/bin/bash
# The first process of a host, in new namespaces: connects the network, switches to the host's disk, and becomes
# systemd. host.ts sets the variables. The arguments are pairs of a cgroup hierarchy's mount point and the host's cgroup.
set -eu

hostname "$NAME"
# Without gso_max_segs, many packets would cross the switch as one, whatever the MTU.
ip -batch - <<END
link add eth0 address $MAC gso_max_segs 1 type veth peer name $PORT netns $LAB_NETWORK
address add $ADDRESS/24 broadcast + dev eth0
link set lo up
link set eth0 up
route add default via $GATEWAY
END
nsenter --net="$LAB_NETWORK" ip link set "$PORT" master "$BRIDGE" up
echo 1 > /proc/sys/net/ipv4/ip_forward

mount --bind "$DISK" "$DISK"
cd "$DISK"
mount --bind -o ro /usr usr
mount --bind var/local/usr usr/local
mount --bind -o ro /etc/alternatives etc/alternatives
mount -t tmpfs -o mode=755 tmpfs run

# Only harmless devices: none of the machine's disks or terminals.
mount -t tmpfs -o mode=755 tmpfs dev
cp --archive /dev/{null,zero,full,random,urandom,tty} dev
mkdir dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx

# The kernel is shared, so only its network settings, which belong to the namespace, can be changed.
mount -t proc proc proc
mount --bind -o ro proc/sys proc/sys
mount --bind /proc/sys/net proc/sys/net
mount -t sysfs sysfs sys
mount -o remount,bind,ro sys

# The host sees its own cgroups as the top of each hierarchy. With version 1, the folder of the hierarchies is
# read-only, so that systemd can't add any to the kernel.
[ "$1" = /sys/fs/cgroup ] && unified=true || unified=false
$unified || mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
while [ $# -gt 0 ]; do
  mount --mkdir --bind "$2" ".$1"
  echo 0 > "$2/cgroup.procs"
  shift 2
done
$unified || mount -o remount,ro sys/fs/cgroup

pivot_root . mnt
cd /
umount --lazy /mnt
mount --make-rshared /
: > /run/lab-host
exec env -i container=other SYSTEMD_GENERATOR_PATH=/nonexistent SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/nonexistent \
  unshare --cgroup /lib/systemd/systemd --unit=lab.target
