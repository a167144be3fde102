/** An error in parsing or executing a template. */
export class TemplateError extends Error {
  /** What the template printed before it failed. */
  readonly printed: string;

  constructor(message: string, printed = '') {
    super(message);
    this.printed = printed;
  }
}
