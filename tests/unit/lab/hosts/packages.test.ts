import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Package managers, with the output of apt 2.6 of Debian 12 and apk-tools 2.14 of Alpine 3.22. */

let lab: Lab;

const typed = async (line: string): Promise<{ stdout: string; stderr: string; exit: number }> => {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', line);
  return { stdout, stderr, exit };
};

beforeEach(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'swarm-manager', address: '192.168.99.101' }] }, 'packages'));
});

describe('apt-get', () => {
  it('finds nothing in a fresh container until the lists are there', async () => {
    await typed('docker run -d --name box debian sleep 1000');
    expect(await typed('docker exec box apt-get install -y iputils-ping')).toEqual({
      stdout: 'Reading package lists...\nBuilding dependency tree...\nReading state information...\n',
      stderr: 'E: Unable to locate package iputils-ping\n',
      exit: 100,
    });
    const update = await typed('docker exec box apt-get update');
    expect(update.stdout).toContain('Get:1 http://mirror.lab/debian bookworm InRelease [151 kB]\n');
    expect(await typed('docker exec box ping -c1 localhost')).toMatchObject({ exit: 127 });
    const install = await typed('docker exec box apt-get install -y iputils-ping');
    expect(install.stdout).toContain(
      'The following additional packages will be installed:\n  libcap2-bin libpam-cap\nThe following NEW packages will be installed:\n  iputils-ping libcap2-bin libpam-cap\n0 upgraded, 3 newly installed, 0 to remove and 0 not upgraded.\n',
    );
    expect(await typed('docker exec box ping -c1 localhost')).toMatchObject({ exit: 0 });
    expect((await typed('docker exec box apt-get install -y iputils-ping')).stdout).toContain(
      'iputils-ping is already the newest version',
    );
  });

  it('adds its programs to an image of the container, and to no other container', async () => {
    await typed('docker run --name box ubuntu sh -c "apt-get update && apt-get install -y curl"');
    await typed('docker commit box mine');
    expect((await typed('docker run --rm mine which curl')).stdout).toBe('/usr/bin/curl\n');
    expect((await typed('docker run --rm ubuntu which curl')).exit).toBe(1);
  });

  it('asks before it installs further packages, and stops without an answer', async () => {
    const { stdout, exit } = await typed('apt-get install apache2-utils < /dev/null');
    expect(stdout).toMatch(/Do you want to continue\? \[Y\/n\] \n?Abort\.\n$/);
    expect(exit).toBe(1);
    expect((await typed('which ab')).exit).toBe(1);
  });

  it('removes what it installed', async () => {
    await typed('apt-get install -y figlet');
    expect((await typed('which figlet')).stdout).toBe('/usr/bin/figlet\n');
    expect((await typed('apt-get remove -y figlet')).stdout).toMatch(/Removing figlet \(2\.2\.5-3.*\) \.\.\.\n$/);
    expect((await typed('which figlet')).exit).toBe(1);
    expect((await typed('apt-get remove -y figlet')).stdout).toContain(
      "Package 'figlet' is not installed, so not removed\n",
    );
  });

  it('reaches no mirror from a container without a network', async () => {
    const { stderr, exit } = await typed('docker run --rm --network none debian apt-get update');
    expect(stderr).toContain(
      "W: Failed to fetch http://mirror.lab/debian/dists/bookworm/InRelease  Temporary failure resolving 'mirror.lab'\n",
    );
    expect(exit).toBe(0);
  });
});

describe('apk', () => {
  it('installs a package after its dependencies', async () => {
    const { stdout } = await typed('docker run --rm alpine sh -c "apk add --no-cache jq && echo [1] | jq -c ."');
    expect(stdout).toMatch(
      /^fetch https:\/\/mirror\.lab\/alpine\/v3\.22\/main\/x86_64\/APKINDEX\.tar\.gz\nfetch .*\n\(1\/2\) Installing oniguruma \(.*\)\n\(2\/2\) Installing jq \(.*\)\nExecuting busybox-.*\.trigger\nOK: \d+ MiB in 18 packages\n\[1\]\n$/,
    );
  });

  it('reports a missing package', async () => {
    expect(await typed('docker run --rm alpine apk add --quiet --no-cache nosuch')).toEqual({
      stdout: '',
      stderr:
        'ERROR: unable to select packages:\n  nosuch (no such package):\n    required by: world[nosuch]\nSwarmbox has only a selection of packages, so a real mirror may have this one.\n',
      exit: 1,
    });
  });

  it('does not exist in plain BusyBox', async () => {
    expect((await typed('docker run --rm busybox which apk')).exit).toBe(1);
  });
});

describe('the package mirror', () => {
  it('is named in /etc, and answers', async () => {
    const { stdout } = await typed(
      'grep ^deb /etc/apt/sources.list | head -1; docker run --rm ubuntu:22.04 tail -1 /etc/apt/sources.list; docker run --rm alpine tail -1 /etc/apk/repositories',
    );
    expect(stdout).toBe(
      'deb http://mirror.lab/debian bookworm main\ndeb http://mirror.lab/ubuntu jammy-backports main\nhttps://mirror.lab/alpine/v3.22/community\n',
    );
    expect((await typed('curl -s http://mirror.lab/')).stdout).toBe('alpine/\ndebian/\ndebian-security/\nubuntu/\n');
    expect((await typed('curl -s http://mirror.lab/debian/dists/bookworm/InRelease')).stdout).toContain(
      'Suite: bookworm\n',
    );
    expect((await typed('ping -c1 mirror.lab')).exit).toBe(0);
  });

  it('is used even if the files name another', async () => {
    const line =
      "sed -i s/mirror.lab/ftp.example.org/ /etc/apt/sources.list && echo 'deb http://ftp.example.org/debian bookworm contrib' >> /etc/apt/sources.list && apt-get update && apt-get install -y jq";
    expect(await typed(`docker run --rm debian sh -c "${line}"`)).toMatchObject({ exit: 0 });
  });
});

describe('yum', () => {
  it('finds no mirror of CentOS, as in reality', async () => {
    const { stderr, exit } = await typed('docker run --rm centos:8 yum install -y net-tools');
    expect(stderr).toMatch(/Cannot prepare internal mirrorlist: No URLs in mirrorlist\n$/);
    expect(exit).toBe(1);
  });
});
