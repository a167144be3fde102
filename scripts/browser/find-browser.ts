import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';

/** The path of a browser, and the arguments that it needs. */
export interface Browser {
  readonly executablePath: string;
  readonly args: readonly string[];
}

/**
 * The address bar's pop-ups are web pages, which every new window loads at a cost of more than a second. Chromium reads
 * only the last list of disabled features, so this one repeats Playwright's.
 */
const disabledFeatures = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',

  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

const args = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${disabledFeatures.join(',')}`,
];

const usual = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'];

/**
 * Chromium from an npm package, for Linux without root. The package's own arguments are not used: they are for one page
 * in one process.
 */
async function packaged(): Promise<Browser | undefined> {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined;
  const { default: sparticuz } = await import('@sparticuz/chromium');
  const executablePath = await sparticuz.executablePath();
  try {
    execFileSync(executablePath, ['--version', '--no-sandbox'], { stdio: 'ignore' });
  } catch {
    return undefined; // the system lacks libraries that this Chromium needs
  }
  return { executablePath, args };
}

/** Debian's own Chromium, with a font for Korean. */
function debian(): string | undefined {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return undefined;
  execFileSync('apt-get', ['update', '-qq'], { stdio: 'inherit' });
  execFileSync('apt-get', ['install', '-y', '-qq', '--no-install-recommends', 'chromium', 'fonts-noto-cjk'], {
    stdio: 'inherit',
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
  return usual.find(existsSync);
}

/**
 * Finds a headless Chromium, with which tests take two thirds of the time: the one of the npm package, or else that of
 * `findBrowser`. It draws and runs pages as the full browser does.
 */
export async function findShell(): Promise<Browser> {
  return (process.env['CHROMIUM_PATH'] === undefined && (await packaged())) || findBrowser();
}

/**
 * Finds a Chromium: $CHROMIUM_PATH, the usual paths, Playwright's own, the one of an npm package, and finally Debian's
 * package, which is then installed. Throws if there is none: browser tests are never skipped.
 */
export async function findBrowser(): Promise<Browser> {
  const given = process.env['CHROMIUM_PATH'];
  if (given !== undefined && !existsSync(given)) throw new Error(`CHROMIUM_PATH names no file: ${given}`);
  const found = [given, ...usual, chromium.executablePath()].find((path) => path && existsSync(path));
  if (found) return { executablePath: found, args };
  const fallback = await packaged();
  if (fallback) return fallback;
  const installed = debian();
  if (installed) return { executablePath: installed, args };
  throw new Error(
    'No Chromium found: install one (Debian: apt-get install chromium) or set CHROMIUM_PATH to its file.',
  );
}
