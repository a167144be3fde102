import type { JSX } from 'preact';
import { Icon } from '../../ui/controls/icons.tsx';
import { richText } from '../../ui/controls/RichText.tsx';
import { useLab } from '../../ui/lab/context.tsx';
import { nextToMeet, statusOf } from '../../ui/lesson/goal/check-rows.ts';
import { checksOf } from '../../ui/lesson/goal/Checks.tsx';
import { solvedStatus } from '../../ui/lesson/goal/solved-status.ts';
import { nextCommand, useWayForward } from '../../ui/lesson/steps/way-forward.ts';
import { readOnBelowLab } from './lab-in-text.ts';
import * as growingCss from '../styles/growing.module.css';
import * as noticeCss from '../../ui/lab/terminal/notices/notice.module.css';

/** Says how the goal stands, below the terminal of a lab that sits in its text. The goal itself may be far below. */
export function GoalStatus(): JSX.Element {
  const page = useLab();
  const way = useWayForward();
  const { lesson: runner, checkTexts, t } = page;
  const step = runner!.shownStep;
  const failing = nextToMeet(checksOf(page, step, checkTexts.get(step)));
  // A question comes after the commands, which may be below the lab.
  const status = failing?.isQuestion && nextCommand(page) ? t.commandLeft : failing && statusOf(failing, t);
  const { title, detail } = way ? solvedStatus(page, way) : { title: undefined, detail: status };
  return (
    <div
      class={
        title
          ? `${noticeCss.notice} ${growingCss.goalStatus} ${growingCss.met}`
          : `${noticeCss.notice} ${growingCss.goalStatus}`
      }
    >
      <Icon name={title ? 'check' : 'flag'} size={14} />
      <p class="grow">
        {title && <b>{title} </b>}
        {detail && richText(detail)}
      </p>
      <button type="button" class="btn s" onClick={readOnBelowLab}>
        {t.forward.text}
        <Icon name="down" size={12} />
      </button>
    </div>
  );
}
