import { text, type Text } from '../../../i18n/text.ts';
import { defineCheck } from '../define.ts';
import { met, satisfies, sentence, unmet } from '../predicate.ts';
import { desiredTasks, isUnderWay } from '../shared/convergence.ts';
import { liveTasks, runningTasks, slotsOn, tagged } from '../shared/lookup.ts';
import { countLines, hasLine, inspectService, listTasks } from '../shared/real-swarm.ts';
import {
  countGoal,
  sharedMessages,
  unfinishedUpdate,
  wantedCount,
  withService,
  wrongTaskCount,
} from '../shared/sentences.ts';

/* Checks on the images that a service runs, and on the state of its update. */

export const serviceImage = defineCheck('service.image', {
  description: 'Every running task uses this image. The default tag is `latest`, and digests are ignored.',
  value: (is) => is.image,
  goals: { image: text('{service}의 모든 태스크가 {image} 이미지로 실행 중', 'All {service} tasks run {image}') },
  messages: {
    onImage: text(
      '{service}의 태스크 {n}개 중 {have}개가 {want} 이미지로 실행 중이에요.',
      '{have} of {n} {service} tasks {have|runs|run} {want}.',
    ),
    otherImage: text(
      '{service}의 이미지가 아직 {want|이/가} 아니라 {have|이에요/예요}.',
      '{service} still runs {have}, not {want}.',
    ),
    image: text(
      '{service}의 태스크 {others}개가 아직 {have} 이미지를 써요.',
      '{others} {service} {others|task still runs|tasks still run} {have}.',
    ),
  },
  create: ({ goals, messages }, service, want) => ({
    goal: sentence(goals.image, { service, image: want }),
    judge: withService(service, (found, now) => {
      const tasks = runningTasks(now, service);
      const others = tasks.map(({ image }) => tagged(image)).filter((image) => image !== tagged(want));
      const [have, n] = [tasks.length - others.length, desiredTasks(found, now)];
      if (others[0] === undefined) return have > 0 ? met : wrongTaskCount(service, 0, ['=', n]);
      if (have === 0) return unmet(messages.otherImage, { service, have: others[0], want });
      if (have < n) return unmet(messages.onImage, { service, have, n, want });
      return unmet(messages.image, { service, others: others.length, have: others[0] });
    }),
    onRealSwarm: `! ${listTasks(service, '{{.Image}}')} | grep -qvF '${want}'`,
  }),
});

export const serviceSingleImage = defineCheck('service.single-image', {
  description: 'All tasks that are running or starting use the same image.',
  value: (is) => is.yes,
  goals: {
    sameImage: text('{service}의 모든 태스크가 같은 이미지로 실행 중', 'All {service} tasks run the same image'),
  },
  messages: {
    images: text(
      '{service}의 태스크가 서로 다른 이미지 {have}가지를 쓰고 있어요.',
      'The {service} tasks run {have} different images.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.sameImage, { service }),
    judge: withService(service, (_, now) => {
      const have = new Set(liveTasks(now, service).map(({ image }) => tagged(image))).size;
      return have === 1 ? met : unmet(have === 0 ? sharedMessages.noneRunning : messages.images, { service, have });
    }),
  }),
});

export const serviceUpdate = defineCheck('service.update', {
  description: 'The state of the latest update. `idle` means that none is in progress or paused.',
  value: (is) =>
    is.oneOf('updating', 'paused', 'completed', 'rollback_started', 'rollback_paused', 'rollback_completed', 'idle'),
  goals: {
    updateOver: text('{service}의 업데이트가 끝남', '{service} has finished updating'),
    updateCompleted: text('{service}의 업데이트가 완료됨', "{service}'s update has completed"),
    updatePaused: text('{service}의 업데이트가 중간에 멈춤', "{service}'s update has paused"),
    rolledBack: text('{service}의 롤백이 완료됨', '{service} has been rolled back'),
    updateState: text('{service}의 업데이트가 {value} 상태임', "{service}'s update status is {value}"),
  },
  messages: {
    update: text(
      '{service}의 업데이트 상태는 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
      "{service}'s update status is {have}, but it should be {want}.",
    ),
  },
  create: ({ goals, messages }, service, want) => {
    const wordings: Partial<Record<typeof want, Text>> = {
      idle: goals.updateOver,
      completed: goals.updateCompleted,
      paused: goals.updatePaused,
      rollback_completed: goals.rolledBack,
    };
    return {
      goal: sentence(wordings[want] ?? goals.updateState, { service, value: want }),
      judge: withService(service, ({ update }) => {
        const have = update?.state;
        if (want === 'idle') return !have || have.endsWith('completed') ? met : unfinishedUpdate(service, have);
        if (!have) return unmet(sharedMessages.notUpdated, { service });
        if (have === want) return met;
        return isUnderWay(have) ? unfinishedUpdate(service, have) : unmet(messages.update, { service, have, want });
      }),
      onRealSwarm:
        want === 'idle' ? undefined : hasLine(inspectService(service, '{{json .UpdateStatus}}'), `"State":"${want}"`),
    };
  },
});

export const tasksSlots = defineCheck('tasks.slots', {
  description: 'In how many slots the newest task uses an image, even if that task has failed.',
  value: (is) => is.count,
  options: (is) => ({ image: is.required(is.image, 'The image whose slots are counted.') }),
  goals: {
    slots: text('{service}의 슬롯 {n}개가 {image} 이미지를 사용함', '{service} runs {image} in {n} {n|slot|slots}'),
    slotsAtLeast: text(
      '{service}의 슬롯 {n}개 이상이 {image} 이미지를 사용함',
      '{service} runs {image} in at least {n} {n|slot|slots}',
    ),
    slotCount: text(
      '{image} 이미지를 쓰는 {service}의 슬롯 수: {bound}',
      'The number of {service} slots with {image} is {bound}',
    ),
  },
  messages: {
    slots: text(
      '{service}의 슬롯 {have}개가 {image} 이미지를 써요. {want|이어야/여야} 해요.',
      '{service} has {have} {have|slot|slots} on {image}, but it should have {want}.',
    ),
  },
  create: ({ goals, messages }, service, wanted, { image }) => ({
    goal: countGoal(wanted, { '=': goals.slots, '>=': goals.slotsAtLeast, other: goals.slotCount }, { service, image }),
    judge: (now) => {
      const have = slotsOn(now, service, image);
      return satisfies(have, wanted) ? met : unmet(messages.slots, { service, image, have, want: wantedCount(wanted) });
    },
    onRealSwarm: countLines(
      `docker service ps --format '{{.Name}} {{.Image}}' ${service} | sort -u`,
      ` ${image}$`,
      wanted,
    ),
  }),
});
