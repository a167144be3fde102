/** A name, a tag and a digest. Any part may be missing or mistyped, but there's no room for `user:password@`. */
const imageName = /^([\w.-]*:\d*\/)?[\w./ -]*(:[\w.:+ -]*)?(@(sha\d+:\w*)?)?$/;

/** Whether a report may show an image. People put credentials before the registry, as in a URL, which Docker refuses. */
export function isImageName(image: string): boolean {
  const withDefaults = image.replace(/\$\{\w+(?::?-([^}]*)|:?\?[^}]*)?\}|\$\w+/g, '$1');
  return imageName.test(withDefaults);
}
