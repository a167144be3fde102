import { text } from '../../../i18n/text.ts';

/** Words that messages have in their placeholders. */
export const terms = {
  manager: text('매니저', 'manager'),
  worker: text('워커', 'worker'),
  availability: text('가용성', 'availability'),
  driver: text('드라이버', 'driver'),
  subnet: text('서브넷', 'subnet'),
  label: text('라벨', 'label'),
  env: text('환경 변수', 'environment variable'),
  labelNamed: text('`{key}` 라벨', 'label `{key}`'),
  envNamed: text('`{key}` 환경 변수', 'environment variable `{key}`'),
  exactly: text('{value}', '{value}'),
  anythingBut: text('{value} 이외의 값', 'anything but {value}'),
  lessThan: text('{value} 미만', 'less than {value}'),
  fewerThan: text('{value} 미만', 'fewer than {value}'),
  atMost: text('{value} 이하', 'at most {value}'),
  moreThan: text('{value} 초과', 'more than {value}'),
  atLeast: text('{value} 이상', 'at least {value}'),
};
