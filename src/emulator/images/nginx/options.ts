import type { Signal } from '../../host/index.ts';
import type { Unsupported } from './check.ts';

/** nginx's command line. */
export interface Options {
  file: string;
  /** The directives of `-g`. */
  globals: string;
  signal: Signal | undefined;
  isTest: boolean;
  printsFiles: boolean;
  isQuiet: boolean;
  showsVersion: boolean;
  showsHelp: boolean;
  readonly unsupported: Unsupported[];
}

export const USAGE =
  'Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]\n             [-e filename] [-c filename] [-g directives]\n';

const signals: Readonly<Record<string, Signal>> = {
  reload: 'SIGHUP',
  quit: 'SIGQUIT',
  stop: 'SIGTERM',
  reopen: 'SIGUSR1',
};

/** Parses the arguments, or returns nginx's complaint about them. */
export function parseOptions(words: readonly string[]): Options | string {
  const options: Options = {
    file: '/etc/nginx/nginx.conf',
    globals: '',
    signal: undefined,
    isTest: false,
    printsFiles: false,
    isQuiet: false,
    showsVersion: false,
    showsHelp: false,
    unsupported: [],
  };
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, switches, letter = '', attached = ''] = /^-([?hvVtTq]*)(.?)(.*)$/s.exec(word) ?? [];
    if (switches === undefined) return `invalid option: "${word}"`;
    options.isTest ||= /t/i.test(switches);
    options.isQuiet ||= switches.includes('q');
    options.showsHelp ||= /[?h]/.test(switches);
    options.showsVersion ||= /[?hvV]/.test(switches);
    options.printsFiles ||= switches.includes('T');
    if (letter === '') continue;
    if (!'cegps'.includes(letter)) return `invalid option: "${letter}"`;
    const value = attached || rest.shift();
    const needed = letter === 'p' ? 'directory name' : 'ce'.includes(letter) ? 'file name' : 'parameter';
    if (value === undefined) return `option "-${letter}" requires ${needed}`;
    if (letter === 'c') options.file = value.startsWith('/') ? value : `/etc/nginx/${value}`;
    else if (letter === 'g') options.globals = value;
    else if (letter !== 's') options.unsupported.push({ what: `the option -${letter}`, blocks: false });
    else if (Object.hasOwn(signals, value)) options.signal = signals[value];
    else return `invalid option: "-s ${value}"`;
  }
  return options;
}
