import type { Locale } from './index.ts';

/** The words for saving all of the learner's work to a file and opening it. */
export const savedWorkWords = {
  en: {
    title: 'Take your work along',
    what: 'Your progress, labs and files are kept in this browser only. Save them to a file, and open it in another browser or on another computer.',
    save: 'Save to a file',
    open: 'Open a saved file',
    making: 'Writing the file',
    reading: 'Reading the file',
    opened: 'Added: {lessons} {lessons|lesson|lessons} with progress and {labs} {labs|lab|labs}.',
    notWritten: 'The file could not be written: your browser does not let this site read what it stored.',
    notSaved: 'The file has everything except these labs, which are damaged: {names}.',
    skipped: {
      damaged: 'These labs are damaged in the file, so they were left out: {names}.',
      full: 'Your browser’s storage is full, so these labs were not added: {names}.',
      blocked: 'Your browser blocks storage, so these labs were not added: {names}.',
    },
    faults: {
      full: 'Your browser’s storage is full. Free up some space, then open the file again.',
      blocked: 'Your browser blocks storage for this site, so nothing was added.',
      other: 'This file holds no work saved from this site.',
      damaged: 'A part of this file is missing or changed, so nothing was opened. Save it again where it comes from.',
      newer: 'This file comes from a newer version of this site. Reload the page, then open it again.',
      encoding: 'This file is not saved as UTF-8 text. Use the file as it was saved, without opening it in an editor.',
    },
    safari:
      'Safari deletes your progress and labs after seven days of use without a visit to this site. A file keeps them.',
  },
  ko: {
    title: '실습 기록 옮기기',
    what: '진도와 실습, 파일은 이 브라우저에만 저장돼요. 파일로 저장해 두면 다른 브라우저나 컴퓨터에서 이어서 할 수 있어요.',
    save: '파일로 저장',
    open: '저장한 파일 열기',
    making: '파일을 만들고 있어요',
    reading: '파일을 읽고 있어요',
    opened: '수업 {lessons}개의 진도와 실습 {labs}개를 가져왔어요.',
    notWritten: '브라우저가 저장된 기록을 읽지 못하게 막고 있어서 파일을 만들 수 없어요.',
    notSaved: '손상된 실습은 빼고 파일에 저장했어요: {names}.',
    skipped: {
      damaged: '파일 안에서 손상된 실습은 가져오지 않았어요: {names}.',
      full: '브라우저 저장 공간이 가득 차서 가져오지 못한 실습이 있어요: {names}.',
      blocked: '브라우저가 저장소를 막고 있어서 가져오지 못한 실습이 있어요: {names}.',
    },
    faults: {
      full: '브라우저 저장 공간이 가득 찼어요. 공간을 비운 뒤 파일을 다시 열어 보세요.',
      blocked: '브라우저가 이 사이트의 저장소를 막고 있어서 아무것도 가져오지 못했어요.',
      other: '이 사이트에서 저장한 실습 기록이 아니에요.',
      damaged: '파일 일부가 빠졌거나 바뀌어서 아무것도 가져오지 않았어요. 원래 브라우저에서 다시 저장해 보세요.',
      newer: '이 사이트의 새 버전에서 저장한 파일이에요. 페이지를 새로 고친 뒤 다시 열어 보세요.',
      encoding: 'UTF-8 텍스트가 아니에요. 편집기로 고치지 않은 원래 파일을 열어 주세요.',
    },
    safari: 'Safari는 이 사이트를 방문하지 않고 7일 동안 쓰면 진도와 실습을 지워요. 파일로 저장해 두면 남아요.',
  },
} as const satisfies Record<Locale, unknown>;
