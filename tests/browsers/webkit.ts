import { spawn, type ChildProcess } from 'node:child_process';
import { globSync } from 'node:fs';
import { freePort } from '../../scripts/browser/free-port.ts';
import { until, type Key, type Tab } from './tab.ts';

/*
 * WebKitGTK, which has the same engine as Safari. Playwright has no build of it that works with Debian's libraries. Its
 * own driver uses plain WebDriver (https://www.w3.org/TR/webdriver2/), of which a walk needs a few calls.
 */

const codes: Readonly<Record<Key | 'Control', string>> = {
  Enter: '\uE007',
  Tab: '\uE004',
  Control: '\uE009',
  s: 's',
  v: 'v',
};

/** Starts a process and reports an early end: a process that cannot start never opens its port. */
function start(command: string, args: string[], env: Record<string, string> = {}): ChildProcess {
  const child = spawn(command, args, { stdio: 'ignore', env: { ...process.env, ...env } });
  child.on('error', () => undefined);
  return child;
}

export async function openWebKit(): Promise<Tab> {
  const [binary] = globSync('/usr/lib/*/webkit2gtk-4.*/MiniBrowser');
  if (!binary) throw new Error('no WebKitGTK found (Debian: apt-get install webkit2gtk-driver xvfb)');
  const port = await freePort();
  // Any display that no other server uses: the number is only a name.
  const display = `:${port}`;
  const screen = start('Xvfb', [display, '-screen', '0', '1366x900x24']);
  const driver = start('WebKitWebDriver', [`--port=${port}`], {
    DISPLAY: display,
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    // WebKit's sandbox needs namespaces, which root in a container may not create.
    ...(process.getuid?.() === 0 ? { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' } : {}),
  });
  const stop = (): void => {
    driver.kill();
    screen.kill();
  };

  async function ask<Value>(method: string, path: string, body?: unknown): Promise<Value> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const { value } = (await response.json()) as { value: Value & { error?: string; message?: string } };
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  }

  try {
    const ready = (): Promise<boolean> =>
      ask<{ ready: boolean }>('GET', '/status').then(
        (status) => status.ready,
        () => false,
      );
    await until('WebKitWebDriver answers', ready);
    const options = { binary, args: ['--automation'] };
    const made = await ask<{ sessionId: string; capabilities: { browserVersion: string } }>('POST', '/session', {
      capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } },
    });
    const session = `/session/${made.sessionId}`;
    const keys = (actions: readonly { type: 'keyDown' | 'keyUp'; value: string }[]): Promise<unknown> =>
      ask('POST', `${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] });
    const stroke = (value: string) => [{ type: 'keyDown', value } as const, { type: 'keyUp', value } as const];
    return {
      browser: `WebKitGTK ${made.capabilities.browserVersion}`,
      goTo: async (url) => void (await ask('POST', `${session}/url`, { url })),
      evaluate: (expression) => ask('POST', `${session}/execute/sync`, { script: `return (${expression});`, args: [] }),
      async click(selector) {
        const found = await ask<Record<string, string>>('POST', `${session}/element`, {
          using: 'css selector',
          value: selector,
        });
        await ask('POST', `${session}/element/${Object.values(found)[0]}/click`, {});
      },
      type: async (text) => void (await keys([...text].flatMap(stroke))),
      async press(key, control = false) {
        const held = codes.Control;
        await keys([
          ...(control ? [{ type: 'keyDown', value: held } as const] : []),
          ...stroke(codes[key]),
          ...(control ? [{ type: 'keyUp', value: held } as const] : []),
        ]);
      },
      picture: async () => Buffer.from(await ask<string>('GET', `${session}/screenshot`), 'base64'),
      async close() {
        await ask('DELETE', session);
        stop();
      },
    };
  } catch (error) {
    stop();
    throw error;
  }
}
