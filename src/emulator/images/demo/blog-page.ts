import type { ShopLanguage } from './shop-words.ts';

/* `kit/demo/bin/blog` has the same texts. */

const head =
  '<meta charset=utf-8><title>Tea Notes</title><meta name=viewport content=width=device-width>' +
  '<style>body{max-width:560px;margin:16px auto;padding:0 16px;background:#f4f7ef;color:#2e2a24;font:15px/1.5 Georgia,serif;word-break:keep-all}h1{color:#2c5c45}</style>';

/** The posts that each version adds, the latest first. */
export const posts = {
  '1.1': {
    en: '<h2>Why green tea turns bitter</h2><p>The water was too hot. Let it cool for five minutes before you pour.</p>',
    ko: '<h2>녹차가 써지는 이유</h2><p>물이 너무 뜨거워서예요. 끓인 물을 5분쯤 식힌 뒤에 부으세요.</p>',
  },
  '1.0': {
    en: '<h2>How long to steep an oolong</h2><p>Three minutes the first time, and one more for each cup after that.</p>',
    ko: '<h2>우롱차는 얼마나 우릴까요</h2><p>첫 잔은 3분, 그다음부터는 1분씩 더 우리세요.</p>',
  },
};

export function blogPage(version: keyof typeof posts, language: ShopLanguage, instance: string): string {
  const published = Object.entries(posts).flatMap(([added, post]) => (added <= version ? post[language] : []));
  const footer = `<footer>Tea Notes ${version} · ${instance}</footer>`;
  return `<!doctype html><html lang=${language}>${head}<h1>Tea Notes</h1>${published.join('')}${footer}\n`;
}
