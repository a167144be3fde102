/** Resolves with the value of an attribute of `<html>`, as soon as it has one. */
export function whenSet(attribute: string): Promise<string> {
  const root = document.documentElement;
  return new Promise((resolve) => {
    const look = (): void => {
      const value = root.getAttribute(attribute);
      if (value === null) return;
      observer.disconnect();
      resolve(value);
    };
    const observer = new MutationObserver(look);
    observer.observe(root, { attributeFilter: [attribute] });
    look();
  });
}
