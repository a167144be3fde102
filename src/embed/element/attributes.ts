/*
 * React and Vue set a property where an element has one of that name, and an attribute otherwise. Each attribute of the
 * lab is therefore a property too, and both mean the same.
 */

/** The attributes; `lang` is a property of every element. */
export const attributes = [
  'lesson',
  'experiment',
  'incident',
  'step',
  'fault',
  'text',
  'src',
  'exercise',
  'hosts',
  'engine',
  'files',
  'visitors',
  'run',
  'view',
  'diagram',
  'focus',
  'height',
  'theme',
  'controls',
  'start',
  'remember',
] as const;

export type Attribute = (typeof attributes)[number];

/** A property's value as an attribute: lists are lines, other objects JSON. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.join('\n');
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Sets an attribute from a property's value. */
export function setAttribute(element: HTMLElement, name: Attribute, value: unknown): void {
  if (value === null || value === undefined || value === false) element.removeAttribute(name);
  else element.setAttribute(name, textOf(value));
}

/** Gives the class of an element a property for each attribute that has none. `focus` still reads as the usual method. */
export function addProperties({ prototype }: { prototype: HTMLElement }): void {
  for (const name of attributes)
    if (!Object.hasOwn(prototype, name))
      Object.defineProperty(prototype, name, {
        configurable: true,
        enumerable: true,
        get(this: HTMLElement): unknown {
          return Reflect.get(HTMLElement.prototype, name) ?? this.getAttribute(name) ?? '';
        },
        set(this: HTMLElement, value: unknown) {
          setAttribute(this, name, value);
        },
      });
}

/** Applies properties that a program has set before this script was loaded: they hide those of the class. */
export function takeEarlierProperties(element: HTMLElement): void {
  for (const name of attributes) {
    const own = Object.getOwnPropertyDescriptor(element, name);
    if (!own) continue;
    Reflect.deleteProperty(element, name);
    setAttribute(element, name, own.value);
  }
}
