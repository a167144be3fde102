/**
 * Whether a fragment is empty or the ID of an element. Other fragments contain a class, a shared lab or a teacher's
 * key.
 */
const namesPlace = (fragment: string): boolean =>
  fragment === '' || document.getElementById(fragment.slice(1)) !== null;

/** Goes to a step of the page, which follows its address. If the address contained a class, restores that. */
export function goToStep(id: string): void {
  const { hash } = location;
  if (!namesPlace(hash))
    addEventListener('hashchange', () => history.replaceState(history.state, '', hash), { once: true });
  location.hash = id;
}
