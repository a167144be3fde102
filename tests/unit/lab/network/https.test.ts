import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Messages and exit statuses were recorded with curl 7.88.1, OpenSSL 3.0 and GNU Wget 1.21.3. */

let lab: Lab;

const run = (line: string): ReturnType<typeof runCommand> => runCommand(lab, 'node1', line);
const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await run(line);
  return stdout + stderr;
};

const sites = ['shop.test', 'blog.test'];

beforeAll(async () => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }], swarm: ['node1'] }, 'https'));
  await typed(`
    for name in ${sites.join(' ')} old.test; do echo "192.168.99.101 $name" >> /etc/hosts; done
    openssl genrsa -out ca.key; openssl req -x509 -new -key ca.key -subj /CN=ca -out ca.crt
    openssl req -new -newkey rsa:2048 -nodes -keyout shop.key -subj /CN=shop.test -out shop.csr
    echo 'subjectAltName = DNS:shop.test, DNS:*.shop.test' > names
    openssl x509 -req -in shop.csr -CA ca.crt -CAkey ca.key -days 2 -extfile names -out shop.crt
    openssl req -x509 -newkey rsa:2048 -nodes -keyout blog.key -out blog.crt -subj /CN=blog.test
    openssl req -x509 -newkey rsa:2048 -nodes -keyout old.key -out old.crt -days 0 -subj /CN=old.test
    mkdir sites; cp *.crt *.key sites`);
  const site = (name: string): string =>
    `server { listen 443 ssl; server_name ${name}.test; ssl_certificate sites/${name}.crt; ssl_certificate_key sites/${name}.key; return 200 "${name}\\n"; }`;
  await typed(
    `cat > sites/all.conf <<'X'\nserver { listen 80; }\n${['shop', 'blog', 'old'].map(site).join('\n').replaceAll('sites/', '/etc/nginx/conf.d/')}\nX\ndocker run -d --name web -p 443:443 -p 80:80 -v /root/sites:/etc/nginx/conf.d nginx; sleep 2`,
  );
});

describe('openssl s_client', () => {
  const connect = 'echo | openssl s_client -connect 127.0.0.1:443';

  it('shows the certificate for a server name', async () => {
    expect((await run(`${connect} -servername blog.test | openssl x509 -noout -subject`)).stdout).toBe(
      'subject=CN = blog.test\n',
    );
  });

  it.each([
    ['-servername shop.test -CAfile ca.crt', '0 (ok)'],
    ['-servername blog.test', '18 (self-signed certificate)'],
    ['-servername old.test -CAfile old.crt', '10 (certificate has expired)'],
  ])('verifies it: %s', async (options, verdict) => {
    expect(await typed(`${connect} ${options}`)).toContain(`Verify return code: ${verdict}\n`);
  });
});

describe('curl over TLS', () => {
  const cases: [options: string, status: number, said: string][] = [
    ['https://shop.test', 60, 'SSL certificate problem: unable to get local issuer certificate\n'],
    ['--cacert ca.crt https://shop.test', 0, 'shop\n'],
    ['--cacert shop.crt https://shop.test', 0, 'shop\n'],
    ['--cacert blog.crt https://shop.test', 60, 'unable to get local issuer certificate\n'],
    ['https://blog.test', 60, 'SSL certificate problem: self-signed certificate\n'],
    ['--cacert blog.crt https://blog.test', 0, 'blog\n'],
    ['--cacert old.crt https://old.test', 60, 'SSL certificate problem: certificate has expired\n'],
    ['-k https://old.test', 0, 'old\n'],
    ['--cacert ca.crt --resolve a.shop.test:443:127.0.0.1 https://a.shop.test', 0, 'shop\n'],
    [
      '--cacert ca.crt https://192.168.99.101',
      60,
      "SSL: no alternative certificate subject name matches target host name '192.168.99.101'\n",
    ],
    ['--cacert none https://shop.test', 77, 'curl: (77) error setting certificate file: none\n'],
    ['--cacert ca.key https://shop.test', 77, 'curl: (77) error setting certificate file: ca.key\n'],
    ['https://shop.test:80', 35, 'error:0A00010B:SSL routines::wrong version number\n'],
    ['http://shop.test:443', 0, 'The plain HTTP request was sent to HTTPS port'],
  ];
  it.each(cases)('%s ends with status %i', async (options, status, said) => {
    const { stdout, stderr, exit } = await run(`curl -sS ${options}`);
    expect(stdout + stderr).toContain(said);
    expect(exit).toBe(status);
  });

  it('does not send the request to a server that it does not trust', async () => {
    await run('curl -s https://shop.test/never');
    expect(await typed('docker logs web')).not.toContain('/never');
  });

  it('tells about the certificate with -v', async () => {
    const said = await typed('curl -sv --cacert ca.crt https://shop.test');
    expect(said).toContain('\n* Server certificate:\n*  subject: CN=shop.test\n*  start date: ');
    expect(said).toContain('\n*  issuer: CN=ca\n*  SSL certificate verify ok.\n> GET / HTTP/1.1\n> Host: shop.test\n');
  });
});

it('wget refuses what it does not trust', async () => {
  const { stderr, exit } = await run('wget -O- https://blog.test');
  expect(stderr).toContain("ERROR: The certificate of ‘blog.test’ doesn't have a known issuer.\n");
  expect(exit).toBe(5);
  expect((await run('wget -qO- --no-check-certificate https://blog.test')).stdout).toBe('blog\n');
  expect((await run('wget -qO- --ca-certificate=ca.crt https://shop.test')).stdout).toBe('shop\n');
});

it('nginx refuses a key of another certificate', async () => {
  await typed('cp blog.key sites/shop.key');
  expect(await typed('docker exec web nginx -t')).toContain(
    'nginx: [emerg] SSL_CTX_use_PrivateKey("/etc/nginx/conf.d/shop.key") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)\n',
  );
});
