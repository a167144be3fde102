import type { JSX } from 'preact';
import type { RequestView } from '../../../lab/index.ts';
import type { PathStop } from './request-path.ts';
import type { Messages } from '../../words/index.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import * as css from './browser.module.css';
import * as shapesCss from '../map/shapes/shapes.module.css';
import * as whyCss from '../why/why.module.css';

/** The stops of a request, as a numbered list. */
export default function PathList(props: { request: RequestView; path: readonly PathStop[]; t: Messages }): JSX.Element {
  const { request, path, t } = props;
  return (
    <div class={whyCss.pathList}>
      <ol class={css.trace} aria-label={t.requestPath}>
        {path.map((stop, n) => (
          <li key={n}>
            <i class={shapesCss.pin} aria-hidden="true">
              {n + 1}
            </i>
            <span>
              <b class="mono">{stop.kind === 'client' ? t.client : stop.name}</b>
              {n > 0 && stop.kind === 'host' && path[n - 1]?.kind === 'client' && (
                <span class="mono">:{request.port}</span>
              )}{' '}
              <span class="faint">{noteOf(stop, path[n - 1], t)}</span>
            </span>
          </li>
        ))}
        {request.outcome !== 'answered' && (
          <li>
            <b class={css.bad}>{t.outcomes[request.outcome]}</b>
          </li>
        )}
      </ol>
      <WhyButton question={{ about: 'request', id: request.id }} />
    </div>
  );
}

function noteOf(stop: PathStop, before: PathStop | undefined, t: Messages): string {
  if (stop.kind === 'balancer') return t.balanced;
  if (stop.kind === 'container' && stop.host !== undefined) return `@ ${stop.host}`;
  if (stop.kind !== 'host') return '';
  return !before ? t.sent : before.kind === 'client' ? t.entered : '';
}
