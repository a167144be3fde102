import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { waitingMessage } from '../../../lessons/run/waiting.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../../lab/context.tsx';
import * as noticeCss from '../../lab/terminal/notices/notice.module.css';

/**
 * Below the terminal: a notice that the cluster is at another step than the text or is not the learner's own, or that
 * the step's goal will be met by waiting.
 */
export function StepNotice({ t }: { t: Messages }): JSX.Element | null {
  const { lab, lesson: runner, timeline, fastForward, locale } = useLab();
  const now = runner?.results;
  if (!runner || !now) return null;
  const { steps } = runner.lesson;
  const [mine] = timeline.earlierLabs;
  const rebuild = runner.rebuild.value;
  const isMet = now.met && now.verdicts.length > 0;
  if (rebuild && !isMet && now.step === runner.shownStep)
    return (
      <div class={noticeCss.notice}>
        <Icon name="reset" />
        <p class="grow">{t.rebuilt[rebuild]}</p>
        {mine && (
          <button type="button" class="btn s" onClick={() => lab.switchTo(mine)}>
            {t.backToMine}
          </button>
        )}
        <button type="button" class="btn s quiet" onClick={() => (runner.rebuild.value = undefined)}>
          {t.close}
        </button>
      </div>
    );
  if (now.step !== runner.shownStep) {
    const step = steps[runner.indexOf(now.step)]?.title[locale] ?? '';
    return (
      <div class={noticeCss.notice}>
        <Icon name="reset" />
        <p class="grow">{fill(t.elsewhereInLab, { step })}</p>
        <button type="button" class="btn s" onClick={() => runner.restartStep()}>
          {t.bringHere}
        </button>
      </div>
    );
  }
  if (isMet) return null;
  if (!lab.time.isFastForwarding && !(fastForward.isWorthIt.value && !now.met && runner.canOnlyWait())) return null;
  return (
    <div class={`${noticeCss.notice} ${noticeCss.skipsWait}`}>
      <Icon name="skip" />
      <p class="grow">{lab.time.isFastForwarding ? t.skipping : waitingMessage[locale]}</p>
      <button type="button" class="btn s" onClick={() => fastForward.toggle()}>
        {lab.time.isFastForwarding ? t.stopSkipping : t.settleShort}
      </button>
    </div>
  );
}
