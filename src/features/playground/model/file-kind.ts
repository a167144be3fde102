/** What a file that someone opens in the playground looks like, so that it can go to the right place. */
export function fileKind(text: string): 'stack' | 'swarm' | 'lab' {
  if (/^\uFEFF?(\{\s*)?["']?(services|version)["']?\s*:/m.test(text)) return 'stack';
  return /"(Spec|CreatedAt)"\s*:/.test(text) ? 'swarm' : 'lab';
}
