import type { Process } from '../../host/index.ts';
import { selfSigned } from '../../programs/openssl/self-signed.ts';
import { isFor, isPair, nameFor, readCertificates, type Certificate } from '../../text/certificate.ts';
import type { Problem } from './log.ts';
import type { Options } from './options.ts';

/** The self-signed certificate that Traefik generates when it starts. */
export function generatedCertificate(self: Process): string {
  const digits = (): string => self.chance.hex('traefik', 'certificate', 32);
  return selfSigned(self, 'TRAEFIK DEFAULT CERT', [`${digits()}.${digits()}.traefik.default`]);
}

/** The certificates of Traefik's default store (models pkg/tls). */
export class Certificates {
  /** What is wrong with those that it cannot use. */
  readonly problems: Problem[] = [];
  /** Each text with the server's own certificate in it. */
  readonly #all: readonly { readonly text: string; readonly own: Certificate }[];
  readonly #usual: string;

  /**
   * @param sections the `tls` sections of the dynamic configuration
   * @param fallback the certificate that Traefik has generated, for when there is no default one
   */
  constructor(self: Process, sections: readonly Options[], fallback: string) {
    const { files } = self.space;
    // An option may contain the certificate itself instead of a path.
    const textOf = (value: string): string => {
      const path = self.resolve(value);
      return files.exists(path) && files.stat(path).kind === 'file' ? files.readFile(path) : value;
    };
    const load = (pair: Options): string[] => {
      const [certificate, key] = [textOf(pair.text('certFile')), textOf(pair.text('keyFile'))];
      const why =
        readCertificates(certificate).length === 0
          ? 'failed to find any PEM data in certificate input'
          : !key.includes('-----BEGIN')
            ? 'failed to find any PEM data in key input'
            : isPair(certificate, key)
              ? undefined
              : 'private key does not match public key';
      if (why === undefined) return [certificate];
      this.problems.push({
        message: `Unable to append certificate ${pair.text('certFile')} to store`,
        error: `unable to generate TLS certificate : tls: ${why}`,
        fields: { tlsStoreName: 'default' },
      });
      return [];
    };
    this.#all = sections
      .flatMap((tls) => tls.sections('certificates'))
      .flatMap(([, pair]) => load(pair))
      .map((text) => ({ text, own: readCertificates(text)[0]! }));
    const usual = 'stores.default.defaultCertificate';
    this.#usual = sections.flatMap((tls) => (tls.has(usual) ? load(tls.section(usual)) : []))[0] ?? fallback;
  }

  /** The certificate for the server's name that a client asks for. */
  for(name: string): string {
    return this.#all.find(({ own }) => nameFor(own, name) !== undefined || isFor(own, name))?.text ?? this.#usual;
  }
}
