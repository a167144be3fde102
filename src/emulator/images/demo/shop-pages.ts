import { shopWords, type ShopLanguage } from './shop-words.ts';

export interface Product {
  readonly name: string;
  readonly price: string;
}

/** Which release and which container answers, and in which language. */
export interface Answerer {
  readonly version: string;
  readonly instance: string;
  readonly language: ShopLanguage;
}

const escaped = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const filled = (text: string, values: Record<string, string | number>): string =>
  text.replace(/\{(\w+)\}/g, (_, name: string) => escaped(String(values[name])));

/** The styles of every page, and the four pictures that products take in turn. */
export const head = `<meta charset="utf-8"><title>Little Teapot</title>
<meta name="viewport" content="width=device-width">
<style>
body{max-width:760px;margin:0 auto;padding:0 16px;background:#fbf7f0;color:#2e2a24;font:14px/1.4 system-ui,sans-serif;word-break:keep-all}
header{display:flex;gap:16px;align-items:baseline;padding:10px 0;border-bottom:1px solid #ddd2c0}
h1{flex:1;margin:0;font:700 20px Georgia,serif}h2{margin:10px 0;font-size:16px}h1,a{color:#2c5c45}p{margin:8px 0}
form{display:grid;grid-template-columns:repeat(auto-fit,minmax(130px,1fr));gap:10px}
article{display:grid;grid-template-columns:1fr auto;gap:6px;padding:8px;border:1px solid #ddd2c0;border-radius:8px;background:#fff}
article svg,button{grid-column:1/3;width:100%;border-radius:5px}
article svg{height:72px;background:#f1eadc;stroke:#2e2a24;stroke-width:1.5;stroke-linejoin:round}
button{padding:6px;border:0;background:#2c5c45;color:#fff;font:inherit;cursor:pointer}
ul{margin:0;padding:0;list-style:none}li{padding:4px 0;border-bottom:1px solid #ddd2c0}
footer{padding:10px 0;color:#6b6256;font-size:12px}
</style>
<svg style="display:none">
<g id="p0"><path fill="none" d="M23 20c0-17 20-17 20 0"/><path fill="#c9794a" d="M19 33 9 20h5l7 6m-4 16 5-22h22l5 22zM30 20v-3h6v3"/></g>
<g id="p1"><path fill="none" d="M44 22c14-4 12 15 1 14"/><path fill="#7fa8c9" d="M19 36 7 19h5l8 8m4 15c-10-8-7-22 2-25h12c9 3 12 17 2 25zM29 17c0-6 6-6 6 0"/></g>
<g id="p2"><path fill="none" d="M41 22c12-2 12 15 0 14M26 14c-3-4 3-4 0-8m8 8c-3-4 3-4 0-8"/><path fill="#e3b84f" d="M19 18h22v19q0 5-5 5H24q-5 0-5-5z"/></g>
<g id="p3"><path fill="#8fb573" d="M21 15h22v27H21zM20 8h24v7H20z"/><path fill="#fff" d="M27 35q-1-12 11-13 0 12-11 13z"/></g>
</svg>
`;

function page({ version, instance, language }: Answerer, main: string): string {
  const w = shopWords[language];
  return (
    `<!doctype html><html lang="${language}">${head}` +
    `<header><h1>Little Teapot</h1><a href="/">${w.shop}</a><a href="/orders">${w.orders}</a></header>` +
    `<main>${main}</main><footer>${filled(w.signature, { version, instance })}</footer>\n`
  );
}

export function frontPage(by: Answerer, products: readonly Product[], takesCards: boolean, orders: number): string {
  const w = shopWords[by.language];
  const cards = products.map(
    ({ name, price }, i) =>
      `<article><svg viewBox="0 0 64 48" aria-hidden="true"><use href="#p${i % 4}"/></svg>` +
      `<b>${escaped(name)}</b><span>$${escaped(price)}</span>` +
      `<button name="product" value="${i}" aria-label="${filled(w.buyProduct, { name })}">${w.buy}</button></article>`,
  );
  const offer = by.version === '1.0' ? w.slogan : `<b>${w.news}</b>`;
  const form = `<form method="post" action="/orders">${cards.join('')}</form>`;
  return page(by, `<p>${offer} ${takesCards ? w.card : w.cash} ${filled(w.soFar, { n: orders })}</p>${form}`);
}

export function ordersPage(by: Answerer, orders: readonly string[]): string {
  const latest = orders.slice(-20).map((order) => `<li>${escaped(order)}</li>`);
  const heading = filled(shopWords[by.language].count, { n: orders.length });
  return page(by, `<h2>${heading}</h2><ul>${latest.reverse().join('')}</ul>`);
}

export const errorPage = (by: Answerer, reason: string): string =>
  page(by, `<h2>${shopWords[by.language].sorry}</h2><p><code>${escaped(reason)}</code></p>`);
