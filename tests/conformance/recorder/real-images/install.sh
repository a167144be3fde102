#!/bin/bash
# Unpacks the programs that the real images are made of into a folder beside the recorder's engine.
# Needs Debian 12, binutils and micromamba. Nothing is installed on the machine, and no service is started.
set -euo pipefail
programs=$(realpath -m "${SWARMBOX_RECORDER:-/var/lib/swarmbox-recorder}")/programs
traefik=3.6.12
mysql=8.4.2
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"; chmod 755 .

# The libraries are those that a minimal Debian lacks.
apt-get -qq -o APT::Sandbox::User=root download nginx redis-tools docker-registry prometheus prometheus-node-exporter \
  prometheus-alertmanager apache2-utils libapr1 libaprutil1 libatomic1 libexpat1 libjemalloc2 liblzf1 libssl3 \
  postgresql-15 postgresql-client-15 libpq5 libicu72 libxml2 libreadline8 libldap-2.5-0 libsasl2-2 libgssapi-krb5-2 \
  libkrb5-3 libk5crypto3 libkrb5support0 libkeyutils1 python3.11-minimal libpython3.11-minimal libpython3.11-stdlib

# The BusyBox of Debian 12 crashes on `wget -T`, so it comes from the suite that the engine comes from. So does buildx,
# for the laptop kit: conda-forge's doesn't know its own version, and Compose refuses it.
mirror=$(awk '/^URIs:/ { print $2; exit }' /etc/apt/sources.list.d/debian.sources)
mkdir -p parts state/lists/partial cache/archives/partial; touch status
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror forky main" > sources.list
forky=(-qq -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts="$work/parts" -o Dir::State="$work/state"
  -o Dir::State::status="$work/status" -o Dir::Cache="$work/cache" -o APT::Sandbox::User=root)
apt-get "${forky[@]}" update
apt-get "${forky[@]}" download busybox-static docker-buildx

for package in *.deb; do dpkg-deb -x "$package" root; done
micromamba create -q -y -p "$work/conda" -c conda-forge "traefik=$traefik" docker-compose
install conda/bin/docker-compose root/usr/libexec/docker/cli-plugins
# Without its symbols, the program is half the size, and every host that pulls it has half as much to unpack.
strip -o root/usr/bin/traefik conda/bin/traefik
micromamba create -q -y -p "$work/root/mysql" -c conda-forge "mysql-server=$mysql" "mysql-client=$mysql"

rm -rf "$programs"; mkdir -p "$(dirname "$programs")"; mv root "$programs"
echo "The programs are in $programs."
