import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

/* Tools that need containers, packages or a second host, so they can't be among the recorded cases. */

const hosts = [
  { name: 'one', address: '192.168.99.101' },
  { name: 'two', address: '192.168.99.102' },
];
const whoami = 'docker run -d -p 80:80 traefik/whoami >/dev/null 2>&1';

it.each([
  ['docker run --user 1000 nginx', /mkdir\(\) "\/var\/cache\/nginx\/client_temp" failed \(13: Permission denied\)\n$/],
  [
    'docker run -d --name web --user 1000 --tmpfs /var/cache/nginx:mode=1777 --tmpfs /run:mode=1777 nginx; sleep 2; docker exec web curl -s localhost',
    /Welcome/,
  ],
  ['docker run nginx nginx -T', /# configuration file \/etc\/nginx\/conf.d\/default.conf:\nserver/],
  [
    'docker run -u 5 debian sed -i s/a/b/ /etc/passwd',
    /sed: couldn't open temporary file \/etc\/sed\w{6}: Permission denied/,
  ],
  ['docker run debian sed -i s/a/b/ /etc/hosts', /sed: cannot rename \/etc\/sed\w{6}: Device or resource busy/],
  ['apt-get install -y htop; cat /var/log/dpkg.log', /:\d\d status installed htop:amd64 3/],
  [
    'apt-get install -y htop; apt-get remove -y htop; cat /var/log/apt/history.log',
    /Commandline: apt-get remove -y htop\nRemove: htop:amd64 \(.*\)\nEnd-Date/,
  ],
  ['dpkg -l | grep -c docker.io', /^0\n$/],
  [
    'keepalived; apt-get install -y keepalived; keepalived',
    /command not found\nThe package keepalived is not emulated.*\nkeepalived is not emulated by Swarmbox/,
  ],
  ["echo '$HOME' | envsubst", /^\/root\n$/],
  ['touch key; chmod 600 key; scp key two:; ssh two -q stat -c %a key', /^600\n$/],
  ['seq 2 | while read n; do ssh -n two echo $n; done', /^1\n2\n$/],
  ['ssh -o ConnectTimeout=2 192.168.99.77 true; echo $SECONDS', /^2\n.*Connection timed out/],
  [`(sleep 3; ${whoami}) & curl -s --retry 5 --retry-connrefused localhost`, /^Hostname: /],
  [`${whoami}; sleep 1; wget -qO- --header 'Host: shop.test' localhost`, /Host: shop.test/],
  ['touch a; (sleep 1; echo new > b) & timeout 3 tail -F b a', /==> b <==\nnew\n/],
  [
    'useradd -r -g daemon -G sudo app; usermod -G docker app; id app',
    /^uid=999\(app\) gid=1\(daemon\) groups=1\(daemon\),998\(docker\)\n$/,
  ],
  ['A=1 sudo printenv A; A=2 sudo -E printenv A', /^2\n$/],
  ['mktemp a.XXXXXX; mktemp a.XXXXXX; ls a.* | wc -l', /\n2\n$/],
  [
    'yes abcd | openssl genrsa -aes256 -out key; openssl req -new -x509 -key key -subj /CN=a',
    /^-----BEGIN CERTIFICATE/,
  ],
  [
    'ssh two useradd -m bob; ssh bob@two pwd; ssh -l bob two "whoami; sudo sysctl -N vm.swappiness"; ssh ubuntu@two whoami',
    /^\/home\/bob\nbob\nvm.swappiness\nroot\n$/,
  ],
  ['ps -eo comm= --sort=-rss | head -1', /^dockerd\n$/],
  ['df -i /', /IUse% Mounted on\n\/dev\/sda1 +1310720 /],
  ['du -xd1 / | grep -c /proc; du -d1 / | grep -c /proc', /^0\n1\n$/],
])('%s', async (line, expected) => {
  const { stdout, stderr } = await runCommand(createLab(headerOf({ hosts }, 'tools')), 'one', line);
  expect(stdout + stderr).toMatch(expected);
});
