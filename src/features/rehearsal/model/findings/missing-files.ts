import { say, text } from '../../../../i18n/text.ts';
import { joined, type Rule } from './context.ts';
import { aboutVariable } from './guessed-variables.ts';

const texts = {
  missing: {
    ko: '{path} 파일({kind})이 없어서 배포를 확인할 수 없어요. 이 파일을 함께 넣어 주세요. 파이프라인처럼 실제 파일을 둘 수 없는 곳에서는 임의의 값을 적은 파일을 써도 돼요.',
    en: "The {kind} {path} is missing, so the deployment can't be checked. Add it. Where you can't use the real file, as in a pipeline, add a copy with made-up values.",
  },
  running: {
    ko: '운영 중인 버전이 읽는 {path} 파일({kind})이 없어서 두 버전을 비교할 수 없어요. 그 버전의 스택 파일과 함께 넣어 주세요.',
    en: "The running version's {kind} {path} is missing, so the two versions can't be compared. Add it to that version's files.",
  },
  env_file: text('env_file', 'env file'),
  config: text('컨피그', 'config file'),
  secret: text('시크릿', 'secret file'),
};

/** Files that `docker stack deploy` reads. Whether they'll exist then is unknown, so they are no error. */
export const missingFiles: Rule = ({ facts, variables, lines }) =>
  (facts.missingFiles ?? []).map(({ path, kind, place }) => {
    const isHere = (keys: readonly string[]): boolean => JSON.stringify(lines.lineOf(keys)) === JSON.stringify(place);
    const variable = variables.assumed.find(({ uses }) =>
      uses.some((use) => use.path.some((key) => /^(env_)?file$/.test(key)) && isHere(use.path)),
    );
    return {
      kind: 'missing-file',
      subject: path,
      weight: 'serious',
      place,
      what: joined(say(place ? texts.missing : texts.running, { path, kind: texts[kind] }), aboutVariable(variable)),
    };
  });
