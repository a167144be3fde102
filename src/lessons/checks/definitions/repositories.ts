import { text } from '../../../i18n/text.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { repositoryOf } from '../shared/lookup.ts';
import { withService } from '../shared/sentences.ts';

/* Checks on which program runs, whatever its version. */

const goals = { repository: text('{name|이/가} {image} 이미지를 사용함', '{name} uses the image {image}') };
const messages = {
  otherRepository: text(
    '{name}의 이미지가 {have|이에요/예요}. {want|이어야/여야} 해요.',
    '{name} uses {have}, but it should use {want}.',
  ),
  noSuchContainer: text('{name} 컨테이너가 없어요.', "There's no container named {name}."),
};

function judgeImages(name: string, images: readonly string[], want: string): Judgement {
  const found = images.map(repositoryOf);
  if (found.includes(repositoryOf(want))) return met;
  return found[0]
    ? unmet(messages.otherRepository, { name, have: found[0], want })
    : unmet(messages.noSuchContainer, { name });
}

export const serviceRepository = defineCheck('service.repository', {
  description: 'The spec names this image, with any tag.',
  value: (is) => is.image,
  goals,
  messages,
  create: (_, name, image) => ({
    goal: sentence(goals.repository, { name, image }),
    judge: withService(name, ({ spec }) => judgeImages(name, [spec.TaskTemplate?.ContainerSpec?.Image ?? ''], image)),
  }),
});

export const containerRepository = defineCheck('container.repository', {
  description: 'The container uses this image, with any tag. It may have stopped.',
  value: (is) => is.image,
  goals,
  messages,
  create: (_, name, image) => ({
    goal: sentence(goals.repository, { name, image }),
    judge: ({ containers }) =>
      judgeImages(
        name,
        Object.values(containers).flatMap((each) => (each.name === name ? each.image : [])),
        image,
      ),
  }),
});
