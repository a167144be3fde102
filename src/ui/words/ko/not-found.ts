import type * as en from '../en/not-found.ts';

export const notFound: typeof en.notFound = {
  title: '페이지를 찾을 수 없어요',
  cause: '주소가 바뀌었거나 잘못 입력됐을 수 있어요.',
  home: '첫 화면으로 가기',
};
