import type { Program } from '../host/index.ts';
import { lazy, type Part } from '../sim/index.ts';

/** Programs by name. */
export type Programs = Readonly<Record<string, Program>>;

/**
 * Programs whose files, which export them as `main`, are loaded when they first run. A key contains all names of a
 * program.
 */
export const fetched = (files: Readonly<Record<string, Part<{ readonly main: Program }>>>): Programs =>
  Object.fromEntries(
    Object.entries(files).flatMap(([names, file]) => {
      const program = lazy(file, 'main');
      return names.split(/\s+/).map((name) => [name, program]);
    }),
  );

/** Common programs that the real systems have. Here they only say that they aren't emulated. */
export const unemulated = {
  everywhere: `chroot cksum dd expand fallocate mkfifo mountpoint nice od renice setsid sha1sum sha512sum split stty umount
    unlink unshare`,
  debian: 'dpkg-query findmnt groupdel groupmod join ldd locale lsblk lscpu numfmt perl runuser stdbuf tput zgrep',
  machines: `blkid busctl chage chattr containerd crontab ctr docker-init docker-proxy dpkg-reconfigure fdisk fsck fuser
    getconf gpasswd hexdump hwclock ionice ldconfig loginctl logrotate losetup lsattr lsipc lslocks lsmod lsns man mkfs
    mkfs.ext4 mkswap modinfo modprobe namei networkctl nft nstat pmap pstree resize2fs rmmod runc script sftp
    ssh-add ssh-agent ssh-keyscan sshd swapoff swapon systemd-analyze systemd-cgls systemd-cgtop systemd-detect-virt
    systemd-run taskset tc tune2fs update-alternatives users visudo vmstat w wall xz zless
    dumpe2fs e2fsck fstrim ifdown ifup ip6tables ip6tables-restore ip6tables-save iptables-legacy iptables-nft lsmem lspci
    resolvectl slabtop systemd-cat tracepath udevadm docker-compose docker-machine`,
  packages: 'figlet htop',
};

/** Files for an image's programs that aren't emulated. @param names separated by white space */
export const unemulatedIn = (folder: string, names: string): Programs =>
  fetched({ [names.replace(/\S+/g, `${folder}/$&`)]: () => import('./not-emulated.ts') });

/** The programs of fresh machines and base images, by who has them; package managers are in `packages/managers.ts`. */
export const table = {
  /** Machines, slim images of Debian, and BusyBox. */
  everywhere: fetched({
    [unemulated.everywhere]: () => import('./not-emulated.ts'),
    addgroup: () => import('./users/groupadd.ts'),
    adduser: () => import('./users/adduser.ts'),
    awk: () => import('./awk/index.ts'),
    base64: () => import('./text/base64.ts'),
    basename: () => import('./shell/basename.ts'),
    cat: () => import('./text/cat.ts'),
    chmod: () => import('./files/chmod.ts'),
    'chgrp chown': () => import('./files/chown.ts'),
    chpasswd: () => import('./users/chpasswd.ts'),
    clear: () => import('./shell/clear.ts'),
    cmp: () => import('./text/cmp.ts'),
    comm: () => import('./text/comm.ts'),
    cp: () => import('./files/cp.ts'),
    cut: () => import('./text/cut.ts'),
    date: () => import('./system/date.ts'),
    deluser: () => import('./users/userdel.ts'),
    df: () => import('./files/df.ts'),
    diff: () => import('./text/diff.ts'),
    dirname: () => import('./shell/dirname.ts'),
    du: () => import('./files/du.ts'),
    echo: () => import('./shell/echo.ts'),
    'egrep fgrep grep': () => import('./text/grep.ts'),
    env: () => import('./shell/env.ts'),
    expr: () => import('./shell/expr.ts'),
    false: () => import('./shell/false.ts'),
    find: () => import('./files/find.ts'),
    flock: () => import('./shell/flock.ts'),
    fold: () => import('./text/fold.ts'),
    getent: () => import('./users/getent.ts'),
    groups: () => import('./users/groups.ts'),
    'gunzip gzip zcat': () => import('./files/gzip.ts'),
    head: () => import('./text/head.ts'),
    hostname: () => import('./system/hostname.ts'),
    id: () => import('./users/id.ts'),
    ln: () => import('./files/ln.ts'),
    ls: () => import('./files/ls.ts'),
    md5sum: () => import('./text/md5sum.ts'),
    mkdir: () => import('./files/mkdir.ts'),
    mktemp: () => import('./files/mktemp.ts'),
    more: () => import('./text/less.ts'),
    mount: () => import('./files/mount.ts'),
    mv: () => import('./files/mv.ts'),
    nl: () => import('./text/nl.ts'),
    nohup: () => import('./shell/nohup.ts'),
    nproc: () => import('./system/nproc.ts'),
    passwd: () => import('./users/passwd.ts'),
    paste: () => import('./text/paste.ts'),
    pidof: () => import('./system/pkill.ts'),
    printenv: () => import('./shell/printenv.ts'),
    printf: () => import('./shell/printf.ts'),
    pwd: () => import('./shell/pwd.ts'),
    'readlink realpath': () => import('./files/readlink.ts'),
    reset: () => import('./shell/reset.ts'),
    rev: () => import('./text/rev.ts'),
    rm: () => import('./files/rm.ts'),
    rmdir: () => import('./files/rmdir.ts'),
    sed: () => import('./sed/index.ts'),
    seq: () => import('./shell/seq.ts'),
    sha256sum: () => import('./text/sha256sum.ts'),
    shuf: () => import('./text/shuf.ts'),
    sleep: () => import('./shell/sleep.ts'),
    sort: () => import('./text/sort.ts'),
    stat: () => import('./files/stat.ts'),
    su: () => import('./users/su.ts'),
    sync: () => import('./files/sync.ts'),
    tac: () => import('./text/tac.ts'),
    tail: () => import('./text/tail.ts'),
    tar: () => import('./files/tar.ts'),
    tee: () => import('./shell/tee.ts'),
    'test [': () => import('./shell/test.ts'),
    timeout: () => import('./shell/timeout.ts'),
    touch: () => import('./files/touch.ts'),
    tr: () => import('./text/tr.ts'),
    true: () => import('./shell/true.ts'),
    truncate: () => import('./files/truncate.ts'),
    tty: () => import('./shell/tty.ts'),
    uname: () => import('./system/uname.ts'),
    uniq: () => import('./text/uniq.ts'),
    wc: () => import('./text/wc.ts'),
    which: () => import('./shell/which.ts'),
    whoami: () => import('./users/whoami.ts'),
    xargs: () => import('./shell/xargs.ts'),
    yes: () => import('./shell/yes.ts'),
  }),
  /** Machines and slim images of Debian. */
  debian: fetched({
    [unemulated.debian]: () => import('./not-emulated.ts'),
    arch: () => import('./system/arch.ts'),
    'gawk mawk': () => import('./awk/index.ts'),
    groupadd: () => import('./users/groupadd.ts'),
    service: () => import('./system/service.ts'),
    useradd: () => import('./users/useradd.ts'),
    userdel: () => import('./users/userdel.ts'),
    usermod: () => import('./users/usermod.ts'),
  }),
  /** Machines and BusyBox, but not slim images of Debian. */
  machinesAndBusybox: fetched({
    arp: () => import('./network/arp.ts'),
    brctl: () => import('./network/brctl.ts'),
    free: () => import('./system/free.ts'),
    'halt poweroff reboot shutdown': () => import('./system/shutdown.ts'),
    ifconfig: () => import('./network/ifconfig.ts'),
    ip: () => import('./network/ip.ts'),
    kill: () => import('./system/kill.ts'),
    'killall pgrep pkill': () => import('./system/pkill.ts'),
    less: () => import('./text/less.ts'),
    nc: () => import('./network/nc.ts'),
    netstat: () => import('./network/netstat.ts'),
    nslookup: () => import('./network/nslookup.ts'),
    ping: () => import('./network/ping.ts'),
    ps: () => import('./system/ps.ts'),
    route: () => import('./network/route.ts'),
    sysctl: () => import('./system/sysctl.ts'),
    top: () => import('./system/top.ts'),
    traceroute: () => import('./network/traceroute.ts'),
    uptime: () => import('./system/uptime.ts'),
    vi: () => import('./files/editor.ts'),
    watch: () => import('./shell/watch.ts'),
    wget: () => import('./http/wget.ts'),
    who: () => import('./users/who.ts'),
  }),
  /** Machines only. */
  machines: fetched({
    [unemulated.machines]: () => import('./not-emulated.ts'),
    'add-apt-repository': () => import('./packages/add-apt-repository.ts'),
    'apt-key': () => import('./packages/apt-key.ts'),
    column: () => import('./text/column.ts'),
    bridge: () => import('./network/bridge.ts'),
    conntrack: () => import('./network/conntrack.ts'),
    curl: () => import('./http/curl.ts'),
    dig: () => import('./network/dig.ts'),
    dmesg: () => import('./system/dmesg.ts'),
    dockerd: () => import('./system/dockerd.ts'),
    'emacs nano vim': () => import('./files/editor.ts'),
    ethtool: () => import('./network/ethtool.ts'),
    envsubst: () => import('./shell/envsubst.ts'),
    'firewall-cmd': () => import('./firewall/firewall-cmd.ts'),
    git: () => import('./git/index.ts'),
    gpg: () => import('./packages/gpg.ts'),
    host: () => import('./network/host.ts'),
    hostnamectl: () => import('./systemd/hostnamectl.ts'),
    httping: () => import('./http/httping.ts'),
    install: () => import('./files/install.ts'),
    iptables: () => import('./firewall/iptables.ts'),
    'iptables-restore': () => import('./firewall/iptables-restore.ts'),
    'iptables-save': () => import('./firewall/iptables-save.ts'),
    ipvsadm: () => import('./network/ipvsadm.ts'),
    journalctl: () => import('./systemd/journalctl.ts'),
    service: () => import('./systemd/service.ts'),
    systemctl: () => import('./systemd/systemctl.ts'),
    jq: () => import('./jq/index.ts'),
    last: () => import('./system/last.ts'),
    logger: () => import('./system/logger.ts'),
    lsb_release: () => import('./system/lsb_release.ts'),
    lsof: () => import('./network/lsof.ts'),
    newgrp: () => import('./users/newgrp.ts'),
    nsenter: () => import('./network/nsenter.ts'),
    openssl: () => import('./openssl/index.ts'),
    prlimit: () => import('./system/prlimit.ts'),
    python3: () => import('./python/command.ts'),
    scp: () => import('./network/scp.ts'),
    ss: () => import('./network/ss.ts'),
    ssh: () => import('./network/ssh.ts'),
    'ssh-copy-id': () => import('./network/ssh-copy-id.ts'),
    'ssh-keygen': () => import('./network/ssh-keygen.ts'),
    sudo: () => import('./users/sudo.ts'),
    tcpdump: () => import('./network/tcpdump.ts'),
    timedatectl: () => import('./system/timedatectl.ts'),
    tree: () => import('./files/tree.ts'),
    ufw: () => import('./firewall/ufw.ts'),
    'update-ca-certificates': () => import('./system/update-ca-certificates.ts'),
    whereis: () => import('./shell/whereis.ts'),
  }),
  /** BusyBox only. */
  busybox: fetched({
    busybox: () => import('./busybox.ts'),
    'crond crontab': () => import('./system/crond.ts'),
  }),
};
