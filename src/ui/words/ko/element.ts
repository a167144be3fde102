import type * as en from '../en/element.ts';

export const element: typeof en.element = { notShown: '실습을 보여 줄 수 없어요.' };
