/** The shop's pages in each language that it speaks. `kit/demo/shop/words.json` has the same texts. */
export const shopWords = {
  en: {
    shop: 'Shop',
    orders: 'Orders',
    slogan: 'Everything for a good cup of tea.',
    news: 'New: gift wrapping on every order.',
    card: 'Pay by card.',
    cash: 'Pay on delivery.',
    soFar: 'Orders so far: {n}',
    count: 'Orders: {n}',
    buy: 'Buy',
    buyProduct: 'Buy {name}',
    sorry: "Sorry, we can't serve you right now",
    signature: 'Version {version}, served by {instance}',
  },
  ko: {
    shop: '상품',
    orders: '주문 내역',
    slogan: '차 한 잔에 필요한 모든 것.',
    news: '이제 모든 주문을 선물 포장해 드려요.',
    card: '카드로 결제할 수 있어요.',
    cash: '상품을 받을 때 결제해요.',
    soFar: '지금까지 주문 {n}건',
    count: '주문 {n}건',
    buy: '구매',
    buyProduct: '{name} 구매',
    sorry: '죄송해요. 지금은 쇼핑몰을 이용할 수 없어요',
    signature: '버전 {version} · 응답한 컨테이너 {instance}',
  },
};

export type ShopLanguage = keyof typeof shopWords;

/** Browsers list the language that their user prefers first. */
export const languageFor = (acceptLanguage = ''): ShopLanguage => (/^ko\b/i.test(acceptLanguage) ? 'ko' : 'en');
